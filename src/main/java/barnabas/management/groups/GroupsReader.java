package barnabas.management.groups;

import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.group.CommittedOffset;
import barnabas.group.GroupView;
import barnabas.management.http.NamedPage;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.PartitionId;
import barnabas.model.ShareState;
import barnabas.model.TopicIdPartition;
import barnabas.model.TopicPartition;
import barnabas.partition.OffsetAndTimestamp;
import barnabas.partition.Replica;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.jspecify.annotations.Nullable;

/** Reads groups from this broker's coordinators, and their lag from its replicas. Thread-safe. */
public final class GroupsReader {
    private static final int ANY_EPOCH = -1;
    private static final OffsetAndTimestamp NO_RECORD = new OffsetAndTimestamp(Errors.NONE, -1, -1, -1);

    private static final Comparator<org.apache.kafka.common.TopicPartition> IN_ORDER = Comparator.comparing(
                    org.apache.kafka.common.TopicPartition::topic)
            .thenComparingInt(org.apache.kafka.common.TopicPartition::partition);

    /** A group, or the error that prevented reading it. If there is neither, the group does not exist. */
    record Found(Errors error, GroupViews.@Nullable Group group) {}

    private final GroupCoordinators coordinators;
    private final MetadataCache metadata;
    private final ReplicaDirectory replicas;

    public GroupsReader(GroupCoordinators coordinators, MetadataCache metadata, ReplicaDirectory replicas) {
        this.coordinators = coordinators;
        this.metadata = metadata;
        this.replicas = replicas;
    }

    /**
     * The first {@code limit} groups after the name {@code after} that this broker coordinates, in order of their
     * names.
     */
    CompletionStage<GroupViews.Groups> groups(int limit, String after) {
        return coordinators.views().thenApply(views -> page(views, limit, after));
    }

    private static GroupViews.Groups page(GroupCoordinators.Views views, int limit, String after) {
        NamedPage<GroupView> page = NamedPage.of(views.groups(), GroupView::id, limit, after);
        return new GroupViews.Groups(
                page.items().stream().map(GroupsReader::summary).toList(), views.error() != Errors.NONE, page.next());
    }

    static GroupViews.GroupSummary summary(GroupView group) {
        return GroupViews.GroupSummary.withoutLag(
                group.id(),
                group.type(),
                group.state(),
                group.description().members().size());
    }

    /**
     * Groups that this broker coordinates, with their committed offsets. The lag is included where this broker has a replica
     * of the partition.
     *
     *
     * @param blocking reads one record from each partition in which a group lags
     */
    public CompletionStage<List<GroupViews.Group>> withLags(List<GroupView> groups, Executor blocking) {
        return CompletableFuture.supplyAsync(
                () -> groups.stream()
                        .map(GroupsReader::view)
                        .map(this::withLags)
                        .toList(),
                blocking);
    }

    /** Without a commit, a partition has no lag here: its old records would fire alerts for a group that skips them. */
    private GroupViews.Group withLags(GroupViews.Group group) {
        return group.with(group.offsets().stream()
                .map(offset -> offset.committed() < 0
                        ? offset
                        : offset.withLag(lag(offset.topic(), offset.partition(), offset.committed())))
                .toList());
    }

    /** A group that this broker coordinates. Only a share group has its lag. */
    CompletionStage<Found> group(String id, SharesReader shares) {
        PartitionId partition = GroupCoordinators.partitionOf(metadata.image(), id);
        return partition == null
                ? CompletableFuture.completedFuture(new Found(Errors.COORDINATOR_NOT_AVAILABLE, null))
                : coordinators.view(partition, id).thenCompose(view -> found(view, shares));
    }

    private static CompletionStage<Found> found(GroupCoordinators.View view, SharesReader shares) {
        GroupView group = view.group();
        if (group != null && group.isShare()) {
            return shares.read(group)
                    .thenApply(share -> new Found(view.error(), view(group).with(share)));
        }
        return CompletableFuture.completedFuture(new Found(view.error(), group == null ? null : view(group)));
    }

    static GroupViews.Group view(GroupView group) {
        return new GroupViews.Group(
                group.id(),
                group.type(),
                group.state(),
                group.generation(),
                group.description().protocolData(),
                group.description().members().stream()
                        .map(member -> member(member, group))
                        .toList(),
                group.offsets().entrySet().stream()
                        .sorted(Comparator.comparing((Map.Entry<TopicPartition, CommittedOffset> offset) ->
                                        offset.getKey().topic())
                                .thenComparingInt(offset -> offset.getKey().partition()))
                        .map(offset -> offset(offset.getKey(), offset.getValue()))
                        .toList(),
                group.rebalances().stream()
                        .map(rebalance -> new GroupViews.GroupRebalance(
                                rebalance.cause(),
                                rebalance.by(),
                                rebalance.startedMs(),
                                rebalance.tookMs(),
                                rebalance.generation()))
                        .toList(),
                null);
    }

    private static GroupViews.GroupMember member(DescribedGroupMember member, GroupView group) {
        return new GroupViews.GroupMember(
                member.memberId(),
                member.groupInstanceId(),
                member.clientId(),
                member.clientHost(),
                group.isShare() || group.protocolType().equals(ConsumerProtocol.PROTOCOL_TYPE)
                        ? partitions(member.memberAssignment())
                        : List.of());
    }

