package barnabas.balance;

import barnabas.model.BrokerId;
import barnabas.model.TopicIdPartition;
import java.util.Map;

/** What the planner knows of disks and partitions (rule W2). One that is missing has not been reported yet. */
public record Usage(Map<BrokerId, Disk> disks, Map<TopicIdPartition, Partition> partitions) {
    public static final Usage NONE = new Usage(Map.of(), Map.of());

    /**
     * The file system of a broker's data directory.
     *
     * @param sizeBytes what is used and what the broker may still use, without the blocks that are reserved for root
     * @param replicaBytes what the broker's replicas took at the time of the report, leaders and followers
     */
    public record Disk(long sizeBytes, long freeBytes, long replicaBytes) {
        public long usedBytes() {
            return sizeBytes - freeBytes;
        }
    }

    /**
     * A partition, as its leader has reported it last.
     *
     * @param bytesIn per second, averaged over 30 minutes, or over as much of them as is known
     * @param bytesOut the same for what consumers read
     * @param hasFullAverage whether 30 minutes are known. Younger rates are shown, but move nothing
     */
    public record Partition(long bytes, double bytesIn, double bytesOut, boolean hasFullAverage) {
        double trustedBytesIn() {
            return hasFullAverage ? bytesIn : 0;
        }

        double trustedBytesOut() {
            return hasFullAverage ? bytesOut : 0;
        }
    }
}
