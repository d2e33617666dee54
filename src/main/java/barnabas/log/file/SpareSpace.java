package barnabas.log.file;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Random;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reserves a little disk space, so that records can still be deleted when the disk is full: the new log start must be
 * written first. The reserve is a file. It is deleted when the disk is full, and created again when there is space.
 * Thread-safe.
 */
public final class SpareSpace {
    /** An operation that needs little space, and can be repeated from its beginning. */
    @FunctionalInterface
    public interface Step {
        void run() throws IOException;
    }

    static final int BYTES = 256 * 1024;

    /** The file is created only if the disk has at least this much free space. */
    private static final long FREE_BYTES_MIN = 64L * BYTES;

    private static final Logger LOG = LoggerFactory.getLogger(SpareSpace.class);

    private final File folder;
    private final Path file;
    private boolean kept;

    /** Reserves nothing until {@link #reserve} is called. */
    public SpareSpace(Path folder, String name) {
        this.folder = folder.toFile();
        this.file = folder.resolve(name);
    }

    /** Runs a step. If the disk is full, deletes the file and runs the step again. */
    public synchronized void runWithReserve(Step step) throws IOException {
        try {
            step.run();
        } catch (IOException failed) {
            boolean full = failed instanceof DiskFullException || DiskFullException.isCauseOf(failed, folder, 0);
            if (!full || !Files.deleteIfExists(file)) {
                throw failed;
            }
            kept = false;
            LOG.warn("the disk is full: deleted file={}, whose space was reserved for deleting records", file);
            step.run();
        }
    }

    /** Creates the file if the disk has space. Costs nothing while the file is there. */
    public synchronized void reserve() {
        if (kept) {
            return;
        }
        try {
            if (Files.exists(file) && Files.size(file) == BYTES) {
                kept = true;
            } else if (folder.getUsableSpace() >= FREE_BYTES_MIN) {
                write();
                kept = true;
            }
        } catch (IOException e) {
            LOG.warn(
                    "file={} cannot be created. If the disk gets full, an operator must free space: {}",
                    file,
                    e.toString());
        }
    }

    private void write() throws IOException {
        byte[] incompressible = new byte[BYTES];
        new Random(BYTES).nextBytes(incompressible);
        try (FileChannel channel = DurableFiles.open(
                file,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE))) {
            DurableFiles.writeFully(channel, ByteBuffer.wrap(incompressible));
        }
    }
}
