package barnabas.log;

import barnabas.records.BatchHeader;

/**
 * Checks that each batch of a segment continues the previous one: its offsets follow, and its epoch is not older (rule
 * L8). The CRC does not show this, because it covers neither the base offset nor the epoch.
 */
final class BatchChain {
    private static final int UNKNOWN = -1;

    private final Segment segment;
    private final boolean isFirst;
    private final long gapsBelow;
    private final int latestEpoch;
    private long next = UNKNOWN;
    private int epoch = UNKNOWN;

    /**
     * Begins with the first batch of a segment, or with any batch that its index names.
     *
     * @param isFirst whether the segment is the first one of the log
     * @param gapsBelow offsets may be missing before a batch that begins at or below this offset (rule M7)
     */
    BatchChain(Segment segment, boolean isFirst, long gapsBelow, int latestEpoch) {
        this.segment = segment;
        this.isFirst = isFirst;
        this.gapsBelow = gapsBelow;
        this.latestEpoch = latestEpoch;
    }

    /** Accepts the next batch. Returns false if it cannot follow the previous one. */
    boolean accept(BatchHeader header, int position) {
        boolean follows = next != UNKNOWN ? follows(header, next) : position > 0 || begins(header);
        if (!follows || header.leaderEpoch() < epoch || header.leaderEpoch() > latestEpoch) {
            return false;
        }
        next = header.nextOffset();
        epoch = header.leaderEpoch();
        return true;
    }

    private boolean follows(BatchHeader header, long after) {
        return header.baseOffset() == after || (header.baseOffset() > after && header.baseOffset() <= gapsBelow);
    }

    /** Whether the last batch ends above the offset at which the next segment begins. */
    boolean isBeyond(long endOffset) {
        return next > endOffset;
    }

    /**
     * DeleteRecords can move the log's start into the middle of a batch. A log that was reset to such a start contains
     * the whole batch.
     */
    private boolean begins(BatchHeader header) {
        long base = segment.baseOffset();
        return follows(header, base) || (isFirst && header.baseOffset() < base && header.nextOffset() > base);
    }

    DamagedLogException damaged(BatchHeader header, int position) {
        String place = next == UNKNOWN ? "" : ", expected offset=" + next + " and epoch=" + epoch + " or later";
        return new DamagedLogException("segment=" + Segment.fileName(segment.baseOffset(), Segment.LOG)
                + " has a damaged batch at position=" + position + " offsets=" + header.baseOffset() + "-"
                + header.lastOffset() + " epoch=" + header.leaderEpoch() + place);
    }
}
