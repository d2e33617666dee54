package barnabas.management;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Scheduler;
import akka.actor.typed.javadsl.AskPattern;
import barnabas.broker.Leaders.Leader;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the broker that coordinates a consumer group or leads a partition, and asks its {@link GroupsResponder}.
 * Thread-safe.
 */
final class GroupResponders {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(5);

    private final ManagementServices services;
    private final Scheduler scheduler;

    GroupResponders(ManagementServices services, Scheduler scheduler) {
        this.services = services;
        this.scheduler = scheduler;
    }

    /** Asks a broker. Fails if the broker is no member of the Akka cluster, or has not answered after five seconds. */
    <A> CompletableFuture<A> ask(
            BrokerId broker, akka.japi.function.Function<ActorRef<A>, GroupsResponder.Command> question) {
        ActorRef<GroupsResponder.Command> door = services.groupDoors().apply(broker);
        return door == null
                ? CompletableFuture.failedFuture(
                        new IllegalStateException("broker=" + broker + " is not a member of the cluster"))
                : AskPattern.ask(door, question, ANSWER_MAX, scheduler).toCompletableFuture();
    }

    /** The partition that stores a group, null while there is no {@code __consumer_offsets}. */
    @Nullable PartitionId partitionOf(String group) {
        return GroupCoordinators.partitionOf(services.metadata().image(), group);
    }

    /** The broker that coordinates a group, null while there is none. */
    @Nullable Leader coordinator(String group) {
        PartitionId partition = partitionOf(group);
        return partition == null ? null : services.leaders().leader(partition);
    }

    /** The leader of a partition, null if it has none or does not exist. */
    @Nullable Leader leader(String name, int partition) {
        TopicImage topic = services.metadata().image().topic(name);
        return topic == null ? null : services.leaders().leader(topic, partition);
    }

    /** A part of the questions for one leader, small enough for one message. */
    record Part<T>(BrokerId leader, List<T> asked) {}

    /**
     * Divides questions about partitions among the partitions' leaders.
     *
     * @param leader returns the leader of the partition that an item is about; items without a leader are left out
     */
    static <T> List<Part<T>> byLeader(Collection<T> items, Function<T, @Nullable Leader> leader) {
        Map<BrokerId, List<T>> all = new LinkedHashMap<>();
        for (T item : items) {
            Leader of = leader.apply(item);
            if (of != null) {
                all.computeIfAbsent(of.broker(), broker -> new ArrayList<>()).add(item);
            }
        }
        List<Part<T>> parts = new ArrayList<>();
        all.forEach((broker, its) -> {
            for (int from = 0; from < its.size(); from += GroupsResponder.MEASURED_AT_ONCE) {
                int to = Math.min(its.size(), from + GroupsResponder.MEASURED_AT_ONCE);
                parts.add(new Part<>(broker, its.subList(from, to)));
            }
        });
        return parts;
    }
}
