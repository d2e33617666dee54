package barnabas.management.groups;

import barnabas.broker.BrokerService;
import barnabas.broker.ClusterView;
import barnabas.management.groups.GroupsResponder.Measured;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the partitions in which a consumer group can lag, and asks their leaders for the lag. Thread-safe. */
final class GroupLags {
    private final ClusterView cluster;
    private final BrokerService<GroupsResponder.Command> service;

    GroupLags(ClusterView cluster) {
        this.cluster = cluster;
        this.service = new GroupResponders(cluster).service();
    }

    /** The committed offsets, and -1 for the other partitions of the topics that the group has committed or reads. */
    List<GroupViews.GroupOffset> withUncommitted(GroupViews.Group group) {
        Map<String, Map<Integer, GroupViews.GroupOffset>> topics = new TreeMap<>();
        assignedTopics(group).forEach(topic -> topics.put(topic, new TreeMap<>()));
        group.offsets()
                .forEach(offset -> topics.computeIfAbsent(offset.topic(), any -> new TreeMap<>())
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

    static Set<String> assignedTopics(GroupViews.Group group) {
        return group.members().stream()
                .flatMap(member -> member.partitions().stream())
                .map(partition -> partition.substring(0, partition.lastIndexOf('-')))
                .collect(Collectors.toSet());
    }

    /** Adds the lag to the offsets. The leaders of the partitions know it. */
    CompletionStage<List<GroupViews.GroupOffset>> withLags(List<GroupViews.GroupOffset> offsets) {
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
