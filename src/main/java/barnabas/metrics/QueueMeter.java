package barnabas.metrics;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts what becomes of the records of the share partitions that a broker leads (rule Q38). Thread-safe. */
public final class QueueMeter {
    /** Limit of the queues that are counted separately, so that clients with random group names cannot fill the memory. */
    static final int QUEUES_MAX = 2_000;

    /** The name under which all further queues are counted. */
    static final Queue OTHERS = new Queue(Meters.OTHER_TOPICS, Meters.OTHER_TOPICS);

    /** What one share group does with one topic. */
    public record Queue(String group, String topic) {}

    /** The records of one queue by outcome, without outcomes that never occurred, and those with unreadable delays. */
    public record Counts(Map<String, Long> outcomes, long ignoredDelays) {}

    private static final class Counters {
        final ConcurrentMap<String, LongAdder> outcomes = new ConcurrentHashMap<>();
        final LongAdder ignoredDelays = new LongAdder();

        Counts read() {
            Map<String, Long> sums = new HashMap<>();
            outcomes.forEach((outcome, records) -> sums.put(outcome, records.sum()));
            return new Counts(sums, ignoredDelays.sum());
        }
    }

    private final ConcurrentMap<Queue, Counters> queues = new ConcurrentHashMap<>();
    private final Latencies saves = new Latencies();

    QueueMeter() {}

    /** Counts records by outcome, which is the name of a {@code queue.Settlement} in lower case. */
    public void count(String group, String topic, String outcome, long records) {
        counters(group, topic)
                .outcomes
                .computeIfAbsent(outcome, first -> new LongAdder())
                .add(records);
    }

    /** Records have a header for a delay that is not a number (rule Q25). */
    public void ignoredDelay(String group, String topic, long records) {
        counters(group, topic).ignoredDelays.add(records);
    }

    /** A coordinator has committed the state of a share partition. */
    public void saved(long nanos) {
        saves.record(nanos);
    }

    private Counters counters(String group, String topic) {
        Queue queue = new Queue(group, topic);
        Counters known = queues.get(queue);
        return known != null
                ? known
                : queues.computeIfAbsent(queues.size() < QUEUES_MAX ? queue : OTHERS, first -> new Counters());
    }

    /** Removes the counters of a group that was deleted, or has no share partition on this broker any more. */
    public void forget(String group) {
        queues.keySet().removeIf(queue -> queue.group().equals(group));
    }

    void retainTopics(Set<String> known) {
        queues.keySet().removeIf(queue -> !known.contains(queue.topic()) && !queue.equals(OTHERS));
    }

    public Map<Queue, Counts> counts() {
        Map<Queue, Counts> all = new HashMap<>();
        queues.forEach((queue, counters) -> all.put(queue, counters.read()));
        return all;
    }

    public Latencies saves() {
        return saves;
    }
}
