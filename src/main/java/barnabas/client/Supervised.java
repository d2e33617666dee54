package barnabas.client;

import akka.stream.ActorAttributes;
import akka.stream.Attributes;
import akka.stream.Supervision;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the stream's supervision strategy whether a record that cannot be read or written ends the stream. */
final class Supervised {
    private static final Logger LOG = LoggerFactory.getLogger("barnabas.client");

    private final ActorAttributes.SupervisionStrategy strategy;

    Supervised(Attributes attributes) {
        this.strategy = attributes
                .getAttribute(ActorAttributes.SupervisionStrategy.class)
                .orElseThrow();
    }

    /** Whether the failure ends the stream. If not, the stream continues without the record. */
    boolean stopsAt(ClientException failure) {
        boolean stops = strategy.decider().apply(failure).equals(Supervision.stop());
        if (!stops) {
            LOG.warn("the supervision strategy skips a record: {}", failure.getMessage());
        }
        return stops;
    }
}
