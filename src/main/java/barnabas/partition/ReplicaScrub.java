package barnabas.partition;

import barnabas.log.LogScrub;
import java.io.IOException;

/** One pass of the scrubber over the log of a replica (rule L8). Blocks. */
record ReplicaScrub(LocalReplica replica, LogScrub.Progress progress) {
    void checkCommittedBatches() {
        boolean continues = true;
        long end = replica.published().highWatermark();
        long next = replica.published().log().startOffset();
        while (continues && !replica.isClosed() && next < end) {
            // Read the newest state each time. A pass can take hours, and retention and compaction continue meanwhile.
            Published now = replica.published();
            long from = Math.max(next, now.log().startOffset());
            continues = from >= now.highWatermark() || checkSegment(now, from);
            next = Math.max(next + 1, LogScrub.endOfSegment(now.log(), from));
        }
    }

    /** Returns false if {@link #progress} has stopped the check. */
    private boolean checkSegment(Published now, long from) {
        LogScrub.Progress whileOpen = bytes -> progress.read(bytes) && !replica.isClosed();
        try {
            return LogScrub.segment(now.log(), from, now.highWatermark(), whileOpen);
        } catch (IOException broken) {
            if (!replica.isClosed()) {
                replica.reportUnreadable(broken);
            }
            return true;
        }
    }
}
