package barnabas.management.http;

import akka.actor.typed.Behavior;
import java.util.List;
import java.util.Map;

/**
 * One subject of the management port, such as consumer groups. It brings its routes and the actors that answer for it.
 * Its constructor runs while the broker starts, so it does not build routes.
 */
public interface Subject {

    /** Called once, when the port gets its first request. */
    List<Endpoint> endpoints();

    /** The actors that every broker runs for this subject, by their names. A {@link barnabas.broker.BrokerService} asks them. */
    default Map<String, Behavior<?>> responders() {
        return Map.of();
    }
}
