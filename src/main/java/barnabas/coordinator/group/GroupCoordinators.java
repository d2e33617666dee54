package barnabas.coordinator.group;

import barnabas.coordinator.CoordinatorRequests;
import barnabas.coordinator.Origin;
import barnabas.coordinator.RunningCoordinators;
import barnabas.group.GroupInput;
import barnabas.group.GroupRequest;
import barnabas.group.GroupView;
import barnabas.group.ShareStateRequest;
import barnabas.group.SharesReplaced;
import barnabas.metadata.MetadataImage;
import barnabas.model.OpenedShare;
import barnabas.model.PartitionId;
import barnabas.model.ShareState;
import barnabas.model.TopicIdPartition;
import barnabas.partition.Replica;
import barnabas.transaction.EndRequest;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.jspecify.annotations.Nullable;

/** Finds the group coordinators on this broker, and sends requests to them. Thread-safe. */
public final class GroupCoordinators {
    private static final Origin NO_CLIENT = new Origin((short) 0, "", "");

    /** Makes all leaders forget share partitions (rule Q8). The stage completes within a second, and never fails. */
    public interface ShareDrops {
        CompletionStage<Void> drop(String group, Set<TopicIdPartition> partitions);
    }

    private final CoordinatorRequests<ActiveGroups> requests;
    private volatile ShareDrops drops = (group, partitions) -> CompletableFuture.completedFuture(null);
    private volatile Function<String, CompletionStage<Void>> shareGroupDeleted =
            group -> CompletableFuture.completedFuture(null);

    public GroupCoordinators(RunningCoordinators running) {
        this.requests = new CoordinatorRequests<>(running, Topic.GROUP_METADATA_TOPIC_NAME);
    }

    /**
     * Sets what happens BEFORE a reset or a deletion in a share group is answered. The way to other brokers is built
     * later than this object, because it also leads here.
     *
     * @param groupDeleted deletes what belongs to a share group at other coordinators. The stage never fails
     */
    public void afterShareResets(ShareDrops leaders, Function<String, CompletionStage<Void>> groupDeleted) {
        drops = leaders;
        shareGroupDeleted = groupDeleted;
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

    /** Called AFTER this broker has published the metadata with the new level. */
    public void featureLevelRaised() {
        requests.tellAll(ActiveGroups::followFeatureLevel);
    }

    /**
     * Sends a request to the coordinator of a partition. {@link GroupRequest} names the class of the response. The
     * error is NOT_COORDINATOR if this broker is not the coordinator, and COORDINATOR_LOAD_IN_PROGRESS while it loads
     * the groups.
     */
    public CompletionStage<Message> ask(PartitionId partition, GroupRequest request, Origin origin) {
        return send(partition, request, origin)
                .thenCompose(answer -> answer instanceof SharesReplaced replaced
                        ? afterReset(request, replaced)
                        : CompletableFuture.completedFuture((Message) answer));
    }

    private CompletionStage<Object> send(PartitionId partition, GroupInput request, Origin origin) {
        return requests.ask(
                partition, (groups, reply) -> groups.runtime().ask(request, origin, reply), request::refused);
    }

    private CompletionStage<Message> afterReset(GroupRequest request, SharesReplaced replaced) {
        CompletionStage<Message> response =
                drops.drop(request.group(), replaced.partitions()).thenApply(dropped -> replaced.response());
        return request instanceof GroupRequest.Delete
                ? response.thenCombine(shareGroupDeleted.apply(request.group()), (message, deleted) -> message)
                : response;
    }

    /**
     * Fences all earlier leaders of a share partition, and returns its state (rule Q7). The error is GROUP_ID_NOT_FOUND
     * if there is no such share group, and UNKNOWN_MEMBER_ID if there is neither a state nor a member with this
     * partition. Any other error is temporary.
     *
     * @param initialOffset where the share partition begins if it has no state
     */
    public CompletionStage<OpenedShare> openShare(
            PartitionId offsetsPartition, String group, TopicIdPartition partition, long initialOffset) {
        return send(offsetsPartition, new ShareStateRequest.Open(group, partition, initialOffset), NO_CLIENT)
                .thenApply(OpenedShare.class::cast);
    }

    /**
     * Stores the state of a share partition. The result is NONE when it is committed, FENCED_STATE_EPOCH if its token
     * is not the current one, and INVALID_REQUEST if its sequence number is not higher than an earlier one. After any
     * other error, it may have been committed or not. The coordinator keeps the state's buffers.
     */
    public CompletionStage<Errors> saveShare(
            PartitionId offsetsPartition, String group, TopicIdPartition partition, ShareState state) {
        return send(offsetsPartition, new ShareStateRequest.Save(group, partition, state), NO_CLIENT)
                .thenApply(Errors.class::cast);
    }

    /** Stores offsets of a mirror's source. {@link GroupRequest.CopyOffsets} names the errors. */
    public CompletionStage<Errors> copyOffsets(PartitionId offsetsPartition, GroupRequest.CopyOffsets request) {
        return send(offsetsPartition, request, NO_CLIENT)
                .thenApply(response -> Errors.forCode(((OffsetDeleteResponseData) response).errorCode()));
    }

    /**
     * Like {@link #ask}, for offsets of a transaction.
     *
     * @return null if the client's connection has to be closed without a response (rule X16)
     */
    public CompletionStage<@Nullable Message> commit(
            PartitionId partition, GroupRequest.CommitTransactionalOffsets request, Origin origin) {
        return requests.<@Nullable Object>ask(
                        partition, (groups, reply) -> groups.commit(request, origin, reply), request::refused)
                .thenApply(Message.class::cast);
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
