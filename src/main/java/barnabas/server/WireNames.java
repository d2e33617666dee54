package barnabas.server;

import akka.actor.ExtendedActorSystem;
import akka.serialization.jackson.JacksonObjectMapperProvider;
import akka.serialization.jackson.JacksonSerializer;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Akka's Jackson serializer for messages between brokers, with class names that never change.
 *
 * <p>Akka sends the name of a message's class beside the bytes, and the receiver loads the class of that name. During
 * an upgrade, brokers of two releases run in one cluster. Therefore a renamed class keeps its first name on the wire,
 * in both directions.
 */
public final class WireNames extends JacksonSerializer {
    /**
     * Today's name of each renamed or moved class, then its name on the wire. An entry also covers nested classes.
     * Remove none: brokers of an older release may still be in the cluster.
     */
    private static final Map<String, String> RENAMED = Map.ofEntries(
            Map.entry("barnabas.management.events.EventResponder", "barnabas.broker.EventDoor"),
            Map.entry("barnabas.broker.balance.TransferResponder", "barnabas.broker.TransferDoor"),
            Map.entry("barnabas.management.groups.GroupsResponder", "barnabas.management.GroupsDoor"),
            Map.entry("barnabas.management.load.LoadResponder", "barnabas.management.LoadDoor"),
            Map.entry("barnabas.management.load.LoadResponder$Ask", "barnabas.management.LoadDoor$Tell"),
            Map.entry("barnabas.management.load.LoadResponder$Report", "barnabas.management.LoadDoor$Told"),
            Map.entry("barnabas.broker.ClockResponder$Report", "barnabas.broker.ClockResponder$Told"),
            Map.entry("barnabas.management.messages.MessagesResponder", "barnabas.management.MessagesResponder"),
            Map.entry(
                    "barnabas.management.transactions.TransactionsResponder",
                    "barnabas.management.TransactionsResponder"),
            Map.entry("barnabas.management.load.TrafficResponder", "barnabas.management.TrafficDoor"),
            Map.entry("barnabas.cluster.BootstrapPromiseResponder", "barnabas.server.PrecedenceDoor"),
            Map.entry("barnabas.cluster.ClusterFormationActor", "barnabas.server.Forming"));

    private static final String CBOR = "jackson-cbor";

    private final Map<String, String> toWire;
    private final Map<String, String> fromWire;

    /**
     * Called by Akka.
     *
     * @param binding the name under {@code akka.actor.serializers}: Akka finds the serializer's id and settings by it
     */
    public WireNames(ExtendedActorSystem system, String binding) {
        this(system, binding, RENAMED);
    }

    /** @param renamed see {@link #RENAMED} */
    WireNames(ExtendedActorSystem system, String binding, Map<String, String> renamed) {
        super(system, binding, JacksonObjectMapperProvider.get(system).getOrCreate(binding, format(binding)));
        this.toWire = renamed;
        this.fromWire = renamed.entrySet().stream().collect(Collectors.toMap(Map.Entry::getValue, Map.Entry::getKey));
    }

    private static Optional<JsonFactory> format(String binding) {
        return binding.equals(CBOR) ? Optional.of(new CBORFactory()) : Optional.empty();
    }

    @Override
    public String manifest(Object message) {
        return rename(super.manifest(message), toWire);
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) {
        return super.fromBinary(bytes, rename(manifest, fromWire));
    }

    /** Replaces the longest part of a name that has an entry: the whole name, or that of an enclosing class. */
    private static String rename(String name, Map<String, String> names) {
        int end = names.isEmpty() ? 0 : name.length();
        while (end > 0) {
            String other = names.get(name.substring(0, end));
            if (other != null) {
                return other + name.substring(end);
            }
            end = name.lastIndexOf('$', end - 1);
        }
        return name;
    }
}
