package barnabas.log.flush;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** What the {@link FlushLog} needs of an open log. Thread-safe. */
public interface CopiedLog {
    Path folder();

    /** What the log has above its safe end. Null while it has no token. Never blocks. */
    @Nullable UnsafeEnd unsafeEnd();

    /** Asks the log to join in one of its next own flushes (rule B4). Never blocks. */
    void requestToken();

    /** A replay or the deletion of the folder may have removed the file, so this looks at the disk. */
    boolean hasTokenFile() throws IOException;

    /** Everything below this offset is on disk, in its segment. */
    long flushedOffset();

    /** What was appended since the last flush of its own files began. */
    long bytesSinceFlush();

    /** Flushes the log's own files. Throws if the log is closed or has failed. */
    void flush() throws IOException;
}
