package barnabas.metadata;

import barnabas.model.BrokerId;
import java.util.OptionalInt;

/** Tells which {@link barnabas.model.FeatureLevel} each broker supports, and how many replicas. */
@FunctionalInterface
public interface FeatureSupport {
    /** The highest feature level that a broker supports. Empty while the broker is offline. */
    OptionalInt highestLevel(BrokerId broker);

    /** Whether a broker is a member of the Akka cluster, even one that cannot be reached. */
    default boolean isMember(BrokerId broker) {
        return highestLevel(broker).isPresent();
    }

    /** How many replicas a broker may have. There is no limit if the broker is no member, or announces none. */
    default int replicasMax(BrokerId broker) {
        return Integer.MAX_VALUE;
    }
}
