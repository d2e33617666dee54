package barnabas.metadata;

import barnabas.config.BalanceRows;
import barnabas.config.Settings;
import barnabas.model.BrokerId;
import barnabas.model.Outcome;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Refuses changes of the balancer's settings that could have no effect. A null value removes a setting. */
final class BalancerConfigs {
    private static final String PREFIX = "barnabas.";

    private BalancerConfigs() {}

    /** @param broker null for the settings of all brokers */
    static Outcome validateOfBroker(
            MetadataImage image, @Nullable BrokerId broker, Map<String, @Nullable String> changes) {
        for (String key : changes.keySet()) {
            String value = changes.get(key);
            String refusal = value == null ? null : refusal(image, broker, key, value);
            if (refusal != null) {
                return Outcome.refused(Errors.INVALID_CONFIG, refusal);
            }
        }
        return Outcome.DONE;
    }

    private static @Nullable String refusal(MetadataImage image, @Nullable BrokerId broker, String key, String value) {
        if (key.startsWith(PREFIX + "balance.") && !Settings.isOfBalancer(key)) {
            return Settings.ofFile().anyMatch(setting -> key.equals(PREFIX + setting.name()))
                    ? key + " can only be set in the configuration file."
                    : key + " is not a setting. `barnabas cluster config` lists them.";
        }
        if (broker != null && Settings.isOfBalancer(key)) {
            return key + " can only be set for all brokers: use --entity-default.";
        }
        if (!BalancePolicy.BROKER_LISTS.contains(key)) {
            return null;
        }
        return ConfigUpdates.split(value).stream()
                .filter(number -> !image.brokers().containsKey(new BrokerId(Integer.parseInt(number))))
                .findFirst()
                .map(number -> key + ": there is no broker " + number + ".")
                .orElse(null);
    }

    /** Call this AFTER the values have been checked against their types. */
    static Outcome validateOfTopic(MetadataImage image, Map<String, ? extends @Nullable String> changes) {
        String key = BalanceRows.REPLICATION_FACTOR.topicName();
        String factor = changes.get(key);
        int brokers = image.brokers().size();
        return factor == null || Integer.parseInt(factor.trim()) <= brokers
                ? Outcome.DONE
                : Outcome.refused(
                        Errors.INVALID_CONFIG,
                        key + "=" + factor + " needs as many brokers, and the cluster has " + brokers + ".");
    }
}
