package barnabas.config;

import barnabas.model.Outcome;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The configuration keys of a consumer group (KIP-848). Names and defaults are Kafka's. */
public final class GroupConfigs {
    private GroupConfigs() {}

    /** The type, default and limits of a key; null if the key is unknown. */
    public static @Nullable ConfigKey key(String name) {
        Setting<?> setting = Settings.OF_GROUP.get(name);
        return setting == null ? null : setting.groupKey();
    }

    /**
     * Validates what is set for a group. Returns INVALID_CONFIG with the reason, or {@link Outcome#DONE}.
     *
     * @param node the node's configuration file, by broker key
     */
    public static Outcome validate(Map<String, String> configs, Map<String, String> node) {
        for (Map.Entry<String, String> config : configs.entrySet()) {
            ConfigKey key = key(config.getKey());
            if (key == null) {
                return invalid("Groups have no setting " + config.getKey());
            }
            try {
                KafkaValues.parse(key, config.getValue());
            } catch (ConfigException e) {
                return invalid(Objects.requireNonNullElse(e.getMessage(), key.name));
            }
        }
        BrokerConfigLayers broker = new BrokerConfigLayers(Map.of(), Map.of(), node);
        return validateTimes(
                new Time(
                        GroupRows.CONSUMER_HEARTBEAT_INTERVAL,
                        GroupRows.CONSUMER_HEARTBEAT_INTERVAL_MIN,
                        GroupRows.CONSUMER_HEARTBEAT_INTERVAL_MAX),
                new Time(
                        GroupRows.CONSUMER_SESSION_TIMEOUT,
                        GroupRows.CONSUMER_SESSION_TIMEOUT_MIN,
                        GroupRows.CONSUMER_SESSION_TIMEOUT_MAX),
                configs,
                broker);
    }

    private static Outcome validateTimes(
            Time heartbeat, Time session, Map<String, String> configs, BrokerConfigLayers broker) {
        Outcome outcome = heartbeat.validateBounds(configs, broker);
        outcome = outcome.succeeded() ? session.validateBounds(configs, broker) : outcome;
        if (!outcome.succeeded()) {
            return outcome;
        }
        Duration interval = time(configs, heartbeat.setting(), broker.value(heartbeat.setting()));
        Duration timeout = time(configs, session.setting(), broker.value(session.setting()));
        return timeout.compareTo(interval) > 0
                ? Outcome.DONE
                : invalid(session.name() + " must be above " + heartbeat.name());
    }

    /** A time of a group, and the broker's settings for its bounds. */
    private record Time(Setting<Duration> setting, Setting<Duration> least, Setting<Duration> most) {
        String name() {
            return Objects.requireNonNull(setting.groupKey()).name;
        }

        Outcome validateBounds(Map<String, String> configs, BrokerConfigLayers broker) {
            Duration own = configuredTime(configs, setting);
            if (own != null && own.compareTo(broker.value(least)) < 0) {
                return invalid(name() + " must not be below " + least.brokerName());
            }
            return own != null && own.compareTo(broker.value(most)) > 0
                    ? invalid(name() + " must not be above " + most.brokerName())
                    : Outcome.DONE;
        }
    }

    private static Outcome invalid(String reason) {
        return Outcome.refused(Errors.INVALID_CONFIG, reason);
    }

    /** A time that is set for a group. Returns {@code otherwise} if none is set, or if it cannot be read. */
    public static Duration time(Map<String, String> configs, Setting<Duration> setting, Duration otherwise) {
        return Objects.requireNonNullElse(configuredTime(configs, setting), otherwise);
    }

    private static @Nullable Duration configuredTime(Map<String, String> configs, Setting<Duration> setting) {
        ConfigKey key = Objects.requireNonNull(setting.groupKey());
        return setting.parsed(key, configs.get(key.name));
    }
}
