package barnabas.balance;

import barnabas.model.TopicIdPartition;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One broker's answer about its usage (rule W2).
 *
 * @param disk null if the file system has not told its size in time
 * @param partitions those that it leads
 */
public record UsageReport(Usage.@Nullable Disk disk, Map<TopicIdPartition, Led> partitions) {
    /**
     * A partition that the broker leads.
     *
     * @param leaderEpoch counters of different epochs cannot be compared
     * @param records the difference between the latest and the earliest offset
     * @param bytesIn a counter of what producers have written
     * @param bytesOut a counter of what consumers have read from this replica
     * @param bytesInPerSecond over the last seconds, for operators. The planner uses longer averages
     */
    public record Led(
            int leaderEpoch,
            long bytes,
            long records,
            long bytesIn,
            long bytesOut,
            long bytesInPerSecond,
            long bytesOutPerSecond) {}
}
