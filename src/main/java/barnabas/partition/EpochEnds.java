package barnabas.partition;

import barnabas.log.EpochEnd;
import barnabas.log.LogView;
import java.io.IOException;

/**
 * Finds where an epoch ends, as a leader tells it to clients (rule C3). The log shows only the epochs that have batches,
 * and an election need not write one (rule L2). Clients know the others too, from Metadata and ListOffsets.
 */
final class EpochEnds {
    private EpochEnds() {}

    /** @param current the leader's own epoch */
    static EpochEnd of(LogView log, int current, int requested) throws IOException {
        if (requested < 0 || requested > current) {
            return EpochEnd.UNKNOWN;
        }
        if (requested == current || log.startOffset() == log.endOffset()) {
            return new EpochEnd(requested, log.endOffset());
        }
        return log.endOffsetFor(Math.min(requested, log.latestEpoch()));
    }
}
