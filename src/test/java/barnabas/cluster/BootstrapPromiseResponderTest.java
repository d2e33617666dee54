package barnabas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorSystem;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.javadsl.Adapter;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import barnabas.cluster.BootstrapPromise.Reply;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.typesafe.config.ConfigFactory;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Brokers of the first release send fewer fields than current ones. */
class BootstrapPromiseResponderTest {
    private static final ExtendedActorSystem SYSTEM = (ExtendedActorSystem) ActorSystem.create(
            "doors",
            ConfigFactory.parseString("""
                            akka.actor.serialization-bindings {
                              "barnabas.cluster.BootstrapPromiseResponder$Ask" = jackson-cbor
                              "barnabas.cluster.BootstrapPromiseResponder$Answer" = jackson-cbor
                            }
                            akka.loglevel = OFF
                            """)
                    .withFallback(ConfigFactory.defaultReference())
                    .resolve());

    @AfterAll
    static void stop() {
        SYSTEM.terminate();
    }

    private Object receive(Class<?> message, Map<String, Object> fields) throws Exception {
        byte[] bytes = new ObjectMapper(new CBORFactory()).writeValueAsBytes(fields);
        Serialization serialization = SerializationExtension.get(SYSTEM);
        int cbor = serialization.serializerFor(message).identifier();
        return serialization.deserialize(bytes, cbor, message.getName()).get();
    }

    @Test
    void aResponseOfTheFirstReleaseIsAPromiseWithoutARound() throws Exception {
        var answer = (BootstrapPromiseResponder.Answer)
                receive(BootstrapPromiseResponder.Answer.class, Map.of("leavesIt", true));
        assertThat(answer.reply()).isEqualTo(new Reply(true, 0, Set.of(), Set.of()));
    }

    @Test
    void aRequestOfTheFirstReleaseHasNoRound() throws Exception {
        ActorRef<Object> asker = Adapter.toTyped(SYSTEM.deadLetters());
        String replyTo = ActorRefResolver.get(Adapter.toTyped(SYSTEM)).toSerializationFormat(asker);
        var ask = (BootstrapPromiseResponder.Ask) receive(
                BootstrapPromiseResponder.Ask.class, Map.of("node", "akka://barnabas@log-1:25520", "replyTo", replyTo));
        assertThat(ask.node()).isEqualTo("akka://barnabas@log-1:25520");
        assertThat(ask.round()).isZero();
    }
}
