package barnabas.metadata;

import barnabas.config.TopicConfigs;
import barnabas.model.FeatureLevel;
import barnabas.model.InternalTopicNames;
import barnabas.model.Outcome;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.protocol.Errors;

/** The topic of the schema registry: how the controller creates it (rule R1), and what clients may not do to it (rule R2). */
public final class SchemaTopic {
    public static final int REPLICATION_FACTOR = 3;

    /** The registry relies on these settings. A batch has to take the largest schema (rule R17). */
    private static final Map<String, String> FIXED_CONFIGS = Map.of(
            TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_COMPACT,
            TopicConfigs.FLUSH, TopicConfigs.FLUSH_ACKED,
            TopicConfig.MAX_MESSAGE_BYTES_CONFIG, Integer.toString(2 << 20));

    /** A new coordinator reads all that is not compacted. */
    private static final String SEGMENT_BYTES = Integer.toString(8 << 20);

    private SchemaTopic() {}

    static NewTopic toCreate(MetadataImage image) {
        Map<String, String> configs = new HashMap<>(FIXED_CONFIGS);
        configs.put(TopicConfig.SEGMENT_BYTES_CONFIG, SEGMENT_BYTES);
        int brokers = BalancePolicy.of(image).usable(image).size();
        return new NewTopic(InternalTopicNames.SCHEMAS, 1, Math.min(REPLICATION_FACTOR, brokers), Map.of(), configs);
    }

    /** Below the registry's level, a topic with this name is one that a client has created with an older version. */
    static boolean isProtected(MetadataImage image, String topic) {
        return topic.equals(InternalTopicNames.SCHEMAS) && image.featureLevel() >= FeatureLevel.SCHEMAS;
    }

    /** @param action as in "Clients cannot delete" */
    static Outcome refusal(String action) {
        return Outcome.refused(
                Errors.INVALID_REQUEST,
                "Clients cannot " + action + " the topic " + InternalTopicNames.SCHEMAS
                        + ", which belongs to the schema registry.");
    }

    static Outcome validateConfigs(MetadataImage image, String topic, Map<String, String> after) {
        if (!isProtected(image, topic)) {
            return Outcome.DONE;
        }
        return FIXED_CONFIGS.keySet().stream()
                .filter(key -> !Objects.equals(after.get(key), FIXED_CONFIGS.get(key)))
                .sorted()
                .findFirst()
                .map(key -> refusal("change " + key + " of"))
                .orElse(Outcome.DONE);
    }
}
