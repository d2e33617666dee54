package barnabas.broker.queue;

import barnabas.log.AbortedBatches;
import barnabas.log.AbortedTransaction;
import barnabas.partition.FetchResult;
import barnabas.partition.Replica;
import barnabas.records.BatchHeader;
import barnabas.records.CorruptBatchException;
import barnabas.records.OpenedBatch;
import barnabas.records.RecordBatches;
import barnabas.records.WireBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The batches of one log for one scan or read: from the cache, or else from the replica, which compares old ones with
 * their CRC (decision 46). On an actor's thread it gives up where it would wait for the disk or decompress. Used by one
 * thread.
 */
final class BatchSource {
    private static final int CHUNK_BYTES_MAX = 256 << 10;

    private static final int SLICED_BYTES_MIN = 128 << 10;

    /** A guess, for the size of a chunk. */
    private static final int RECORD_BYTES = 1024;

    private final @Nullable Replica replica;
    private final BatchCache.Log log;
    private final BatchCache cache;
    private final boolean mayBlock;

    /** The last chunk, by last offset. The cache may have had no room for it. */
    private final TreeMap<Long, StoredBatch> chunk = new TreeMap<>();

    private boolean wouldBlock;
    private boolean failed;

    /** @param replica null if it has closed */
    BatchSource(@Nullable Replica replica, BatchCache.Log log, BatchCache cache, boolean mayBlock) {
        this.replica = replica;
        this.log = log;
        this.cache = cache;
        this.mayBlock = mayBlock;
    }

    /** Whether the work has to be repeated on a thread that may block. */
    boolean wouldBlock() {
        return wouldBlock;
    }

    /** Negative if the log deletes nothing by age. */
    long retentionMs() {
        return replica != null && replica.settings().cleanup().deletes()
                ? replica.settings().retentionMs()
                : -1;
    }

    /** Whether the log is damaged, or its disk fails. */
    boolean hasFailed() {
        return failed;
    }

    /**
     * The first batch that ends at or above an offset. Null if none can be read now.
     *
     * @param records how many the caller is going to need from there on
     */
    @Nullable StoredBatch at(long offset, long records, IsolationLevel isolation) {
        StoredBatch known = inChunk(offset);
        known = known != null ? known : cache.get(log, offset);
        if (known != null && (known.aborted() != null || isolation == IsolationLevel.READ_UNCOMMITTED)) {
            return known;
        }
        if (replica == null) {
            return null;
        }
        if (!mayBlock && !replica.isHot(offset, isolation)) {
            wouldBlock = true;
            return null;
        }
        load(replica, offset, (int) Math.min(records, CHUNK_BYTES_MAX / RECORD_BYTES) * RECORD_BYTES, isolation);
        return inChunk(offset);
    }

    private @Nullable StoredBatch inChunk(long offset) {
        Map.Entry<Long, StoredBatch> next = chunk.ceilingEntry(offset);
        return next == null || next.getValue().from() > offset ? null : next.getValue();
    }

    private void load(Replica from, long offset, int maxBytes, IsolationLevel isolation) {
        chunk.clear();
        FetchResult found = from.fetchToSend(offset, log.leaderEpoch(), maxBytes, true, isolation);
        failed = found.error() == Errors.KAFKA_STORAGE_ERROR;
        try {
            ByteBuffer bytes =
                    found.batches() instanceof WireBytes.InFile file ? file.read(0, file.size()) : found.records();
            List<AbortedTransaction> aborted = found.abortedTransactions();
            split(bytes, offset, aborted == null ? null : new AbortedBatches(aborted));
            cache.put(log, chunk.values());
        } catch (NoSuchFileException deleted) {
            chunk.clear(); // the next read uses the newer log
        } catch (IOException | CorruptBatchException broken) {
            chunk.clear();
            failed = true;
        }
    }

    private void split(ByteBuffer bytes, long offset, @Nullable AbortedBatches aborted) {
        // A small read has more bytes around it than in it. A slice would keep them, and the cache would not know.
        boolean copies = bytes.remaining() < SLICED_BYTES_MIN;
        RecordBatches.forEachHeader(bytes, (header, position) -> {
            ByteBuffer batch = bytes.slice(position, header.sizeInBytes());
            chunk.put(
                    header.lastOffset(),
                    new StoredBatch(
                            chunk.isEmpty() ? Math.min(offset, header.baseOffset()) : chunk.lastKey() + 1,
                            header,
                            copies
                                    ? ByteBuffer.allocate(batch.remaining())
                                            .put(batch)
                                            .flip()
                                    : batch,
                            isAborted(header, aborted),
                            null,
                            false));
        });
    }

    private static @Nullable Boolean isAborted(BatchHeader header, @Nullable AbortedBatches aborted) {
        if (!header.isTransactional() || header.isControl()) {
            return false;
        }
        return aborted == null ? null : aborted.contains(header);
    }

    /** The records of a batch. Null if they cannot be read, or not on this thread. */
    @Nullable OpenedBatch open(StoredBatch batch) {
        if (!batch.needsOpening()) {
            return batch.opened();
        }
        if (!mayBlock) {
            wouldBlock = true;
            return null;
        }
        StoredBatch opened = batch.open();
        // Not into the chunk: opened, its batches can take a thousand times their size.
        cache.put(log, List.of(opened));
        return opened.opened();
    }

    /** Nobody is likely to need this batch again. */
    void forget(BatchHeader batch) {
        cache.remove(log, batch);
    }

    /** Lets go of the last chunk. */
    void release() {
        chunk.clear();
    }
}
