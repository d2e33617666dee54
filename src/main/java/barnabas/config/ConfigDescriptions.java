package barnabas.config;

import barnabas.config.ConfigEntry.Source;
import barnabas.config.ConfigEntry.Synonym;
import barnabas.config.Setting.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.jspecify.annotations.Nullable;

/**
 * Describes every configuration key of a topic, broker or group, with its effective value and the source of that value
 * (KIP-226). The keys are ordered by name.
 */
public final class ConfigDescriptions {
    private ConfigDescriptions() {}

    public static List<ConfigEntry> topic(Map<String, String> topicConfigs, BrokerConfigLayers broker) {
        List<ConfigEntry> entries = new ArrayList<>();
        Settings.OF_TOPIC.forEach((name, setting) -> {
            ConfigKey key = Objects.requireNonNull(setting.topicKey());
            List<Synonym> synonyms = new ArrayList<>();
            addIfSet(synonyms, key, name, topicConfigs, Source.TOPIC);
            String brokerKey = setting.brokerName();
            if (brokerKey != null) {
                addLayers(synonyms, key, brokerKey, broker);
            }
            addDefault(synonyms, key, brokerKey != null ? brokerKey : name);
            entries.add(entry(name, key, false, synonyms));
        });
        return entries;
    }

    public static List<ConfigEntry> broker(BrokerConfigLayers broker) {
        List<ConfigEntry> entries = new ArrayList<>();
        Settings.OF_BROKER.forEach((name, setting) -> {
            ConfigKey key = setting.brokerKey(name);
            List<Synonym> synonyms = new ArrayList<>();
            addLayers(synonyms, key, name, broker);
            addDefault(synonyms, key, name);
            entries.add(entry(name, key, setting.change() == Change.NEVER, synonyms));
        });
        Set<String> unknown = new TreeSet<>(broker.broker().keySet());
        unknown.addAll(broker.cluster().keySet());
        unknown.removeIf(name -> BrokerConfigs.key(name) != null);
        unknown.forEach(name -> entries.add(unknown(name, broker)));
        return entries;
    }

    private static ConfigEntry unknown(String name, BrokerConfigLayers broker) {
        List<Synonym> synonyms = new ArrayList<>();
        if (broker.broker().containsKey(name)) {
            synonyms.add(new Synonym(name, null, Source.BROKER));
        }
        if (broker.cluster().containsKey(name)) {
            synonyms.add(new Synonym(name, null, Source.CLUSTER));
        }
        return new ConfigEntry(
                name,
                null,
                synonyms.get(0).source(),
                false,
                ConfigDef.Type.PASSWORD,
                "Stored, not used: Barnabas does not know this key.",
                synonyms);
    }

    /**
     * For a group, whether it exists or not.
     *
     * @param node the node's configuration file, by broker key
     */
    public static List<ConfigEntry> group(Map<String, String> groupConfigs, Map<String, String> node) {
        List<ConfigEntry> entries = new ArrayList<>();
        Settings.OF_GROUP.forEach((name, setting) -> {
            ConfigKey key = Objects.requireNonNull(setting.groupKey());
            String brokerKey = Objects.requireNonNullElse(setting.brokerName(), name);
            List<Synonym> synonyms = new ArrayList<>();
            addIfSet(synonyms, key, name, groupConfigs, Source.GROUP);
            addIfSet(synonyms, key, brokerKey, node, Source.NODE);
            addDefault(synonyms, key, brokerKey);
            entries.add(entry(name, key, false, synonyms));
        });
        return entries;
    }

    /** Only what is set for all brokers. Kafka shows this for the broker without a name. */
    public static List<ConfigEntry> clusterDefaults(Map<String, String> clusterConfigs) {
        List<ConfigEntry> entries = new ArrayList<>();
        new TreeMap<>(clusterConfigs).forEach((name, value) -> {
            ConfigKey key = BrokerConfigs.key(name);
            if (key == null) {
                entries.add(unknown(name, new BrokerConfigLayers(Map.of(), clusterConfigs, Map.of())));
            } else {
                List<Synonym> synonyms = new ArrayList<>();
                addIfSet(synonyms, key, name, clusterConfigs, Source.CLUSTER);
                if (!synonyms.isEmpty()) {
                    entries.add(entry(name, key, false, synonyms));
                }
            }
        });
        return entries;
    }

    private static void addLayers(List<Synonym> synonyms, ConfigKey key, String name, BrokerConfigLayers broker) {
        addIfSet(synonyms, key, name, broker.broker(), Source.BROKER);
        addIfSet(synonyms, key, name, broker.cluster(), Source.CLUSTER);
        addIfSet(synonyms, key, name, broker.node(), Source.NODE);
    }

    private static void addIfSet(
            List<Synonym> synonyms, ConfigKey key, String name, Map<String, String> configs, Source source) {
        String value = KafkaValues.normalized(key, configs.get(name));
        // A value that cannot be read has no effect: see TopicConfigs.settings. Tools read the result, so return the
        // parsed value and not the text that a user has typed.
        if (value != null) {
            synonyms.add(new Synonym(name, value, source));
        }
    }

    private static void addDefault(List<Synonym> synonyms, ConfigKey key, String name) {
        String value = text(key);
        if (value != null) {
            synonyms.add(new Synonym(name, value, Source.DEFAULT));
        }
    }

    private static @Nullable String text(ConfigKey key) {
        return key.defaultValue == null ? null : ConfigDef.convertToString(key.defaultValue, key.type);
    }

    private static ConfigEntry entry(String name, ConfigKey key, boolean readOnly, List<Synonym> synonyms) {
        Synonym nearest = synonyms.isEmpty() ? new Synonym(name, null, Source.DEFAULT) : synonyms.get(0);
        return new ConfigEntry(
                name, nearest.value(), nearest.source(), readOnly, key.type, key.documentation, synonyms);
    }
}
