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
 * Keeps the second batch of a new producer from being written before its first (rule A5). An unknown producer whose
 * sequence is not 0 may be new or forgotten. So its batches are refused until it sends sequence 0, or repeats the lowest
 * one that was refused.
 */
final class FirstSequenceCheck {
    static final int PRODUCERS_MAX = 256;

    /** After this time, the producer has probably given up the batch. */
    static final long REPEAT_WAIT_MS = 60_000;

    private record Producer(long id, short epoch) {}

    private record Refusal(int sequence, long atMs) {
        boolean isOutdated(long nowMs) {
            return nowMs - atMs >= REPEAT_WAIT_MS;
        }
    }

    private final Map<Producer, Refusal> lowestRefused = new HashMap<>();

    /**
     * Checks a batch that would otherwise be appended.
     *
     * @param producers the producers in the leader's log
     */
    Check check(BatchHeader header, ProducerStates producers, long nowMs) {
        if (!header.hasProducerId() || header.isTransactional() || producers.knows(header.producerId())) {
            return Accepted.ACCEPTED;
        }
        Producer producer = new Producer(header.producerId(), header.producerEpoch());
        int sequence = header.baseSequence();
        if (sequence == 0 || !mustWait(producer, sequence, nowMs)) {
            lowestRefused.remove(producer);
            return Accepted.ACCEPTED;
        }
        lowestRefused.merge(
                producer,
                new Refusal(sequence, nowMs),
                (earlier, next) -> next.sequence() < earlier.sequence() ? next : earlier);
        // Clients try again after this error, and keep their producer epoch.
        return new Rejected(
                Errors.NOT_ENOUGH_REPLICAS,
                "no replica is missing, but producerId=" + producer.id() + " is unknown and begins with sequence="
                        + sequence + "; send earlier batches first, and then this one again");
    }

    private boolean mustWait(Producer producer, int sequence, long nowMs) {
        Refusal lowest = lowestRefused.get(producer);
        if (lowest != null) {
            return sequence != lowest.sequence() && !lowest.isOutdated(nowMs);
        }
        if (lowestRefused.size() == PRODUCERS_MAX) {
            lowestRefused.values().removeIf(refusal -> refusal.isOutdated(nowMs));
        }
        // A batch whose refusal cannot be remembered would be refused for ever.
        return lowestRefused.size() < PRODUCERS_MAX;
    }

    void clear() {
        lowestRefused.clear();
    }
}
