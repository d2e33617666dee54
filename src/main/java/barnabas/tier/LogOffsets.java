package barnabas.tier;

import barnabas.model.LeaderEpochs;
import barnabas.model.Position;

/**
 * How far a leader's log reaches at one moment.
 *
 * @param logStart the first offset that clients can read
 * @param localStart the first offset on the leader's disk
 */
public record LogOffsets(long logStart, long localStart, long lastStableOffset) {

    /** The same for a view of the log, which can be older. */
    LogOffsets upTo(long endOffset) {
        return new LogOffsets(logStart, localStart, Math.min(lastStableOffset, endOffset));
    }

    /** Whether the log has this position, which is not below the local start, and all transactions before it are decided.
     * That holds for the end of each segment that a leader of this log has uploaded (rule U7). */
    boolean hasStable(Position position, LeaderEpochs epochs) {
        return position.endOffset() <= lastStableOffset
                && epochs.at(position.endOffset()).equals(position);
    }
}
