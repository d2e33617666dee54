package barnabas.client.produce;

import barnabas.records.BatchBuilder;
import barnabas.records.BatchHeader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The waiting batches of one partition, and those in flight, in order. If a batch must be sent again, the queue first
 * waits until all others in flight have a result. Then it sends all such batches again, in order.
 *
 * <p>The sequence numbers of an idempotent producer continue meanwhile. They begin anew only if a broker rejects the
 * sequence number of the oldest batch, because then no later batch can have been written either. The producer uses its
 * next epoch from there on (KIP-360).
 *
 * <p>A leader may accept any sequence number from a producer that it does not know. If the first batch had to be sent
 * again, the second would overtake it. So only one batch is in flight until one is acknowledged. No clock, no I/O.
 */
final class PartitionQueue {
    private static final int BUFFER_BYTES_MIN = 2 << 10;
    /** Leaders forget silent producers, and clients cannot know when. Guessing too early costs one round trip. */
    private static final long MAYBE_FORGOTTEN_AFTER_MS = 60_000;

    private final TopicPartition partition;
    private final ProduceOptions options;
    private final ArrayDeque<ProducerBatch> waiting = new ArrayDeque<>();
    private final ArrayDeque<ProducerBatch> inFlight = new ArrayDeque<>();
    private @Nullable ProducerIdentity identity;
    /** The last identity that the queue was given. Each has its own sequence numbers. */
    private @Nullable ProducerIdentity lastIdentity;

    private int nextSequence;
    private long nextIndex;
    private long lastAppendMs;
    private boolean knownToLeader;
    private boolean awaitingInFlight;
    private boolean renumber;
    private int usualBytes = BUFFER_BYTES_MIN;

    PartitionQueue(TopicPartition partition, ProduceOptions options) {
        this.partition = partition;
        this.options = options;
    }

    TopicPartition partition() {
        return partition;
    }

    /** Adds a record. Returns true if a batch is full now. */
    boolean append(OutgoingRecord record, long nowMs) {
        if (nowMs - lastAppendMs >= MAYBE_FORGOTTEN_AFTER_MS) {
            knownToLeader = false;
        }
        lastAppendMs = nowMs;
        nextIndex++;
        ProducerBatch last = waiting.peekLast();
        if (last != null && last.append(record)) {
            return last.isFull();
        }
        if (last != null) {
            close(last);
        }
        int recordBytes = BatchBuilder.sizeAtMost(record.key(), record.value(), record.headers());
        int expected = Math.min(options.batchBytes(), Math.max(usualBytes, recordBytes));
        ProducerBatch next = new ProducerBatch(
                partition,
                nextIndex - 1,
                nowMs,
                BatchBuilder.create(options.codec(), Math.max(expected, recordBytes), options.batchBytes()));
        next.append(record);
        waiting.add(next);
        return last != null || next.isFull();
    }

    private void close(ProducerBatch batch) {
        batch.close();
        usualBytes = Math.max(BUFFER_BYTES_MIN, batch.sizeInBytes() + batch.sizeInBytes() / 8);
    }

    /** Whether the producer is idempotent and has no id yet. */
    boolean lacksIdentity() {
        return options.idempotent() && identity == null;
    }

    /** Whether the queue needs another producer id than this one, because it has used the last epoch. */
    boolean hasExhausted(long producerId) {
        return lacksIdentity() && lastIdentity != null && lastIdentity.id() == producerId;
    }

    void setIdentity(ProducerIdentity known) {
        if (lastIdentity == null || known.id() != lastIdentity.id()) {
            knownToLeader = false;
        }
        if (!known.equals(lastIdentity)) {
            lastIdentity = known;
            nextSequence = 0;
        }
        identity = known;
    }

    /** The transaction ends, and everything in it was acknowledged. Batches wait for the identity of the next one. */
    void clearIdentity() {
        identity = null;
    }

    /**
     * When the next batch may be sent, as far as lingering is concerned. {@link Long#MAX_VALUE} if nothing may be sent
     * now.
     */
    long sendableAtMs(boolean flushing) {
        ProducerBatch next = waiting.peekFirst();
        if (next == null || lacksIdentity() || (hasInFlight() && !maySendAhead())) {
            return Long.MAX_VALUE;
        }
        boolean now = flushing || next.isFull() || next.attempts() > 0 || waiting.size() > 1;
        return now ? Long.MIN_VALUE : next.createdMs() + options.lingerMs();
    }

