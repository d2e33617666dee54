package barnabas.gateway.data;

import barnabas.broker.Leaders.Leader;
import barnabas.metadata.BrokerImage;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.TopicIdPartition;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the leaders that one response names (KIP-951). If a request failed because another broker
 * leads the partition, the response contains this leader and its address, so that the client need not send a Metadata
 * request first. Used by one thread at a time.
 */
final class LeaderHints {
    private final PartitionLookup partitions;
    private final MetadataImage image;
    private final Map<BrokerId, BrokerImage> endpoints = new LinkedHashMap<>();

    LeaderHints(PartitionLookup partitions) {
        this.partitions = partitions;
        this.image = partitions.image();
    }

    /**
     * The partition's current leader if {@code errorCode} makes the client look for it. Null for other errors, and if
     * the leader is unknown.
     */
    @Nullable Leader leaderAfter(short errorCode, String topic, int partition) {
        return isLeaderError(errorCode) ? leader(image.topic(topic), partition) : null;
    }

    @Nullable Leader leaderAfter(short errorCode, PartitionFetch.Key key) {
        return isLeaderError(errorCode) ? leader(partitions.topic(image, key), key.partition()) : null;
    }

    @Nullable Leader leaderAfter(Errors error, TopicIdPartition key) {
        return isLeaderError(error.code()) ? leader(image.topic(key.topicId()), key.partition()) : null;
    }

    private static boolean isLeaderError(short errorCode) {
        return errorCode == Errors.NOT_LEADER_OR_FOLLOWER.code()
                || errorCode == Errors.FENCED_LEADER_EPOCH.code()
                || errorCode == Errors.UNKNOWN_LEADER_EPOCH.code();
    }

    private @Nullable Leader leader(@Nullable TopicImage topic, int partition) {
        Leader leader = topic == null ? null : partitions.leader(topic, partition);
        BrokerImage broker = leader == null ? null : image.brokers().get(leader.broker());
        if (leader == null || broker == null) {
            return null;
        }
        endpoints.put(broker.id(), broker);
        return leader;
    }

    /** The brokers of all leaders that were returned. */
    Collection<BrokerImage> endpoints() {
        return endpoints.values();
    }
}
