package barnabas.gateway.data;

import barnabas.broker.Leaders;
import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.partition.Replica;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Finds this broker's replica of a partition that a client names. Thread-safe. */
public final class PartitionLookup {
    /** The replica on this broker, or the reason why there is none. The replica itself checks whether it leads. */
    record Found(Errors error, @Nullable Replica replica) {
        private static final Found UNKNOWN = new Found(Errors.UNKNOWN_TOPIC_OR_PARTITION, null);
        private static final Found UNKNOWN_ID = new Found(Errors.UNKNOWN_TOPIC_ID, null);
        private static final Found ELSEWHERE = new Found(Errors.NOT_LEADER_OR_FOLLOWER, null);
    }

    private final MetadataCache metadata;
    private final ReplicaDirectory replicas;
    private final Leaders leaders;

    public PartitionLookup(MetadataCache metadata, ReplicaDirectory replicas, Leaders leaders) {
        this.metadata = metadata;
        this.replicas = replicas;
        this.leaders = leaders;
    }

    MetadataImage image() {
        return metadata.image();
    }

    Found find(MetadataImage image, String topic, int partition) {
        return find(image.topic(topic), false, partition);
    }

    Found find(MetadataImage image, PartitionFetch.Key key) {
        return find(topic(image, key), !key.topicId().equals(Uuid.ZERO_UUID), key.partition());
    }

    /**
     * @param topic null if it is unknown
     * @param byId whether the client has named the topic by its id
     */
    Found find(@Nullable TopicImage topic, boolean byId, int partition) {
        if (topic == null) {
            return byId ? Found.UNKNOWN_ID : Found.UNKNOWN;
        }
        if (topic.partition(partition) == null) {
            return Found.UNKNOWN;
        }
        Replica replica = replicas.find(new PartitionId(topic.name(), partition, topic.id()));
        return replica == null ? Found.ELSEWHERE : new Found(Errors.NONE, replica);
    }

    @Nullable TopicImage topic(MetadataImage image, PartitionFetch.Key key) {
        return key.topicId().equals(Uuid.ZERO_UUID) ? image.topic(key.topic()) : image.topic(key.topicId());
    }

    /** Counts the records of a partition that are about to be sent to a consumer (rule W2). */
    void countRead(TopicImage topic, int partition, int bytes) {
        Replica replica = bytes == 0 ? null : replicas.find(new PartitionId(topic.name(), partition, topic.id()));
        if (replica != null) {
            replica.bytesOut().add(bytes);
        }
    }

    boolean isAlive(BrokerId broker) {
        return leaders.isAlive(broker);
    }

    /** The partition's leader, or null if none is known. */
    Leaders.@Nullable Leader leader(TopicImage topic, int partition) {
        return leaders.leader(topic, partition);
    }
}
