package barnabas.metadata;

import barnabas.config.BalanceRows;
import barnabas.config.BrokerConfigLayers;
import barnabas.config.BrokerConfigs;
import barnabas.config.GroupConfigs;
import barnabas.config.LimitRows;
import barnabas.config.Settings;
import barnabas.config.ShareRows;
import barnabas.config.TopicConfigs;
import barnabas.metadata.ConfigChanges.Change;
import barnabas.metadata.MetadataRecord.BrokerConfigChanged;
import barnabas.metadata.MetadataRecord.GroupConfigChanged;
import barnabas.metadata.MetadataRecord.TopicConfigChanged;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Decides IncrementalAlterConfigs and AlterConfigs. For each topic, broker or group, either all changes are made or
 * none. The result is validated together with everything that was set before.
 */
public final class ConfigUpdates {
    /** The longest possible group id, if it is ASCII. */
    private static final int GROUP_LENGTH_MAX = Short.MAX_VALUE;

    private final MetadataImage image;
    private final Map<String, String> node;
    private final FeatureSupport features;
    private final List<MetadataRecord> records = new ArrayList<>();

    /**
     * @param node the node's configuration file, by broker key
     * @param features what the brokers announce
     */
    public ConfigUpdates(MetadataImage image, Map<String, String> node, FeatureSupport features) {
        this.image = image;
        this.node = node;
        this.features = features;
    }

    /**
     * Must be called only once. The outcomes are in the order of {@code changes}. With {@code validateOnly} there are
     * no records.
     */
    public Decision<List<Outcome>> decide(List<ConfigChanges> changes, boolean validateOnly) {
        Set<List<Object>> seen = new HashSet<>();
        Set<List<Object>> repeated = new HashSet<>();
        for (ConfigChanges change : changes) {
            if (!seen.add(List.of(change.target(), change.name()))) {
                repeated.add(List.of(change.target(), change.name()));
            }
        }
        List<Outcome> outcomes = new ArrayList<>(changes.size());
        for (ConfigChanges change : changes) {
            outcomes.add(
                    repeated.contains(List.of(change.target(), change.name()))
                            ? Outcome.refused(Errors.INVALID_REQUEST, "The request names this resource more than once.")
                            : change(change));
        }
        return new Decision<>(validateOnly ? List.of() : records, outcomes);
    }

    private Outcome change(ConfigChanges changes) {
        Outcome form = validateForm(changes.changes());
        if (!form.succeeded()) {
            return form;
        }
        return switch (changes.target()) {
            case TOPIC -> changeTopic(changes);
            case BROKER -> changeBroker(changes);
            case GROUP -> changeGroup(changes);
        };
    }

    private static Outcome validateForm(List<Change> changes) {
        Set<String> keys = new HashSet<>();
        for (Change change : changes) {
            if (!keys.add(change.key())) {
                return Outcome.refused(Errors.INVALID_REQUEST, "The request changes one setting more than once.");
            }
            if (change.value() == null && change.op() != ConfigChanges.Op.DELETE) {
                return Outcome.refused(Errors.INVALID_REQUEST, "The setting " + change.key() + " needs a value.");
            }
        }
        return Outcome.DONE;
    }

    private Outcome changeTopic(ConfigChanges changes) {
        Outcome legal = TopicNames.validateLegal(changes.name());
        if (!legal.succeeded()) {
            return legal;
        }
        TopicImage topic = image.topic(changes.name());
        if (topic == null) {
            return Outcome.refused(Errors.UNKNOWN_TOPIC_OR_PARTITION, "There is no topic '" + changes.name() + "'.");
        }
        Result result = apply(changes, topic.configs(), TopicConfigs::key);
        Outcome outcome = result.fault().succeeded() ? TopicConfigs.validate(result.after()) : result.fault();
        Map<String, @Nullable String> difference = difference(topic.configs(), result.after());
        if (outcome.succeeded()
                && difference.keySet().stream()
                        .anyMatch(key -> MirroredSettings.isCopied(key) && !HeldCopies.mayChange(image, topic, key))) {
            outcome = topic.validateNotMirrored();
        }
        outcome = outcome.succeeded()
                ? TieringConfigs.validateTopic(image, topic.name(), topic.configs(), result.after(), node)
                : outcome;
        outcome = outcome.succeeded() ? validateLevel(image, difference) : outcome;
        outcome = outcome.succeeded() ? BalancerConfigs.validateOfTopic(image, difference) : outcome;
        outcome = outcome.succeeded() ? SchemaTopic.validateConfigs(image, topic.name(), result.after()) : outcome;
        if (outcome.succeeded() && difference.containsKey(TopicConfig.CLEANUP_POLICY_CONFIG)) {
            outcome = InternalTopics.validateCompacted(image, topic.name(), result.after());
        }
        if (outcome.succeeded() && !difference.isEmpty()) {
            records.add(new TopicConfigChanged(topic.id(), difference));
        }
        return outcome;
    }

