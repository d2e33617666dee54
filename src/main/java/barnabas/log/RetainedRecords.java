package barnabas.log;

import barnabas.records.BatchHeader;
import barnabas.records.CompactedBatch;
import barnabas.records.ControlBatches;
import barnabas.records.CorruptBatchException;
import barnabas.records.LogRecord;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides what one compaction pass keeps of each batch. It must see all batches in order, from the log's beginning on.
 * Of each key, the newest record stays. A tombstone stays until its delete horizon has passed (KIP-534). Records
 * without a key are removed, as in Kafka.
 *
 * <p>Some batches stay as an empty header when they lose all their records:
 *
 * <ul>
 *   <li>the first batch of each epoch, because epochs are found in the log and must begin at the same offsets on every
 *       replica (rule L1);
 *   <li>the last batch of a segment, so that there is no gap between segments;
 *   <li>the last five batches of each active producer, because its state is read from them (rule M7).
 * </ul>
 *
 * <p>An aborted transaction loses all its records (rule X33). The marker that ends a transaction stays until no batch of
 * the transaction is left and a delete horizon has passed (rule X34). Then it stays only in the cases above, with its
 * record. Memberships (rule L3) and purges (rule Y11) stay as they are.
 */
final class RetainedRecords {
    private final OffsetMap newest;
    private final long mappedTo;
    private final Set<Long> ofProducers;
    private final long nowMs;
    private final long deleteHorizonMs;
    /** The producers whose transaction has a batch, up to its marker. */
    private final Set<Long> inTransaction = new HashSet<>();

    private int lastEpoch = -1;
    private long tombstonesBelow;

    /**
     * @param mappedTo batches that begin at or above this offset stay as they are
     * @param ofProducers last offsets of the batches that hold the state of producers, also of markers
     */
    RetainedRecords(OffsetMap newest, long mappedTo, Set<Long> ofProducers, long nowMs, long deleteRetentionMs) {
        this.newest = newest;
        this.mappedTo = mappedTo;
        this.ofProducers = ofProducers;
        this.nowMs = nowMs;
        long horizon = nowMs + deleteRetentionMs;
        this.deleteHorizonMs = horizon < nowMs ? Long.MAX_VALUE : horizon;
    }

    /**
     * What remains of the next batch.
     *
     * @param aborted whether the batch has records of an aborted transaction
     * @param lastOfSegment whether the segment ends with this batch
     * @return {@code batch} itself if all of it stays, null if nothing does
     */
    @Nullable ByteBuffer filter(BatchHeader header, ByteBuffer batch, boolean aborted, boolean lastOfSegment) {
        boolean firstOfEpoch = header.leaderEpoch() > lastEpoch;
        lastEpoch = header.leaderEpoch();
        if (header.baseOffset() >= mappedTo || header.isPurge()) {
            return batch;
        }
        boolean keptEmpty = firstOfEpoch || lastOfSegment || ofProducers.contains(header.lastOffset());
        if (header.isEndMarker()) {
            return ofMarker(header, batch, keptEmpty);
        }
        if (header.isTransactional()) {
            inTransaction.add(header.producerId());
        }
        if (aborted) {
            return CompactedBatch.withoutRecords(batch, keptEmpty);
        }
        try {
            if (header.isControl()) {
                boolean leaderChange = ControlBatches.kind(batch) == ControlBatches.Kind.LEADER_CHANGE;
                return firstOfEpoch || lastOfSegment || !leaderChange ? batch : null;
            }
            return CompactedBatch.of(batch, record -> keeps(header, record), keptEmpty, deleteHorizonMs);
        } catch (CorruptBatchException unreadable) {
            return batch; // as the producer has sent it, because an unreadable record has no key
        }
    }

    private @Nullable ByteBuffer ofMarker(BatchHeader header, ByteBuffer batch, boolean kept) {
        boolean hasBatches = inTransaction.remove(header.producerId());
        if (hasBatches) {
            return batch;
        }
        if (!header.hasDeleteHorizon() && header.recordCount() > 0) {
            return CompactedBatch.withDeleteHorizon(batch, deleteHorizonMs);
        }
        if (kept || (header.hasDeleteHorizon() && nowMs < header.baseTimestamp())) {
            return batch;
        }
        // A follower that has the transaction but not its marker would never get it (rule X35).
        tombstonesBelow = Math.max(tombstonesBelow, header.nextOffset());
        return null;
    }

    private boolean keeps(BatchHeader header, LogRecord record) {
        ByteBuffer key = record.key();
        if (key == null || newest.get(key) > record.offset()) {
            return false;
        }
        if (record.value() != null || !header.hasDeleteHorizon() || nowMs < header.baseTimestamp()) {
            return true;
        }
        tombstonesBelow = Math.max(tombstonesBelow, record.offset() + 1);
        return false;
    }

    /** Tombstones and markers below this offset were removed; 0 if none was. */
    long tombstonesBelow() {
        return tombstonesBelow;
    }
}
