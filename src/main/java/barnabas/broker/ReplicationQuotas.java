package barnabas.broker;

import barnabas.metadata.BalancePolicy;
import barnabas.metadata.KafkaThrottles;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.partition.FeedThrottle;
import barnabas.partition.Replica;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads {@link KafkaThrottles} and the limit of the balancer's moves (rule W14) from the newest image. Thread-safe. */
public final class ReplicationQuotas implements FeedThrottle.Rates {
    /** What an image says about the balancer's moves. {@code partitions} are those with a replica on this broker. */
    private record Balancing(MetadataImage image, long bytesPerSecond, Set<PartitionId> partitions) {}

    private final BrokerId self;
    private final MetadataCache metadata;
    private final ReplicaDirectory replicas;
    private volatile Balancing balancing = new Balancing(MetadataImage.EMPTY, FeedThrottle.UNLIMITED, Set.of());

    public ReplicationQuotas(BrokerId self, MetadataCache metadata, ReplicaDirectory replicas) {
        this.self = self;
        this.metadata = metadata;
        this.replicas = replicas;
    }

    @Override
    public long leader(PartitionId partition) {
        return KafkaThrottles.ofLeader(metadata.image(), partition, self);
    }

    @Override
    public long follower(PartitionId partition, BrokerId to) {
        return KafkaThrottles.ofFollower(metadata.image(), partition, to);
    }

    /** The limit grows by what producers write, or the move of a busy partition would never end. */
    @Override
    public long balancer(PartitionId partition) {
        Balancing now = balancing();
        if (!now.partitions().contains(partition)) {
            return FeedThrottle.UNLIMITED;
        }
        long written = 0;
        for (PartitionId moving : now.partitions()) {
            Replica replica = replicas.find(moving);
            written += replica == null ? 0 : replica.bytesIn().perSecond();
        }
        return Math.min(now.bytesPerSecond(), FeedThrottle.UNLIMITED - written) + written;
    }

    /** This runs for every batch that is sent to a moving replica, so each image is read only once. */
    private Balancing balancing() {
        MetadataImage image = metadata.image();
        Balancing known = balancing;
        if (known.image() != image) {
            Set<PartitionId> partitions = image.moving().stream()
                    .filter(id -> isOwnAndBalanced(image, id))
                    .collect(Collectors.toSet());
            known = new Balancing(image, BalancePolicy.of(image).bytesPerSecond(), partitions);
            balancing = known;
        }
        return known;
    }

    private boolean isOwnAndBalanced(MetadataImage image, PartitionId id) {
        PartitionImage partition = image.partition(id.topicId(), id.partition());
        return partition != null
                && partition.reason() != null
                && partition.replicas().contains(self);
    }
}
