package barnabas.broker.mirror;

import barnabas.mirror.SourceGroup;
import barnabas.mirror.SourceGroups;
import barnabas.model.TopicPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/** Asks a source for the offsets that its groups have in some topics (rules Y15, Y16). Used for one query. */
final class GroupsQuery {
    private static final Set<GroupState> WITHOUT_MEMBERS = Set.of(GroupState.EMPTY, GroupState.DEAD);

    /** Nobody has this group. It is allowed only if all groups are. */
    private static final String ANY_GROUP = "barnabas-mirror-permission-check";

    private static final int NO_COORDINATOR = -1;

    private final Admin admin;
    private final Predicate<String> topics;
    private final boolean findsOpenCommits;
    private final List<SourceGroup> found = Collections.synchronizedList(new ArrayList<>());
    private final Map<String, GroupType> types = new ConcurrentHashMap<>();
    private final List<String> failures = Collections.synchronizedList(new ArrayList<>());

    /** @param findsOpenCommits whether to ask for each offset twice, to learn of the transactions that commit them */
    GroupsQuery(Admin admin, Predicate<String> topics, boolean findsOpenCommits) {
        this.admin = admin;
        this.topics = topics;
        this.findsOpenCommits = findsOpenCommits;
    }

    /** The offsets are read AFTER the states, so those of a group without members include its last commit. */
    CompletionStage<SourceGroups> run(boolean checksPermission) {
        CompletionStage<Boolean> mayHideGroups =
                checksPermission ? isAnyGroupDenied() : CompletableFuture.completedFuture(false);
        return listGroups()
                .thenCompose(this::readOffsets)
                .thenCombine(
                        mayHideGroups,
                        (done, mayHide) -> new SourceGroups(
                                found.stream()
                                        .sorted(Comparator.comparing(SourceGroup::name))
                                        .toList(),
                                List.copyOf(failures),
                                mayHide,
                                Map.copyOf(types)));
    }

    /** Each broker lists only the groups that it coordinates at that moment, so the others are left out without an error. */
    private CompletionStage<Collection<GroupListing>> listGroups() {
        return coordinators()
                .thenCompose(before -> admin.listGroups()
                        .all()
                        .toCompletionStage()
                        .thenCompose(listed -> coordinators().thenApply(after -> {
                            if (before.contains(NO_COORDINATOR) || !before.equals(after)) {
                                failures.add("the source may not have listed all groups, because a partition of its "
                                        + Topic.GROUP_METADATA_TOPIC_NAME + " has no leader, or has got another one");
                            }
                            return listed;
                        })));
    }

    /** The leader of each partition with groups. Empty if the source has no groups, or does not show these partitions. */
    private CompletionStage<List<Integer>> coordinators() {
        return describeGroupsTopic()
                .thenApply(topics -> topics.values().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .map(partition -> partition.leader() == null
                                ? NO_COORDINATOR
                                : partition.leader().id())
                        .toList())
                .exceptionallyCompose(failure -> switch (Stages.cause(failure)) {
                    case AuthorizationException _, UnknownTopicOrPartitionException _ ->
                        CompletableFuture.completedFuture(List.of());
                    default -> CompletableFuture.failedFuture(failure);
                });
    }

    private CompletionStage<Map<String, TopicDescription>> describeGroupsTopic() {
        return admin.describeTopics(List.of(Topic.GROUP_METADATA_TOPIC_NAME))
                .allTopicNames()
                .toCompletionStage();
    }

    /**
     * A list of groups silently leaves out those that the mirror may not describe. A source that has never had a group is not
     * asked, because it would create its topic for offsets.
     */
    private CompletionStage<Boolean> isAnyGroupDenied() {
        return describeGroupsTopic()
                .exceptionallyCompose(failure -> Stages.cause(failure) instanceof AuthorizationException
                        ? CompletableFuture.completedFuture(Map.of())
                        : CompletableFuture.failedFuture(new IllegalStateException("the source has no groups")))
                .thenCompose(exists -> admin.listConsumerGroupOffsets(ANY_GROUP)
                        .partitionsToOffsetAndMetadata()
                        .toCompletionStage())
                .handle((none, failure) -> failure != null && Stages.cause(failure) instanceof AuthorizationException);
    }

