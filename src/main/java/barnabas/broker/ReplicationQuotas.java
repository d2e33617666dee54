package barnabas.broker;

import barnabas.config.LimitRows;
import barnabas.config.TopicConfigs;
import barnabas.metadata.BalancePolicy;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.partition.FeedThrottle;
import barnabas.partition.Replica;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads the limits that kafka-reassign-partitions sets on the speed of moving replicas (KIP-73). Each broker has a
 * rate, and each topic lists the replicas to which the rate applies. The balancer's moves have a limit of their own
 * (rule W14). The newest image is used. Thread-safe.
 */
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
        MetadataImage image = metadata.image();
        return appliesTo(image, partition, self, TopicConfigs.LEADER_THROTTLED)
                ? image.configLayers(self, Map.of()).value(LimitRows.LEADER_THROTTLED_RATE)
                : FeedThrottle.UNLIMITED;
    }

    @Override
    public long follower(PartitionId partition, BrokerId to) {
        MetadataImage image = metadata.image();
        return appliesTo(image, partition, to, TopicConfigs.FOLLOWER_THROTTLED)
                ? image.configLayers(to, Map.of()).value(LimitRows.FOLLOWER_THROTTLED_RATE)
                : FeedThrottle.UNLIMITED;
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

    private static boolean appliesTo(MetadataImage image, PartitionId partition, BrokerId broker, String key) {
        TopicImage topic = image.topic(partition.topicId());
        String replicas = topic == null ? null : topic.configs().get(key);
        return replicas != null
                && (replicas.trim().equals("*") || listContains(replicas, partition.partition() + ":" + broker));
    }

    /**
     * Searches the list without splitting it. This runs for every batch that is sent to a moving replica, and the list
     * may name thousands of replicas.
     */
    private static boolean listContains(String replicas, String wanted) {
        int at = replicas.indexOf(wanted);
        while (at >= 0 && !(isBoundary(replicas, at - 1) && isBoundary(replicas, at + wanted.length()))) {
            at = replicas.indexOf(wanted, at + 1);
        }
        return at >= 0;
    }

    private static boolean isBoundary(String replicas, int at) {
        return at < 0 || at >= replicas.length() || !Character.isDigit(replicas.charAt(at));
    }
}
