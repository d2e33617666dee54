package barnabas.queue;

/**
 * Records of one batch that a {@link Scan} has found. If the batch was opened, each record is a span of its own.
 *
 * @param endsBatch whether no record of the batch follows
 * @param batchMaxTimestamp the newest timestamp of the batch
 * @param keyHash the hash of the record's key, or {@link #NO_KEY}
 * @param dueMs the time that the record's headers name, or {@link #NO_TIME}
 */
public record Span(long first, long last, boolean endsBatch, long batchMaxTimestamp, long keyHash, long dueMs) {
    public static final long NO_KEY = 0;
    public static final long NO_TIME = Long.MIN_VALUE;

    long size() {
        return last - first + 1;
    }

    Span from(long offset) {
        return new Span(offset, last, endsBatch, batchMaxTimestamp, keyHash, dueMs);
    }
}
