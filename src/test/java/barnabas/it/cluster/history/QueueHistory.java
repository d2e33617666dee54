package barnabas.it.cluster.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.AcknowledgeType;

/**
 * What the consumers of one share group saw, checked against the invariants QI1, QI2 and QI5. Thread-safe.
 *
 * <p>A client does not see when a record is locked: a paused leader may send it long after the next leader has finished
 * it. So the checks only use what a delivery proves, see {@link Delivery#heldAfter}.
 */
public final class QueueHistory {
    /** The group's settings that decide what is an anomaly. */
    public record Rules(int deliveryLimit, boolean isOrdered, boolean hasDelays, boolean hasDeadLetters) {}

    public record Place(int partition, long offset) {}

    /**
     * A record of the topic.
     *
     * @param dueMs the time in its header; 0 if it has none
     */
    public record Job(Place place, String key, String value, long dueMs) {}

    /**
     * The moments of a delivery, on one monotonic clock.
     *
     * @param joined when its consumer was created
     * @param sent BEFORE the acknowledgement was sent, or the consumer crashed
     * @param answered AFTER its result was known
     */
    public record Times(long joined, long received, long sent, long answered) {}

    /**
     * One delivery of a record.
     *
     * @param receivedMs by the wall clock
     * @param type null if the consumer crashed instead of acknowledging
     * @param isConfirmed if not, the acknowledgement may or may not have been applied
     */
    public record Delivery(
            Job job, int count, long receivedMs, AcknowledgeType type, boolean isConfirmed, Times times) {
        /** The record was locked for this delivery at some moment after this one. */
        long heldAfter() {
            return isConfirmed ? times.sent() : times.joined();
        }

        boolean ends() {
            return type == AcknowledgeType.ACCEPT || type == AcknowledgeType.REJECT;
        }
    }

    private final Rules rules;
    private final Map<Place, List<Delivery>> deliveries = new HashMap<>();

    /** The delivery count in each dead letter. */
    private final Map<Place, Integer> deadLetters = new HashMap<>();

    public QueueHistory(Rules rules) {
        this.rules = rules;
    }

    public synchronized void delivered(Delivery delivery) {
        deliveries
                .computeIfAbsent(delivery.job().place(), none -> new ArrayList<>(1))
                .add(delivery);
    }

    public synchronized void deadLetter(Place of, int deliveryCount) {
        deadLetters.merge(of, deliveryCount, Math::max);
    }

    /**
     * Examples of each anomaly. Call this when the group has no lag.
     *
     * @param log all records of the topic, those of a partition in order
     */
    public synchronized Map<Anomaly, List<String>> check(List<Job> log) {
        Findings findings = new Findings();
        Set<Job> written = new HashSet<>(log);
        deliveries.values().stream()
                .flatMap(List::stream)
                .filter(delivery -> !written.contains(delivery.job()))
                .forEach(delivery -> findings.add(Anomaly.PHANTOM, delivery.toString()));
        for (Job job : log) {
            checkEndIsFinal(job, findings);
            checkNotLost(job, findings);
            if (isDelayed(job) && of(job).stream().anyMatch(delivery -> delivery.receivedMs() < job.dueMs())) {
                findings.add(Anomaly.EARLY_DELIVERY, story(job));
            }
        }
        if (rules.isOrdered()) {
            checkOrder(log, findings);
        }
        return findings.told();
    }

    /** Invariant QI1. */
    private void checkEndIsFinal(Job job, Findings findings) {
        List<Delivery> ends = of(job).stream()
                .filter(delivery -> delivery.isConfirmed() && delivery.ends())
                .toList();
        if (ends.size() > 1
                || ends.stream().anyMatch(end -> isHeldAfter(job, end.times().answered()))) {
            findings.add(Anomaly.DELIVERED_AFTER_END, story(job));
        }
        if (deadLetters.containsKey(job.place())) {
            boolean isAccepted = ends.stream().anyMatch(end -> end.type() == AcknowledgeType.ACCEPT);
            boolean isRejected = possibleEnds(job).stream().anyMatch(end -> end.type() == AcknowledgeType.REJECT);
            if (isAccepted || !(isRejected || mayBeExhausted(job))) {
                findings.add(Anomaly.WRONG_DEAD_LETTER, story(job));
            }
        }
    }

    /** Invariant QI2. */
    private void checkNotLost(Job job, Findings findings) {
        List<Delivery> ends = possibleEnds(job);
        if (ends.isEmpty() && !mayBeExhausted(job)) {
            findings.add(Anomaly.LOST_JOB, story(job));
        } else if (rules.hasDeadLetters()
                && !deadLetters.containsKey(job.place())
                && ends.stream().noneMatch(end -> end.type() == AcknowledgeType.ACCEPT)) {
            findings.add(Anomaly.LOST_DEAD_LETTER, story(job));
        }
    }

    /** Invariant QI5. Each record is compared with the first delivery of any later record of its key. */
    private void checkOrder(List<Job> log, Findings findings) {
        Map<List<Object>, Delivery> firstOfLater = new HashMap<>();
        Comparator<Delivery> byArrival =
                Comparator.comparingLong(delivery -> delivery.times().received());
        for (int i = log.size() - 1; i >= 0; i--) {
            Job job = log.get(i);
            List<Object> key = List.of(job.place().partition(), job.key());
            Delivery later = firstOfLater.get(key);
            // A delayed record does not hold its key (rule Q25).
            if (later != null
                    && !isDelayed(job)
                    && !mayHaveEndedBy(job, later.times().received())) {
                findings.add(Anomaly.KEY_OVERTAKEN, story(job) + " was overtaken by " + later);
            }
            of(job).forEach(delivery ->
                    firstOfLater.merge(key, delivery, (a, b) -> byArrival.compare(a, b) <= 0 ? a : b));
        }
    }

    private boolean mayHaveEndedBy(Job job, long moment) {
        return !isHeldAfter(job, moment)
                && (mayBeExhausted(job)
                        || possibleEnds(job).stream()
                                .anyMatch(end -> end.times().sent() < moment));
    }

    /** An unconfirmed acceptance or rejection was not applied if the record was locked again later. */
    private List<Delivery> possibleEnds(Job job) {
        return of(job).stream()
                .filter(end -> end.ends()
                        && (end.isConfirmed() || !isHeldAfter(job, end.times().answered())))
                .toList();
    }

    /** The last delivery may have reached no consumer. Then only the dead letter shows it. */
    private boolean mayBeExhausted(Job job) {
        return deadLetters.getOrDefault(job.place(), 0) >= rules.deliveryLimit()
                || of(job).stream().anyMatch(delivery -> delivery.count() >= rules.deliveryLimit());
    }

    private boolean isHeldAfter(Job job, long moment) {
        return of(job).stream().anyMatch(delivery -> delivery.heldAfter() > moment);
    }

    private boolean isDelayed(Job job) {
        return rules.hasDelays() && job.dueMs() > 0;
    }

    private List<Delivery> of(Job job) {
        return deliveries.getOrDefault(job.place(), List.of());
    }

    private String story(Job job) {
        return job + " deliveries=" + of(job) + " count in the dead letter=" + deadLetters.get(job.place());
    }

    @Override
    public synchronized String toString() {
        List<Delivery> all = deliveries.values().stream().flatMap(List::stream).toList();
        return "records=" + deliveries.size() + " deliveries=" + all.size()
                + " confirmed=" + all.stream().filter(Delivery::isConfirmed).count()
                + " dead letters=" + deadLetters.size();
    }
}
