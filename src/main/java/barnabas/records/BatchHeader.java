package barnabas.records;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The header of a record batch of format v2 (KIP-98). Reading it does not touch the records.
 *
 * <pre>
 *  0 baseOffset 8 | 8 length 4 | 12 leaderEpoch 4 | 16 magic 1 | 17 crc 4 | 21 attributes 2 | 23 lastOffsetDelta 4
 * 27 baseTimestamp 8 | 35 maxTimestamp 8 | 43 producerId 8 | 51 producerEpoch 2 | 53 baseSequence 4 | 57 recordCount 4
 * 61 records, compressed as a whole if the attributes name a codec
 *
 * attributes: bits 0-2 codec, 3 LogAppendTime, 4 transactional, 5 control, 6 delete horizon in baseTimestamp
 * length counts from leaderEpoch on; crc is the CRC-32C of everything from attributes on
 * </pre>
 *
 * <p>The CRC does not cover base offset and leader epoch, so that a broker can write them in place. Reading checks none
 * of the values: {@link BatchValidator} does that. Buffers must be big-endian, as new ones are.
 *
 * @param sizeInBytes of the whole batch, including the header
 */
public record BatchHeader(
        long baseOffset,
        int sizeInBytes,
        int leaderEpoch,
        byte magic,
        int crc,
        short attributes,
        int lastOffsetDelta,
        long baseTimestamp,
        long maxTimestamp,
        long producerId,
        short producerEpoch,
        int baseSequence,
        int recordCount) {

    /** Size of the header: the records begin here. */
    public static final int SIZE = 61;
    /** Number of bytes that the length field does not count. */
    public static final int LENGTH_OVERHEAD = 12;

    public static final byte MAGIC = 2;
    public static final long NO_TIMESTAMP = -1;
    public static final long NO_PRODUCER_ID = -1;

    /** Marks the promotion batch in its header, which is all that a replay reads (rule Y17). */
    static final long PROMOTION_PRODUCER_ID = -2;

    /** Marks a purge in the same way (rule Y11). No client reads the sequence of a batch without a producer. */
    static final int PURGE_SEQUENCE = -2;

    public static final int NO_SEQUENCE = -1;
    public static final int NO_EPOCH = -1;

    private static final int LENGTH_AT = 8;
    private static final int EPOCH_AT = 12;
    private static final int MAGIC_AT = 16;
    private static final int CRC_AT = 17;
    private static final int ATTRIBUTES_AT = 21;
    private static final int LAST_OFFSET_DELTA_AT = 23;
    private static final int MAX_TIMESTAMP_AT = 35;
    private static final int PRODUCER_ID_AT = 43;
    private static final int PRODUCER_EPOCH_AT = 51;
    private static final int BASE_SEQUENCE_AT = 53;

    private static final int CODEC_MASK = 0x07;
    private static final int LOG_APPEND_TIME = 0x08;
    private static final int TRANSACTIONAL = 0x10;
    private static final int CONTROL = 0x20;
    private static final int DELETE_HORIZON = 0x40;

    /**
     * Reads the header at an absolute position.
     *
     * @throws IndexOutOfBoundsException if there are fewer than {@link #SIZE} bytes
     */
    public static BatchHeader read(ByteBuffer buffer, int position) {
        return new BatchHeader(
                buffer.getLong(position),
                LENGTH_OVERHEAD + buffer.getInt(position + LENGTH_AT),
                buffer.getInt(position + EPOCH_AT),
                buffer.get(position + MAGIC_AT),
                buffer.getInt(position + CRC_AT),
                buffer.getShort(position + ATTRIBUTES_AT),
                buffer.getInt(position + LAST_OFFSET_DELTA_AT),
                buffer.getLong(position + 27),
                buffer.getLong(position + MAX_TIMESTAMP_AT),
                buffer.getLong(position + PRODUCER_ID_AT),
                buffer.getShort(position + PRODUCER_EPOCH_AT),
                buffer.getInt(position + BASE_SEQUENCE_AT),
                buffer.getInt(position + 57));
    }

    public long lastOffset() {
        return baseOffset + lastOffsetDelta;
    }

    /** The offset after this batch, where the next one begins. */
    public long nextOffset() {
        return lastOffset() + 1;
    }

    /** The number of the codec, 0 to 7. 0 means uncompressed. Numbers above 4 are undefined. */
    public int codec() {
        return attributes & CODEC_MASK;
    }

    public boolean isCompressed() {
        return codec() != 0;
    }

    /** Whether the timestamps come from the broker's clock. If so, every record has {@link #maxTimestamp}. */
    public boolean isLogAppendTime() {
        return (attributes & LOG_APPEND_TIME) != 0;
    }

    public boolean isTransactional() {
        return (attributes & TRANSACTIONAL) != 0;
    }

    /** The same for the batch at the buffer's position, if there is one. */
    public static boolean isTransactional(ByteBuffer batch) {
        return batch.remaining() >= SIZE && (batch.getShort(batch.position() + ATTRIBUTES_AT) & TRANSACTIONAL) != 0;
    }

    public boolean isControl() {
        return (attributes & CONTROL) != 0;
    }

    /** Whether this is the marker that ends a transaction (KIP-98). Its key says whether it commits or aborts. */
    public boolean isEndMarker() {
        return isControl() && isTransactional();
    }

    /**
     * Whether this is a control batch of an election or a membership change (KIP-595, KIP-853), which only replicas
     * read. The marker of a transaction is a control batch too, but consumers need it.
     */
    public boolean isRaftControl() {
        return isRaftControl(attributes);
    }

    /** The same for the batch at this position, without reading the rest of its header. */
    public static boolean isRaftControl(ByteBuffer buffer, int position) {
        return isRaftControl(buffer.getShort(position + ATTRIBUTES_AT));
    }

    private static boolean isRaftControl(short attributes) {
        return (attributes & (CONTROL | TRANSACTIONAL)) == CONTROL;
    }

    /** Whether this batch ends the copy of a mirror's source. The producers before it are another cluster's (rule Y18). */
    public boolean isPromotion() {
        return producerId == PROMOTION_PRODUCER_ID && isRaftControl();
    }

    /**
     * Whether this filler follows the deletion of all records before it. Their transactions end with it, because the source has
     * deleted the markers too (rule Y11).
     */
    public boolean isPurge() {
        return baseSequence == PURGE_SEQUENCE && isFiller();
    }

    /** Whether this batch only takes the offsets of a gap in a mirror's source (rule Y8). */
    public boolean isFiller() {
        return recordCount == 0 && !hasProducerId() && maxTimestamp == NO_TIMESTAMP;
    }

    /**
     * Whether {@link #baseTimestamp} is the time after which compaction may remove the batch's tombstones (KIP-534).
     */
    public boolean hasDeleteHorizon() {
        return (attributes & DELETE_HORIZON) != 0;
    }

    /**
     * Whether compaction has removed records from the batch. The batches of clients have no gaps. If all records were
     * removed, the batch is empty.
     */
    public boolean hasGaps() {
        return recordCount <= lastOffsetDelta;
    }

    /** Whether compaction has changed the batch's bytes. */
    public boolean isCompacted() {
        return hasGaps() || hasDeleteHorizon();
    }

    /**
     * The newest timestamp of a record, or {@link #NO_TIMESTAMP}. An empty batch keeps the timestamp of its former
     * records, and the records of control batches do not count, because clients cannot read them.
     */
    public long newestRecordTime() {
        return recordCount == 0 || isControl() ? NO_TIMESTAMP : maxTimestamp;
    }

    public boolean hasProducerId() {
        return producerId > NO_PRODUCER_ID;
    }

    /** The sequence number of the last record. 0 follows {@link Integer#MAX_VALUE}. */
    public int lastSequence() {
        if (baseSequence == NO_SEQUENCE) {
            return NO_SEQUENCE;
        }
        return incrementSequence(baseSequence, lastOffsetDelta);
    }

    /** Returns {@code sequence + increment}, where 0 follows {@link Integer#MAX_VALUE}. Neither may be negative. */
    public static int incrementSequence(int sequence, int increment) {
        return (int) (((long) sequence + increment) & Integer.MAX_VALUE);
    }

    /** Whether these fields can belong to a batch at all. This does not check the CRC. */
    public boolean isPlausible() {
        return magic == MAGIC && sizeInBytes >= SIZE && lastOffsetDelta >= 0 && baseOffset >= 0;
    }

    /** Whether the bytes begin with a message of the formats before v2, which can be shorter than this header. */
    public static boolean hasOlderFormat(ByteBuffer bytes) {
        int at = bytes.position() + MAGIC_AT;
        return at < bytes.limit() && bytes.get(at) >= 0 && bytes.get(at) < MAGIC;
    }

    /** Whether the batch at this position matches its CRC. The whole batch must be in the buffer. */
    public static boolean hasValidCrc(ByteBuffer buffer, int position) {
        int size = LENGTH_OVERHEAD + buffer.getInt(position + LENGTH_AT);
        return size >= SIZE && buffer.getInt(position + CRC_AT) == crcOf(buffer, position, size);
    }

    /** Writes the base offset in place. The CRC does not cover it. */
    public static void stampOffset(ByteBuffer buffer, int position, long baseOffset) {
        buffer.putLong(position, baseOffset);
    }

    /** Writes the leader epoch in place. The CRC does not cover it. */
    public static void stampEpoch(ByteBuffer buffer, int position, int leaderEpoch) {
        buffer.putInt(position + EPOCH_AT, leaderEpoch);
    }

    /**
     * Gives all records the broker's timestamp, in place, and updates the CRC. The whole batch must be in the buffer.
     */
    public static void stampLogAppendTime(ByteBuffer buffer, int position, long timestamp) {
        int attributes = buffer.getShort(position + ATTRIBUTES_AT) | LOG_APPEND_TIME;
        buffer.putShort(position + ATTRIBUTES_AT, (short) attributes);
        buffer.putLong(position + MAX_TIMESTAMP_AT, timestamp);
        int size = LENGTH_OVERHEAD + buffer.getInt(position + LENGTH_AT);
        buffer.putInt(position + CRC_AT, crcOf(buffer, position, size));
    }

    /**
     * Writes the newest timestamp of the records in place, and updates the CRC. The whole batch must be in the buffer.
     */
    public static void stampMaxTimestamp(ByteBuffer buffer, int position, long timestamp) {
        buffer.putLong(position + MAX_TIMESTAMP_AT, timestamp);
        int size = LENGTH_OVERHEAD + buffer.getInt(position + LENGTH_AT);
        buffer.putInt(position + CRC_AT, crcOf(buffer, position, size));
    }

    /** Marks a batch as transactional. {@link #stampProducer} must follow, because it updates the CRC. */
    public static void markTransactional(ByteBuffer buffer, int position) {
        buffer.putShort(position + ATTRIBUTES_AT, (short) (buffer.getShort(position + ATTRIBUTES_AT) | TRANSACTIONAL));
    }

    /**
     * Writes the producer's id, epoch and sequence number in place, and updates the CRC. The whole batch must be in the
     * buffer.
     */
    public static void stampProducer(
            ByteBuffer buffer, int position, long producerId, short producerEpoch, int baseSequence) {
        buffer.putLong(position + PRODUCER_ID_AT, producerId);
        buffer.putShort(position + PRODUCER_EPOCH_AT, producerEpoch);
        buffer.putInt(position + BASE_SEQUENCE_AT, baseSequence);
        int size = LENGTH_OVERHEAD + buffer.getInt(position + LENGTH_AT);
        buffer.putInt(position + CRC_AT, crcOf(buffer, position, size));
    }

    /**
     * Writes the codec in place, with which everything from the header to the buffer's limit is compressed. Updates
     * length and CRC.
     */
    static void stampCodec(ByteBuffer buffer, int position, int codec) {
        int size = buffer.limit() - position;
        buffer.putInt(position + LENGTH_AT, size - LENGTH_OVERHEAD);
        int attributes = (buffer.getShort(position + ATTRIBUTES_AT) & ~CODEC_MASK) | codec;
        buffer.putShort(position + ATTRIBUTES_AT, (short) attributes);
        buffer.putInt(position + CRC_AT, crcOf(buffer, position, size));
    }

    private static int crcOf(ByteBuffer buffer, int position, int size) {
        CRC32C crc = new CRC32C();
        crc.update(buffer.slice(position + ATTRIBUTES_AT, size - ATTRIBUTES_AT));
        return (int) crc.getValue();
    }
}
