package barnabas.management.groups;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.StatusCode;
import akka.http.javadsl.model.StatusCodes;
import barnabas.broker.BrokerService;
import barnabas.broker.ClusterView;
import barnabas.broker.Leaders.Leader;
import barnabas.events.ChangeEvents;
import barnabas.events.Events;
import barnabas.management.groups.GroupsResponder.Described;
import barnabas.management.groups.GroupsResponder.Outcome;
import barnabas.management.http.Refusal;
import barnabas.management.http.Visitor;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.StartPosition;
import barnabas.model.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * Sets the offsets of consumer groups and share groups, and deletes groups. It asks the leaders of the partitions for their offsets, and
 * the group's coordinator to store the result. Errors are reported as a {@link Refusal}. Thread-safe.
 */
final class GroupSeeks {
    /**
     * The most partitions in one request. All of them are sent in one message and stored in one write, so either all
     * change or none.
     */
    static final int PARTITIONS_MAX = 5000;

    private final ClusterView cluster;
    private final GroupResponders responders;
    private final BrokerService<GroupsResponder.Command> service;
    private final Events auditLog;

    GroupSeeks(ClusterView cluster, Events auditLog) {
        this.auditLog = auditLog;
        this.cluster = cluster;
        this.responders = new GroupResponders(cluster);
        this.service = responders.service();
    }

    /**
     * Sets the offsets. If the order is a dry run, nothing is stored. The visitor needs what OffsetFetch and OffsetCommit
     * require, and does not see or change offsets in topics that it may not describe.
     */
    CompletionStage<GroupViews.Sought> seek(HttpRequest request, String group, SeekRequest seek) {
        // BEFORE anything is looked up, because an error would reveal what exists.
        if (seek.toGroup() != null) {
            Visitor.require(request, AclOperation.DESCRIBE, ResourceType.GROUP, seek.toGroup());
        }
        seek.topics().forEach(topic -> requireRead(request, topic));
        seek.partitions().forEach(partition -> requireRead(request, partition.topic()));
        Visitor visitor = Visitor.of(request);
        return describe(group).thenCompose(described -> {
            boolean share = isShare(group, described.group(), seek);
            SortedMap<TopicPartition, Long> before = positions(visitor, described.group());
            return target(visitor, group, before, seek)
                    .thenCompose(after -> {
                        after.keySet().stream()
                                .map(TopicPartition::topic)
                                .distinct()
                                .forEach(topic -> requireRead(request, topic));
                        return commitUnlessDryRun(request, group, share, after, seek);
                    })
                    .thenApply(after -> result(group, before, after, seek));
        });
    }

    private boolean isShare(String name, GroupViews.@Nullable Group group, SeekRequest seek) {
        if (seek.share() && group != null && group.share() == null) {
            throw new Refusal(StatusCodes.CONFLICT, "Group '" + name + "' is no share group.");
        }
        if (seek.share() && cluster.image().featureLevel() < FeatureLevel.QUEUES) {
            throw new Refusal(
                    StatusCodes.CONFLICT,
                    "Share groups need feature level " + FeatureLevel.QUEUES
                            + ": upgrade all brokers, then run 'barnabas cluster finalize'.");
        }
        return group == null ? seek.share() : group.share() != null;
    }

    private static void requireRead(HttpRequest request, String topic) {
        Visitor.require(request, AclOperation.READ, ResourceType.TOPIC, topic);
    }

    /** Deletes the group and all its offsets. */
    CompletionStage<GroupViews.DeletedGroup> delete(HttpRequest request, String group) {
        return service.<Outcome>ask(coordinator(group), replyTo -> new GroupsResponder.DeleteGroup(group, replyTo))
                .handle((outcome, late) -> {
                    changes(request, outcome).ifPresent(changes -> changes.groupDeleted(group));
                    require(group, outcome);
                    return new GroupViews.DeletedGroup(group);
                });
    }

    private CompletionStage<Described> describe(String group) {
        return service.<Described>ask(coordinator(group), replyTo -> new GroupsResponder.DescribeGroup(group, replyTo))
                .handle((described, late) -> {
                    if (described == null || described.error() != Errors.NONE) {
                        throw coordinatorUnavailable(group);
                    }
                    return described;
                });
    }