    /** Whether a batch may be sent before the earlier ones have a result. */
    private boolean maySendAhead() {
        return !awaitingInFlight && (knownToLeader || !options.idempotent());
    }

    /** Size in bytes of the batch that {@link #take} would return. */
    int nextBytes() {
        ProducerBatch next = waiting.peekFirst();
        return next == null ? 0 : next.sizeInBytes();
    }

    /** Returns the next batch, which is in flight from now on. Allowed only when {@link #sendableAtMs} permits it. */
    ProducerBatch take() {
        resumeSending();
        ProducerBatch next = waiting.removeFirst();
        close(next);
        if (identity != null && !next.isStamped()) {
            assignSequence(next, identity);
        }
        inFlight.add(next);
        next.nextAttempt();
        return next;
    }

    private void assignSequence(ProducerBatch batch, ProducerIdentity as) {
        batch.stamp(as, nextSequence);
        nextSequence = BatchHeader.incrementSequence(nextSequence, batch.recordCount());
    }

    private void resumeSending() {
        awaitingInFlight = false;
        if (renumber && identity != null) {
            renumber = false;
            nextSequence = 0;
            for (ProducerBatch batch : waiting) {
                if (batch.isStamped()) {
                    assignSequence(batch, identity);
                }
            }
        }
    }

    /** Whether this is the latest attempt to send the batch, and its result is still open. */
    boolean isInFlight(ProducerBatch batch, int attempt) {
        return batch.attempts() == attempt && inFlight.contains(batch);
    }

    void onAcknowledged(ProducerBatch batch) {
        inFlight.remove(batch);
        knownToLeader = true;
    }

    /** The topic may have been deleted. A new one with its name knows no producers. */
    void onUnknownPartition() {
        knownToLeader = false;
    }

    /** The batch will not be sent again. */
    void onRefused(ProducerBatch batch) {
        inFlight.remove(batch);
    }

    /** The batch is not written, or its outcome is unknown. It returns to its place in the queue. */
    void requeue(ProducerBatch batch) {
        inFlight.remove(batch);
        awaitingInFlight = true;
        insert(batch);
    }

    /**
     * The broker found a gap before this batch. Returns false if the gap was to be expected, because an earlier batch
     * is not written yet.
     */
    boolean onOutOfSequence(ProducerBatch batch) {
        boolean oldest = isOldest(batch);
        requeue(batch);
        if (oldest && !renumber && identity != null) {
            renumber = true;
            identity = identity.hasNext() ? identity.next() : null;
        }
        return oldest;
    }

    /** Whether all earlier batches are written. */
    boolean isOldest(ProducerBatch batch) {
        return inFlight.stream().noneMatch(other -> other.firstIndex() < batch.firstIndex())
                && waiting.stream().noneMatch(other -> other.firstIndex() < batch.firstIndex());
    }

    /** The batch is too large for the broker. The queue will send it in two halves. */
    void split(ProducerBatch batch) {
        inFlight.remove(batch);
        awaitingInFlight = true;
        batch.split(options.codec()).forEach(this::insert);
    }

    /**
     * Returns everything in flight to the queue, without waiting for responses. These batches may have been written.
     */
    void requeueInFlight() {
        for (ProducerBatch batch : List.copyOf(inFlight)) {
            batch.markMaybeWritten();
            batch.nextAttempt();
            requeue(batch);
        }
    }

    private void insert(ProducerBatch batch) {
        List<ProducerBatch> all = new ArrayList<>(waiting);
        all.add(batch);
        all.sort(Comparator.comparingLong(ProducerBatch::firstIndex));
        waiting.clear();
        waiting.addAll(all);
    }

    /** Removes all batches created before this time, sent or not, and returns them. Responses to them are ignored. */
    List<ProducerBatch> expire(long createdBeforeMs) {
        List<ProducerBatch> expired = new ArrayList<>();
        for (ProducerBatch batch : List.copyOf(inFlight)) {
            if (batch.createdMs() < createdBeforeMs) {
                batch.markMaybeWritten();
                batch.nextAttempt();
                inFlight.remove(batch);
                expired.add(batch);
            }
        }
        while (!waiting.isEmpty() && waiting.getFirst().createdMs() < createdBeforeMs) {
            expired.add(waiting.removeFirst());
        }
        return expired;
    }

    boolean hasInFlight() {
        return !inFlight.isEmpty();
    }

    boolean isEmpty() {
        return waiting.isEmpty() && inFlight.isEmpty();
    }
}
