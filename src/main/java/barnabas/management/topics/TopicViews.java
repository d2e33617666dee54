package barnabas.management.topics;

import barnabas.balance.UsageReport;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The responses on topics and their partitions. Renaming a component renames a JSON field, and breaks clients. */
final class TopicViews {

    private TopicViews() {}

    /**
     * The next page begins after {@code next}, which is null on the last page. {@code silent} lists the brokers with
     * replicas of these topics that have not reported their usage. It is null below feature level 3, which has none.
     */
    record Topics(
            List<TopicStanding> topics,
            @Nullable String next,
            @Nullable List<Integer> silent) {}

    /** {@code underReplicated} and {@code leaderless} are numbers of partitions. */
    record TopicStanding(
            String name,
            String id,
            int partitions,
            int replicationFactor,
            int underReplicated,
            int leaderless,
            @Nullable TopicUsage usage) {}

    /**
     * What the leaders have reported, summed over so many {@code partitions}. Where none has reported, there is null
     * instead. {@code records} counts offsets, and {@code sizeBytes} one replica of each partition.
     */
    record TopicUsage(int partitions, long records, long sizeBytes, long bytesInPerSecond, long bytesOutPerSecond) {
        static TopicUsage of(UsageReport.Led led) {
            return new TopicUsage(1, led.records(), led.bytes(), led.bytesInPerSecond(), led.bytesOutPerSecond());
        }

        TopicUsage plus(TopicUsage other) {
            return new TopicUsage(
                    partitions + other.partitions,
                    records + other.records,
                    sizeBytes + other.sizeBytes,
                    bytesInPerSecond + other.bytesInPerSecond,
                    bytesOutPerSecond + other.bytesOutPerSecond);
        }
    }

    record TopicSummary(String name, String id, int partitions, int replicationFactor) {}

    /**
     * {@code configs} contains only the settings that were made for the topic. It is empty if {@code configsHidden},
     * because the visitor may not see them. {@code next} and {@code silent} are as in {@link Topics}.
     * {@code usage} and {@code partitionCount} are those of the whole topic, not of the page. {@code mirror} is null
     * unless the topic is a copy that is not promoted.
     */
    record Topic(
            String name,
            String id,
            Map<String, String> configs,
            boolean configsHidden,
            List<Partition> partitions,
            @Nullable Integer next,
            @Nullable TopicUsage usage,
            @Nullable List<Integer> silent,
            int partitionCount,
            @Nullable String mirror) {
        Topic withoutConfigs() {
            return new Topic(name, id, Map.of(), true, partitions, next, usage, silent, partitionCount, mirror);
        }
    }

    /**
     * {@code leader} and {@code leaderEpoch} are null while no leader is known. {@code inSync} is what the leader
     * announced last, also if it no longer leads, and {@code offline} contains the replicas on brokers that are
     * offline.
     *
     * <p>The offsets and {@code sizeBytes} are those of the replica on the broker that answers. They are null if it has
     * none. If it is a follower, they can be behind the leader's. {@code lastStableOffset} is null unless it is below
     * the high watermark, because a transaction is open. {@code usage} comes from the leader, wherever it is.
     */
    record Partition(
            int partition,
            @Nullable Integer leader,
            @Nullable Integer leaderEpoch,
            List<Integer> replicas,
            List<Integer> inSync,
            List<Integer> offline,
            @Nullable Long logStartOffset,
            @Nullable Long highWatermark,
            @Nullable Long logEndOffset,
            @Nullable Long sizeBytes,
            @Nullable Long lastStableOffset,
            @Nullable TopicUsage usage) {}

    /** The partition's new leader. */
    record Moved(int leader) {}

    record PartitionCount(String topic, int partitions) {}

    record Deleted(String topic) {}

    /** The partition's target replicas. */
    record Moving(List<Integer> replicas) {}
}
