package barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorSystem;
import akka.actor.ExtendedActorSystem;
import akka.serialization.SerializerWithStringManifest;
import akka.serialization.jackson.JacksonCborSerializer;
import com.typesafe.config.ConfigFactory;
import java.io.NotSerializableException;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Exchanges a message with a broker of an older release, in which its class has another name. */
class WireNamesTest {
    private static final String CBOR = "jackson-cbor";

    static final class FirstDoor {
        record Ask(int number) {}
    }

    static final class RenamedDoor {
        record Ask(int number) {}

        record RenamedAsk(int number) {}
    }

    private static final ExtendedActorSystem SYSTEM = (ExtendedActorSystem) ActorSystem.create(
            "names",
            ConfigFactory.parseString("""
                            akka {
                              actor.serialization-bindings {
                                "barnabas.server.WireNamesTest$FirstDoor$Ask" = jackson-cbor
                                "barnabas.server.WireNamesTest$RenamedDoor$Ask" = jackson-cbor
                                "barnabas.server.WireNamesTest$RenamedDoor$RenamedAsk" = jackson-cbor
                              }
                              loglevel = OFF
                            }
                            """)
                    .withFallback(ConfigFactory.defaultReference())
                    .resolve());

    private final SerializerWithStringManifest released = new JacksonCborSerializer(SYSTEM, CBOR);

    @AfterAll
    static void stop() {
        SYSTEM.terminate();
    }

    @Test
    void aMessageInARenamedClassIsSentUnderItsOldName() throws NotSerializableException {
        assertThatBothReadEachOther(
                new WireNames(SYSTEM, CBOR, Map.of(RenamedDoor.class.getName(), FirstDoor.class.getName())),
                new RenamedDoor.Ask(7));
    }

    @Test
    void aRenamedMessageIsSentUnderItsOldName() throws NotSerializableException {
        Map<String, String> renamed = Map.of(
                RenamedDoor.class.getName(),
                "barnabas.Other",
                RenamedDoor.RenamedAsk.class.getName(),
                FirstDoor.Ask.class.getName());
        assertThatBothReadEachOther(new WireNames(SYSTEM, CBOR, renamed), new RenamedDoor.RenamedAsk(7));
    }

    private void assertThatBothReadEachOther(WireNames today, Object message) throws NotSerializableException {
        FirstDoor.Ask first = new FirstDoor.Ask(7);

        assertThat(today.identifier()).isEqualTo(released.identifier());
        assertThat(today.toBinary(message)).isEqualTo(released.toBinary(first));
        assertThat(released.fromBinary(today.toBinary(message), today.manifest(message)))
                .isEqualTo(first);
        assertThat(today.fromBinary(released.toBinary(first), released.manifest(first)))
                .isEqualTo(message);
    }
}
