package barnabas.log.producer;

import barnabas.records.BatchHeader;

/** Batch headers for tests. */
public final class Headers {
    private static final short TRANSACTIONAL = 0x10;
    private static final short TRANSACTIONAL_CONTROL = 0x30;

    private Headers() {}

    /** The header of a batch from an idempotent producer. */
    public static BatchHeader of(
            long producerId, int epoch, int baseSequence, int count, long baseOffset, long timestamp) {
        return inLeaderEpoch(0, producerId, epoch, baseSequence, count, baseOffset, timestamp);
    }

    static BatchHeader inLeaderEpoch(
            int leaderEpoch, long producerId, int epoch, int baseSequence, int count, long baseOffset, long timestamp) {
        return new BatchHeader(
                baseOffset,
                BatchHeader.SIZE + count,
                leaderEpoch,
                BatchHeader.MAGIC,
                0,
                (short) 0,
                count - 1,
                timestamp,
                timestamp,
                producerId,
                (short) epoch,
                baseSequence,
                count);
    }

    /** The header of a batch that belongs to a transaction. */
    static BatchHeader transactional(long producerId, int epoch, int baseSequence, int count, long baseOffset) {
        return new BatchHeader(
                baseOffset,
                BatchHeader.SIZE + count,
                0,
                BatchHeader.MAGIC,
                0,
                TRANSACTIONAL,
                count - 1,
                0,
                0,
                producerId,
                (short) epoch,
                baseSequence,
                count);
    }

    /** The header of a marker that ends a transaction. */
    static BatchHeader marker(long producerId, int epoch, long offset) {
        return new BatchHeader(
                offset,
                BatchHeader.SIZE + 1,
                0,
                BatchHeader.MAGIC,
                0,
                TRANSACTIONAL_CONTROL,
                0,
                0,
                0,
                producerId,
                (short) epoch,
                BatchHeader.NO_SEQUENCE,
                1);
    }
}