    private CompletionStage<?> readOffsets(Collection<GroupListing> all) {

        List<GroupListing> shareGroups =
                all.stream().filter(GroupsQuery::isShareGroup).toList();
        List<GroupListing> others =
                all.stream().filter(group -> !isShareGroup(group)).toList();
        ListConsumerGroupOffsetsResult committed = listOffsets(others, false);
        ListConsumerGroupOffsetsResult stable = findsOpenCommits ? listOffsets(others, true) : committed;
        ListShareGroupOffsetsResult starts = admin.listShareGroupOffsets(shareGroups.stream()
                .collect(Collectors.toMap(GroupListing::groupId, group -> new ListShareGroupOffsetsSpec())));
        List<CompletionStage<Boolean>> read = new ArrayList<>();
        others.forEach(group -> read.add(add(
                group,
                offsets(committed, group)
                        .thenCombine(
                                offsets(stable, group),
                                (last, decided) -> group(group, last, !last.equals(decided))))));
        shareGroups.forEach(group -> read.add(add(
                group,
                starts.partitionsToOffsetInfo(group.groupId())
                        .toCompletionStage()
                        .thenApply(offsets -> group(group, inTopics(group, offsets, GroupsQuery::startOf), false)))));
        return Stages.all(read);
    }

    /** Apache Kafka stores a start offset only with the next acknowledgement, but its lag counts all finished records. */
    private static SourceGroup.Offset startOf(@Nullable SharePartitionOffsetInfo info) {
        if (info == null || info.startOffset() < 0) {
            return SourceGroup.Offset.START;
        }
        return info.lag().equals(Optional.of(0L))
                ? SourceGroup.Offset.END
                : new SourceGroup.Offset(info.startOffset(), "");
    }

    private static SourceGroup.@Nullable Offset committed(@Nullable OffsetAndMetadata at) {
        return at == null || at.offset() < 0 ? null : new SourceGroup.Offset(at.offset(), at.metadata());
    }

    private static boolean isShareGroup(GroupListing group) {
        return group.type().equals(Optional.of(GroupType.SHARE));
    }

    /** Neither answer has the offsets of open transactions. The stable one leaves out the partitions that they concern. */
    private ListConsumerGroupOffsetsResult listOffsets(List<GroupListing> groups, boolean isStable) {
        return admin.listConsumerGroupOffsets(
                groups.stream()
                        .collect(Collectors.toMap(GroupListing::groupId, group -> new ListConsumerGroupOffsetsSpec())),
                new ListConsumerGroupOffsetsOptions().requireStable(isStable));
    }

    private CompletionStage<Map<TopicPartition, SourceGroup.Offset>> offsets(
            ListConsumerGroupOffsetsResult result, GroupListing group) {
        return result.partitionsToOffsetAndMetadata(group.groupId())
                .toCompletionStage()
                .thenApply(offsets -> inTopics(group, offsets, GroupsQuery::committed));
    }

    private <T> Map<TopicPartition, SourceGroup.Offset> inTopics(
            GroupListing group,
            Map<org.apache.kafka.common.TopicPartition, T> all,
            Function<T, SourceGroup.@Nullable Offset> offset) {
        if (!all.isEmpty()) {
            types.put(group.groupId(), group.type().orElse(GroupType.CLASSIC));
        }
        Map<TopicPartition, SourceGroup.Offset> offsets = new HashMap<>();
        all.forEach((partition, value) -> {
            SourceGroup.Offset at = offset.apply(value);
            if (at != null && topics.test(partition.topic())) {
                offsets.put(new TopicPartition(partition.topic(), partition.partition()), at);
            }
        });
        return offsets;
    }

    private static SourceGroup group(
            GroupListing listed, Map<TopicPartition, SourceGroup.Offset> offsets, boolean isCommitting) {
        boolean hasMembers =
                listed.groupState().filter(WITHOUT_MEMBERS::contains).isEmpty();
        return new SourceGroup(listed.groupId(), isShareGroup(listed), hasMembers, isCommitting, offsets);
    }

    private CompletionStage<Boolean> add(GroupListing listed, CompletionStage<SourceGroup> read) {
        return read.handle((group, failure) -> {
            if (group != null) {
                return !group.offsets().isEmpty() && found.add(group);
            }
            Throwable cause = Stages.cause(failure);
            return !(cause instanceof GroupIdNotFoundException)
                    && failures.add("the source does not return the offsets of the group " + listed.groupId() + ": "
                            + cause.getMessage());
        });
    }
}
