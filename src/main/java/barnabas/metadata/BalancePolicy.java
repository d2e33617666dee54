package barnabas.metadata;

import barnabas.config.BalanceMode;
import barnabas.config.BalanceRows;
import barnabas.config.BrokerConfigLayers;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What operators have set for the balancer in the cluster's metadata (rules W1, W9, W14).
 *
 * @param draining the brokers that get nothing new, and lose their leaderships, replicas and votes
 * @param noLeaders the brokers that lose only their leaderships
 * @param bytesPerSecond how fast each broker sends the replicas that the balancer moves
 */
public record BalancePolicy(BalanceMode mode, Set<BrokerId> draining, Set<BrokerId> noLeaders, long bytesPerSecond) {
    /** The names of the settings that list brokers. */
    static final List<String> BROKER_LISTS =
            List.of(BalanceRows.DRAINING.requiredBrokerName(), BalanceRows.NO_LEADERS.requiredBrokerName());

    public BalancePolicy {
        draining = Set.copyOf(draining);
        noLeaders = Set.copyOf(noLeaders);
    }

    /** Below its feature level, the policy has the defaults: older versions store any text under any name. */
    public static BalancePolicy of(MetadataImage image) {
        Map<String, String> configs = image.featureLevel() < FeatureLevel.BALANCING ? Map.of() : image.clusterConfigs();
        BrokerConfigLayers cluster = new BrokerConfigLayers(Map.of(), configs, Map.of());
        return new BalancePolicy(
                BalanceMode.of(cluster.value(BalanceRows.MODE)).orElse(BalanceMode.OFF),
                brokers(cluster.value(BalanceRows.DRAINING)),
                brokers(cluster.value(BalanceRows.NO_LEADERS)),
                cluster.value(BalanceRows.BYTES_PER_SECOND));
    }

    /** The cluster-wide disk limit, or else that of the configuration file (rule W4). */
    public static double diskLimit(MetadataImage image, double ofFile) {
        if (image.featureLevel() < FeatureLevel.DYNAMIC_DISK_LIMIT) {
            return ofFile;
        }
        Map<String, String> file = Map.of(BalanceRows.DISK_LIMIT.requiredBrokerName(), Double.toString(ofFile));
        return new BrokerConfigLayers(Map.of(), image.clusterConfigs(), file).value(BalanceRows.DISK_LIMIT);
    }

    private static Set<BrokerId> brokers(List<String> numbers) {
        return numbers.stream()
                .map(number -> new BrokerId(Integer.parseInt(number)))
                .collect(Collectors.toSet());
    }

    /** The changes of the cluster's settings that take a broker out of the lists. Null removes an empty list. */
    static Map<String, @Nullable String> listsWithout(Map<String, String> clusterConfigs, BrokerId broker) {
        Map<String, @Nullable String> changes = new HashMap<>();
        for (String list : BROKER_LISTS) {
            List<String> numbers = ConfigUpdates.split(clusterConfigs.getOrDefault(list, ""));
            if (numbers.removeIf(broker.toString()::equals)) {
                changes.put(list, numbers.isEmpty() ? null : String.join(",", numbers));
            }
        }
        return changes;
    }

    /** The registered brokers that may be given replicas, in the order of their ids. */
    public List<BrokerId> usable(MetadataImage image) {
        return image.brokers().keySet().stream()
                .filter(broker -> !draining.contains(broker))
                .sorted()
                .toList();
    }

    /** Whether a broker may be given leaderships. */
    public boolean mayLead(BrokerId broker) {
        return !draining.contains(broker) && !noLeaders.contains(broker);
    }

    /** The least number of replicas that an operator wants for a topic; 0 if none is set (rule W11). */
    public static int replicationFactor(TopicImage topic) {
        return Objects.requireNonNullElse(BalanceRows.REPLICATION_FACTOR.ofTopic(topic.configs()), 0);
    }

    /** The racks in which an operator wants the leaders of a topic, by preference (rule W12). */
    public static List<String> leaderRacks(TopicImage topic) {
        return Objects.requireNonNullElse(BalanceRows.LEADER_RACKS.ofTopic(topic.configs()), List.of());
    }
}
