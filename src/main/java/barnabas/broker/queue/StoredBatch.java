package barnabas.broker.queue;

import barnabas.records.BatchHeader;
import barnabas.records.CorruptBatchException;
import barnabas.records.OpenedBatch;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A committed batch that was read from a log.
 *
 * @param from the log has no records between this offset and the batch
 * @param aborted null if the batch belongs to a transaction, and the reader has not asked how that ended
 * @param opened null if nobody has needed its records yet, or if they cannot be read
 */
record StoredBatch(
        long from,
        BatchHeader header,
        ByteBuffer bytes,
        @Nullable Boolean aborted,
        @Nullable OpenedBatch opened,
        boolean unreadable) {
    /** The objects that describe a batch, and its entries in the cache. */
    private static final int OVERHEAD_BYTES = 300;

    boolean hasRecords() {
        return !header.isControl() && header.recordCount() > 0;
    }

    boolean needsOpening() {
        return opened == null && !unreadable;
    }

    /** Decompresses the batch. One that cannot be read is left to the clients, as in a Fetch. */
    StoredBatch open() {
        try {
            return new StoredBatch(from, header, bytes, aborted, new OpenedBatch(bytes), false);
        } catch (CorruptBatchException broken) {
            return new StoredBatch(from, header, bytes, aborted, null, true);
        }
    }

    long memoryBytes() {
        return OVERHEAD_BYTES + header.sizeInBytes() + (opened == null ? 0 : opened.memoryBytes());
    }
}
