package barnabas.management;

import barnabas.broker.Leaders.Leader;
import barnabas.broker.PartitionStatus;
import barnabas.broker.PartitionStatuses;
import barnabas.group.GroupView;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.metrics.TopicMeter;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Measures the load of this broker, such as its processor time, its traffic and the lag of its groups. Thread-safe. */
final class LoadReader {
    /**
     * The most topics, and the most groups, that are listed. They are the topics with the most bytes since the start,
     * and the groups with the largest lag.
     */
    static final int NAMED_MAX = 500;

    private final LoadResponder.Parts parts;
    private final GroupsReader groups;
    private final long startNanos = System.nanoTime();

    LoadReader(LoadResponder.Parts parts) {
        this.parts = parts;
        this.groups =
                new GroupsReader(parts.coordinators(), parts.metadata(), parts.replicas(), System::currentTimeMillis);
    }

    CompletionStage<Views.BrokerLoad> read(Executor blocking) {
        return parts.coordinators().views().thenApplyAsync(views -> read(views.groups()), blocking);
    }

    private Views.BrokerLoad read(List<GroupView> coordinated) {
        Map<String, TopicMeter> topics = parts.meters().topics();
        Led led = led();
        return new Views.BrokerLoad(
                parts.self().value(),
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos),
                0,
                0,
                process(),
                parts.meters().connections(),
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
                parts.clockDoubt().get().orElse(null));
    }

    private static Views.ProcessLoad process() {
        Runtime java = Runtime.getRuntime();
        return new Views.ProcessLoad(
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
        MetadataImage image = parts.metadata().image();
        PartitionStatuses standings = new PartitionStatuses(parts.leaders(), image);
        int led = 0;
        int underReplicated = 0;
        for (TopicImage topic : image.topics().values()) {
            for (PartitionImage partition : topic.partitions()) {
                PartitionStatus standing = standings.of(topic, partition);
                Leader leader = standing.leader();
                if (leader != null && leader.broker().equals(parts.self())) {
                    led++;
                    underReplicated += standing.isUnderReplicated(partition) ? 1 : 0;
                }
            }
        }
        return new Led(led, underReplicated);
    }

    private static Views.TopicLoad topic(String name, TopicMeter meter) {
        return new Views.TopicLoad(name, meter.messagesIn(), meter.bytesIn(), meter.bytesOut());
    }

    private static long bytes(Views.TopicLoad topic) {
        return topic.bytesIn() + topic.bytesOut();
    }

    private Views.GroupLoad group(GroupView group) {
        return new Views.GroupLoad(
                group.id(), group.state(), group.description().members().size(), groups.lagRecords(group.offsets()));
    }

    private static long lag(Views.GroupLoad group) {
        return group.lagRecords() == null ? -1 : group.lagRecords();
    }
}
