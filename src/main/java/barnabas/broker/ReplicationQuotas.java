package barnabas.broker;

import barnabas.config.LimitRows;
import barnabas.config.TopicConfigs;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.partition.FeedThrottle;
import java.util.Map;

/**
 * Reads the limits that kafka-reassign-partitions sets on the speed of moving replicas (KIP-73). Each broker has a
 * rate, and each topic lists the replicas to which the rate applies. The newest image is used. Thread-safe.
 */
public final class ReplicationQuotas implements FeedThrottle.Rates {
    private final BrokerId self;
    private final MetadataCache metadata;

    public ReplicationQuotas(BrokerId self, MetadataCache metadata) {
        this.self = self;
        this.metadata = metadata;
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
