package barnabas.management.load;

import barnabas.broker.ClusterView;
import barnabas.broker.Leaders.Leader;
import barnabas.broker.PartitionStatus;
import barnabas.broker.PartitionStatuses;
import barnabas.broker.ReplicaDirectory;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.group.GroupView;
import barnabas.management.groups.GroupsReader;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.metrics.Meters;
import barnabas.metrics.TopicMeter;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Measures the load of this broker, such as its processor time, its traffic and the lag of its groups. Thread-safe. */
final class LoadReader {
    /**
     * The most topics, and the most groups, that are listed. They are the topics with the most bytes since the start,
     * and the groups with the largest lag.
     */
    static final int NAMED_MAX = 500;

    private final ClusterView cluster;
    private final GroupCoordinators coordinators;
    private final GroupsReader groups;
    private final Meters meters;
    private final Supplier<Optional<String>> clockDoubt;
    private final long startNanos = System.nanoTime();

    LoadReader(
            ClusterView cluster,
            GroupCoordinators coordinators,
            ReplicaDirectory replicas,
            Meters meters,
            Supplier<Optional<String>> clockDoubt) {
        this.cluster = cluster;
        this.coordinators = coordinators;
        this.groups = new GroupsReader(coordinators, cluster.metadata(), replicas);
        this.meters = meters;
        this.clockDoubt = clockDoubt;
    }

    CompletionStage<LoadViews.BrokerLoad> read(Executor blocking) {
        return coordinators.views().thenApplyAsync(views -> read(views.groups()), blocking);
    }

    private LoadViews.BrokerLoad read(List<GroupView> coordinated) {
        Map<String, TopicMeter> topics = meters.topics();
        Led led = led();
        return new LoadViews.BrokerLoad(
                cluster.self().value(),
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos),
                0,
                0,
                process(),
                meters.connections(),
                led.partitions(),
                led.underReplicated(),
                topics.values().stream().mapToLong(TopicMeter::bytesIn).sum(),
                topics.values().stream().mapToLong(TopicMeter::bytesOut).sum(),
                topics.entrySet().stream()
                        .map(topic -> topic(topic.getKey(), topic.getValue()))
                        .sorted(Comparator.comparingLong(LoadReader::bytes).reversed())
                        .limit(NAMED_MAX)
                        .toList(),
                coordinated.stream()
                        .map(this::group)
                        .sorted(Comparator.comparingLong(LoadReader::lag).reversed())
                        .limit(NAMED_MAX)
                        .toList(),
                clockDoubt.get().orElse(null));
    }

    private static LoadViews.ProcessLoad process() {
        Runtime java = Runtime.getRuntime();
        return new LoadViews.ProcessLoad(
                ProcessHandle.current()
                        .info()
                        .totalCpuDuration()
                        .map(Duration::toMillis)
                        .orElse(null),
                java.availableProcessors(),
                java.totalMemory() - java.freeMemory(),
                java.maxMemory());
    }

    /** How many partitions this broker leads, and how many of these are under-replicated. */
    private record Led(int partitions, int underReplicated) {}

    private Led led() {
        MetadataImage image = cluster.image();
        PartitionStatuses statuses = new PartitionStatuses(cluster.leaders(), image);
        int led = 0;
        int underReplicated = 0;
        for (TopicImage topic : image.topics().values()) {
            for (PartitionImage partition : topic.partitions()) {
                if (!partition.replicas().contains(cluster.self())) {
                    continue;
                }
                PartitionStatus status = statuses.of(topic, partition);
                Leader leader = status.leader();
                if (leader != null && leader.broker().equals(cluster.self())) {
                    led++;
                    underReplicated += status.isUnderReplicated(partition) ? 1 : 0;
                }
            }
        }
        return new Led(led, underReplicated);
    }

    private static LoadViews.TopicLoad topic(String name, TopicMeter meter) {
        return new LoadViews.TopicLoad(name, meter.messagesIn(), meter.bytesIn(), meter.bytesOut());
    }

    private static long bytes(LoadViews.TopicLoad topic) {
        return topic.bytesIn() + topic.bytesOut();
    }

    private LoadViews.GroupLoad group(GroupView group) {
        return new LoadViews.GroupLoad(
                group.id(), group.state(), group.description().members().size(), groups.lagRecords(group));
    }

    private static long lag(LoadViews.GroupLoad group) {
        return group.lagRecords() == null ? -1 : group.lagRecords();
    }
}
