package barnabas.coordinator.group;

import barnabas.coordinator.CoordinatorRequests;
import barnabas.coordinator.Origin;
import barnabas.coordinator.RunningCoordinators;
import barnabas.group.GroupRequest;
import barnabas.group.GroupView;
import barnabas.metadata.MetadataImage;
import barnabas.model.PartitionId;
import barnabas.partition.Replica;
import barnabas.transaction.EndRequest;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.jspecify.annotations.Nullable;

/** Finds the group coordinators on this broker, and sends requests to them. Thread-safe. */
public final class GroupCoordinators {
    private final CoordinatorRequests<ActiveGroups> requests;

    public GroupCoordinators(RunningCoordinators running) {
        this.requests = new CoordinatorRequests<>(running, Topic.GROUP_METADATA_TOPIC_NAME);
    }

    /** The partition in which a group is stored. Null while {@code __consumer_offsets} does not exist. */
    public static @Nullable PartitionId partitionOf(MetadataImage image, String group) {
        return CoordinatorRequests.partitionOf(image, Topic.GROUP_METADATA_TOPIC_NAME, group);
    }

    public static boolean coordinates(PartitionId partition) {
        return partition.topic().equals(Topic.GROUP_METADATA_TOPIC_NAME);
    }

    /** Called when a committed record has deleted a topic. The coordinators that serve groups delete its offsets. */
    public void topicDeleted(Uuid topicId) {
        requests.tellAll(groups -> groups.topicDeleted(topicId));
    }

    /**
     * Sends a request to the coordinator of a partition. {@link GroupRequest} names the class of the response. The
     * error is NOT_COORDINATOR if this broker is not the coordinator, and COORDINATOR_LOAD_IN_PROGRESS while it loads
     * the groups.
     */
    public CompletionStage<Message> ask(PartitionId partition, GroupRequest request, Origin origin) {
        return requests.ask(
                partition, (groups, reply) -> groups.runtime().ask(request, origin, reply), request::refused);
    }

    /**
     * Like {@link #ask}, for offsets of a transaction.
     *
     * @return null if the client's connection has to be closed without a response (rule X16)
     */
    public CompletionStage<@Nullable Message> commit(
            PartitionId partition, GroupRequest.CommitTransactionalOffsets request, Origin origin) {
        return requests.ask(partition, (groups, reply) -> groups.commit(request, origin, reply), request::refused);
    }

    /**
     * Ends a producer's transaction in a partition of {@code __consumer_offsets}, in place of
     * {@link Replica#endTransaction}, which has the same results. When the stage completes, the groups have the offsets
     * of the transaction. While the coordinator loads them, the error is NOT_LEADER_OR_FOLLOWER, and the sender should
     * try again.
     */
    public CompletionStage<Errors> endTransaction(PartitionId partition, EndRequest request) {
        return requests.ask(
                partition,
                (groups, reply) -> groups.endTransaction(request, reply),
                error -> Errors.NOT_LEADER_OR_FOLLOWER);
    }

    /**
     * The groups that are coordinated on this broker.
     *
     * @param error COORDINATOR_LOAD_IN_PROGRESS if a coordinator has not loaded its groups yet
     */
    public record Views(Errors error, List<GroupView> groups) {
        private static Views of(List<Views> parts) {
            return new Views(
                    CoordinatorRequests.error(parts.stream().map(Views::error)),
                    parts.stream().flatMap(part -> part.groups().stream()).toList());
        }
    }

    /** All groups that are coordinated on this broker. */
    public CompletionStage<Views> views() {
        return requests.<Views>askAll(
                        (groups, reply) -> reply.complete(groups.views()), error -> new Views(error, List.of()))
                .thenApply(Views::of);
    }

    /**
     * One group.
     *
     * @param error NOT_COORDINATOR or COORDINATOR_LOAD_IN_PROGRESS if this broker does not know the group's state
     * @param group null if there is no such group
     */
    public record View(Errors error, @Nullable GroupView group) {}

    /** A group of a partition. */
    public CompletionStage<View> view(PartitionId partition, String group) {
        return requests.ask(
                partition, (groups, reply) -> reply.complete(groups.view(group)), error -> new View(error, null));
    }
}
