package barnabas.management.groups;

import barnabas.broker.BrokerService;
import barnabas.broker.ClusterView;
import barnabas.broker.Leaders.Leader;
import barnabas.management.groups.GroupsResponder.Described;
import barnabas.management.groups.GroupsResponder.Listed;
import barnabas.management.groups.GroupsResponder.Measured;
import barnabas.management.http.NamedPage;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;

/**
 * Reads the groups of the whole cluster for {@code /api/groups}. Each broker knows only the groups that it
 * coordinates, so this class asks the {@link GroupsResponder} of every broker. Thread-safe.
 */
final class ClusterGroups {
    private final ClusterView cluster;
    private final GroupResponders responders;
    private final BrokerService<GroupsResponder.Command> service;

    ClusterGroups(ClusterView cluster) {
        this.cluster = cluster;
        this.responders = new GroupResponders(cluster);
        this.service = responders.service();
    }

    /**
     * The first {@code limit} groups of the cluster after the name {@code after}, in order of their names. A broker
     * that does not answer in time is left out.
     */
    CompletionStage<NamedPage<GroupViews.GroupSummary>> groups(int limit, String after) {
        boolean lacksCoordinator = cluster.lacksLeader(Topic.GROUP_METADATA_TOPIC_NAME);
        return service.<Listed>askAll(
                        cluster.online(), replyTo -> new GroupsResponder.ListGroups(limit, after, replyTo))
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
                : withLags(withUncommitted(group))
                        .thenApply(offsets -> new GroupsReader.Found(Errors.NONE, group.with(offsets)));
    }

    /** The committed offsets, and -1 for the other partitions of the topics that the group has committed or reads. */
    private List<GroupViews.GroupOffset> withUncommitted(GroupViews.Group group) {
        Map<String, Map<Integer, GroupViews.GroupOffset>> topics = new TreeMap<>();
        assignedTopics(group).forEach(topic -> topics.put(topic, new TreeMap<>()));
        group.offsets().forEach(offset -> topics.computeIfAbsent(offset.topic(), any -> new TreeMap<>())
                .put(offset.partition(), offset));
        MetadataImage image = cluster.image();
        topics.forEach((name, offsets) -> {
            TopicImage topic = image.topic(name);
            for (int partition = 0;
                    topic != null && partition < topic.partitions().size();
                    partition++) {
                offsets.putIfAbsent(partition, new GroupViews.GroupOffset(name, partition, -1, "", null, null, null));
            }
        });
        return topics.values().stream()
                .flatMap(offsets -> offsets.values().stream())
                .toList();
    }

    private static Set<String> assignedTopics(GroupViews.Group group) {
        return group.members().stream()
                .flatMap(member -> member.partitions().stream())
                .map(partition -> partition.substring(0, partition.lastIndexOf('-')))
                .collect(Collectors.toSet());
    }

    /** Adds the other partitions of the topics that a share group has begun or reads. */
    private GroupViews.Share withNotBegun(GroupViews.Group group, GroupViews.Share share) {
        Set<GroupViews.SharePartition> all = new TreeSet<>(GroupViews.SharePartition.IN_ORDER);
        all.addAll(share.partitions());
        Set<String> names = new HashSet<>(assignedTopics(group));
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

    /** Adds the lag to the offsets. The leaders of the partitions know it. */
    private CompletionStage<List<GroupViews.GroupOffset>> withLags(List<GroupViews.GroupOffset> offsets) {
        GroupViews.GroupOffset[] measured = offsets.toArray(GroupViews.GroupOffset[]::new);
        List<Integer> indexes = IntStream.range(0, measured.length).boxed().toList();
        return GroupResponders.askLeaders(
                        indexes,
                        index -> cluster.leader(measured[index].topic(), measured[index].partition()),
                        (leader, asked) -> fillInLags(leader, asked, measured))
                .thenApply(done -> List.of(measured));
    }

    /** If the leader does not answer, its offsets stay without a lag. */
    private CompletableFuture<?> fillInLags(BrokerId leader, List<Integer> indexes, GroupViews.GroupOffset[] offsets) {
        List<GroupsResponder.Position> positions = indexes.stream()
                .map(index -> offsets[index])
                .map(offset -> new GroupsResponder.Position(offset.topic(), offset.partition(), offset.committed()))
                .toList();
        return service.<Measured>ask(leader, replyTo -> new GroupsResponder.MeasureLags(positions, replyTo))
                .thenAccept(answer -> {
                    for (int i = 0; i < indexes.size(); i++) {
                        int index = indexes.get(i);
                        offsets[index] = offsets[index].withLag(answer.lags().get(i));
                    }
                });
    }
}
