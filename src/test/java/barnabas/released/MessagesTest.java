package barnabas.released;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import akka.serialization.Serializer;
import akka.serialization.Serializers;
import barnabas.MainClasses;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import com.typesafe.config.Config;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import scala.util.Try;

/** During an upgrade, brokers of two releases run in one cluster and must understand each other's messages. */
class MessagesTest {
    /** The ids of Akka's serializers. */
    private static final Map<Integer, ObjectMapper> FORMATS = Map.of(31, new ObjectMapper(), 33, new CBORMapper());

    private static final List<Class<?>> RECORDS =
            MainClasses.named("barnabas\\..*").stream().filter(Class::isRecord).toList();

    private static final ActorSystem<Void> SYSTEM = Peer.start();

    /** The settings that Akka compares when a broker joins a cluster. */
    private static final List<String> COMPARED = List.of(
            "akka.cluster.downing-provider-class",
            "akka.cluster.sharding.number-of-shards",
            "akka.cluster.sharding.state-store-mode",
            "akka.cluster.split-brain-resolver.active-strategy",
            "akka.cluster.typed.receptionist.distributed-key-count");

    private static final Serialization SERIALIZATION = SerializationExtension.get(SYSTEM);

    @AfterAll
    static void stop() {
        SYSTEM.terminate();
    }

    /** A serialized message. */
    private record Sent(int serializer, String name, String base64) {
        static Sent of(Object message) {
            Serializer serializer = SERIALIZATION.findSerializerFor(message);
            return new Sent(
                    serializer.identifier(),
                    Serializers.manifestFor(serializer, message),
                    Base64.getEncoder()
                            .encodeToString(SERIALIZATION.serialize(message).get()));
        }

        static Sent ofLine(String line) {
            String[] words = line.split(" ", -1);
            return new Sent(Integer.parseInt(words[1]), words[0], words[2]);
        }

        String line() {
            return name + " " + serializer + " " + base64;
        }

        private byte[] bytes() {
            return Base64.getDecoder().decode(base64);
        }

        Try<Object> received() {
            return SERIALIZATION.deserialize(bytes(), serializer, name);
        }

        JsonNode json() {
            try {
                return FORMATS.get(serializer).readTree(bytes());
            } catch (IOException e) {
                throw new IllegalStateException("message " + name + " is neither JSON nor CBOR", e);
            }
        }
    }

    /** Samples of every message that {@code application.conf} binds to a serializer. */
    private static List<Sent> today() {
        ActorRef<Object> asker =
                ActorRefResolver.get(SYSTEM).resolveActorRef("akka://barnabas@127.0.0.1:25520/temp/groups$a");
        Samples samples = new Samples(asker);
        List<Sent> sent = new ArrayList<>();
        bound().flatMap(type -> samples.of(type).stream()).forEach(message -> sent.add(Sent.of(message)));
        return sent;
    }

    private static Stream<Class<?>> bound() {
        return Peer.SETTINGS.getObject("akka.actor.serialization-bindings").keySet().stream()
                .sorted()
                .<Class<?>>map(name -> {
                    try {
                        return Class.forName(name);
                    } catch (ClassNotFoundException e) {
                        throw new IllegalStateException("application.conf binds a class that does not exist", e);
                    }
                })
                .flatMap(MessagesTest::messages)
                .distinct();
    }

    /** Any record can implement an interface that is not sealed. */
    private static Stream<Class<?>> messages(Class<?> bound) {
        return bound.isRecord() || bound.isSealed()
                ? Stream.of(bound)
                : RECORDS.stream().filter(bound::isAssignableFrom);
    }

    @Test
    void everyReleasedMessageHasItsNameAndItsComponents() {
        Set<String> today = new TreeSet<>();
        today().forEach(message -> today.addAll(Shape.of(message.name(), message.json())));
        Released.requireAll(
                "messages.txt",
                today,
                "Brokers of that release still send and expect this while a cluster is upgraded. A"
                        + " class that was renamed or moved needs an entry in WireNames. A component that was"
                        + " renamed needs its old name in @JsonProperty. New messages are allowed, and so are"
                        + " new components that both sides can do without.");
    }

    @Test
    void messagesOfReleasedBrokersAreReadAndWrittenAsBefore() {
        Released.requireEach(
                "message-bytes.txt",
                today().stream().map(Sent::line).toList(),
                MessagesTest::fault,
                "Brokers of that release send these bytes while a cluster is upgraded, and expect the"
                        + " same. A new component is allowed: older brokers ignore it and do not send it.");
    }

    @Test
    void settingsThatBrokersCompareWhenOneJoinsAreUnchanged() {
        Config today = SYSTEM.settings().config();
        Released.requireAll(
                "joining.txt",
                COMPARED.stream().map(key -> key + " = " + today.getString(key)).toList(),
                "Brokers of that release compare this with their own when a broker joins, and warn of"
                        + " any difference. If a class was moved, keep a subclass of it under the old name.");
    }

    private static @Nullable String fault(String line) {
        Sent released = Sent.ofLine(line);
        Try<Object> message = released.received();
        if (message.isFailure()) {
            return "it cannot be read now: " + message.failed().get().getMessage();
        }
        Sent written = Sent.of(message.get());
        JsonNode known = withoutNew(written.json(), released.json());
        return written.name().equals(released.name())
                        && written.serializer() == released.serializer()
                        && known.equals(released.json())
                ? null
                : "after reading it, brokers write `" + written.line() + "` now, which is " + written.json();
    }

    /** Removes what the older broker ignores: components that it does not know. */
    private static JsonNode withoutNew(JsonNode written, JsonNode released) {
        if (written instanceof ObjectNode object) {
            object.retain(released.properties().stream().map(Map.Entry::getKey).toList());
            object.properties().forEach(field -> withoutNew(field.getValue(), released.path(field.getKey())));
        }
        for (int i = 0; written.isArray() && i < written.size(); i++) {
            withoutNew(written.get(i), released.path(i));
        }
        return written;
    }
}