    private Outcome changeBroker(ConfigChanges changes) {
        BrokerId broker = null;
        if (!changes.name().isEmpty()) {
            Integer number = number(changes.name());
            if (number == null) {
                return Outcome.refused(Errors.INVALID_REQUEST, "A broker is named by its id, which is a number.");
            }
            if (number < 0) {
                return Outcome.refused(Errors.INVALID_REQUEST, "A broker's id cannot be negative.");
            }
            broker = new BrokerId(number);
            if (!image.brokers().containsKey(broker)) {
                return Outcome.refused(Errors.BROKER_ID_NOT_REGISTERED, "There is no broker " + broker + ".");
            }
        }
        Map<String, String> before = broker == null ? image.clusterConfigs() : image.brokerConfigs(broker);
        Result result = apply(changes, before, BrokerConfigs::key);
        Map<String, @Nullable String> difference = difference(before, result.after());
        // What an older version has stored, and this one would refuse, must not block other changes.
        Map<String, String> checked = new HashMap<>(result.after());
        checked.keySet().removeIf(key -> !difference.containsKey(key) && BrokerConfigs.isDefined(key));
        Outcome outcome = result.fault().succeeded() ? BrokerConfigs.validate(checked) : result.fault();
        outcome = outcome.succeeded() ? validateForOlderBrokers(difference) : outcome;
        outcome = outcome.succeeded() ? validateLevel(image, difference) : outcome;
        outcome = outcome.succeeded() ? TieringConfigs.validateBroker(image, result.after()) : outcome;
        outcome = outcome.succeeded() ? BalancerConfigs.validateOfBroker(image, broker, difference) : outcome;
        if (outcome.succeeded() && !difference.isEmpty()) {
            records.add(new BrokerConfigChanged(broker, difference));
        }
        return outcome;
    }

    private Outcome validateForOlderBrokers(Map<String, @Nullable String> difference) {
        Optional<String> newKey = difference.entrySet().stream()
                .filter(change -> change.getValue() != null && !BrokerConfigs.isKnownToFirstRelease(change.getKey()))
                .map(Map.Entry::getKey)
                .findFirst();
        if (newKey.isEmpty()) {
            return Outcome.DONE;
        }
        for (BrokerId broker : image.brokers().keySet()) {
            if (features.highestLevel(broker).orElse(FeatureLevel.NEWEST) == FeatureLevel.FIRST) {
                return Outcome.refused(
                        Errors.INVALID_CONFIG,
                        "Upgrade broker " + broker + " before you set " + newKey.get()
                                + ": its version does not know this config.");
            }
        }
        return Outcome.DONE;
    }

    private Outcome changeGroup(ConfigChanges changes) {
        String group = changes.name();
        if (group.isEmpty()) {
            return Outcome.refused(Errors.INVALID_REQUEST, "Name a group: there are no settings for all groups.");
        }
        if (group.length() > GROUP_LENGTH_MAX) {
            return Outcome.refused(Errors.INVALID_GROUP_ID, "The group id is too long.");
        }
        Map<String, String> before = image.groupConfigs(group);
        Result result = apply(changes, before, GroupConfigs::key);
        Map<String, @Nullable String> difference = difference(before, result.after());
        Outcome outcome =
                result.fault().succeeded() ? validateGroup(image, node, result.after(), difference) : result.fault();
        if (outcome.succeeded() && !difference.isEmpty()) {
            records.add(new GroupConfigChanged(group, difference));
        }
        return outcome;
    }

    /** @param after all settings of the group, with the changes */
    static Outcome validateGroup(
            MetadataImage image,
            Map<String, String> node,
            Map<String, String> after,
            Map<String, @Nullable String> changes) {
        Outcome outcome = GroupConfigs.validate(after, new BrokerConfigLayers(Map.of(), image.clusterConfigs(), node));
        outcome = outcome.succeeded() ? validateLevel(image, changes) : outcome;
        return outcome.succeeded() ? validateDeadLetterTopic(after) : outcome;
    }

    private static Outcome validateDeadLetterTopic(Map<String, String> configs) {
        String topic = ShareRows.DEAD_LETTER_TOPIC.ofGroup(configs);
        Outcome legal = topic == null || topic.isEmpty() ? Outcome.DONE : TopicNames.validateLegal(topic);
        return legal.succeeded()
                ? legal
                : Outcome.refused(
                        Errors.INVALID_CONFIG, ShareRows.DEAD_LETTER_TOPIC.groupName() + ": " + legal.message());
    }

