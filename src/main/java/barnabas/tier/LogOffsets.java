package barnabas.tier;

import barnabas.model.LeaderEpochs;
import barnabas.model.Position;

/**
 * How far a leader's log reaches at one moment.
 *
 * @param logStart the first offset that clients can read
 * @param localStart the first offset on the leader's disk
 */
public record LogOffsets(long logStart, long localStart, long lastStableOffset, long highWatermark) {

    /** The same for a view of the log, which can be older. */
    LogOffsets upTo(long endOffset) {
        return new LogOffsets(
                logStart, localStart, Math.min(lastStableOffset, endOffset), Math.min(highWatermark, endOffset));
    }

    /** Whether the committed part of the log has this position, which is not below the local start. */
    boolean hasCommitted(Position position, LeaderEpochs epochs) {
        return position.endOffset() <= highWatermark
                && epochs.at(position.endOffset()).equals(position);
    }

    /**
     * Whether the log has this position, and a transaction before it is still open. The uploader of a segment that ends
     * there may have had the marker in a history that was lost, or may have forgotten the transaction (rule X24).
     */
    boolean hasOpenTransactionBefore(Position position, LeaderEpochs epochs) {
        return position.endOffset() > lastStableOffset && hasCommitted(position, epochs);
    }
}
