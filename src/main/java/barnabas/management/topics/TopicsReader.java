package barnabas.management.topics;

import barnabas.broker.ClusterView;
import barnabas.broker.Leaders.Leader;
import barnabas.broker.PartitionStatus;
import barnabas.broker.PartitionStatuses;
import barnabas.broker.ReplicaDirectory;
import barnabas.config.TopicConfigs;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.partition.Replica;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads topics and partitions as this broker knows them. Each answer comes from a single metadata image, and is no larger
 * than the requested page.
 */
record TopicsReader(ClusterView cluster, ReplicaDirectory replicas) {

    /**
     * The first {@code limit} wanted topics after the name {@code after}, in order of their names.
     */
    TopicViews.Topics topics(int limit, String after, Predicate<String> wanted) {
        MetadataImage image = cluster.image();
        Map<String, TopicImage> topics = image.topics();
        // Holds the smallest names so far, and one more that shows whether there is a next page.
        PriorityQueue<String> names = new PriorityQueue<>(Comparator.reverseOrder());
        for (String name : topics.keySet()) {
            if (name.compareTo(after) > 0 && wanted.test(name)) {
                names.add(name);
                if (names.size() > limit + 1) {
                    names.remove();
                }
            }
        }
        List<String> sorted = new ArrayList<>(names);
        sorted.sort(Comparator.naturalOrder());
        boolean more = sorted.size() > limit;
        List<String> page = more ? sorted.subList(0, limit) : sorted;
        PartitionStatuses statuses = new PartitionStatuses(cluster.leaders(), image);
        return new TopicViews.Topics(
                page.stream()
                        .map(topics::get)
                        .map(topic -> summary(statuses, topic))
                        .toList(),
                more ? page.get(limit - 1) : null);
    }

    private static TopicViews.TopicStanding summary(PartitionStatuses statuses, TopicImage topic) {
        int underReplicated = 0;
        int leaderless = 0;
        for (PartitionImage partition : topic.partitions()) {
            PartitionStatus status = statuses.of(topic, partition);
            leaderless += status.leader() == null ? 1 : 0;
            underReplicated += status.isUnderReplicated(partition) ? 1 : 0;
        }
        return new TopicViews.TopicStanding(
                topic.name(),
                topic.id().toString(),
                topic.partitions().size(),
                topic.partitions().get(0).target().size(),
                underReplicated,
                leaderless);
    }

    /** The first {@code limit} partitions after {@code after}. Null if the topic does not exist. */
    TopicViews.@Nullable Topic topic(String name, int limit, int after) {
        MetadataImage image = cluster.image();
        TopicImage topic = image.topic(name);
        if (topic == null) {
            return null;
        }
        PartitionStatuses statuses = new PartitionStatuses(cluster.leaders(), image);
        List<TopicViews.Partition> partitions = topic.partitions().stream()
                .filter(partition -> partition.partition() > after)
                .limit(limit + 1L)
                .map(partition -> partition(statuses, topic, partition))
                .toList();
        boolean more = partitions.size() > limit;
        List<TopicViews.Partition> page = more ? partitions.subList(0, limit) : partitions;
        return new TopicViews.Topic(
                topic.name(),
                topic.id().toString(),
                TopicConfigs.normalized(topic.configs()),
                false,
                page,
                more ? page.get(limit - 1).partition() : null);
    }

    private TopicViews.Partition partition(PartitionStatuses statuses, TopicImage topic, PartitionImage partition) {
        PartitionStatus status = statuses.of(topic, partition);
        Leader leader = status.leader();
        Replica replica = replicas.find(new PartitionId(topic.name(), partition.partition(), topic.id()));
        Replica.Snapshot snapshot = replica == null ? null : replica.snapshot();
        return new TopicViews.Partition(
                partition.partition(),
                leader == null ? null : leader.broker().value(),
                leader == null ? null : leader.epoch(),
                BrokerId.numbers(partition.replicas()),
                BrokerId.numbers(status.lastInSync()),
                BrokerId.numbers(status.offline()),
                snapshot == null ? null : snapshot.earliestOffset(),
                snapshot == null ? null : snapshot.latestOffset(),
                snapshot == null ? null : snapshot.logEndOffset(),
                replica == null ? null : replica.sizeBytes(),
                snapshot == null || snapshot.lastStableOffset() >= snapshot.latestOffset()
                        ? null
                        : snapshot.lastStableOffset());
    }
}
