package barnabas.partition;

import barnabas.journal.PartitionEvent.BatchAppended;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The batches of a leader that are not committed yet. Its followers get them from here, and only those that lag behind
 * need a read from the log. While the broker has no memory left for this, all followers get their batches from the log.
 * Used by the replica's actor only.
 */
final class RecentBatches {
    /**
     * A batch that is a smaller part of its request than this is copied. Otherwise it would keep the whole request in
     * memory.
     */
    private static final int REQUEST_PART = 8;

    /** @param heldBytes the memory that is not free because of this batch */
    private record CachedBatch(ByteBuffer batch, long baseOffset, long nextOffset, int heldBytes) {
        @SuppressWarnings("ByteBufferBackingArray") // only the size of the array counts
        static CachedBatch of(BatchAppended appended) {
            ByteBuffer batch = appended.batch();
            if (batch.remaining() < batch.array().length / REQUEST_PART) {
                batch = ByteBuffer.allocate(batch.remaining())
                        .put(batch.duplicate())
                        .flip();
            }
            return new CachedBatch(
                    batch, appended.header().baseOffset(), appended.header().nextOffset(), batch.array().length);
        }
    }

    private final FeedMemory memory;
    /** Consecutive batches, oldest first. */
    private final Deque<CachedBatch> kept = new ArrayDeque<>(1);

    RecentBatches(FeedMemory memory) {
        this.memory = memory;
    }

    /** Keeps a batch that follows the one before, if memory is left. */
    void add(BatchAppended appended) {
        CachedBatch batch = CachedBatch.of(appended);
        if (memory.tryReserve(batch.heldBytes())) {
            kept.addLast(batch);
        } else {
            clear();
        }
    }

    /**
     * The batches from {@code offset} on that end at {@code endOffset} or before; null if they have to be read from the
     * log.
     *
     * @param maxBytes limit for several batches together; a single one may be larger
     */
    @Nullable ByteBuffer read(long offset, int maxBytes, long endOffset) {
        List<ByteBuffer> found = new ArrayList<>();
        int bytes = 0;
        long next = offset;
        for (CachedBatch candidate : kept) {
            int size = candidate.batch().remaining();
            if (candidate.baseOffset() == next
                    && candidate.nextOffset() <= endOffset
                    && (found.isEmpty() || bytes + size <= maxBytes)) {
                found.add(candidate.batch());
                bytes += size;
                next = candidate.nextOffset();
            }
        }
        return found.isEmpty() ? null : joined(found, bytes);
    }

    private static ByteBuffer joined(List<ByteBuffer> batches, int bytes) {
        if (batches.size() == 1) {
            return batches.get(0).duplicate();
        }
        ByteBuffer all = ByteBuffer.allocate(bytes);
        batches.forEach(batch -> all.put(batch.duplicate()));
        return all.flip();
    }

    /** Drops what most replicas have. */
    void dropCommitted(long highWatermark) {
        while (!kept.isEmpty() && kept.getFirst().nextOffset() <= highWatermark) {
            memory.release(kept.removeFirst().heldBytes());
        }
    }

    void clear() {
        kept.forEach(batch -> memory.release(batch.heldBytes()));
        kept.clear();
    }
}
