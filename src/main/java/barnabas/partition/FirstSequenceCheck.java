package barnabas.partition;

import barnabas.log.producer.ProducerStates;
import barnabas.log.producer.ProducerStates.Accepted;
import barnabas.log.producer.ProducerStates.Check;
import barnabas.log.producer.ProducerStates.Rejected;
import barnabas.records.BatchHeader;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;

/**
 * Keeps a producer's second batch from being written before its first (rule A5). An unknown producer whose sequence is
 * not 0 may be new or forgotten. So its batches are refused until it sends sequence 0, or repeats the lowest one that
 * was refused.
 *
 * <p>Java's producer is checked shortly after an election, while its first batch may be on its way to the former leader.
 * librdkafka is always checked, because it would never repeat a refused first batch once the second has succeeded. Other
 * clients are never refused, because some of them lose or reorder records when they repeat a batch.
 */
final class FirstSequenceCheck {
    static final int PRODUCERS_MAX = 256;

    /** The default of {@code delivery.timeout.ms}. After this time, no batch waits for the former leader. */
    static final long AFTER_ELECTION_MS = 120_000;

    /** After this time, the producer has probably given up the batch. */
    static final long REPEAT_WAIT_MS = 60_000;

    /** The default of librdkafka's {@code message.timeout.ms}. A quota can hold up its repetition for that long. */
    static final long LIBRDKAFKA_REPEAT_WAIT_MS = 300_000;

    private record Producer(long id, short epoch) {}

    private record Refusal(int sequence, long untilMs) {
        boolean isOutdated(long nowMs) {
            return nowMs >= untilMs;
        }
    }

    private final Map<Producer, Refusal> lowestRefused = new HashMap<>();
    private long refusesUntilMs = Long.MIN_VALUE;

    /** Also a partition's first leader can have a predecessor, in a deleted topic of the same name (decision 57). */
    void elected(long nowMs) {
        refusesUntilMs = nowMs + AFTER_ELECTION_MS;
    }

    /**
     * Checks a batch that would otherwise be appended.
     *
     * @param producers the producers in the leader's log
     */
    Check check(BatchHeader header, Sender by, ProducerStates producers, long nowMs) {
        boolean repeatsInOrder = by == Sender.WithoutTransactions.JAVA_PRODUCER || by.isLibrdkafka();
        if (!repeatsInOrder || !header.hasProducerId() || producers.knows(header.producerId())) {
            return Accepted.ACCEPTED;
        }
        Producer producer = new Producer(header.producerId(), header.producerEpoch());
        int sequence = header.baseSequence();
        if (sequence == 0 || !mustWait(producer, by, sequence, nowMs)) {
            lowestRefused.remove(producer);
            return Accepted.ACCEPTED;
        }
        remember(producer, sequence, by.isLibrdkafka() ? LIBRDKAFKA_REPEAT_WAIT_MS : REPEAT_WAIT_MS, nowMs);
        // The producer tries again after this error, and keeps its epoch.
        return new Rejected(
                Errors.NOT_ENOUGH_REPLICAS,
                "no replica is missing, but producerId=" + producer.id() + " is unknown and begins with sequence="
                        + sequence + "; send earlier batches first, and then this one again");
    }

    /**
     * The leader has refused a batch without this check. That batch can be lower than all that the check has seen, so
     * librdkafka's next repetition proves nothing.
     */
    void refusedForAnotherCause(BatchHeader header, Sender by) {
        if (by.isLibrdkafka()) {
            lowestRefused.remove(new Producer(header.producerId(), header.producerEpoch()));
        }
    }

    private boolean mustWait(Producer producer, Sender by, int sequence, long nowMs) {
        Refusal lowest = lowestRefused.get(producer);
        if (lowest != null) {
            // Also when the time after the election is over, or else the next batch would overtake the refused one.
            return sequence != lowest.sequence();
        }
        return by.isLibrdkafka() || nowMs < refusesUntilMs;
    }

    /**
     * A producer that finds no room is refused until another one has repeated its batch, or has given up. Its check then
     * begins, so no refusal needs to be remembered for safety.
     */
    private void remember(Producer producer, int sequence, long waitMs, long nowMs) {
        if (lowestRefused.size() == PRODUCERS_MAX) {
            lowestRefused.values().removeIf(refusal -> refusal.isOutdated(nowMs));
        }
        if (lowestRefused.size() < PRODUCERS_MAX || lowestRefused.containsKey(producer)) {
            lowestRefused.merge(
                    producer,
                    new Refusal(sequence, nowMs + waitMs),
                    (earlier, next) ->
                            next.sequence() < earlier.sequence() || earlier.isOutdated(nowMs) ? next : earlier);
        } else {
            // Otherwise the next batch of Java's producer could pass unchecked.
            refusesUntilMs = Math.max(refusesUntilMs, nowMs + REPEAT_WAIT_MS);
        }
    }

    void clear() {
        lowestRefused.clear();
    }
}
