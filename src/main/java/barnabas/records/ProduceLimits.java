package barnabas.records;

/**
 * What clients may append to a topic. The names in brackets are those of the topic's settings.
 *
 * @param batchBytesMax size limit of a batch, including its header (max.message.bytes)
 * @param recordBytesMax size limit of a record in a compressed batch, after decompression (max.decompressed.message.bytes)
 * @param timestampBeforeMaxMs how far a timestamp may lie in the past (message.timestamp.before.max.ms)
 * @param timestampAfterMaxMs how far a timestamp may lie in the future (message.timestamp.after.max.ms)
 * @param logAppendTime whether the broker's timestamp replaces those of the records, which are not checked then
 *     (message.timestamp.type)
 * @param keysRequired whether the topic is compacted, so that every record needs a key (cleanup.policy)
 */
public record ProduceLimits(
        int batchBytesMax,
        int recordBytesMax,
        long timestampBeforeMaxMs,
        long timestampAfterMaxMs,
        boolean logAppendTime,
        boolean keysRequired) {
    /** Kafka's defaults. */
    public static final ProduceLimits DEFAULT =
            new ProduceLimits(1024 * 1024 + BatchHeader.LENGTH_OVERHEAD, Long.MAX_VALUE, 3_600_000, false, false);

    /** Without a limit for decompressed records. */
    public ProduceLimits(
            int batchBytesMax,
            long timestampBeforeMaxMs,
            long timestampAfterMaxMs,
            boolean logAppendTime,
            boolean keysRequired) {
        this(batchBytesMax, Integer.MAX_VALUE, timestampBeforeMaxMs, timestampAfterMaxMs, logAppendTime, keysRequired);
    }

    /** Whether somebody has lowered the limit. Kafka's default is the longest array, which no record exceeds. */
    boolean limitsRecords() {
        return recordBytesMax < Integer.MAX_VALUE - 8;
    }

    /** Whether a record with this timestamp may be appended now. A record without a timestamp always may. */
    public boolean allowsTimestamp(long timestamp, long nowMs) {
        if (logAppendTime || timestamp == BatchHeader.NO_TIMESTAMP) {
            return true;
        }
        // As in Kafka's LogValidator. The subtraction cannot overflow, because negative timestamps are refused first.
        return timestamp >= 0 && nowMs - timestamp <= timestampBeforeMaxMs && timestamp - nowMs <= timestampAfterMaxMs;
    }
}
