package barnabas.log;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;

/** Opens logs for tests. */
public final class Logs {
    private Logs() {}

    /** Opens a log that does not share its open files with others. */
    public static PartitionLog open(Path directory, LogOptions options, long flushedOffset) throws IOException {
        return PartitionLog.open(
                directory,
                options,
                new LogStart(0, flushedOffset),
                new SegmentFiles(SegmentFiles.OPEN_MAX),
                InstantSource.system());
    }
}
