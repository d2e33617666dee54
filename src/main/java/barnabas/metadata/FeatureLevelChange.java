package barnabas.metadata;

import barnabas.config.BalanceMode;
import barnabas.config.BalanceRows;
import barnabas.config.Settings;
import barnabas.metadata.MetadataRecord.BrokerConfigChanged;
import barnabas.metadata.MetadataRecord.FeatureLevelRaised;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.InternalTopicNames;
import barnabas.model.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the cluster's {@link FeatureLevel} may be raised, and whether a broker that registers supports the
 * current one.
 */
public final class FeatureLevelChange {
    private FeatureLevelChange() {}

    /**
     * Raises the level if every broker that has data of the cluster supports it. This is not possible while a broker is
     * offline that has replicas or votes on the metadata. It could return with an older version, which cannot read what
     * the others have written meanwhile.
     */
    public static Decision<Outcome> raise(
            MetadataImage image, List<BrokerId> initialVoters, int level, FeatureSupport support) {
        if (level == image.featureLevel()) {
            return Decision.withoutRecords(Outcome.DONE);
        }
        if (level < image.featureLevel()) {
            return refused("The feature level cannot be lowered from " + image.featureLevel() + " to " + level
                    + ": brokers may have stored what an older version does not read.");
        }
        if (level > FeatureLevel.NEWEST) {
            return refused("Feature level " + level + " is not known: this version supports levels up to "
                    + FeatureLevel.NEWEST + ".");
        }
        if (level >= FeatureLevel.SCHEMAS
                && image.featureLevel() < FeatureLevel.SCHEMAS
                && image.topic(InternalTopicNames.SCHEMAS) != null) {
            return refused("From feature level " + FeatureLevel.SCHEMAS + " on, the topic " + InternalTopicNames.SCHEMAS
                    + " belongs to the schema registry: delete the topic of this name first.");
        }
        Set<BrokerId> needed = brokersWithData(image, initialVoters);
        for (BrokerId broker : image.brokers().keySet().stream().sorted().toList()) {
            OptionalInt highest = support.highestLevel(broker);
            if (highest.isPresent() && highest.getAsInt() < level) {
                return refused("Broker " + broker + " supports feature levels up to " + highest.getAsInt()
                        + ": upgrade it before you raise the level to " + level + ".");
            }
            if (highest.isEmpty() && needed.contains(broker)) {
                return refused("Broker " + broker + " is offline, so its version is not known: start it,"
                        + " or move its replicas to other brokers, before you raise the level to " + level + ".");
            }
        }
        List<MetadataRecord> records = new ArrayList<>(List.of(new FeatureLevelRaised(level)));
        records.addAll(InternalTopics.changesAt(level, image));
        records.addAll(withoutBalancerKeys(image));
        records.addAll(TieringConfigs.changesAt(level, image));
        return new Decision<>(records, Outcome.DONE);
    }

    /** Older versions store keys that they do not know. Raising the level must not let these move data (rule W1). */
    private static List<MetadataRecord> withoutBalancerKeys(MetadataImage image) {
        Map<String, @Nullable String> removed = new HashMap<>();
        image.clusterConfigs().keySet().stream()
                .filter(key -> Settings.isOfBalancer(key) && ConfigUpdates.levelOf(key) > image.featureLevel())
                .forEach(key -> removed.put(key, null));
        return removed.isEmpty() ? List.of() : List.of(new BrokerConfigChanged(null, removed));
    }

    /**
     * Returns UNSUPPORTED_VERSION if the cluster has not reached a level, or {@link Outcome#DONE}.
     *
     * @param subject what needs the level, as the beginning of a sentence
     */
    public static Outcome require(MetadataImage image, int level, String subject) {
        return image.featureLevel() >= level
                ? Outcome.DONE
                : Outcome.refused(
                        Errors.UNSUPPORTED_VERSION,
                        subject + " needs feature level " + level + ", and the cluster has level "
                                + image.featureLevel()
                                + ": upgrade all brokers, then run 'barnabas cluster finalize'.");
    }

    /**
     * A new cluster begins with the newest level that all its founders support. Nobody has written anything yet that an
     * older version would have to read. Only a new cluster gets its {@code mode} from the configuration file (rule W1).
     */
    public static List<MetadataRecord> ofNewCluster(
            List<BrokerId> initialVoters, FeatureSupport support, BalanceMode mode) {
        int level = initialVoters.stream()
                .mapToInt(broker -> support.highestLevel(broker).orElse(FeatureLevel.NEWEST))
                .min()
                .orElse(FeatureLevel.NEWEST);
        List<MetadataRecord> records = new ArrayList<>();
        if (level > FeatureLevel.FIRST) {
            records.add(new FeatureLevelRaised(Math.min(level, FeatureLevel.NEWEST)));
        }
        if (level >= FeatureLevel.BALANCING && mode != BalanceMode.OFF) {
            records.add(new BrokerConfigChanged(null, Map.of(BalanceRows.MODE.requiredBrokerName(), mode.label())));
        }
        return records;
    }

    /**
     * Whether a broker may register. Returns {@link Outcome#DONE}, or the reason why not.
     *
     * @param highest the highest level that the broker supports; 0 for a version that does not send it
     */
    public static Outcome validateBroker(MetadataImage image, BrokerId broker, int highest) {
        if (Math.max(highest, FeatureLevel.FIRST) >= image.featureLevel()) {
            return Outcome.DONE;
        }
        // The first release gives up only after this error. After any other error, it repeats its request.
        Errors error = highest == 0 ? Errors.INCONSISTENT_CLUSTER_ID : Errors.UNSUPPORTED_VERSION;
        return Outcome.refused(
                error,
                "The cluster works at feature level " + image.featureLevel() + ", and this version of broker " + broker
                        + " supports levels up to " + Math.max(highest, FeatureLevel.FIRST)
                        + ": install a newer version");
    }

    private static Set<BrokerId> brokersWithData(MetadataImage image, List<BrokerId> initialVoters) {
        Set<BrokerId> brokers = image.topics().values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(partition -> partition.replicas().stream())
                .collect(Collectors.toSet());
        brokers.addAll(MetadataVoters.of(image, initialVoters));
        return brokers;
    }

    private static Decision<Outcome> refused(String message) {
        return Decision.withoutRecords(Outcome.refused(Errors.INVALID_UPDATE_VERSION, message));
    }
}
