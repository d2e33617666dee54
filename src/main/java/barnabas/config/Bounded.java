package barnabas.config;

import com.typesafe.config.Config;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A setting of groups, and the broker's two settings that bound it. */
record Bounded<T extends Comparable<T>>(Setting<T> setting, Setting<T> least, Setting<T> most) {
    /** What is wrong with the group's own value. Null if it has none, or if that is within the bounds. */
    @Nullable String violation(Map<String, String> configs, BrokerConfigLayers broker) {
        T own = setting.ofGroup(configs);
        if (own != null && own.compareTo(broker.value(least)) < 0) {
            return setting.groupName() + " must not be below " + describe(least, broker);
        }
        return own != null && own.compareTo(broker.value(most)) > 0
                ? setting.groupName() + " must not be above " + describe(most, broker)
                : null;
    }

    private String describe(Setting<T> bound, BrokerConfigLayers broker) {
        return bound.brokerName() + " (" + KafkaUnit.MILLISECONDS.text(broker.value(bound)) + ")";
    }

    /** Throws a {@link ConfigException} if the default in the configuration file is outside of its bounds. */
    void requireDefault(Config node) {
        String fault = Limits.between(least.read(node), most.read(node)).violation(setting.read(node));
        if (fault != null) {
            throw setting.invalidValue(node, fault + "; " + least.name() + " and " + most.name() + " are its bounds");
        }
    }
}