    /** The committed offsets of a consumer group, or the start offsets of a share group. */
    private static SortedMap<TopicPartition, Long> positions(Visitor visitor, GroupViews.@Nullable Group group) {
        SortedMap<TopicPartition, Long> offsets = new TreeMap<>();
        if (group != null) {
            group.offsets()
                    .forEach(offset ->
                            offsets.put(new TopicPartition(offset.topic(), offset.partition()), offset.committed()));
        }
        if (group != null && group.share() != null) {
            group.share()
                    .partitions()
                    .forEach(each -> offsets.put(
                            new TopicPartition(each.topic(), each.partition()),
                            Objects.requireNonNullElse(each.start(), -1L)));
        }
        offsets.values().removeIf(offset -> offset < 0); // a negative offset is no position
        offsets.keySet().removeIf(partition -> !visitor.mayDescribe(ResourceType.TOPIC, partition.topic()));
        return offsets;
    }

    private CompletionStage<SortedMap<TopicPartition, Long>> target(
            Visitor visitor, String group, SortedMap<TopicPartition, Long> before, SeekRequest seek) {
        StartPosition to = seek.to();
        if (to == null) {
            String other = String.valueOf(seek.toGroup());
            return describe(other).thenApply(described -> {
                SortedMap<TopicPartition, Long> offsets = positions(visitor, described.group());
                offsets.keySet().removeIf(partition -> !seek.covers(partition));
                requireSome(other, offsets.keySet());
                return offsets;
            });
        }
        Set<TopicPartition> partitions = seek.coversAll() ? before.keySet() : namedPartitions(seek);
        requireSome(group, partitions);
        return resolveOffsets(partitions, to);
    }

    private Set<TopicPartition> namedPartitions(SeekRequest seek) {
        Set<TopicPartition> named = new TreeSet<>();
        for (String name : seek.topics()) {
            TopicImage topic = cluster.image().topic(name);
            if (topic == null) {
                throw new Refusal(StatusCodes.NOT_FOUND, "There is no topic '" + name + "'.", "topics");
            }
            topic.partitions().forEach(partition -> named.add(new TopicPartition(name, partition.partition())));
        }
        for (TopicPartition at : seek.partitions()) {
            TopicImage topic = cluster.image().topic(at.topic());
            if (topic == null || topic.partition(at.partition()) == null) {
                throw new Refusal(StatusCodes.NOT_FOUND, "There is no partition '" + at + "'.", "partitions");
            }
            named.add(at);
        }
        return named;
    }

    private static void requireSome(String group, Set<TopicPartition> partitions) {
        if (partitions.isEmpty()) {
            throw new Refusal(StatusCodes.NOT_FOUND, "Group '" + group + "' has no matching committed offsets.");
        }
        if (partitions.size() > PARTITIONS_MAX) {
            throw new Refusal(
                    StatusCodes.BAD_REQUEST,
                    "The request covers " + partitions.size() + " partitions. The limit is " + PARTITIONS_MAX
                            + ". Name fewer topics.");
        }
    }

    private CompletionStage<SortedMap<TopicPartition, Long>> resolveOffsets(
            Set<TopicPartition> partitions, StartPosition to) {
        for (TopicPartition partition : partitions) {
            if (cluster.leader(partition.topic(), partition.partition()) == null) {
                throw unknownExtent(partition);
            }
        }
        Long timestamp = to instanceof StartPosition.AtTimestamp at ? at.epochMs() : null;
        return responders.extents(partitions, timestamp).thenApply(extents -> {
            SortedMap<TopicPartition, Long> offsets = new TreeMap<>();
            for (TopicPartition partition : partitions) {
                GroupsResponder.Extent extent = extents.get(partition);
                if (extent == null) {
                    throw unknownExtent(partition);
                }
                offsets.put(partition, to.resolve(extent.start(), extent.end(), extent.atTimestamp()));
            }
            return offsets;
        });
    }

