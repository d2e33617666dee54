package barnabas.model;

import org.apache.kafka.common.Uuid;

/**
 * A partition, identified by the topic's name, its number and the topic's id, like Kafka's {@code TopicIdPartition}. If
 * a topic is deleted and created again, only the id tells the old partitions from the new ones.
 */
public record PartitionId(String topic, int partition, Uuid topicId) {
    /** The log of the cluster's metadata, with the name and id that Kafka gives it. Its leader is the controller. */
    public static final PartitionId METADATA = new PartitionId("__cluster_metadata", 0, Uuid.METADATA_TOPIC_ID);

    public TopicPartition topicPartition() {
        return new TopicPartition(topic, partition);
    }

    /** The key under which the replica's epoch, vote and offsets are stored. */
    public TopicIdPartition topicIdPartition() {
        return new TopicIdPartition(topicId, partition);
    }

    /**
     * The id of the sharded entity that runs this partition's replica on {@code broker}: {@code 1|orders|3|<topic id>}.
     */
    public String entityId(BrokerId broker) {
        return broker + "|" + topic + "|" + partition + "|" + topicId;
    }

    /** The reverse of {@link #entityId}. Throws if the text has another form. */
    public static PartitionId ofEntity(String entityId) {
        String[] parts = entityId.split("\\|", -1);
        if (parts.length != 4) {
            throw new IllegalArgumentException("entity=" + entityId + " is not broker|topic|partition|topicId");
        }
        return new PartitionId(parts[1], Integer.parseInt(parts[2]), Uuid.fromString(parts[3]));
    }

    @Override
    public String toString() {
        return topic + "-" + partition;
    }
}
