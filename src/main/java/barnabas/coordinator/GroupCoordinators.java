package barnabas.coordinator;

import barnabas.group.GroupRequest;
import barnabas.group.GroupView;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.PartitionId;
import barnabas.partition.Replica;
import barnabas.transaction.EndRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Finds the group coordinators on this broker, and sends requests to them. Thread-safe. */
public final class GroupCoordinators {
    private final RunningCoordinators living;
    private final CoordinatorRequests<ActiveGroups> requests;

    /** @param living the running coordinators of this broker, also those of other topics */
    public GroupCoordinators(RunningCoordinators living) {
        this.living = living;
        this.requests = new CoordinatorRequests<>(living, GroupCoordinators::coordinates);
    }

    /** The running coordinators of this broker. */
    public RunningCoordinators living() {
        return living;
    }

    /** The partition of {@code __consumer_offsets} that a group belongs to, computed as in Kafka. */
    public static int partitionOf(String group, int partitions) {
        return Utils.abs(group.hashCode()) % partitions;
    }

    /** The partition in which a group is stored. Null while {@code __consumer_offsets} does not exist. */
    public static @Nullable PartitionId partitionOf(MetadataImage image, String group) {
        return partitionOf(image, Topic.GROUP_METADATA_TOPIC_NAME, group);
    }

    /** The partition of an internal topic in which a name is stored. Null while the topic does not exist. */
    static @Nullable PartitionId partitionOf(MetadataImage image, String internalTopic, String name) {
        TopicImage topic = image.topic(internalTopic);
        return topic == null
                ? null
                : new PartitionId(
                        topic.name(), partitionOf(name, topic.partitions().size()), topic.id());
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
                partition,
                (groups, reply) -> groups.ask(new ActiveGroups.Ask(request, origin, reply)),
                request::refused);
    }

    /**
     * Like {@link #ask}, for offsets of a transaction.
     *
     * @return null if the client's connection has to be closed without a response (rule X16)
     */
    public CompletionStage<@Nullable Message> commit(
            PartitionId partition, GroupRequest.CommitTransactionalOffsets request, Origin origin) {
        return requests.ask(
                partition,
                (groups, reply) -> {
                    if (groups.isLate(request, origin)) {
                        reply.complete(null);
                    } else {
                        CompletableFuture<Message> response = new CompletableFuture<>();
                        response.thenAccept(reply::complete);
                        groups.ask(new ActiveGroups.Ask(request, origin, response));
                    }
                },
                request::refused);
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
