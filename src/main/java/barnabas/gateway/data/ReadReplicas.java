package barnabas.gateway.data;

import barnabas.broker.Leaders.Leader;
import barnabas.metadata.BrokerImage;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the replica from which a consumer should read a partition that this broker leads (KIP-392). Like Kafka's
 * RackAwareReplicaSelector, it prefers the leader if it is in the consumer's rack, then an in-sync replica in that
 * rack, then the leader. Thread-safe.
 */
public final class ReadReplicas {
    /** All consumers read from leaders. */
    public static final ReadReplicas LEADERS = new ReadReplicas(null);

    /** This broker, or null if all consumers read from leaders. */
    private final @Nullable BrokerId self;

    private ReadReplicas(@Nullable BrokerId self) {
        this.self = self;
    }

    /** Consumers that name their rack read from a replica in it. */
    public static ReadReplicas rackAware(BrokerId self) {
        return new ReadReplicas(self);
    }

    /** The broker from which the consumer should read, if it is not this one. */
    Optional<BrokerId> of(PartitionLookup partitions, MetadataImage image, PartitionFetch.Key key, String rack) {
        TopicImage topic = rack.isEmpty() || self == null ? null : partitions.topic(image, key);
        PartitionImage assignment = topic == null ? null : topic.partition(key.partition());
        if (topic == null || assignment == null || isInRack(image, self, rack)) {
            return Optional.empty();
        }
        Leader leader = partitions.leader(topic, key.partition());
        if (leader == null || !leader.broker().equals(self)) {
            return Optional.empty();
        }
        return assignment.replicas().stream()
                .filter(replica -> !replica.equals(self))
                .filter(replica -> leader.inSync().contains(replica) && partitions.isAlive(replica))
                .filter(replica -> isInRack(image, replica, rack))
                .findFirst();
    }

    private static boolean isInRack(MetadataImage image, @Nullable BrokerId broker, String rack) {
        BrokerImage known = broker == null ? null : image.brokers().get(broker);
        return known != null && rack.equals(known.rack());
    }
}
