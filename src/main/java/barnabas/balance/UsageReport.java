package barnabas.balance;

import barnabas.model.TopicIdPartition;
import java.util.Map;

/**
 * One broker's answer about its usage (rule W2).
 *
 * @param partitions those that it leads
 */
public record UsageReport(Usage.Disk disk, Map<TopicIdPartition, Led> partitions) {
    /**
     * A partition that the broker leads.
     *
     * @param leaderEpoch counters of different epochs cannot be compared
     * @param records the difference between the latest and the earliest offset
     * @param bytesIn a counter of what producers have written
     * @param bytesOut a counter of what consumers have read from this replica
     */
    public record Led(int leaderEpoch, long bytes, long records, long bytesIn, long bytesOut) {}
}
