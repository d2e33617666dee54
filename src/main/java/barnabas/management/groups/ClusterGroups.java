package barnabas.management.groups;

import barnabas.broker.BrokerService;
import barnabas.broker.ClusterView;
import barnabas.broker.Leaders.Leader;
import barnabas.management.groups.GroupsResponder.Described;
import barnabas.management.groups.GroupsResponder.Listed;
import barnabas.management.http.NamedPage;
import barnabas.metadata.TopicImage;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the groups of the whole cluster for {@code /api/groups}. Each broker knows only the groups that it
 * coordinates, so this class asks the {@link GroupsResponder} of every broker. Thread-safe.
 */
final class ClusterGroups {
    private final ClusterView cluster;
    private final GroupResponders responders;
    private final BrokerService<GroupsResponder.Command> service;
    private final GroupLags lags;

    ClusterGroups(ClusterView cluster) {
        this.cluster = cluster;
        this.responders = new GroupResponders(cluster);
        this.service = responders.service();
        this.lags = new GroupLags(cluster);
    }

    /**
     * The first {@code limit} groups of the cluster after the name {@code after}, in order of their names. A broker
     * that does not answer in time is left out.
     */
    CompletionStage<NamedPage<GroupViews.GroupSummary>> groups(
            int limit, String after, GroupsResponder.@Nullable WithLags withLags) {
        boolean lacksCoordinator = cluster.lacksLeader(Topic.GROUP_METADATA_TOPIC_NAME);
        return service.<Listed>askAll(
                        cluster.online(), replyTo -> new GroupsResponder.ListGroups(limit, after, replyTo, withLags))
                .thenApply(answers -> NamedPage.merge(
                        answers.received().values().stream()
                                .map(Listed::groups)
                                .map(page -> new NamedPage<>(page.groups(), page.incomplete(), page.next()))
                                .toList(),
                        lacksCoordinator || !answers.silent().isEmpty(),
                        GroupViews.GroupSummary::name,
                        limit));
    }

    /**
     * The group, or null with NONE if it does not exist. Any other error says why its coordinator could not be asked.
     */
    CompletionStage<GroupsReader.Found> group(String id) {
        Leader coordinator = responders.coordinator(id);
        if (coordinator == null) {
            Errors error = responders.partitionOf(id) == null ? Errors.NONE : Errors.COORDINATOR_NOT_AVAILABLE;
            return CompletableFuture.completedFuture(new GroupsReader.Found(error, null));
        }
        return service.<Described>ask(coordinator.broker(), replyTo -> new GroupsResponder.DescribeGroup(id, replyTo))
                .thenCompose(this::withLags)
                .exceptionally(late -> new GroupsReader.Found(Errors.REQUEST_TIMED_OUT, null));
    }

    private CompletionStage<GroupsReader.Found> withLags(GroupsResponder.Described described) {
        GroupViews.Group group = described.group();
        if (group != null && group.share() != null) {
            return CompletableFuture.completedFuture(
                    new GroupsReader.Found(Errors.NONE, group.with(withNotBegun(group, group.share()))));
        }
        return group == null
                ? CompletableFuture.completedFuture(new GroupsReader.Found(described.error(), null))
                : lags.withLags(lags.withUncommitted(group))
                        .thenApply(offsets -> new GroupsReader.Found(Errors.NONE, group.with(offsets)));
    }

    /** Adds the other partitions of the topics that a share group has begun or reads. */
    private GroupViews.Share withNotBegun(GroupViews.Group group, GroupViews.Share share) {
        Set<GroupViews.SharePartition> all = new TreeSet<>(GroupViews.SharePartition.IN_ORDER);
        all.addAll(share.partitions());
        Set<String> names = new HashSet<>(GroupLags.assignedTopics(group));
        share.partitions().forEach(partition -> names.add(partition.topic()));
        for (String name : names) {
            TopicImage topic = cluster.image().topic(name);
            if (topic != null) {
                topic.partitions()
                        .forEach(each ->
                                all.add(GroupViews.SharePartition.withoutStatus(topic, each.partition(), null)));
            }
        }
        return new GroupViews.Share(share.deadLetterTopic(), List.copyOf(all));
    }
}
