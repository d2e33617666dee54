package barnabas.config;

import barnabas.model.Outcome;
import com.typesafe.config.Config;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The configuration keys of a consumer group (KIP-848) or a share group (KIP-932). */
public final class GroupConfigs {
    private static final List<Bounded<?>> OF_CONSUMER_GROUPS = List.of(
            new Bounded<>(
                    GroupRows.CONSUMER_HEARTBEAT_INTERVAL,
                    GroupRows.CONSUMER_HEARTBEAT_INTERVAL_MIN,
                    GroupRows.CONSUMER_HEARTBEAT_INTERVAL_MAX),
            new Bounded<>(
                    GroupRows.CONSUMER_SESSION_TIMEOUT,
                    GroupRows.CONSUMER_SESSION_TIMEOUT_MIN,
                    GroupRows.CONSUMER_SESSION_TIMEOUT_MAX));

    private static final List<Bounded<?>> OF_SHARE_GROUPS = List.of(
            new Bounded<>(
                    ShareRows.HEARTBEAT_INTERVAL, ShareRows.HEARTBEAT_INTERVAL_MIN, ShareRows.HEARTBEAT_INTERVAL_MAX),
            new Bounded<>(ShareRows.SESSION_TIMEOUT, ShareRows.SESSION_TIMEOUT_MIN, ShareRows.SESSION_TIMEOUT_MAX),
            new Bounded<>(ShareRows.LOCK_DURATION, ShareRows.LOCK_DURATION_MIN, ShareRows.LOCK_DURATION_MAX),
            new Bounded<>(ShareRows.DELIVERY_LIMIT, ShareRows.DELIVERY_LIMIT_MIN, ShareRows.DELIVERY_LIMIT_MAX),
            new Bounded<>(ShareRows.LOCKS, ShareRows.LOCKS_MIN, ShareRows.LOCKS_MAX));

    private GroupConfigs() {}

    /** The type, default and limits of a key; null if the key is unknown. */
    public static @Nullable ConfigKey key(String name) {
        Setting<?> setting = Settings.OF_GROUP.get(name);
        return setting == null ? null : setting.groupKey();
    }

    /**
     * Validates what is set for a group. Returns INVALID_CONFIG with the reason, or {@link Outcome#DONE}.
     *
     * @param broker what applies to all brokers
     */
    public static Outcome validate(Map<String, String> configs, BrokerConfigLayers broker) {
        for (Map.Entry<String, String> config : configs.entrySet()) {
            ConfigKey key = key(config.getKey());
            if (key == null) {
                return invalid("Groups have no setting " + config.getKey());
            }
            if (config.getValue().length() > TopicConfigs.VALUE_LENGTH_MAX) {
                return invalid(
                        "The value of " + key.name + " has more than " + TopicConfigs.VALUE_LENGTH_MAX + " characters");
            }
            try {
                KafkaValues.parse(key, config.getValue());
            } catch (ConfigException e) {
                return invalid(Objects.requireNonNullElse(e.getMessage(), key.name));
            }
        }
        Stream<@Nullable String> bounds = Stream.concat(OF_CONSUMER_GROUPS.stream(), OF_SHARE_GROUPS.stream())
                .map(bounded -> bounded.violation(configs, broker));
        Stream<@Nullable String> others = Stream.of(
                timesFault(GroupRows.CONSUMER_HEARTBEAT_INTERVAL, GroupRows.CONSUMER_SESSION_TIMEOUT, configs, broker),
                timesFault(ShareRows.HEARTBEAT_INTERVAL, ShareRows.SESSION_TIMEOUT, configs, broker),
                backoffFault(configs, broker),
                deadLetterTopicFault(value(configs, ShareRows.DEAD_LETTER_TOPIC, broker), broker));
        return Stream.concat(bounds, others)
                .filter(Objects::nonNull)
                .findFirst()
                .map(GroupConfigs::invalid)
                .orElse(Outcome.DONE);
    }

    private static @Nullable String timesFault(
            Setting<Duration> heartbeat,
            Setting<Duration> session,
            Map<String, String> configs,
            BrokerConfigLayers broker) {
        return value(configs, session, broker).compareTo(value(configs, heartbeat, broker)) > 0
                ? null
                : session.groupName() + " must be above " + heartbeat.groupName();
    }

    private static @Nullable String backoffFault(Map<String, String> configs, BrokerConfigLayers broker) {
        long most = value(configs, ShareRows.BACKOFF_MAX_MS, broker);
        return value(configs, ShareRows.BACKOFF_MS, broker) <= most
                ? null
                : ShareRows.BACKOFF_MS.groupName() + " must not be above " + ShareRows.BACKOFF_MAX_MS.groupName() + " ("
                        + most + ")";
    }

    /** Why a dead-letter topic cannot have this name (rule Q28). Null if it can, or if the name is empty. */
    public static @Nullable String deadLetterTopicFault(String topic, BrokerConfigLayers broker) {
        String key = ShareRows.DEAD_LETTER_TOPIC.groupName();
        if (topic.startsWith("__")) {
            return key + " must not begin with '__', as the names of internal topics do";
        }
        String prefix = broker.value(ShareRows.DEAD_LETTER_PREFIX);
        return topic.isEmpty() || topic.startsWith(prefix)
                ? null
                : key + " must begin with '" + prefix + "', the broker's " + ShareRows.DEAD_LETTER_PREFIX.brokerName();
    }

    private static Outcome invalid(String reason) {
        return Outcome.refused(Errors.INVALID_CONFIG, reason);
    }

    /**
     * Throws a {@link barnabas.config.ConfigException} if the defaults of share groups contradict each other.
     *
     * @param node the section {@code barnabas} of the configuration file
     */
    public static void requireShareDefaults(Config node) {
        OF_SHARE_GROUPS.forEach(bounded -> bounded.requireDefault(node));
        if (ShareRows.SESSION_TIMEOUT.read(node).compareTo(ShareRows.HEARTBEAT_INTERVAL.read(node)) <= 0) {
            throw ShareRows.SESSION_TIMEOUT.invalidValue(
                    node, "it must be above " + ShareRows.HEARTBEAT_INTERVAL.name());
        }
    }

    /** What is set for a group. If nothing is, or if it cannot be read, this is the broker's value or the default. */
    public static <T> T value(Map<String, String> configs, Setting<T> setting, BrokerConfigLayers broker) {
        T own = setting.ofGroup(configs);
        return own != null ? own : broker.value(setting);
    }

    /** A time that is set for a group. Returns {@code otherwise} if none is set, or if it cannot be read. */
    public static Duration time(Map<String, String> configs, Setting<Duration> setting, Duration otherwise) {
        return Objects.requireNonNullElse(setting.ofGroup(configs), otherwise);
    }
}
