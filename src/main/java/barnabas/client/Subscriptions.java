package barnabas.client;

import barnabas.client.consume.Start;
import barnabas.client.consume.Subscribed;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Creates subscriptions, which say what a {@link Consumer} reads. With {@link #topics} and {@link #topicPattern}, the
 * consumer group distributes the partitions among its members. The other methods name the partitions to read, and other
 * consumers may read them too.
 *
 * <p>If a partition has no committed offset, or the offset to read from no longer exists, {@code auto.offset.reset}
 * decides: {@code earliest}, {@code latest}, or {@code none} to fail. If it is not set, a partition without an offset
 * begins at its end, and one whose offset no longer exists continues at its start.
 */
public final class Subscriptions {
    private Subscriptions() {}

    /** Subscribes to topics. The consumer group distributes their partitions. */
    public static AutoSubscription topics(String... topics) {
        return topics(Set.of(topics));
    }

    /** Subscribes to topics. The consumer group distributes their partitions. */
    public static AutoSubscription topics(Set<String> topics) {
        return new AutoSubscription(new Subscribed(Set.copyOf(topics), null, Map.of(), null));
    }

    /**
     * Subscribes to all topics whose names match a regular expression. The broker evaluates it, with the syntax of RE2.
     */
    public static AutoSubscription topicPattern(String pattern) {
        return new AutoSubscription(new Subscribed(null, pattern, Map.of(), null));
    }

    /**
     * Reads these partitions. Each begins at the group's committed offset. If there is none, {@code auto.offset.reset}
     * decides.
     */
    public static ManualSubscription assignment(TopicPartition... partitions) {
        return assignment(Set.of(partitions));
    }

    /**
     * Reads these partitions. Each begins at the group's committed offset. If there is none, {@code auto.offset.reset}
     * decides.
     */
    public static ManualSubscription assignment(Set<TopicPartition> partitions) {
        return manual(
                partitions.stream().collect(Collectors.toMap(Function.identity(), partition -> new Start.ByPolicy())));
    }

    /** Reads this partition from this offset on. */
    public static ManualSubscription assignmentWithOffset(TopicPartition partition, long offset) {
        return assignmentWithOffset(Map.of(partition, offset));
    }

    /** Reads these partitions from these offsets on. */
    public static ManualSubscription assignmentWithOffset(Map<TopicPartition, Long> offsets) {
        return manual(offsets.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> new Start.AtOffset(each.getValue(), -1))));
    }

    /**
     * Reads this partition, beginning at the first record with this timestamp, in milliseconds, or a later one. If
     * there is none, only new records are read.
     */
    public static ManualSubscription assignmentOffsetsForTimes(TopicPartition partition, long timestamp) {
        return assignmentOffsetsForTimes(Map.of(partition, timestamp));
    }

    /**
     * Reads these partitions. Each begins at the first record with this timestamp, in milliseconds, or a later one. If
     * there is none, only new records are read.
     */
    public static ManualSubscription assignmentOffsetsForTimes(Map<TopicPartition, Long> timestamps) {
        return manual(timestamps.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> new Start.AtTime(each.getValue()))));
    }

    /** The client's internal form of a subscription. */
    static Subscribed subscribed(Subscription subscription) {
        return subscription instanceof AutoSubscription shared
                ? shared.subscribed()
                : ((ManualSubscription) subscription).subscribed();
    }

    private static ManualSubscription manual(Map<TopicPartition, ? extends Start> starts) {
        return new ManualSubscription(new Subscribed(null, null, Map.copyOf(starts), null));
    }
}
