package barnabas.model;

import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The result of one administrative change, such as the creation of a topic: done, or refused with Kafka's error code
 * and a text for people.
 */
public record Outcome(Errors error, @Nullable String message) {
    public static final Outcome DONE = new Outcome(Errors.NONE, null);

    public static Outcome refused(Errors error, String message) {
        return new Outcome(error, message);
    }

    public boolean succeeded() {
        return error == Errors.NONE;
    }
}
