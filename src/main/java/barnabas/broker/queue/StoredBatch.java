package barnabas.broker.queue;

import barnabas.records.BatchHeader;
import barnabas.records.CorruptBatchException;
import barnabas.records.OpenedBatch;
import barnabas.records.RecordBatches;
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

    /** Several threads open batches, and a small batch can expand to any size. Larger ones are opened one at a time. */
    private static final int PARALLEL_BYTES_MAX =
            (int) Math.min(RecordBatches.DECOMPRESSED_MAX, Runtime.getRuntime().maxMemory() / 64);

    private static final Object LARGE = new Object();

    boolean hasRecords() {
        return !header.isControl() && header.recordCount() > 0;
    }

    boolean needsOpening() {
        return opened == null && !unreadable;
    }

    /** Decompresses the batch. One that cannot be read is left to the clients, as in a Fetch. */
    StoredBatch open() {
        try {
            return new StoredBatch(from, header, bytes, aborted, decompress(), false);
        } catch (CorruptBatchException broken) {
            return new StoredBatch(from, header, bytes, aborted, null, true);
        }
    }

    /** The limit must not depend on the heap: the next leader has to find the same keys and times (rule Q26). */
    private OpenedBatch decompress() {
        try {
            return new OpenedBatch(bytes, PARALLEL_BYTES_MAX);
        } catch (CorruptBatchException largeOrBroken) {
            synchronized (LARGE) {
                return new OpenedBatch(bytes, RecordBatches.DECOMPRESSED_MAX);
            }
        }
    }

    long memoryBytes() {
        return OVERHEAD_BYTES + header.sizeInBytes() + (opened == null ? 0 : opened.memoryBytes());
    }
}
