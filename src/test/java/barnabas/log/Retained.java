package barnabas.log;

import java.io.IOException;

/** Applies retention to a log without a replica. */
final class Retained {
    private Retained() {}

    /** Deletes the oldest segments by age and size. Returns the log's new start. */
    static long apply(PartitionLog log, long nowMs, long highWatermark) throws IOException {
        log.advanceStart(log.prepareRetention(nowMs, highWatermark));
        return log.startOffset();
    }
}
