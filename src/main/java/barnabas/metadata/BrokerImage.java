package barnabas.metadata;

import barnabas.model.BrokerId;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * A broker with its addresses, as of its latest registration.
 *
 * @param incarnation differs for each start of the process, and so tells a restarted broker from its former process
 * @param directory the id of the broker's data directory, which tells an empty disk from the former one (rule M1). Zero
 *     if an older version has registered the broker
 * @param host the host at which Kafka clients reach the broker, with {@code port}
 * @param listeners the addresses of the broker's further listeners, by name
 */
public record BrokerImage(
        BrokerId id,
        long incarnation,
        Uuid directory,
        String host,
        int port,
        @Nullable String rack,
        Map<String, Place> listeners) {
    /** The name of the listener that every broker has. */
    public static final String MAIN_LISTENER = "";

    /**
     * The name under which a broker registers the address of its Kafka port for other brokers. Those of the first release
     * read messages there. No configured listener can have this name.
     */
    public static final String INTER_BROKER_LISTENER = "(brokers)";

    /** An address that clients connect to. */
    public record Place(String host, int port) {}

    public BrokerImage {
        listeners = Map.copyOf(listeners);
    }

    /** A broker without further listeners. */
    public BrokerImage(BrokerId id, long incarnation, Uuid directory, String host, int port, @Nullable String rack) {
        this(id, incarnation, directory, host, port, rack, Map.of());
    }

    /**
     * The address for clients that have connected to a listener. If the broker does not have this listener, because it
     * runs an older version, returns its main address.
     */
    public Place address(String listener) {
        Place further = listeners.get(listener);
        return further == null ? new Place(host, port) : further;
    }
}
