package barnabas.management.configs;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The responses on settings. Renaming a component renames a JSON field, and breaks clients. */
final class ConfigViews {

    private ConfigViews() {}

    /** All settings of a topic, a group or the cluster, in order of their names. */
    record Configs(List<Config> configs) {}

    /**
     * {@code value} is what is set for the topic or group, and null if {@code defaultValue} applies. That is the
     * default of the broker that answers. Both are written as in Kafka's tools.
     */
    record Config(
            String name, @Nullable String value, @Nullable String defaultValue, String meaning, boolean hasEffect) {
        Config withoutDefault() {
            return new Config(name, value, null, meaning, hasEffect);
        }
    }

    /** A change that is valid, and was not made. {@code deletes} has a sentence for each way in which it deletes records at once. */
    record CheckedConfigs(List<String> deletes) {}

    /** What a new topic gets. All defaults are null if the visitor may not see the settings of brokers. */
    record NewTopicDefaults(
            @Nullable Integer partitions, @Nullable Integer replicationFactor, List<Config> configs) {}
}