    /**
     * Refuses settings that the cluster's feature level lacks, such as those of share groups and of the balancer (rules Q1,
     * W1). Older brokers would ignore them, and an older controller would refuse every other change of a group or topic
     * that has one.
     *
     * @param changes a null value removes a setting
     */
    public static Outcome validateLevel(MetadataImage image, Map<String, ? extends @Nullable String> changes) {
        for (String key : changes.keySet()) {
            // Older brokers know the setting, but not its default value.
            boolean isNewValue = key.equals(ShareRows.BACKOFF_MS.groupName())
                    && String.valueOf(changes.get(key)).contains("-");
            Outcome level = isNewValue
                    ? FeatureLevelChange.require(image, FeatureLevel.FAILED_RECORDS, key + "=-1")
                    : FeatureLevelChange.require(image, levelOf(key), key);
            if (changes.get(key) != null && !level.succeeded()) {
                return new Outcome(Errors.INVALID_CONFIG, level.message());
            }
        }
        return Outcome.DONE;
    }

    /** The feature level from which a setting has an effect. */
    static int levelOf(String key) {
        if (key.equals(BalanceRows.DISK_LIMIT.requiredBrokerName())) {
            return FeatureLevel.DYNAMIC_DISK_LIMIT;
        }
        if (key.equals(LimitRows.DECOMPRESSED_RECORD_BYTES.requiredBrokerName())
                || key.equals(LimitRows.CONNECTIONS_PER_HOST.requiredBrokerName())) {
            return FeatureLevel.FURTHER_LIMITS;
        }
        if (Settings.isOfShareGroups(key)) {
            return FeatureLevel.QUEUES;
        }
        return Settings.isOfBalancer(key) ? FeatureLevel.BALANCING : FeatureLevel.FIRST;
    }

    private static @Nullable Integer number(String name) {
        try {
            return Integer.valueOf(name);
        } catch (NumberFormatException e) {
            return null;
        }
    }

    private record Result(Outcome fault, Map<String, String> after) {}

    private static Result apply(
            ConfigChanges changes, Map<String, String> before, Function<String, @Nullable ConfigKey> keys) {
        Map<String, String> after = new HashMap<>(before);
        if (changes.replaceAll()) {
            // Rule W1: the cluster and its commands write the balancer's settings, so clients do not repeat them.
            boolean isClusterWide = changes.target() == ConfigChanges.Target.BROKER
                    && changes.name().isEmpty();
            after.keySet().removeIf(key -> !(isClusterWide && Settings.isOfBalancer(key)));
        }
        for (Change change : changes.changes()) {
            String key = change.key();
            String value = Objects.requireNonNullElse(change.value(), "");
            switch (change.op()) {
                case SET -> after.put(key, value);
                case DELETE -> after.remove(key);
                case APPEND, SUBTRACT -> {
                    ConfigKey definition = keys.apply(key);
                    if (definition == null || definition.type != ConfigDef.Type.LIST) {
                        return new Result(notAList(change), before);
                    }
                    List<String> elements = elements(after.get(key), definition);
                    if (change.op() == ConfigChanges.Op.APPEND) {
                        split(value).stream()
                                .filter(element -> !elements.contains(element))
                                .forEach(elements::add);
                    } else {
                        elements.removeAll(split(value));
                    }
                    after.put(key, String.join(",", elements));
                }
            }
        }
        return new Result(Outcome.DONE, after);
    }

    private static Outcome notAList(Change change) {
        return Outcome.refused(Errors.INVALID_CONFIG, change.op() + " needs a list, and " + change.key() + " is none.");
    }

    private static List<String> elements(@Nullable String value, ConfigKey key) {
        if (value != null) {
            return split(value);
        }
        String byDefault = ConfigDef.convertToString(key.defaultValue, ConfigDef.Type.LIST);
        return byDefault == null ? new ArrayList<>() : split(byDefault);
    }

    static List<String> split(String value) {
        List<String> elements = new ArrayList<>(Arrays.asList(value.split(",")));
        elements.replaceAll(String::trim);
        elements.removeIf(String::isEmpty);
        return elements;
    }

    private static Map<String, @Nullable String> difference(Map<String, String> before, Map<String, String> after) {
        Map<String, @Nullable String> difference = new TreeMap<>();
        after.forEach((key, value) -> {
            if (!value.equals(before.get(key))) {
                difference.put(key, value);
            }
        });
        before.keySet().stream().filter(key -> !after.containsKey(key)).forEach(key -> difference.put(key, null));
        return difference;
    }
}
