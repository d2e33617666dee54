package barnabas.events;

import barnabas.model.FeatureLevel;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes events on, and writes a line to the logger {@code barnabas.audit} for each event that names a
 * {@link Requester}. Events have no secrets, so the lines have none either. Thread-safe.
 *
 * @param featureLevel the level of the cluster
 */
public record AuditLog(Events events, IntSupplier featureLevel) implements Events {
    private static final Logger AUDIT = LoggerFactory.getLogger("barnabas.audit");

    /** Operators often give this logger an appender of their own, whose pattern prints any character. */
    public static void write(String line) {
        AUDIT.info("{}", Printable.of(line));
    }

    @Override
    public void emit(Event event) {
        if (event.principal() == null) {
            events.emit(event);
            return;
        }
        write(line(event));
        if (featureLevel.getAsInt() >= FeatureLevel.REQUESTERS) {
            events.emit(event);
        }
    }

    private static String line(Event event) {
        StringBuilder line =
                new StringBuilder(event.principal() + " caused " + event.kind().label());
        if (event.topic() != null) {
            line.append(" topic=").append(event.topic());
        }
        if (event.partition() >= 0) {
            line.append(" partition=").append(event.partition());
        }
        if (event.group() != null) {
            line.append(" group=").append(event.group());
        }
        event.details().forEach((name, value) -> {
            if (!name.equals(Event.BY)) {
                line.append(' ').append(name).append('=').append(value);
            }
        });
        return line.append(": ").append(event.cause()).toString();
    }
}
