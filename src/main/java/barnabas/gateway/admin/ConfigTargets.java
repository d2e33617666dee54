package barnabas.gateway.admin;

import barnabas.metadata.ConfigChanges;
import barnabas.model.Outcome;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The types of resources whose configuration is stored in the cluster's metadata. */
final class ConfigTargets {
    /**
     * The outcome for a resource that a request names more than once. The controller refuses it too, but a large
     * request reaches the controller in parts.
     */
    static final Outcome REPEATED =
            Outcome.refused(Errors.INVALID_REQUEST, "The request names this resource more than once.");

    /** A resource of a request. */
    record Name(byte type, String name) {}

    private ConfigTargets() {}

    /**
     * The target for a resource type. Null for types without settings in the metadata, such as loggers, whose levels
     * stay on their broker, and client metrics, and for types that Kafka does not know either.
     */
    static ConfigChanges.@Nullable Target of(byte resourceType) {
        return switch (ConfigResource.Type.forId(resourceType)) {
            case TOPIC -> ConfigChanges.Target.TOPIC;
            case BROKER -> ConfigChanges.Target.BROKER;
            case GROUP -> ConfigChanges.Target.GROUP;
            default -> null;
        };
    }

    static String unsupported(byte resourceType) {
        return "Resources of the type " + ConfigResource.Type.forId(resourceType) + " have no settings here.";
    }
}
