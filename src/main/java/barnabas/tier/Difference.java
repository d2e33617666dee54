package barnabas.tier;

import barnabas.records.BatchHeader;
import java.util.List;

/** How two copies of the same offsets differ. The constants are in the order of their gravity. Pure. */
enum Difference {
    NONE,
    /** Both are of one history, but compaction has removed other records from each (rule M7). */
    COMPACTION,
    /** They are of two histories, which their epochs tell apart. */
    EPOCH,
    /**
     * They are of two histories that a position does not tell apart: batches of one epoch, or their transactions,
     * differ.
     */
    BYTES;

    /** Compares the batches of two copies, each in the order of their offsets. A header has its batch's checksum. */
    static Difference between(List<BatchHeader> one, List<BatchHeader> other) {
        Difference worst = one.size() == other.size() ? NONE : COMPACTION;
        for (int i = 0, j = 0; i < one.size() && j < other.size(); ) {
            BatchHeader ofOne = one.get(i);
            BatchHeader ofOther = other.get(j);
            worst = worst.orWorse(between(ofOne, ofOther));
            i += ofOne.lastOffset() <= ofOther.lastOffset() ? 1 : 0;
            j += ofOther.lastOffset() <= ofOne.lastOffset() ? 1 : 0;
        }
        return worst;
    }

    private static Difference between(BatchHeader one, BatchHeader other) {
        if (one.equals(other)) {
            return NONE;
        }
        if (one.lastOffset() < other.baseOffset() || other.lastOffset() < one.baseOffset()) {
            return COMPACTION; // one copy lacks a whole batch
        }
        if (one.leaderEpoch() != other.leaderEpoch()) {
            return EPOCH;
        }
        boolean isSameBatch = one.baseOffset() == other.baseOffset() && one.producerId() == other.producerId();
        return isSameBatch && (isCompacted(one) || isCompacted(other)) ? COMPACTION : BYTES;
    }

    private static boolean isCompacted(BatchHeader batch) {
        return batch.isCompacted();
    }

    Difference orWorse(Difference other) {
        return compareTo(other) >= 0 ? this : other;
    }

    boolean isOfTwoHistories() {
        return this == EPOCH || this == BYTES;
    }
}
