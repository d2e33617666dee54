package barnabas.config;

import com.typesafe.config.Config;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.jspecify.annotations.Nullable;

/**
 * One setting, as its row declares it: {@link SettingBuilder} explains how to write one.
 *
 * @param name below {@code barnabas} in the configuration file. Empty if only Kafka's tools know the setting
 * @param variables the environment variables that override the default. The last one that is set applies
 * @param aliases Kafka's names that the configuration file can use as well
 * @param unusable Kafka's names that it cannot use, because HOCON would lose one of them
 * @param brokerKeys the names under which Kafka's tools see the setting of a broker, with type, default and limits
 * @param topicKey how Kafka's tools see the setting of a topic. The broker's value is the default
 * @param groupKey how Kafka's tools see the setting of a group. The broker's value is the default
 * @param change whether Kafka's tools can change the broker's value
 * @param explanation one sentence for the manual
 */
public record Setting<T>(
        String name,
        ValueType<T> type,
        T byDefault,
        Limits<? super T> limits,
        List<String> variables,
        List<KafkaName> aliases,
        List<KafkaName> unusable,
        Map<String, ConfigKey> brokerKeys,
        @Nullable ConfigKey topicKey,
        @Nullable ConfigKey groupKey,
        Change change,
        String explanation) {
    /** Whether Kafka's tools can change the value while the broker runs. */
    public enum Change {
        /** Only the configuration file sets it. */
        NEVER,
        SINCE_FIRST_RELEASE,
        /** Brokers with feature level 1 do not know that the setting can change. */
        SINCE_LEVEL_2
    }

    /**
     * The value in the configuration file. Throws a {@link ConfigException} if it is not allowed.
     *
     * @param node the section {@code barnabas} of the file
     */
    public T read(Config node) {
        T value = type.reader().apply(node, name);
        String fault = limits.violation(value);
        if (fault != null) {
            throw invalidValue(node, fault);
        }
        return value;
    }

    /** The same value as Kafka's tools see it, by each of their names. An empty text is no value. */
    public Map<String, String> readForKafka(Config node) {
        Map<String, String> values = new HashMap<>();
        brokerKeys.forEach((kafka, key) -> {
            String text = KafkaUnit.of(kafka).text(read(node));
            if (!text.isEmpty()) {
                values.put(kafka, ConfigDef.convertToString(ConfigDef.parseType(kafka, text, key.type), key.type));
            }
        });
        return values;
    }

    /** Whether the value is the user's, even if it equals the default. */
    public boolean isSet(Config node) {
        return node.getValue(name).origin().resource() == null;
    }

    /** Whether the setting could have this value. */
    public boolean allows(T value) {
        return limits.violation(value) == null;
    }

    /** The error for a value that the setting cannot have beside the others. It names the place in the file. */
    public ConfigException invalidValue(Config node, String reason) {
        return new ConfigException("bad value of 'barnabas." + name + "' ("
                + node.getValue(name).origin().description() + "): " + reason + encodingHint(node));
    }

    private String encodingHint(Config node) {
        boolean isGarbled = String.valueOf(node.getValue(name).unwrapped()).contains("\uFFFD");
        return isGarbled ? "; the value has a character that is not UTF-8, so save the file as UTF-8" : "";
    }

    /** A setting of the same kind at another place of the file. */
    public Setting<T> withName(String place) {
        return new Setting<>(
                place,
                type,
                byDefault,
                limits,
                variables,
                aliases,
                unusable,
                brokerKeys,
                topicKey,
                groupKey,
                change,
                explanation);
    }

    /** How Kafka's tools see the setting of a broker under one of its names. */
    ConfigKey brokerKey(String kafka) {
        return Objects.requireNonNull(brokerKeys.get(kafka), kafka);
    }

    /** The name of the broker's value in Kafka's tools; null if there is none. */
    public @Nullable String brokerName() {
        return brokerKeys.isEmpty() ? null : brokerKeys.keySet().iterator().next();
    }

    /** The same for a setting that has such a name. */
    public String requiredBrokerName() {
        return Objects.requireNonNull(brokerName());
    }

    /** The name of the setting of a group in Kafka's tools. */
    public String groupName() {
        return Objects.requireNonNull(groupKey).name;
    }

    /** The name of the setting of a topic in Kafka's tools. */
    public String topicName() {
        return Objects.requireNonNull(topicKey).name;
    }

    /** The value among the {@code configs} of a group. Null if there is none, or if it cannot be read. */
    public @Nullable T ofGroup(Map<String, String> configs) {
        return parsed(Objects.requireNonNull(groupKey), configs.get(groupName()));
    }

    /** The same for the {@code configs} of a topic. */
    public @Nullable T ofTopic(Map<String, String> configs) {
        return parsed(Objects.requireNonNull(topicKey), configs.get(topicName()));
    }

    /** The value of a {@code text} that Kafka's tools have set. Null if there is none, or if {@code key} forbids it. */
    @Nullable T parsed(ConfigKey key, @Nullable String text) {
        Object value = KafkaValues.parsed(key, text);
        return value == null ? null : type.converter().apply(value);
    }
}
