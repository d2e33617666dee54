package barnabas.cluster;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.Cluster;
import barnabas.cluster.BootstrapPromiseResponder.Answer;
import barnabas.cluster.BootstrapPromiseResponder.Ask;
import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A seed that promises that another broker may begin a cluster, and then turns out to belong to a cluster of two
 * brokers itself.
 */
public final class OtherCluster implements AutoCloseable {
    private final ActorSystem<Void> system = ActorSystem.create(
            Behaviors.empty(),
            "barnabas",
            ConfigFactory.parseString("""
                            akka {
                              actor.provider = cluster, loglevel = WARNING, log-dead-letters = off
                              actor.serializers.jackson-cbor = "barnabas.server.WireNames"
                              actor.serialization-bindings {
                                "barnabas.cluster.ClusterFormationActor$Remote" = jackson-cbor
                                "barnabas.cluster.BootstrapPromiseResponder$Ask" = jackson-cbor
                                "barnabas.cluster.BootstrapPromiseResponder$Answer" = jackson-cbor
                              }
                              remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                              cluster.jmx.enabled = off
                            }
                            """)
                    .withFallback(ConfigFactory.defaultReference())
                    .resolve());
    private final String self = Cluster.get(system).selfMember().address().toString();
    private final HttpServer management;

    public OtherCluster() throws IOException {
        system.systemActorOf(responder(), BootstrapPromiseResponder.NAME, Props.empty());
        management = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        byte[] answer = "{\"selfNode\":\"%s\",\"seedNodes\":[]}".formatted(self).getBytes(StandardCharsets.UTF_8);
        management.createContext("/bootstrap/seed-nodes", request -> {
            request.getResponseHeaders().add("Content-Type", "application/json");
            request.sendResponseHeaders(200, answer.length);
            try (OutputStream body = request.getResponseBody()) {
                body.write(answer);
            }
        });
        management.start();
    }

    private Behavior<Ask> responder() {
        return Behaviors.receiveMessage(ask -> {
            boolean asksForPromise = ask.round() > 0;
            ask.replyTo()
                    .tell(new Answer(
                            asksForPromise,
                            Math.max(0, ask.round()),
                            List.of(),
                            asksForPromise ? List.of() : List.of(self, "akka://barnabas@127.0.0.1:1")));
            return Behaviors.same();
        });
    }

    /** The port at which other brokers ask for the cluster. */
    public int managementPort() {
        return management.getAddress().getPort();
    }

    @Override
    public void close() {
        management.stop(0);
        system.terminate();
    }
}
