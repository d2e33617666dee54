package barnabas.log.flush;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A closed log during a replay (rule B6). It gets its entries twice: to compare them with its segments, and then to
 * write them. It keeps a failure to itself, so that the replay of the others goes on. For one thread at a time.
 */
public interface ClosedLog {
    /** Creates the logs of one replay. */
    @FunctionalInterface
    interface Factory {
        ClosedLog create(Path folder, List<TokenFile> tokens);
    }

    Path folder();

    List<TokenFile> tokens();

    /** Whether a write or flush had failed before the log was closed (rule L7). */
    boolean isMarkedAsFailed() throws IOException;

    void compare(List<Entry> inOrder);

    /** Call this AFTER all entries were compared, and BEFORE any is written. */
    void findConflict();

    /** Writes nothing to a log with a conflict. */
    void write(List<Entry> inOrder);

    void fail(IOException cause);

    /** Flushes the segments, and then deletes the token files. Does neither after a failure. */
    void finish();

    Optional<IOException> failure();

    /** Present if the entries were not written, because the log has other batches in their place. */
    Optional<FlushLog.Conflict> conflict();

    /** How many entries were written. */
    long entries();

    /** The size of these entries. */
    long bytes();

    /** By how much the segments have grown. */
    long restoredBytes();
}
