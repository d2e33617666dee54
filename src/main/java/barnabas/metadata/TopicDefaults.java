package barnabas.metadata;

import barnabas.config.BrokerConfigLayers;
import barnabas.config.TopicRows;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Defaults for topics that do not set these values.
 *
 * @param partitions at least 1
 * @param replicationFactor at least 1. If there are fewer brokers, a topic gets fewer replicas, and grows later
 * @param brokersExpected the number of brokers that form the cluster, at least 1. Until so many have registered, topics
 *     do not get fewer replicas for lack of brokers. Instead, a topic cannot be created if there are not enough
 *     brokers. Otherwise an early topic would begin with a single replica
 */
public record TopicDefaults(int partitions, int replicationFactor, int brokersExpected) {
    /**
     * The replication factor of a topic that does not set one. Draining brokers do not count. The result may still
     * exceed the brokers that can be used: the topic cannot be created then.
     */
    int replicationFactor(MetadataImage image) {
        int usable = BalancePolicy.of(image).usable(image).size();
        return Math.min(replicationFactor, Math.max(usable, brokersExpected(image)));
    }

    /**
     * A broker's settings as they are described to clients. Tools read the default replication factor there and create
     * topics with it, so it is the one that a new topic would get now.
     */
    public BrokerConfigLayers describe(BrokerConfigLayers configured, MetadataImage image) {
        int effective = replicationFactor(image);
        if (effective == replicationFactor) {
            return configured;
        }
        Map<String, String> node = new HashMap<>(configured.node());
        node.put(
                Objects.requireNonNull(TopicRows.DEFAULT_REPLICATION_FACTOR.brokerName()), Integer.toString(effective));
        return new BrokerConfigLayers(configured.broker(), configured.cluster(), node);
    }

    /** A cluster that has given up voters does not wait for all the brokers that have formed it (rule W10). */
    int brokersExpected(MetadataImage image) {
        int voters = image.metadataVoters().size();
        return voters == 0 ? brokersExpected : Math.min(brokersExpected, voters);
    }
}
