package barnabas.metadata;

/**
 * Defaults for topics that do not set these values.
 *
 * @param partitions at least 1
 * @param replicationFactor at least 1. If there are fewer brokers, a topic gets fewer replicas
 * @param brokersExpected the number of brokers that form the cluster, at least 1. Until so many have registered, topics
 *     do not get fewer replicas for lack of brokers. Instead, a topic cannot be created if there are not enough
 *     brokers. Otherwise an early topic would keep a single replica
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

    /** A cluster that has given up voters does not wait for all the brokers that have formed it (rule W10). */
    int brokersExpected(MetadataImage image) {
        int voters = image.metadataVoters().size();
        return voters == 0 ? brokersExpected : Math.min(brokersExpected, voters);
    }
}