    /**
     * The partitions in a member's assignment. Empty if it cannot be read, because the group's leader, which is a
     * client, has written it.
     */
    private static List<String> partitions(byte[] assignment) {
        if (assignment.length == 0) {
            return List.of();
        }
        try {
            return ConsumerProtocol.deserializeAssignment(ByteBuffer.wrap(assignment)).partitions().stream()
                    .sorted(IN_ORDER)
                    .map(org.apache.kafka.common.TopicPartition::toString)
                    .toList();
        } catch (RuntimeException strange) { // Kafka's parser throws various exceptions
            return List.of();
        }
    }

    private static GroupViews.GroupOffset offset(TopicPartition partition, CommittedOffset committed) {
        return new GroupViews.GroupOffset(
                partition.topic(), partition.partition(), committed.offset(), committed.metadata(), null, null, null);
    }

    /**
     * A group's lag in records, in the partitions of its topics that have a replica on this broker. Null if none has.
     * Reads nothing.
     */
    public @Nullable Long lagRecords(GroupView group) {
        return group.isShare() ? shareLagRecords(group.shares()) : committedLagRecords(group.offsets());
    }

    private @Nullable Long shareLagRecords(Map<TopicIdPartition, ShareState> shares) {
        Long sum = null;
        for (Map.Entry<TopicIdPartition, ShareState> share : shares.entrySet()) {
            TopicImage topic = metadata.image().topic(share.getKey().topicId());
            Replica replica =
                    topic == null ? null : replica(topic.name(), share.getKey().partition());
            if (replica != null) {
                Replica.Snapshot log = replica.snapshot();
                long unread = ConsumerLag.records(log, Math.max(share.getValue().cursor(), log.earliestOffset()));
                sum = (sum == null ? 0 : sum) + share.getValue().unfinished() + unread;
            }
        }
        return sum;
    }

    private @Nullable Long committedLagRecords(Map<TopicPartition, CommittedOffset> offsets) {
        MetadataImage image = metadata.image();
        Long sum = null;
        for (String name :
                offsets.keySet().stream().map(TopicPartition::topic).distinct().toList()) {
            TopicImage topic = image.topic(name);
            for (int partition = 0;
                    topic != null && partition < topic.partitions().size();
                    partition++) {
                Replica replica = replica(name, partition);
                CommittedOffset committed = offsets.get(new TopicPartition(name, partition));
                if (replica != null) {
                    sum = (sum == null ? 0 : sum)
                            + ConsumerLag.records(replica.snapshot(), committed == null ? -1 : committed.offset());
                }
            }
        }
        return sum;
    }

    /** The lag according to the replica on this broker, unknown if there is none. */
    GroupViews.Lag lag(String name, int partition, long committed) {
        Replica replica = replica(name, partition);
        return replica == null
                ? GroupViews.Lag.UNKNOWN
                : ConsumerLag.of(replica, committed, System.currentTimeMillis());
    }

    /**
     * The offsets of partitions that this broker leads, in their order.
     *
     * @param timestamp as in {@link GroupsResponder.Locate}
     */
    CompletionStage<List<GroupsResponder.Extent>> extents(
            List<GroupsResponder.At> partitions, @Nullable Long timestamp) {
        CompletionStage<List<GroupsResponder.Extent>> all = CompletableFuture.completedFuture(new ArrayList<>());
        for (GroupsResponder.At at : partitions) {
            all = all.thenCombine(extent(at, timestamp), (extents, extent) -> {
                extents.add(extent);
                return extents;
            });
        }
        return all;
    }

    private CompletionStage<GroupsResponder.Extent> extent(GroupsResponder.At at, @Nullable Long timestamp) {
        Replica replica = replica(at.topic(), at.partition());
        if (replica == null) {
            return CompletableFuture.completedFuture(
                    new GroupsResponder.Extent(Errors.NOT_LEADER_OR_FOLLOWER, 0, 0, null));
        }
        CompletionStage<OffsetAndTimestamp> timely = timestamp == null
                ? CompletableFuture.completedFuture(NO_RECORD)
                : replica.listOffset(timestamp, ANY_EPOCH);
        return replica.listOffset(ListOffsetsRequest.EARLIEST_TIMESTAMP, ANY_EPOCH)
                .thenCombine(replica.listOffset(ListOffsetsRequest.LATEST_TIMESTAMP, ANY_EPOCH), List::of)
                .thenCombine(timely, (ends, atTime) -> extent(ends.get(0), ends.get(1), atTime));
    }

    private static GroupsResponder.Extent extent(
            OffsetAndTimestamp start, OffsetAndTimestamp end, OffsetAndTimestamp atTime) {
        Errors error = Stream.of(start, end, atTime)
                .map(OffsetAndTimestamp::error)
                .filter(refused -> refused != Errors.NONE)
                .findFirst()
                .orElse(Errors.NONE);
        return new GroupsResponder.Extent(
                error, start.offset(), end.offset(), atTime.offset() < 0 ? null : atTime.offset());
    }

    private @Nullable Replica replica(String name, int partition) {
        return replicas.find(metadata.image(), name, partition);
    }
}
