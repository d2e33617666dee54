package barnabas.log.producer;

import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches.EndMarker;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The idempotent producers of one partition (KIP-98, KIP-360), and their open transactions. As on Kafka's leader, a
 * batch must follow its producer's last one without a gap, or repeat one of its last five. Here it may also repeat
 * one of the last five that a former leader has written (rule A5). Otherwise it is rejected. Not thread-safe: the
 * replica owns it.
 *
 * <p>The leader calls {@link #check} for a batch, assigns its offsets, calls {@link #replay}, and writes the batch. If
 * a batch cannot be written after that, {@link #restore} undoes its replay. Followers and recovery replay batches
 * without a check (rule A5).
 *
 * <p>An unknown producer may begin with any sequence, as in Kafka since 2.5 (KIP-360), but the leader may ask
 * Java's producer and librdkafka to repeat the batch (rule A5). UNKNOWN_PRODUCER_ID and DUPLICATE_SEQUENCE_NUMBER are
 * errors of older brokers.
 */
public final class ProducerStates {
    /** What to do with a batch from a client. */
    public sealed interface Check {}

    /** Append it. */
    public enum Accepted implements Check {
        ACCEPTED
    }

    /**
     * The batch is in the log already. Send the same response as for the original, once that is committed (rule A5).
     */
    public record Duplicate(long baseOffset, long lastOffset, long timestamp) implements Check {}

    /** Append nothing, and return the error. */
    public record Rejected(Errors error, String message) implements Check {}

    /**
     * A known producer.
     *
     * @param lastSequence last sequence of its last batch, -1 if it is not known
     * @param lastTimestampMs timestamp of its last batch
     * @param transactionStart first offset of its open transaction, -1 if there is none
     * @param coordinatorEpoch coordinator epoch of its last marker, -1 if there is none
     * @param lastOffset last offset of its last batch, -1 if it is not known
     */
    public record Active(
            long producerId,
            short epoch,
            int lastSequence,
            long lastTimestampMs,
            long transactionStart,
            int coordinatorEpoch,
            long lastOffset) {}

    /** The producers at some offset. Immutable. */
    public static final class Snapshot {
        public static final Snapshot EMPTY = new Snapshot(Map.of());

        private final Map<Long, ProducerEntry> producers;

        Snapshot(Map<Long, ProducerEntry> producers) {
            this.producers = Collections.unmodifiableMap(producers);
        }

        Map<Long, ProducerEntry> producers() {
            return producers;
        }

        public boolean isEmpty() {
            return producers.isEmpty();
        }

        /** What the batches that end below an offset have shown. Replaying the log from there on gives the rest. */
        public Snapshot below(long offset) {
            Map<Long, ProducerEntry> before = new LinkedHashMap<>();
            producers.forEach((id, producer) -> {
                ProducerEntry known = producer.below(offset);
                if (known != null) {
                    before.put(id, known);
                }
            });
            return new Snapshot(before);
        }

        /** The producers that have an open transaction. */
        public List<Active> inTransaction() {
            return producers.entrySet().stream()
                    .filter(known -> known.getValue().hasTransaction())
                    .map(known -> active(known.getKey(), known.getValue()))
                    .toList();
        }

        /** The same producers, of which the given ones have no open transaction. */
        public Snapshot withoutTransactions(Set<Long> producerIds) {
            Map<Long, ProducerEntry> after = new LinkedHashMap<>(producers);
            after.replaceAll((id, producer) -> producerIds.contains(id) ? producer.withoutTransaction() : producer);
            return new Snapshot(after);
        }

        /** The last offsets of the batches that hold this state. */
        public Set<Long> lastOffsets() {
            Set<Long> offsets = new HashSet<>();
            producers.values().forEach(producer -> producer.lastOffsets(offsets::add));
            return offsets;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Snapshot that && producers.equals(that.producers);
        }

        @Override
        public int hashCode() {
            return producers.hashCode();
        }
    }

    private final int producersMax;
    private final Supplier<Duration> expiry;
    private final ProducerMemory.LogAccount memory;
    private long bytes;
    /** The producer that has been silent longest comes first. */
    private LinkedHashMap<Long, ProducerEntry> producers = new LinkedHashMap<>();

    private OpenTransactions transactions = new OpenTransactions();

    private long purgedBelow;

    /** {@link ProducerLimits} creates these. */
    ProducerStates(int producersMax, Supplier<Duration> expiry, ProducerMemory.LogAccount memory) {
        this.producersMax = producersMax;
        this.expiry = expiry;
        this.memory = memory;
    }

    /** Checks a batch that a client has sent to the leader. Changes nothing. */
    public Check check(BatchHeader header) {
        if (!header.hasProducerId()) {
            return Accepted.ACCEPTED;
        }
        if (header.baseSequence() < 0) {
            return new Rejected(Errors.INVALID_RECORD, "producerId=" + header.producerId() + " without a sequence");
        }
        ProducerEntry known = producers.get(header.producerId());
        return known == null ? Accepted.ACCEPTED : check(header, known);
    }

    private static Check check(BatchHeader header, ProducerEntry known) {
        if (header.producerEpoch() < known.epoch()) {
            return new Rejected(
                    Errors.INVALID_PRODUCER_EPOCH,
                    "producerId=" + header.producerId() + " epoch=" + header.producerEpoch() + " is older than epoch="
                            + known.epoch());
        }
        boolean sameEpoch = header.producerEpoch() == known.epoch();
        Optional<Duplicate> duplicate =
                sameEpoch ? known.duplicate(header.baseSequence(), header.lastSequence()) : Optional.empty();
        if (duplicate.isPresent()) {
            return duplicate.get();
        }
        if (known.hasTransaction() && !header.isTransactional()) {
            return new Rejected(
                    Errors.INVALID_TXN_STATE,
                    "producerId=" + header.producerId()
                            + " has an open transaction, and the batch does not belong to it");
        }
        int expected = sameEpoch ? BatchHeader.incrementSequence(known.lastSequence(), 1) : 0;
        if (header.baseSequence() == expected) {
            return Accepted.ACCEPTED;
        }
        Optional<Duplicate> overtaken = known.duplicateOfFormerLeader(header.baseSequence(), header.lastSequence());
        if (sameEpoch && overtaken.isPresent()) {
            return overtaken.get();
        }
        return new Rejected(
                Errors.OUT_OF_ORDER_SEQUENCE_NUMBER,
                "producerId=" + header.producerId() + " epoch=" + header.producerEpoch() + " sequence="
                        + header.baseSequence() + " expected=" + expected);
    }

    /** Adds a data batch of the log, without a check. The batch has its offsets already. */
    public void replay(BatchHeader header) {
        replay(header, null);
    }

    /**
     * Adds a batch of the log, without a check. The batch has its offsets already.
     *
     * @param marker the end of a transaction that the batch contains; null for all other batches
     */
    public void replay(BatchHeader header, @Nullable EndMarker marker) {
        if (header.isPurge()) {
            purgedBelow = header.baseOffset();
        }
        if (header.isPromotion() || header.isPurge()) {
            forgetAll(header.baseOffset());
        }
        if (!header.hasProducerId() || (header.isControl() && marker == null)) {
            return;
        }
        // Remove the entry and insert it again, so that it becomes the newest.
        ProducerEntry known = producers.remove(header.producerId());
        ProducerEntry before = known == null ? ProducerEntry.before(header) : known;
        ProducerEntry next = marker == null ? before.with(header) : before.with(header, marker);
        producers.put(header.producerId(), next);
        setUsedBytes(bytes + next.heapBytes() - (known == null ? 0 : known.heapBytes()));
        evictOverLimit();
        if (next.hasTransaction() && !before.hasTransaction()) {
            transactions.began(next.transactionStart());
        }
        if (marker != null && before.hasTransaction()) {
            transactions.ended(before.transactionStart(), header.baseOffset());
        }
    }

    /**
     * After a promotion, a new batch would pass for a repetition of the source's, because both clusters count producer ids from 0
     * (rule Y18). After a purge, no batch of these producers is left (rule Y11).
     */
    private void forgetAll(long offset) {
        producers.values().stream()
                .filter(ProducerEntry::hasTransaction)
                .forEach(open -> transactions.ended(open.transactionStart(), offset));
        producers.clear();
        setUsedBytes(0);
    }

    private void setUsedBytes(long now) {
        if (now != bytes) {
            bytes = now;
            memory.use(now);
        }
    }

    /**
     * Forgets the producers that have been silent longest while there are too many, or while they use too much memory.
     * Those with an open transaction stay, because its marker needs them (rule X23).
     */
    private void evictOverLimit() {
        if (producers.size() <= producersMax && bytes <= memory.max()) {
            return;
        }
        Iterator<ProducerEntry> eldest = producers.values().iterator();
        while (eldest.hasNext()
                && (producers.size() > producersMax || (producers.size() > 1 && bytes > memory.max()))) {
            ProducerEntry next = eldest.next();
            if (!next.hasTransaction()) {
                eldest.remove();
                setUsedBytes(bytes - next.heapBytes());
            }
        }
    }

    /** Forgets producers that have been silent for longer than the expiry, unless they have an open transaction. */
    public void expire(long nowMs) {
        long expiryMs = expiry.get().toMillis();
        if (producers
                .values()
                .removeIf(entry -> !entry.hasTransaction() && nowMs - entry.lastTimestamp() >= expiryMs)) {
            recountBytes();
        }
        evictOverLimit(); // other logs may need more memory now
    }

    private void recountBytes() {
        setUsedBytes(
                producers.values().stream().mapToLong(ProducerEntry::heapBytes).sum());
    }

    public boolean knows(long producerId) {
        return producers.containsKey(producerId);
    }

    public int size() {
        return producers.size();
    }

    /** All known producers. The one that has been silent longest comes first. */
    public List<Active> active() {
        return producers.entrySet().stream()
                .map(known -> active(known.getKey(), known.getValue()))
                .toList();
    }

    private static Active active(long producerId, ProducerEntry known) {
        return new Active(
                producerId,
                known.epoch(),
                known.lastSequence(),
                known.lastTimestamp(),
                known.transactionStart(),
                known.coordinatorEpoch(),
                known.lastOffset());
    }

    /** The current producers. */
    public Snapshot snapshot() {
        return new Snapshot(new LinkedHashMap<>(producers));
    }

    /** Returns to an earlier snapshot, or takes over a later one. */
    public void restore(Snapshot snapshot) {
        producers = new LinkedHashMap<>(snapshot.producers());
        transactions = new OpenTransactions();
        producers.values().stream()
                .filter(ProducerEntry::hasTransaction)
                .forEach(open -> transactions.began(open.transactionStart()));
        recountBytes();
    }

    // transactions

    /** What is known of a producer; null if nothing is. */
    public @Nullable Active find(long producerId) {
        ProducerEntry known = producers.get(producerId);
        return known == null ? null : active(producerId, known);
    }

    /**
     * Up to here, all transactions are decided (rule X25).
     *
     * @param highWatermark never decreases
     */
    public long lastStableOffset(long highWatermark) {
        return transactions.lastStableOffset(highWatermark);
    }

    /** The offset of the last purge that was replayed, or 0. Nothing says any more which records below it were aborted. */
    public long purgedBelow() {
        return purgedBelow;
    }

    /** Sequences wrap from {@link Integer#MAX_VALUE} to 0. */
    static int sequenceBefore(int sequence, int distance) {
        return sequence >= distance ? sequence - distance : Integer.MAX_VALUE - (distance - sequence) + 1;
    }
}