    private CompletionStage<SortedMap<TopicPartition, Long>> commitUnlessDryRun(
            HttpRequest request,
            String group,
            boolean share,
            SortedMap<TopicPartition, Long> offsets,
            SeekRequest seek) {
        if (seek.dryRun()) {
            return CompletableFuture.completedFuture(offsets);
        }
        List<GroupsResponder.Position> positions = new ArrayList<>();
        offsets.forEach(
                (at, offset) -> positions.add(new GroupsResponder.Position(at.topic(), at.partition(), offset)));
        return service.<Outcome>ask(
                        coordinator(group),
                        replyTo -> share
                                ? new GroupsResponder.ResetShares(group, positions, replyTo)
                                : new GroupsResponder.CommitOffsets(group, positions, replyTo))
                .handle((outcome, late) -> {
                    changes(request, outcome).ifPresent(changes -> changes.offsetsReset(group, offsets));
                    require(group, outcome);
                    return offsets;
                });
    }

    /** Where a change is reported. Empty if the coordinator has refused it. The outcome is null if there was no answer. */
    private Optional<ChangeEvents> changes(HttpRequest request, GroupsResponder.@Nullable Outcome outcome) {
        ChangeEvents changes = Visitor.changes(request, auditLog);
        if (outcome == null) {
            return Optional.of(changes.withUnknownOutcome());
        }
        return outcome.error() == Errors.NONE ? Optional.of(changes) : Optional.empty();
    }

    private BrokerId coordinator(String group) {
        Leader coordinator = responders.coordinator(group);
        if (coordinator == null) {
            throw coordinatorUnavailable(group);
        }
        return coordinator.broker();
    }

    /** @param outcome null if there was no answer */
    private static void require(String group, GroupsResponder.@Nullable Outcome outcome) {
        Errors error = outcome == null ? Errors.REQUEST_TIMED_OUT : outcome.error();
        StatusCode status = switch (error) {
            case NONE -> StatusCodes.OK;
            case UNKNOWN_MEMBER_ID, NON_EMPTY_GROUP, REBALANCE_IN_PROGRESS -> StatusCodes.CONFLICT;
            case GROUP_ID_NOT_FOUND, UNKNOWN_TOPIC_OR_PARTITION -> StatusCodes.NOT_FOUND;
            case INVALID_GROUP_ID, INVALID_COMMIT_OFFSET_SIZE -> StatusCodes.BAD_REQUEST;
            default -> StatusCodes.SERVICE_UNAVAILABLE;
        };
        if (error != Errors.NONE) {
            throw new Refusal(status, sentence(group, error));
        }
    }

    private static String sentence(String group, Errors error) {
        return switch (error) {
            case UNKNOWN_MEMBER_ID, NON_EMPTY_GROUP, REBALANCE_IN_PROGRESS ->
                "Group '" + group + "' has members: stop them first.";
            case GROUP_ID_NOT_FOUND -> "There is no group '" + group + "'.";
            case INVALID_COMMIT_OFFSET_SIZE -> "The request is too large for one write. Name fewer topics.";
            case NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE -> noResponseMessage(group);
            case REQUEST_TIMED_OUT -> "The outcome is unknown: " + error.message();
            default -> error.message();
        };
    }

    private static Refusal coordinatorUnavailable(String group) {
        return new Refusal(StatusCodes.SERVICE_UNAVAILABLE, noResponseMessage(group));
    }

    private static String noResponseMessage(String group) {
        return "The coordinator of '" + group + "' does not respond. Try again.";
    }

    private static Refusal unknownExtent(TopicPartition partition) {
        return new Refusal(
                StatusCodes.SERVICE_UNAVAILABLE, "The leader of '" + partition + "' does not respond. Try again.");
    }

    private static GroupViews.Sought result(
            String group,
            SortedMap<TopicPartition, Long> before,
            SortedMap<TopicPartition, Long> after,
            SeekRequest seek) {
        return new GroupViews.Sought(
                group,
                seek.dryRun(),
                after.entrySet().stream()
                        .map(to -> new GroupViews.OffsetMove(
                                to.getKey().topic(), to.getKey().partition(), before.get(to.getKey()), to.getValue()))
                        .toList());
    }
}
