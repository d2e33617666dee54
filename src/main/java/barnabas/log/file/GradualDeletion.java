package barnabas.log.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the space of large files in small steps, BEFORE they are deleted. A file system that discards freed blocks holds
 * up all flushes meanwhile, and producers with them (decision 50).
 */
public final class GradualDeletion {
    /** A multiple of all page sizes. A cut within a page would zero bytes that a socket may still have to send. */
    static final long STEP_BYTES = 2 << 20;

    private static final long PAUSE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(100);

    private static final Logger LOG = LoggerFactory.getLogger(GradualDeletion.class);

    private GradualDeletion() {}

    /** Shortens the files of a folder to one step at most. Blocks. */
    public static void shrinkFiles(Path folder) {
        try {
            for (String name : LogFolder.names(folder)) {
                Path file = folder.resolve(name);
                if (Files.size(file) > STEP_BYTES && hasNoOtherName(file)) {
                    shrink(file);
                }
            }
        } catch (IOException | UnsupportedOperationException e) {
            LOG.debug("folder={} is deleted at once", folder, e);
        }
    }

    /** A link may belong to a backup. */
    private static boolean hasNoOtherName(Path file) throws IOException {
        return !Files.isSymbolicLink(file.getParent())
                && Files.isRegularFile(file, NOFOLLOW_LINKS)
                && Files.getAttribute(file, "unix:nlink").equals(1);
    }

    private static void shrink(Path file) throws IOException {
        try (FileChannel channel = DurableFiles.open(file, Set.of(StandardOpenOption.WRITE))) {
            for (long steps = (channel.size() - 1) / STEP_BYTES; steps > 0; steps--) {
                long beganNanos = System.nanoTime();
                channel.truncate(steps * STEP_BYTES);
                LockSupport.parkNanos(pauseAfter(System.nanoTime() - beganNanos));
            }
        }
    }

    /**
     * Leaves half of the disk's time to others. But a step lasts minutes if the machine or its disk stands still, and
     * replicas need these threads to open.
     */
    static long pauseAfter(long stepNanos) {
        return Math.min(stepNanos, PAUSE_NANOS_MAX);
    }
}
