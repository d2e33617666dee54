package barnabas.metadata;

import barnabas.config.LimitRows;
import barnabas.config.TopicConfigs;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.Map;

/**
 * The limits that kafka-reassign-partitions sets on the speed of moving replicas (KIP-73). Each broker has a rate in
 * bytes per second, and each topic lists the replicas to which the rate applies.
 */
public final class KafkaThrottles {
    public static final long UNLIMITED = Long.MAX_VALUE;

    private KafkaThrottles() {}

    public static long ofLeader(MetadataImage image, PartitionId partition, BrokerId leader) {
        return appliesTo(image, partition, leader, TopicConfigs.LEADER_THROTTLED)
                ? image.configLayers(leader, Map.of()).value(LimitRows.LEADER_THROTTLED_RATE)
                : UNLIMITED;
    }

    public static long ofFollower(MetadataImage image, PartitionId partition, BrokerId follower) {
        return appliesTo(image, partition, follower, TopicConfigs.FOLLOWER_THROTTLED)
                ? image.configLayers(follower, Map.of()).value(LimitRows.FOLLOWER_THROTTLED_RATE)
                : UNLIMITED;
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
