package barnabas.management.topics;

import barnabas.broker.ClusterView;
import barnabas.broker.Leaders.Leader;
import barnabas.broker.PartitionStatus;
import barnabas.broker.PartitionStatuses;
import barnabas.broker.ReplicaDirectory;
import barnabas.broker.balance.RecentUsage.Reports;
import barnabas.config.TopicConfigs;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.partition.Replica;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads topics and partitions as this broker knows them. Each answer comes from a single metadata image, and is no larger
 * than the requested page.
 */
record TopicsReader(ClusterView cluster, ReplicaDirectory replicas) {

    /** Some topics of an image. The next page begins after {@code next}. */
    record Page(
            MetadataImage image,
            List<TopicImage> topics,
            @Nullable String next) {}

    /** The first {@code limit} wanted topics after the name {@code after}, in order of their names. */
    Page page(int limit, String after, Predicate<String> wanted) {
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
        return new Page(image, page.stream().map(topics::get).toList(), more ? page.get(limit - 1) : null);
    }

    /** All wanted topics, in order of their names. */
    Page all(Predicate<String> wanted) {
        MetadataImage image = cluster.image();
        return new Page(
                image,
                image.topics().values().stream()
                        .filter(topic -> wanted.test(topic.name()))
                        .sorted(Comparator.comparing(TopicImage::name))
                        .toList(),
                null);
    }

    /** The brokers that may lead partitions of these topics. */
    static Set<BrokerId> brokers(List<TopicImage> topics) {
        Set<BrokerId> brokers = new HashSet<>();
        topics.forEach(topic -> topic.partitions().forEach(partition -> brokers.addAll(partition.replicas())));
        return brokers;
    }

    TopicViews.Topics topics(Page page, Reports reports) {
        PartitionStatuses statuses = new PartitionStatuses(cluster.leaders(), page.image());
        return new TopicViews.Topics(
                page.topics().stream()
                        .map(topic -> summary(statuses, topic, reports))
                        .toList(),
                page.next(),
                reports.silent());
    }

    private static TopicViews.@Nullable TopicUsage usage(
            TopicImage topic, List<PartitionImage> partitions, Reports reports) {
        return partitions.stream()
                .map(partition -> reports.led(topic, partition))
                .filter(Objects::nonNull)
                .map(TopicViews.TopicUsage::of)
                .reduce(TopicViews.TopicUsage::plus)
                .orElse(null);
    }

    private static TopicViews.TopicStanding summary(PartitionStatuses statuses, TopicImage topic, Reports reports) {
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
                leaderless,
                usage(topic, topic.partitions(), reports));
    }

    /** The first {@code limit} partitions after {@code after}. */
    TopicViews.Topic topic(MetadataImage image, TopicImage topic, int limit, int after, Reports reports) {
        PartitionStatuses statuses = new PartitionStatuses(cluster.leaders(), image);
        List<TopicViews.Partition> partitions = topic.partitions().stream()
                .filter(partition -> partition.partition() > after)
                .limit(limit + 1L)
                .map(partition -> partition(statuses, topic, partition, reports))
                .toList();
        boolean more = partitions.size() > limit;
        List<TopicViews.Partition> page = more ? partitions.subList(0, limit) : partitions;
        return new TopicViews.Topic(
                topic.name(),
                topic.id().toString(),
                TopicConfigs.normalized(topic.configs()),
                false,
                page,
                more ? page.get(limit - 1).partition() : null,
                usage(topic, topic.partitions(), reports),
                reports.silent(),
                topic.partitions().size(),
                topic.origin() != null && topic.isMirrored() ? topic.origin().mirror() : null);
    }

    private TopicViews.Partition partition(
            PartitionStatuses statuses, TopicImage topic, PartitionImage partition, Reports reports) {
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
                        : snapshot.lastStableOffset(),
                usage(topic, List.of(partition), reports));
    }
}
