package barnabas.config;

import barnabas.config.Setting.Change;
import barnabas.model.Outcome;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The configuration keys of a broker, under Kafka's names. Defaults for topics, the throttled rates of replication and
 * the {@link BrokerSettings} can be changed while the cluster runs, for one broker or for all. Everything else comes
 * only from the node's configuration file.
 */
public final class BrokerConfigs {
    /** With a shorter interval, the broker would be busy with checking. */
    private static final Duration CLEANER_INTERVAL_MIN = Duration.ofMillis(100);

    /** Limit for the unknown keys of one broker. */
    private static final int UNKNOWN_MAX = 100;

    /** Limit for the name and for the value of an unknown key, in characters. */
    private static final int UNKNOWN_LENGTH_MAX = 1024;

    private BrokerConfigs() {}

    /** The type, default and limits of a key; null if the key is unknown. */
    public static @Nullable ConfigKey key(String name) {
        Setting<?> setting = Settings.OF_BROKER.get(name);
        return setting == null ? null : setting.brokerKey(name);
    }

    /** Whether Barnabas or Kafka defines the key, so that {@link #validate} can refuse it or its value. */
    public static boolean isDefined(String name) {
        return key(name) != null || FixedBrokerKeys.contains(name);
    }

    /** Whether Kafka's tools can set the key while the broker runs, and the broker does more than store it. */
    public static boolean takesEffectAtRunTime(String name) {
        Setting<?> setting = Settings.OF_BROKER.get(name);
        return setting != null
                && setting.change() != Change.NEVER
                && !StoredRows.all().contains(setting);
    }

    /** Whether a value from a node's configuration equals Kafka's default. */
    public static boolean isDefault(String name, String value) {
        ConfigKey key = key(name);
        return key != null && Objects.equals(ConfigDef.parseType(name, value, key.type), key.defaultValue);
    }

    /**
     * Validates what is set for a broker in the cluster's metadata. Returns {@link Outcome#DONE}, or INVALID_CONFIG
     * with the reason. Keys that Kafka does not know either are stored, as in Kafka, because tools keep notes there.
     */
    public static Outcome validate(Map<String, String> configs) {
        int unknown = 0;
        for (Map.Entry<String, String> config : configs.entrySet()) {
            String name = config.getKey();
            Setting<?> setting = Settings.OF_BROKER.get(name);
            if (setting != null && setting.change() != Change.NEVER) {
                try {
                    KafkaValues.parse(setting.brokerKey(name), config.getValue());
                } catch (ConfigException e) {
                    return invalid(Objects.requireNonNullElse(e.getMessage(), name));
                }
            } else if (setting != null || FixedBrokerKeys.contains(name)) {
                return invalid(name + " cannot be changed while the broker runs");
            } else if (TopicConfigs.names().contains(name)) {
                String ofAll = TopicConfigs.brokerKey(name);
                return invalid(name + " can only be set for a topic"
                        + (ofAll == null ? "" : ": use " + ofAll + " for all topics"));
            } else if (Math.max(name.length(), config.getValue().length()) > UNKNOWN_LENGTH_MAX
                    || ++unknown > UNKNOWN_MAX) {
                return invalid("At most " + UNKNOWN_MAX + " unknown configs of " + UNKNOWN_LENGTH_MAX
                        + " characters are stored for a broker");
            }
        }
        return Outcome.DONE;
    }

    private static Outcome invalid(String reason) {
        return Outcome.refused(Errors.INVALID_CONFIG, reason);
    }

    /**
     * Whether a controller of the first release knows the key. If an unknown key is set for a broker, that controller
     * refuses every other change for the broker.
     */
    public static boolean isKnownToFirstRelease(String name) {
        Setting<?> setting = Settings.OF_BROKER.get(name);
        return setting != null && setting.change() == Change.SINCE_FIRST_RELEASE;
    }

    /** The settings that apply on a broker. */
    public static BrokerSettings settings(BrokerConfigLayers broker) {
        Duration cleanerInterval = broker.value(LogRows.CLEANER_CHECK_INTERVAL);
        return new BrokerSettings(
                broker.value(LimitRows.CONNECTIONS),
                broker.value(LimitRows.CONNECTIONS_PER_IP),
                HostLimits.parse(
                        LimitRows.CONNECTIONS_PER_HOST.requiredBrokerName(),
                        broker.value(LimitRows.CONNECTIONS_PER_HOST)),
                new BrokerSettings.Cleaner(
                        broker.value(LogRows.CLEANER_THREADS),
                        broker.value(LogRows.CLEANER_BUFFER_BYTES),
                        broker.value(LogRows.CLEANER_BYTES_PER_SECOND)),
                cleanerInterval.compareTo(CLEANER_INTERVAL_MIN) < 0 ? CLEANER_INTERVAL_MIN : cleanerInterval,
                broker.value(LimitRows.PRODUCER_AGE));
    }
}
