package barnabas.metadata;

import barnabas.config.BrokerConfigLayers;
import barnabas.config.Setting;
import barnabas.config.TieringRows;
import barnabas.config.TopicConfigs;
import barnabas.config.TopicSettings;
import barnabas.metadata.MetadataRecord.TopicConfigChanged;
import barnabas.model.FeatureLevel;
import barnabas.model.InternalTopicNames;
import barnabas.model.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Decides which topics can be tiered. Each refusal is INVALID_CONFIG, as in Kafka. */
public final class TieringConfigs {
    private static final String ENABLE = TieringRows.ENABLED.topicName();
    private static final String COPY_DISABLE = TieringRows.COPY_DISABLED.topicName();
    private static final String DELETE_ON_DISABLE = TieringRows.DELETE_ON_DISABLE.topicName();

    private TieringConfigs() {}

    /** The first version stored the key without an effect, and it must not get one by an upgrade. */
    public static Map<String, String> inForce(MetadataImage image, Map<String, String> configs) {
        if (image.featureLevel() >= FeatureLevel.TIERING || !configs.containsKey(ENABLE)) {
            return configs;
        }
        Map<String, String> without = new HashMap<>(configs);
        without.remove(ENABLE);
        return without;
    }

    /** Removes that key, for a cluster that reaches the feature level. */
    static List<MetadataRecord> changesAt(int level, MetadataImage image) {
        Map<String, @Nullable String> removal = new HashMap<>();
        removal.put(ENABLE, null);
        return image.topics().values().stream()
                .filter(topic -> image.featureLevel() < FeatureLevel.TIERING
                        && level >= FeatureLevel.TIERING
                        && isEnabled(topic.configs()))
                .<MetadataRecord>map(topic -> new TopicConfigChanged(topic.id(), removal))
                .toList();
    }

    public static boolean isTiered(MetadataImage image, TopicImage topic) {
        return isEnabled(inForce(image, topic.configs()));
    }

    /** Whether the records that are only in the store are to be deleted (rule U20). */
    public static boolean isSwitchedOff(Map<String, String> configs) {
        return !isEnabled(configs) && Boolean.TRUE.equals(TieringRows.DELETE_ON_DISABLE.ofTopic(configs));
    }

    private static boolean isEnabled(Map<String, String> configs) {
        return Boolean.TRUE.equals(TieringRows.ENABLED.ofTopic(configs));
    }

    /**
     * Validates the settings that a topic is to have.
     *
     * @param before empty for a new topic
     * @param node the controller's configuration file, by Kafka's names
     */
    static Outcome validateTopic(
            MetadataImage image,
            String topic,
            Map<String, String> before,
            Map<String, String> after,
            Map<String, String> node) {
        if (!isEnabled(inForce(image, after))) {
            if (isEnabled(after) && !isEnabled(before)) {
                return invalid(String.valueOf(FeatureLevelChange.require(image, FeatureLevel.TIERING, ENABLE)
                        .message()));
            }
            return isEnabled(inForce(image, before)) && !isSwitchedOff(after)
                    ? invalid("Switching " + ENABLE
                            + " off deletes the records that are only in the store, so it needs " + DELETE_ON_DISABLE
                            + "=true. To keep them and upload no more, set " + COPY_DISABLE + "=true instead.")
                    : Outcome.DONE;
        }
        BrokerConfigLayers ofAll = new BrokerConfigLayers(Map.of(), image.clusterConfigs(), node);
        if (!isEnabled(before) && !ofAll.value(TieringRows.HAS_STORE)) {
            return invalid(
                    ENABLE + " needs a store: set " + TieringRows.STORE.name() + " on all brokers, and restart them.");
        }
        boolean compacts = Stream.concat(
                        Stream.of(ofAll),
                        image.configuredBrokers().stream().map(broker -> image.configLayers(broker, node)))
                .anyMatch(
                        layers -> TopicConfigs.settings(after, layers).cleanup().compacts());
        if (compacts || InternalTopicNames.isInternal(topic)) {
            return compacted(topic);
        }
        TopicSettings settings = TopicConfigs.settings(after, ofAll);
        Outcome bytes = validateLocal(
                TieringRows.LOCAL_RETENTION_BYTES,
                after,
                TopicConfig.RETENTION_BYTES_CONFIG,
                settings.retentionBytes());
        return bytes.succeeded()
                ? validateLocal(
                        TieringRows.LOCAL_RETENTION_MS, after, TopicConfig.RETENTION_MS_CONFIG, settings.retentionMs())
                : bytes;
    }

    /**
     * The brokers cannot keep more than the topic does. A default of the brokers is not refused, and just has no
     * effect.
     */
    private static Outcome validateLocal(
            Setting<Long> local, Map<String, String> configs, String totalName, long total) {
        Long own = local.ofTopic(configs);
        boolean copies = !Boolean.TRUE.equals(TieringRows.COPY_DISABLED.ofTopic(configs));
        if (!copies && own != null && own != TieringRows.AS_RETENTION && own != total) {
            return invalid("With " + COPY_DISABLE + "=true, the brokers keep all new records. Set " + local.topicName()
                    + " to -2, or to the value of " + totalName + ".");
        }
        return own != null && total >= 0 && (own == -1 || own > total)
                ? invalid(local.topicName() + "=" + own + " would keep more than " + totalName + "=" + total
                        + ". Lower it, or raise that.")
                : Outcome.DONE;
    }

    /** Refuses a default of the brokers that would compact a tiered topic. */
    static Outcome validateBroker(MetadataImage image, Map<String, String> after) {
        BrokerConfigLayers changed = new BrokerConfigLayers(after, Map.of(), Map.of());
        if (!TopicConfigs.settings(Map.of(), changed).cleanup().compacts()) {
            return Outcome.DONE;
        }
        return image.topics().values().stream()
                .filter(topic -> isTiered(image, topic)
                        && TopicConfigs.settings(topic.configs(), changed)
                                .cleanup()
                                .compacts())
                .findFirst()
                .map(topic -> compacted(topic.name()))
                .orElse(Outcome.DONE);
    }

    /** Their replicas differ (rule M7), and cleaning would have to rewrite objects. */
    private static Outcome compacted(String topic) {
        return invalid("The topic '" + topic + "' cannot have both " + ENABLE
                + " and cleanup.policy=compact, whether that is its own value or the brokers' default.");
    }

    private static Outcome invalid(String reason) {
        return Outcome.refused(Errors.INVALID_CONFIG, reason);
    }
}
