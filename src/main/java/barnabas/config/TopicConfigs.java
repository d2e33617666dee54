package barnabas.config;

import barnabas.config.TopicSettings.Cleanup;
import barnabas.config.TopicSettings.Flush;
import barnabas.config.TopicSettings.Tiering;
import barnabas.config.TopicSettings.TimestampType;
import barnabas.model.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The configuration keys of a topic: Kafka's own, with Kafka's defaults and limits, and {@value #FLUSH}. Some keys are
 * stored for tools but have no effect. Their documentation says so.
 */
public final class TopicConfigs {
    /** Whether an acknowledgement promises that the batch is on disk. */
    public static final String FLUSH = "barnabas.flush";

    public static final String FLUSH_ACKED = "acked";
    public static final String FLUSH_OS = "os";

    /** The replicas to which the leader's broker sends no faster than its throttle allows. */
    public static final String LEADER_THROTTLED = "leader.replication.throttled.replicas";

    /** The replicas for which their own broker receives no faster than its throttle allows. */
    public static final String FOLLOWER_THROTTLED = "follower.replication.throttled.replicas";

    /** The longest value of a key, in characters, so that a topic's record always fits into a batch. */
    static final int VALUE_LENGTH_MAX = 1024;

    /**
     * The same for a list of replicas. kafka-reassign-partitions names each replica, and 10,000 partitions may have
     * three each.
     */
    static final int REPLICAS_LENGTH_MAX = 256 * 1024;

    private TopicConfigs() {}

    public static Set<String> names() {
        return Settings.OF_TOPIC.keySet();
    }

    /** The type, default and limits of a key; null if the key is unknown. */
    public static @Nullable ConfigKey key(String name) {
        Setting<?> setting = Settings.OF_TOPIC.get(name);
        return setting == null ? null : setting.topicKey();
    }

    /** What a known key means here, in a sentence or two. Kafka's tools show Kafka's own, longer text. */
    public static String meaning(String name) {
        return Objects.requireNonNull(Settings.OF_TOPIC.get(name), name).explanation();
    }

    /** The broker's key for the default of {@code topicKey}. Null if there is none. */
    static @Nullable String brokerKey(String topicKey) {
        Setting<?> setting = Settings.OF_TOPIC.get(topicKey);
        return setting == null ? null : setting.brokerName();
    }

    /**
     * Validates what is set for a topic, as Kafka's LogConfig does. Returns INVALID_CONFIG with the reason, or
     * {@link Outcome#DONE}.
     */
    public static Outcome validate(Map<String, String> configs) {
        Map<String, Object> values = new HashMap<>();
        for (Map.Entry<String, String> config : configs.entrySet()) {
            String name = config.getKey();
            ConfigKey key = key(name);
            if (key == null) {
                return Outcome.refused(
                        Errors.INVALID_CONFIG, "Topics have no setting " + name + hintForBrokerKey(name));
            }
            int lengthMax = lengthMax(name);
            if (config.getValue().length() > lengthMax) {
                return Outcome.refused(
                        Errors.INVALID_CONFIG, "The value of " + name + " has more than " + lengthMax + " characters");
            }
            try {
                values.put(name, KafkaValues.parse(key, config.getValue()));
            } catch (ConfigException e) {
                return Outcome.refused(Errors.INVALID_CONFIG, Objects.requireNonNullElse(e.getMessage(), name));
            }
        }
        return validateCompactionLags(values);
    }

    /** If the name is that of a broker's setting, this says what the setting of a topic is called. */
    private static String hintForBrokerKey(String name) {
        return Settings.OF_TOPIC.entrySet().stream()
                .filter(topic -> isOfBroker(topic.getValue(), name))
                .findFirst()
                .map(topic -> " (for a topic, set " + topic.getKey() + ")")
                .orElse("");
    }

    private static boolean isOfBroker(Setting<?> setting, String name) {
        return setting.name().equals(name)
                || setting.brokerKeys().containsKey(name)
                || setting.aliases().stream().anyMatch(alias -> alias.kafka().equals(name));
    }

    private static int lengthMax(String name) {
        boolean replicas = name.equals(LEADER_THROTTLED) || name.equals(FOLLOWER_THROTTLED);
        return replicas ? REPLICAS_LENGTH_MAX : VALUE_LENGTH_MAX;
    }

    private static Outcome validateCompactionLags(Map<String, Object> values) {
        Object least = values.get(TopicConfig.MIN_COMPACTION_LAG_MS_CONFIG);
        Object most = values.get(TopicConfig.MAX_COMPACTION_LAG_MS_CONFIG);
        // Their defaults are the ends of the range, so only two explicit values can contradict each other.
        if (least instanceof Long min && most instanceof Long max && min > max) {
            return Outcome.refused(
                    Errors.INVALID_CONFIG,
                    TopicConfig.MIN_COMPACTION_LAG_MS_CONFIG + " (" + min + ") must not be above "
                            + TopicConfig.MAX_COMPACTION_LAG_MS_CONFIG + " (" + max + ")");
        }
        return Outcome.DONE;
    }

    /**
     * The effective settings of a topic on a broker. Each value comes from the topic. Otherwise it comes from the
     * broker's key, in the first layer that has it. Otherwise it is Kafka's default. A value that cannot be read is
     * ignored, because a version with other limits may have stored it.
     *
     * @param topicConfigs what is set for the topic, by topic key
     */
    public static TopicSettings settings(Map<String, String> topicConfigs, BrokerConfigLayers broker) {
        Layers topic = new Layers(topicConfigs, broker);
        return new TopicSettings(
                cleanup(topic.value(LogRows.CLEANUP_POLICY)),
                flush(topic),
                topic.value(TopicRows.TIMESTAMP_TYPE).equals("LogAppendTime")
                        ? TimestampType.LOG_APPEND_TIME
                        : TimestampType.CREATE_TIME,
                topic.value(TopicRows.TIMESTAMP_BEFORE_MAX_MS),
                topic.value(TopicRows.TIMESTAMP_AFTER_MAX_MS),
                topic.value(LimitRows.BATCH_BYTES),
                topic.value(LimitRows.DECOMPRESSED_RECORD_BYTES),
                topic.value(TopicRows.MIN_IN_SYNC_REPLICAS),
                topic.value(LogRows.SEGMENT_BYTES).intValue(),
                topic.value(LogRows.SEGMENT_AGE),
                topic.value(LogRows.INDEX_INTERVAL_BYTES),
                topic.value(LogRows.RETENTION_BYTES),
                topic.value(LogRows.RETENTION_MS),
                new TopicSettings.Compaction(
                        topic.value(LogRows.MIN_CLEANABLE_DIRTY_RATIO),
                        topic.value(LogRows.MIN_COMPACTION_LAG_MS),
                        topic.value(LogRows.MAX_COMPACTION_LAG_MS),
                        topic.value(LogRows.DELETE_RETENTION_MS)),
                compression(topic),
                tiering(topic));
    }

    private static Tiering tiering(Layers topic) {
        if (!topic.value(TieringRows.ENABLED)) {
            return topic.value(TieringRows.DELETE_ON_DISABLE)
                    ? Tiering.keepingAll(Tiering.Mode.SWITCHED_OFF)
                    : Tiering.OFF;
        }
        return topic.value(TieringRows.COPY_DISABLED)
                ? Tiering.keepingAll(Tiering.Mode.READ_ONLY)
                : new Tiering(
                        Tiering.Mode.COPYING,
                        topic.value(TieringRows.LOCAL_RETENTION_BYTES),
                        topic.value(TieringRows.LOCAL_RETENTION_MS));
    }

    /** What is set for a topic, and the layers below. */
    private record Layers(Map<String, String> topicConfigs, BrokerConfigLayers broker) {
        <T> T value(Setting<T> setting) {
            T value = setting.ofTopic(topicConfigs);
            return value != null ? value : broker.value(setting);
        }
    }

    /** Kafka's two intervals limit what a power failure can lose. A flush before each acknowledgement keeps any of them. */
    private static Flush flush(Layers topic) {
        boolean hasInterval = topic.value(LogRows.FLUSH_MESSAGES) != Long.MAX_VALUE
                || topic.value(LogRows.FLUSH_MS) != Long.MAX_VALUE;
        return topic.value(LogRows.FLUSH).equals(FLUSH_OS) && !hasInterval ? Flush.OS : Flush.ACKED;
    }

    private static TopicSettings.Compression compression(Layers topic) {
        String type = topic.value(TopicRows.COMPRESSION_TYPE);
        int level = switch (type) {
            case "gzip" -> topic.value(TopicRows.GZIP_LEVEL);
            case "lz4" -> topic.value(TopicRows.LZ4_LEVEL);
            case "zstd" -> topic.value(TopicRows.ZSTD_LEVEL);
            default -> 0;
        };
        return new TopicSettings.Compression(type, level);
    }

    /** The same settings with their values as DescribeConfigs returns them, such as {@code 5000} for {@code +5000}. */
    public static SortedMap<String, String> normalized(Map<String, String> configs) {
        SortedMap<String, String> normalized = new TreeMap<>(configs);
        normalized.replaceAll((name, text) -> {
            ConfigKey key = key(name);
            String value = key == null ? null : KafkaValues.normalized(key, text);
            return value == null ? text : value;
        });
        return normalized;
    }

    private static Cleanup cleanup(List<?> policies) {
        boolean compact = policies.contains(TopicConfig.CLEANUP_POLICY_COMPACT);
        boolean delete = policies.contains(TopicConfig.CLEANUP_POLICY_DELETE);
        if (compact) {
            return delete ? Cleanup.COMPACT_AND_DELETE : Cleanup.COMPACT;
        }
        return delete ? Cleanup.DELETE : Cleanup.NONE;
    }
}
