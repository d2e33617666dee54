package barnabas.metadata;

import barnabas.model.FeatureLevel;
import barnabas.model.InternalTopicNames;
import barnabas.model.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * How the controller creates the internal topic {@code __consumer_offsets} in a new cluster.
 *
 * @param offsetsPartitions the partitions of {@code __consumer_offsets}; 0 if it must not be created
 * @param offsetsReplicationFactor limited by the number of brokers
 */
public record InternalTopics(int offsetsPartitions, int offsetsReplicationFactor) {
    public static final InternalTopics NONE = new InternalTopics(0, 0);

    /** Kafka's size for the segments of both topics. */
    private static final String KAFKAS_SEGMENT_BYTES = Integer.toString(100 * 1024 * 1024);

    /** A new coordinator reads all that is not compacted, and each transaction writes several small records. */
    private static final String SHORT_TRANSACTION_SEGMENT_BYTES = Integer.toString(2 * 1024 * 1024);

    private static final Map<String, String> TRANSACTION_CONFIGS = Map.of(
            TopicConfig.CLEANUP_POLICY_CONFIG,
            TopicConfig.CLEANUP_POLICY_COMPACT,
            TopicConfig.COMPRESSION_TYPE_CONFIG,
            "uncompressed",
            TopicConfig.SEGMENT_BYTES_CONFIG,
            SHORT_TRANSACTION_SEGMENT_BYTES);

    /** A new coordinator reads all that is not compacted, and acknowledgements of queues wait for it (rule Q10). */
    private static final String SHORT_OFFSETS_SEGMENT_BYTES = Integer.toString(8 * 1024 * 1024);

    /** The topic {@code __transaction_state}. Its number of partitions must never change. */
    public static NewTopic transactionState(int partitions, int replicationFactor) {
        return new NewTopic(
                Topic.TRANSACTION_STATE_TOPIC_NAME, partitions, replicationFactor, Map.of(), TRANSACTION_CONFIGS);
    }

    /**
     * The topic to create now: {@code __consumer_offsets}, as soon as the brokers that form the cluster have
     * registered.
     */
    public Optional<NewTopic> missing(MetadataImage image, TopicDefaults defaults) {
        if (offsetsPartitions == 0 || image.topic(Topic.GROUP_METADATA_TOPIC_NAME) != null) {
            return Optional.empty();
        }
        int brokers = BalancePolicy.of(image).usable(image).size();
        if (brokers < defaults.brokersExpected(image)) {
            return Optional.empty();
        }
        return Optional.of(new NewTopic(
                Topic.GROUP_METADATA_TOPIC_NAME,
                offsetsPartitions,
                Math.min(offsetsReplicationFactor, brokers),
                Map.of(),
                Map.of(
                        TopicConfig.CLEANUP_POLICY_CONFIG,
                        TopicConfig.CLEANUP_POLICY_COMPACT,
                        TopicConfig.COMPRESSION_TYPE_CONFIG,
                        "producer",
                        TopicConfig.SEGMENT_BYTES_CONFIG,
                        image.featureLevel() < FeatureLevel.QUEUES
                                ? KAFKAS_SEGMENT_BYTES
                                : SHORT_OFFSETS_SEGMENT_BYTES)));
    }

    /**
     * Refuses what would lose the state of coordinators. They find a key by the number of partitions, and rely on compaction.
     *
     * @param action as in "Clients cannot delete"
     */
    static Outcome validateKeepsState(MetadataImage image, String topic, String action) {
        if (SchemaTopic.isProtected(image, topic)) {
            return SchemaTopic.refusal(action);
        }
        return InternalTopicNames.isOfCoordinators(topic)
                ? Outcome.refused(
                        Errors.INVALID_REQUEST,
                        "Clients cannot " + action + " the topic " + topic + ", because the brokers would lose its "
                                + (topic.equals(Topic.GROUP_METADATA_TOPIC_NAME) ? "groups." : "transactions."))
                : Outcome.DONE;
    }

    /** For a new topic, or a change of its {@code cleanup.policy}. */
    static Outcome validateCompacted(MetadataImage image, String topic, Map<String, String> configs) {
        return InternalTopicNames.isOfCoordinators(topic) && !isCompacted(configs)
                ? validateKeepsState(image, topic, "choose another cleanup.policy than compact for")
                : Outcome.DONE;
    }

    private static boolean isCompacted(Map<String, String> configs) {
        return ConfigUpdates.split(configs.getOrDefault(TopicConfig.CLEANUP_POLICY_CONFIG, ""))
                .equals(List.of(TopicConfig.CLEANUP_POLICY_COMPACT));
    }

    /** What changes when the cluster rises to a level. A size that an operator has set stays. */
    static List<MetadataRecord> changesAt(int level, MetadataImage before) {
        List<MetadataRecord> changes = new ArrayList<>();
        if (before.featureLevel() < FeatureLevel.QUEUES && level >= FeatureLevel.QUEUES) {
            changes.addAll(shorten(before.topic(Topic.GROUP_METADATA_TOPIC_NAME), SHORT_OFFSETS_SEGMENT_BYTES));
        }
        if (before.featureLevel() < FeatureLevel.SHORT_TRANSACTION_SEGMENTS
                && level >= FeatureLevel.SHORT_TRANSACTION_SEGMENTS) {
            changes.addAll(shorten(before.topic(Topic.TRANSACTION_STATE_TOPIC_NAME), SHORT_TRANSACTION_SEGMENT_BYTES));
        }
        // Older controllers have accepted any policy.
        for (TopicImage topic : before.topics().values()) {
            if (level >= FeatureLevel.COMPACTED_STATE
                    && InternalTopicNames.isOfCoordinators(topic.name())
                    && !isCompacted(topic.configs())) {
                changes.add(new MetadataRecord.TopicConfigChanged(
                        topic.id(), Map.of(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_COMPACT)));
            }
        }
        return changes;
    }

    private static List<MetadataRecord> shorten(@Nullable TopicImage topic, String segmentBytes) {
        return topic == null || !KAFKAS_SEGMENT_BYTES.equals(topic.configs().get(TopicConfig.SEGMENT_BYTES_CONFIG))
                ? List.of()
                : List.of(new MetadataRecord.TopicConfigChanged(
                        topic.id(), Map.of(TopicConfig.SEGMENT_BYTES_CONFIG, segmentBytes)));
    }
}
