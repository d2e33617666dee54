package barnabas.broker.balance;

import barnabas.balance.Usage;
import barnabas.balance.UsageReport;
import barnabas.model.TopicIdPartition;
import barnabas.replication.ReplicationLinks;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * A part of a broker's report, as it travels on the replication links (rule W2). Numbers are big-endian:
 *
 * <pre>
 * request    nothing for the first page; else the partition after which the page begins
 * response   int64 size of the disk, 0 if unknown · int64 free · int64 bytes of the replicas · int8 more · entries
 * entry      partition · int32 leader epoch · int64 bytes, records, in, out, in per second, out per second
 * partition  16 bytes topic id · int32 number
 * </pre>
 *
 * @param partitions in {@link #ORDER}
 * @param next the last of them if another page follows, else null
 */
record UsagePage(
        Usage.@Nullable Disk disk,
        Map<TopicIdPartition, UsageReport.Led> partitions,
        @Nullable TopicIdPartition next) {

    static final Comparator<TopicIdPartition> ORDER =
            Comparator.comparing(TopicIdPartition::topicId).thenComparingInt(TopicIdPartition::partition);

    private static final int HEAD_BYTES = 3 * Long.BYTES + 1;
    static final int PARTITION_BYTES = 2 * Long.BYTES + Integer.BYTES;
    private static final int ENTRY_BYTES = PARTITION_BYTES + Integer.BYTES + 6 * Long.BYTES;
    private static final Usage.Disk UNKNOWN_DISK = new Usage.Disk(0, 0, 0);

    static final int PARTITIONS_MAX = (ReplicationLinks.REQUEST_MAX_AT_ALL_LEVELS - HEAD_BYTES) / ENTRY_BYTES;

    static ByteBuffer encodeRequest(@Nullable TopicIdPartition after) {
        return after == null
                ? ByteBuffer.allocate(0)
                : put(after, ByteBuffer.allocate(PARTITION_BYTES)).flip();
    }

    static @Nullable TopicIdPartition decodeRequest(ByteBuffer in) {
        return in.hasRemaining() ? partition(in) : null;
    }

    ByteBuffer encode() {
        Usage.Disk told = disk == null ? UNKNOWN_DISK : disk;
        ByteBuffer out = ByteBuffer.allocate(HEAD_BYTES + partitions.size() * ENTRY_BYTES)
                .putLong(told.sizeBytes())
                .putLong(told.freeBytes())
                .putLong(told.replicaBytes())
                .put((byte) (next == null ? 0 : 1));
        partitions.forEach((partition, led) -> put(partition, out)
                .putInt(led.leaderEpoch())
                .putLong(led.bytes())
                .putLong(led.records())
                .putLong(led.bytesIn())
                .putLong(led.bytesOut())
                .putLong(led.bytesInPerSecond())
                .putLong(led.bytesOutPerSecond()));
        return out.flip();
    }

    static UsagePage decode(ByteBuffer in) {
        Usage.Disk disk = new Usage.Disk(in.getLong(), in.getLong(), in.getLong());
        boolean more = in.get() != 0;
        Map<TopicIdPartition, UsageReport.Led> partitions = new LinkedHashMap<>(2 * in.remaining() / ENTRY_BYTES);
        TopicIdPartition last = null;
        while (in.hasRemaining()) {
            last = partition(in);
            partitions.put(
                    last,
                    new UsageReport.Led(
                            in.getInt(),
                            in.getLong(),
                            in.getLong(),
                            in.getLong(),
                            in.getLong(),
                            in.getLong(),
                            in.getLong()));
        }
        return new UsagePage(disk.sizeBytes() == 0 ? null : disk, partitions, more ? last : null);
    }

    static ByteBuffer put(TopicIdPartition partition, ByteBuffer out) {
        return out.putLong(partition.topicId().getMostSignificantBits())
                .putLong(partition.topicId().getLeastSignificantBits())
                .putInt(partition.partition());
    }

    static TopicIdPartition partition(ByteBuffer in) {
        return new TopicIdPartition(new Uuid(in.getLong(), in.getLong()), in.getInt());
    }
}
