package barnabas.config;

import barnabas.config.Setting.Change;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Validator;
import org.jspecify.annotations.Nullable;

/**
 * Writes one row of a {@link Section}. The row begins with the name and the default in the configuration file, and ends
 * with {@link #doc}:
 *
 * <pre>{@code
 * static final Setting<Duration> SEGMENT_AGE = ROWS.time("log.segment-age", ofDays(7))
 *         .kafka("log.roll.ms")       // also a name in the file, and the name in kafka-configs
 *         .alias("log.roll.hours")    // also a name in the file, in another unit
 *         .topic("segment.ms")        // the name for a single topic
 *         .doc("A segment of this age is closed even if it is not full.");
 * }</pre>
 */
final class SettingBuilder<T> {
    private record Key(String name, ConfigDef.Type type) {}

    private final Section section;
    private final String name;
    private final ValueType<T> type;
    private final T byDefault;
    private Limits<? super T> limits = value -> null;
    private List<String> variables = List.of();
    private final List<KafkaName> aliases = new ArrayList<>();
    private final List<KafkaName> refusedInFile = new ArrayList<>();
    private final List<Key> brokerKeys = new ArrayList<>();
    private @Nullable Key topicKey;
    private @Nullable Key groupKey;
    private @Nullable String groupDocumentation;
    private @Nullable String kafkaDocumentation;
    private Change change = Change.NEVER;
    private boolean sharesDefault = true;
    private @Nullable String kafkaDefault;
    private @Nullable Validator kafkaLimits;

    SettingBuilder(Section section, String name, ValueType<T> type, T byDefault) {
        this.section = section;
        this.name = name;
        this.type = type;
        this.byDefault = byDefault;
    }

    SettingBuilder<T> limits(Limits<? super T> allowed) {
        limits = allowed;
        return this;
    }

    /** Environment variables that override the default. The last one that is set applies. */
    SettingBuilder<T> variable(String... names) {
        variables = List.of(names);
        return this;
    }

    /** Kafka's name in the configuration file and in Kafka's tools, which see the type {@code kafkas}. */
    SettingBuilder<T> kafka(String kafka, ConfigDef.Type kafkas) {
        return alias(kafka).toolsName(kafka, kafkas);
    }

    SettingBuilder<T> kafka(String kafka) {
        return kafka(kafka, type.ofKafka());
    }

    /** A name of Kafka's that only the configuration file can use. */
    SettingBuilder<T> alias(String kafka) {
        aliases.add(KafkaName.of(kafka, name));
        return this;
    }

    /** A name of Kafka's that only Kafka's tools can use. */
    SettingBuilder<T> toolsName(String kafka, ConfigDef.Type kafkas) {
        brokerKeys.add(new Key(kafka, kafkas));
        return this;
    }

    SettingBuilder<T> toolsName(String kafka) {
        return toolsName(kafka, type.ofKafka());
    }

    /** The same for a name that HOCON would confuse with another. The configuration file refuses it with our name. */
    SettingBuilder<T> refusedInFile(String kafka) {
        refusedInFile.add(KafkaName.of(kafka, name));
        return toolsName(kafka);
    }

    /** The name of the setting for a single topic. */
    SettingBuilder<T> topic(String topicName) {
        topicKey = key(topicName);
        change = Change.SINCE_FIRST_RELEASE;
        return this;
    }

    /** The name of the setting for a single group. */
    SettingBuilder<T> group(String groupName) {
        groupKey = key(groupName);
        return this;
    }

    /** The same, if Kafka's tools explain the group's setting in other words than the broker's. */
    SettingBuilder<T> group(String groupName, String documentation) {
        groupDocumentation = documentation;
        return group(groupName);
    }

    /** The key of a topic or group has the type of the broker's key. */
    private Key key(String keyName) {
        return new Key(
                keyName,
                brokerKeys.isEmpty() ? type.ofKafka() : brokerKeys.get(0).type());
    }

    /** What Kafka's tools say, if that differs from the manual. */
    SettingBuilder<T> kafkaDoc(String documentation) {
        kafkaDocumentation = documentation;
        return this;
    }

    /** Kafka's tools can change the value of a broker while it runs. */
    SettingBuilder<T> changeable(Change since) {
        change = since;
        return this;
    }

    /** The limits of Kafka's tools, if they differ from those of the file. */
    SettingBuilder<T> kafkaLimits(@Nullable Validator allowed) {
        kafkaLimits = allowed;
        return this;
    }

    /** The default that Kafka's tools see, if it differs from that of the file. Null if they see none. */
    SettingBuilder<T> kafkaDefault(@Nullable String value) {
        sharesDefault = false;
        kafkaDefault = value;
        return this;
    }

    /** Ends the row with one sentence. The manual begins with it, and Kafka's tools show it. */
    Setting<T> doc(String explanation) {
        String documentation = kafkaDocumentation == null ? explanation : kafkaDocumentation;
        Validator validator = kafkaLimits == null ? limits.ofKafka() : kafkaLimits;
        Validator ofBroker = change == Change.NEVER ? null : validator;
        Map<String, ConfigKey> definitions = new LinkedHashMap<>();
        brokerKeys.forEach(key -> definitions.put(key.name(), defined(key, ofBroker, documentation)));
        Setting<T> setting = new Setting<>(
                name,
                type,
                byDefault,
                limits,
                variables,
                List.copyOf(aliases),
                List.copyOf(refusedInFile),
                Collections.unmodifiableMap(definitions),
                topicKey == null ? null : defined(topicKey, validator, documentation),
                groupKey == null
                        ? null
                        : defined(groupKey, validator, Objects.requireNonNullElse(groupDocumentation, documentation)),
                change,
                explanation);
        section.add(setting);
        return setting;
    }

    private ConfigKey defined(Key key, @Nullable Validator validator, String documentation) {
        String value = sharesDefault ? KafkaUnit.of(key.name()).text(byDefault) : kafkaDefault;
        ConfigDef definition =
                new ConfigDef().define(key.name(), key.type(), value, validator, Importance.MEDIUM, documentation);
        return definition.configKeys().values().iterator().next();
    }
}
