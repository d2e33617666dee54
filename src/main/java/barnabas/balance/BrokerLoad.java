package barnabas.balance;

import barnabas.metadata.MoveReason;
import barnabas.model.BrokerId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** A broker as it will be after the moves under way, and after those that are planned so far. */
final class BrokerLoad {
    /** A destination stays this far below the limit, so that its disk is not the next to be too full (rule W4). */
    private static final double DISK_MARGIN = 0.05;

    /** The sums of what a broker holds. */
    static final class Totals {
        int replicas;
        int leaders;
        long usedBytes;
        double bytesIn;
        double bytesOut;
        double trustedBytesIn;
        double trustedBytesOut;

        void addReplica(Usage.Partition usage, int sign) {
            replicas += sign;
            usedBytes += sign * usage.bytes();
            bytesIn += sign * usage.bytesIn();
            trustedBytesIn += sign * usage.trustedBytesIn();
        }

        void addLeader(Usage.Partition usage, int sign) {
            leaders += sign;
            bytesOut += sign * usage.bytesOut();
            trustedBytesOut += sign * usage.trustedBytesOut();
        }
    }

    final BrokerId id;
    final String rack;
    final BrokerStatus status;
    final boolean isDraining;
    final boolean mayLead;
    final Totals now = new Totals();
    final Totals after = new Totals();

    /** The size of the disk; 0 if the broker has not reported it. */
    final long diskBytes;

    private final boolean hasNoLeaders;
    private final long reportedBytes;
    private final double diskLimit;
    private final List<PartitionLoad> partitions = new ArrayList<>();
    private @Nullable Map<Uuid, List<PartitionLoad>> byTopic;

    /** The size of the replicas that leave this broker. They take their room until their moves have ended. */
    private long leavingBytes;

    /** What is still to be copied of the replicas that are under way to this broker, or planned for it. */
    private long comingBytes;

    BrokerLoad(BrokerId id, String rack, BrokerStatus status, Facts facts) {
        this.id = id;
        this.rack = rack;
        this.status = status;
        this.isDraining = facts.policy().draining().contains(id);
        this.hasNoLeaders = facts.policy().noLeaders().contains(id);
        this.mayLead = facts.policy().mayLead(id);
        this.diskLimit = facts.diskLimit();
        Usage.Disk disk = facts.usage().disks().getOrDefault(id, new Usage.Disk(0, 0, 0));
        this.diskBytes = disk.sizeBytes();
        this.reportedBytes = disk.usedBytes();
        // Rule W2: a report may be older than the last moves. So it only says how much is not taken by replicas.
        after.usedBytes = Math.max(0, disk.usedBytes() - disk.replicaBytes());
    }

    /** Whether the broker may be given replicas and votes (rules W4, W9). */
    boolean isOpen() {
        return status == BrokerStatus.UP && !isDraining && diskBytes > 0;
    }

    /** Whether the broker may be given leaderships. */
    boolean canLead() {
        return status == BrokerStatus.UP && mayLead;
    }

    boolean hasRoomFor(long bytes) {
        return peakBytes() + bytes <= (diskLimit - DISK_MARGIN) * diskBytes;
    }

    /** A move that restores safety may also use the margin. */
    boolean hasRoomFor(long bytes, MoveReason reason) {
        return reason.restoresSafety() ? peakBytes() + bytes <= diskLimit * diskBytes : hasRoomFor(bytes);
    }

    private long peakBytes() {
        // The first sum lacks partitions of unknown size, and the second one moves that have ended since the report.
        return Math.max(after.usedBytes + leavingBytes, reportedBytes + comingBytes);
    }

    boolean isDiskTooFull() {
        return diskBytes > 0 && after.usedBytes > diskLimit * diskBytes;
    }

    /**
     * Counts a replica that the metadata give this broker.
     *
     * @param copiedBytes what a move of the partition has copied. The disk's report contains that already
     */
    void hold(PartitionLoad partition, long copiedBytes) {
        if (partition.image.adding().contains(id)) {
            comingBytes += Math.max(0, partition.usage.bytes() - copiedBytes);
        } else {
            now.addReplica(partition.usage, 1);
        }
        if (partition.image.removing().contains(id)) {
            leavingBytes += partition.usage.bytes();
        } else {
            include(partition);
        }
    }

    void receive(PartitionLoad partition) {
        comingBytes += partition.usage.bytes();
        include(partition);
    }

    private void include(PartitionLoad partition) {
        after.addReplica(partition.usage, 1);
        partitions.add(partition);
        if (byTopic != null) {
            ofTopic(byTopic, partition).add(partition);
        }
    }

    void giveAway(PartitionLoad partition) {
        leavingBytes += partition.usage.bytes();
        after.addReplica(partition.usage, -1);
        partitions.remove(partition);
        if (byTopic != null) {
            ofTopic(byTopic, partition).remove(partition);
        }
    }

    List<PartitionLoad> partitions() {
        return partitions;
    }

    /** Built on first use, because a plan for an even cluster does not need it. */
    Map<Uuid, List<PartitionLoad>> byTopic() {
        if (byTopic == null) {
            Map<Uuid, List<PartitionLoad>> grouped = new HashMap<>();
            partitions.forEach(partition -> ofTopic(grouped, partition).add(partition));
            byTopic = grouped;
        }
        return byTopic;
    }

    private static List<PartitionLoad> ofTopic(Map<Uuid, List<PartitionLoad>> byTopic, PartitionLoad partition) {
        return byTopic.computeIfAbsent(partition.id.topicId(), topic -> new ArrayList<>());
    }

    Plan.Broker view() {
        return new Plan.Broker(
                id,
                rack,
                status,
                isDraining,
                hasNoLeaders,
                diskBytes,
                view(now, reportedBytes),
                view(after, diskBytes == 0 ? 0 : after.usedBytes));
    }

    private static Plan.Load view(Totals totals, long usedBytes) {
        return new Plan.Load(totals.replicas, totals.leaders, usedBytes, totals.bytesIn, totals.bytesOut);
    }
}
