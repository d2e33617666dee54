package barnabas.it.cluster.history;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.AcknowledgeType;

/**
 * What the consumers of one share group saw, checked against the invariants QI1, QI2, QI5, QI9 and QI10. Thread-safe.
 *
 * <p>A client does not see when a record is locked: a paused leader may send it long after the next leader has finished
 * it. So the checks only use what a delivery proves, see {@link #provesLock}.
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
     * @param emptyPoll BEFORE the last poll without records, so the record has arrived later
     * @param sent BEFORE the acknowledgement was sent, or the consumer crashed
     * @param answered AFTER its result was known
     */
    public record Times(long joined, long emptyPoll, long received, long sent, long answered) {}

    /**
     * One delivery of a record.
     *
     * @param receivedMs by the wall clock
     * @param type null if the consumer crashed instead of acknowledging
     * @param isConfirmed if not, the acknowledgement may or may not have been applied
     */
    public record Delivery(
            Job job, int count, long receivedMs, AcknowledgeType type, boolean isConfirmed, Times times) {

        boolean ends() {
            return type == AcknowledgeType.ACCEPT || type == AcknowledgeType.REJECT;
        }
    }

    /** Half of the shortest lock that the tests use. */
    private static final long SLOW_NANOS = Duration.ofSeconds(1).toNanos();

    private final Rules rules;
    private final Map<Place, List<Delivery>> deliveries = new HashMap<>();

    /** The delivery count in each dead letter. */
    private final Map<Place, Integer> deadLetters = new HashMap<>();

    private final Set<Place> inEvents = new HashSet<>();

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

    /** An event says that records between these offsets were dropped. */
    public synchronized void dropped(int partition, long first, long last) {
        LongStream.rangeClosed(first, last).forEach(offset -> inEvents.add(new Place(partition, offset)));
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
        checkLastDeliveries(findings);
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
        if (ends.stream().filter(this::provesLock).count() > 1
                || ends.stream().anyMatch(end -> isHeldAfter(job, end.times().answered()))) {
            findings.add(Anomaly.DELIVERED_AFTER_END, story(job));
        }
        if (deadLetters.containsKey(job.place())) {
            boolean isAccepted =
                    ends.stream().filter(this::provesLock).anyMatch(end -> end.type() == AcknowledgeType.ACCEPT);
            boolean isRejected = possibleEnds(job).stream().anyMatch(end -> end.type() == AcknowledgeType.REJECT);
            if (isAccepted || !(isRejected || mayBeExhausted(job))) {
                findings.add(Anomaly.WRONG_DEAD_LETTER, story(job));
            }
        }
    }

    /** Invariants QI2 and QI10. */
    private void checkNotLost(Job job, Findings findings) {
        List<Delivery> ends = possibleEnds(job);
        if (ends.isEmpty() && !mayBeExhausted(job)) {
            findings.add(Anomaly.LOST_JOB, story(job));
        } else if (!(rules.hasDeadLetters() ? deadLetters.keySet() : inEvents).contains(job.place())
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
        return of(job).stream()
                .anyMatch(delivery -> (provesLock(delivery)
                                ? delivery.times().sent()
                                : delivery.times().joined())
                        > moment);
    }

    /**
     * Whether the record was still locked when its acknowledgement was sent. A leader also confirms one for a finished
     * record (rule Q16). That needs a later delivery, or an expired lock that has used up the attempts.
     */
    private boolean provesLock(Delivery delivery) {
        Times times = delivery.times();
        boolean mayHaveLaterDelivery = of(delivery.job()).stream()
                .filter(other -> !other.equals(delivery))
                .anyMatch(other ->
                        other.count() > delivery.count() || other.times().received() > times.emptyPoll());
        boolean mayHaveExpired = times.answered() - times.emptyPoll() > SLOW_NANOS && mayBeExhausted(delivery.job());
        return delivery.isConfirmed() && !mayHaveLaterDelivery && !mayHaveExpired;
    }

    /** Invariant QI9. A consumer does not see brokers, but the records of one poll and partition have the same one. */
    private void checkLastDeliveries(Findings findings) {
        deliveries.values().stream()
                .flatMap(List::stream)
                .filter(this::provesLock)
                .collect(Collectors.groupingBy(delivery ->
                        List.of(delivery.times(), delivery.job().place().partition())))
                .values()
                .stream()
                .filter(together -> together.size() > 1
                        && together.stream().anyMatch(each -> each.count() >= rules.deliveryLimit()))
                .forEach(together -> findings.add(Anomaly.LAST_DELIVERY_NOT_ALONE, together.toString()));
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
