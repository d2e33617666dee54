package barnabas.metadata;

import barnabas.model.Outcome;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;

/**
 * Validates the names of new topics by Kafka's rules: letters, digits, '.', '_' and '-', at most 249 characters,
 * neither "." nor "..". Two names must not differ only in '.' and '_', because metrics cannot distinguish them.
 */
final class TopicNames {
    private final Map<String, String> nameByUnified = new HashMap<>();

    /** @param taken the names of the existing topics */
    TopicNames(Collection<String> taken) {
        for (String name : taken) {
            add(name);
        }
    }

    /** Adds a name that later ones are compared with. */
    void add(String name) {
        if (Topic.hasCollisionChars(name)) {
            nameByUnified.put(Topic.unifyCollisionChars(name), name);
        }
    }

    /** Returns {@link Outcome#DONE}, or the error. An existing topic of exactly this name is no collision here. */
    Outcome validate(String name) {
        if (name.equals(Topic.CLUSTER_METADATA_TOPIC_NAME)) {
            return Outcome.refused(Errors.INVALID_REQUEST, "Only brokers can create the topic " + name + ".");
        }
        Outcome legal = validateLegal(name);
        if (!legal.succeeded()) {
            return legal;
        }
        String other = nameByUnified.get(Topic.unifyCollisionChars(name));
        if (other != null && !other.equals(name) && Topic.hasCollisionChars(name)) {
            return Outcome.refused(
                    Errors.INVALID_TOPIC_EXCEPTION,
                    "The name '" + name + "' collides with '" + other
                            + "', because metrics treat dots and underscores alike.");
        }
        return Outcome.DONE;
    }

    /** Checks only the characters and the length. */
    static Outcome validateLegal(String name) {
        try {
            Topic.validate(name);
            return Outcome.DONE;
        } catch (InvalidTopicException e) {
            return new Outcome(Errors.INVALID_TOPIC_EXCEPTION, e.getMessage());
        }
    }
}
