package barnabas.log;

import barnabas.log.file.DurableFiles;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers the logs whose write or flush has failed, until they are opened again (rule L7). After a failed fdatasync,
 * Linux considers the pages clean: they can be read, and the next fdatasync reports success. But data above the flushed
 * offset may be missing on disk. The file {@code failed} in the log's folder tells this to the next process.
 * Thread-safe.
 */
final class FailedLogs {
    /** Name of an empty file in the log's folder. */
    static final String MARK = "failed";

    private static final Set<StandardOpenOption> NEW_FILE =
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    private static final Logger LOG = LoggerFactory.getLogger(FailedLogs.class);

    private final Map<Path, Long> flushedOffsets = new ConcurrentHashMap<>();

    /** Records that a log cannot be used until it is opened again. */
    void add(Path log, long flushedOffset) {
        flushedOffsets.put(log, flushedOffset);
        try {
            DurableFiles.open(log.resolve(MARK), NEW_FILE).close();
            DurableFiles.syncFolder(log);
        } catch (FileAlreadyExistsException before) {
            LOG.debug("log={} failed again", log);
        } catch (IOException e) {
            // This process still remembers the failure. A disk that is broken for good accepts no writes after a
            // restart either.
            LOG.warn("log={} has failed and cannot be marked, so only this process knows it: {}", log, e.toString());
        }
    }

    /**
     * The log's flushed offset when it failed, or 0 if the process has restarted since. Empty if the log has not
     * failed.
     */
    OptionalLong flushedOffset(Path log) throws IOException {
        Long known = flushedOffsets.get(log);
        if (known != null) {
            return OptionalLong.of(known);
        }
        return DurableFiles.exists(log.resolve(MARK)) ? OptionalLong.of(0) : OptionalLong.empty();
    }

    /** Forgets the failure, because the whole log is on disk. */
    void remove(Path log) throws IOException {
        Files.deleteIfExists(log.resolve(MARK));
        deleted(log);
    }

    /** Forgets the failure, because the mark is gone. Never blocks. */
    void deleted(Path log) {
        flushedOffsets.remove(log);
    }
}
