package barnabas.management.groups;

import barnabas.broker.BrokerService;
import barnabas.broker.ClusterView;
import barnabas.broker.Leaders.Leader;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.management.groups.GroupsResponder.At;
import barnabas.management.groups.GroupsResponder.Extent;
import barnabas.management.groups.GroupsResponder.Located;
import barnabas.management.http.Retries;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.PartitionId;
import barnabas.model.TopicPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the broker that coordinates a consumer group or leads a partition, and asks its {@link GroupsResponder}.
 * Thread-safe.
 */
public final class GroupResponders {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(5);
    private static final Duration OFFSETS_WITHIN = Duration.ofSeconds(4);

    /** Asking only sends messages, so the timer's thread can do it. */
    private static final Retries RETRIES = new Retries(Runnable::run);

    private final ClusterView cluster;
    private final BrokerService<GroupsResponder.Command> service;

    public GroupResponders(ClusterView cluster) {
        this.cluster = cluster;
        this.service = new BrokerService<>(cluster, GroupsResponder.NAME, FeatureLevel.FIRST, ANSWER_MAX);
    }

    BrokerService<GroupsResponder.Command> service() {
        return service;
    }

    /** The partition that stores a group, null while there is no {@code __consumer_offsets}. */
    @Nullable PartitionId partitionOf(String group) {
        return GroupCoordinators.partitionOf(cluster.image(), group);
    }

    /** The broker that coordinates a group, null while there is none. */
    @Nullable Leader coordinator(String group) {
        PartitionId partition = partitionOf(group);
        return partition == null ? null : cluster.leaders().leader(partition);
    }

    /**
     * Asks the leaders of partitions for their offsets. Never fails. A partition is left out if it has no leader, or if
     * that does not respond or cannot tell.
     *
     * @param timestamp as in {@link GroupsResponder.Locate}
     */
    public CompletionStage<Map<TopicPartition, Extent>> extents(
            Collection<TopicPartition> partitions, @Nullable Long timestamp) {
        Map<TopicPartition, Extent> known = new ConcurrentHashMap<>();
        return askLeaders(
                        partitions,
                        partition -> cluster.leader(partition.topic(), partition.partition()),
                        (leader, asked) -> {
                            List<At> places = asked.stream()
                                    .map(at -> new At(at.topic(), at.partition()))
                                    .toList();
                            return service.<Located>ask(
                                            leader, replyTo -> new GroupsResponder.Locate(places, timestamp, replyTo))
                                    .thenAccept(located -> {
                                        for (int i = 0; i < asked.size(); i++) {
                                            if (located.extents().get(i).error() == Errors.NONE) {
                                                known.put(
                                                        asked.get(i),
                                                        located.extents().get(i));
                                            }
                                        }
                                    });
                        })
                .thenApply(done -> known);
    }

    /**
     * As {@link #extents}, but asks again for a few seconds before it leaves a partition out. A new partition has no leader
     * yet, and a leader that was just elected does not know its offsets at once.
     */
    public CompletionStage<Map<TopicPartition, Extent>> awaitExtents(
            Collection<TopicPartition> partitions, @Nullable Long timestamp) {
        return awaitExtents(partitions, timestamp, new ConcurrentHashMap<>(), Retries.deadlineAfter(OFFSETS_WITHIN));
    }

    private CompletionStage<Map<TopicPartition, Extent>> awaitExtents(
            Collection<TopicPartition> partitions,
            @Nullable Long timestamp,
            Map<TopicPartition, Extent> known,
            long untilNanos) {
        return extents(partitions, timestamp).thenCompose(answered -> {
            known.putAll(answered);
            List<TopicPartition> left = partitions.stream()
                    .filter(partition -> !known.containsKey(partition))
                    .toList();
            return left.isEmpty() || Retries.isOver(untilNanos)
                    ? CompletableFuture.completedFuture(known)
                    : RETRIES.again(() -> awaitExtents(left, timestamp, known, untilNanos));
        });
    }

    /**
     * Divides questions about partitions among the partitions' leaders, in parts that fit into one message. Completes
     * when each part has been answered or has failed, and never fails.
     *
     * @param leader returns the leader of the partition that an item is about; items without a leader are left out
     */
    public static <T> CompletionStage<?> askLeaders(
            Collection<T> items,
            Function<T, @Nullable Leader> leader,
            BiFunction<BrokerId, List<T>, CompletableFuture<?>> ask) {
        Map<BrokerId, List<T>> byLeader = new LinkedHashMap<>();
        for (T item : items) {
            Leader of = leader.apply(item);
            if (of != null) {
                byLeader.computeIfAbsent(of.broker(), broker -> new ArrayList<>())
                        .add(item);
            }
        }
        List<CompletableFuture<?>> parts = new ArrayList<>();
        byLeader.forEach((broker, its) -> {
            for (int from = 0; from < its.size(); from += GroupsResponder.MEASURED_AT_ONCE) {
                int to = Math.min(its.size(), from + GroupsResponder.MEASURED_AT_ONCE);
                parts.add(ask.apply(broker, its.subList(from, to)));
            }
        });
        return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new)).exceptionally(silent -> null);
    }
}
