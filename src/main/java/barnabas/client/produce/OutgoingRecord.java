package barnabas.client.produce;

import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** A serialized record, and the receiver of its result. The arrays must not change any more. */
public final class OutgoingRecord {
    private static final int OVERHEAD = 64;

    private final String topic;
    private final @Nullable Integer partition;
    private final long timestamp;
    private final byte @Nullable [] key;
    private final byte @Nullable [] value;
    private final Header[] headers;
    private final Delivery delivery;

    /** @param partition null if the key or the partitioner decides */
    public OutgoingRecord(
            String topic,
            @Nullable Integer partition,
            long timestamp,
            byte @Nullable [] key,
            byte @Nullable [] value,
            Header[] headers,
            Delivery delivery) {
        this.topic = topic;
        this.partition = partition;
        this.timestamp = timestamp;
        this.key = key;
        this.value = value;
        this.headers = headers;
        this.delivery = delivery;
    }

    /** The same record for this partition. */
    public OutgoingRecord withPartition(int chosen) {
        return new OutgoingRecord(topic, chosen, timestamp, key, value, headers, delivery);
    }

    String topic() {
        return topic;
    }

    @Nullable Integer partition() {
        return partition;
    }

    /** Whether a topic with this many partitions has a place for the record. */
    boolean fits(int partitions) {
        return partition == null || partition < partitions;
    }

    long timestamp() {
        return timestamp;
    }

    public byte @Nullable [] key() {
        return key;
    }

    public byte @Nullable [] value() {
        return value;
    }

    Header[] headers() {
        return headers;
    }

    Delivery delivery() {
        return delivery;
    }

    /** Approximate size in memory while the record waits, in bytes. */
    int weight() {
        return OVERHEAD + (key == null ? 0 : key.length) + (value == null ? 0 : value.length);
    }
}
