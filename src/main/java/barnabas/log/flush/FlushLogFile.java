package barnabas.log.flush;

import barnabas.log.file.ChannelFile;
import barnabas.log.file.DurableFiles;
import barnabas.log.file.LogFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One of the two files of the {@link FlushLog}, and the logs that have entries in it. It grows when it is first used,
 * and is then overwritten, which changes no metadata (rule B7). Thread-safe. All methods may block on the disk.
 */
final class FlushLogFile {
    private static final Logger LOG = LoggerFactory.getLogger(FlushLogFile.class);

    private final Path folder;
    private final Path path;
    private final long bytesMax;
    /** With the end offset of their last entry. */
    private final Map<CopiedLog, Long> logs = new LinkedHashMap<>();

    private final ByteBuffer header = FlushLogFormat.alignedBuffer(FlushLogFormat.BLOCK_BYTES);

    /** Null until this process has emptied the file. */
    private @Nullable LogFile writing;

    private long salt;
    private volatile long end;

    FlushLogFile(Path folder, int number, long bytesMax) {
        this.folder = folder;
        this.path = folder.resolve("flush-" + number + ".log");
        this.bytesMax = bytesMax;
    }

    Path path() {
        return path;
    }

    long freeBytes() {
        return bytesMax - end;
    }

    /** From 0 to 1. Does not wait for a frame. */
    double fill() {
        return (double) end / bytesMax;
    }

    /**
     * Writes a frame and flushes it. After a failure, the file must be emptied before it gets another one.
     *
     * @param frame its entries end at the buffer's position
     * @param copied the end offset of each log in the frame
     * @return the number of bytes written
     */
    synchronized int append(ByteBuffer frame, Map<CopiedLog, Long> copied) throws IOException {
        copied.forEach((log, endOffset) -> logs.merge(log, endOffset, Math::max));
        int bytes = write(FlushLogFormat.seal(frame, salt), end);
        end += bytes;
        return bytes;
    }

    private int write(ByteBuffer blocks, long position) throws IOException {
        LogFile file = Objects.requireNonNull(writing);
        int bytes = blocks.remaining();
        file.writeFully(blocks, position);
        file.force();
        return bytes;
    }

    /** The late flush (rule B7): a task for each log that has entries here. */
    List<Runnable> lateFlushes() {
        List<Runnable> flushes = new ArrayList<>();
        logs().forEach((log, endOffset) -> flushes.add(() -> flushLate(log, endOffset)));
        return flushes;
    }

    private void flushLate(CopiedLog log, long endOffset) {
        try {
            if (log.flushedOffset() < endOffset) {
                log.flush();
            }
            forget(log);
        } catch (IOException closedOrFailed) {
            LOG.debug("log={} gets no late flush", log.folder(), closedOrFailed);
        }
    }

    /** Whether the file may have the only copy on disk of acknowledged records (rule B10). */
    boolean isNeeded() throws IOException {
        for (CopiedLog log : logs().keySet()) {
            if (log.hasTokenFile()) {
                return true;
            }
        }
        return false;
    }

    private synchronized Map<CopiedLog, Long> logs() {
        return new LinkedHashMap<>(logs);
    }

    private synchronized void forget(CopiedLog log) {
        logs.remove(log);
    }

    /** Voids all frames with a new salt. Creates the file if it is missing. */
    synchronized void empty(RandomGenerator salts) throws IOException {
        close(); // opening it again also replaces a file that somebody has deleted
        writing = ChannelFile.openForBlocks(path, FlushLogFormat.BLOCK_BYTES);
        salt = salts.nextLong();
        end = write(header.clear().put(FlushLogFormat.header(salt)).flip(), 0);
        DurableFiles.syncFolder(folder);
        logs.clear();
    }

    /** Whether this process has written frames since it emptied the file. */
    synchronized boolean hasFrames() {
        return end > FlushLogFormat.BLOCK_BYTES;
    }

    /** See {@link FlushLogReader}. */
    synchronized Optional<String> read(FlushLogReader reader, Consumer<List<Entry>> entries) throws IOException {
        try (LogFile file = ChannelFile.open(path, false)) {
            return reader.read(file, entries);
        } catch (NoSuchFileException missing) {
            return Optional.of("it is missing");
        }
    }

    synchronized void close() throws IOException {
        LogFile open = writing;
        writing = null;
        if (open != null) {
            open.close();
        }
    }
}
