package barnabas.released;

import static org.awaitility.Awaitility.await;

import akka.actor.ActorSystem;
import akka.management.cluster.bootstrap.ClusterBootstrap;
import barnabas.server.EmbeddedBrokers;
import barnabas.server.Node;
import barnabas.testkit.process.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** During an upgrade, brokers of two releases find each other's actors by the same paths. */
class ActorsTest {
    private static final String OF_BOOTSTRAP = "/system/precedence";

    /** Other brokers send messages to these actors, or to children of {@code controller-requests}. */
    private static final List<String> ADDRESSED = List.of(
            "/user/forming",
            "/user/controller",
            "/user/controller-requests",
            "/user/transfers",
            "/user/groups",
            "/user/load",
            "/user/traffic",
            "/user/events",
            "/user/clock",
            "/user/messages",
            "/user/transactions",
            "/user/balance",
            "/user/tiering",
            "/system/sharding/broker/7/7",
            "/system/sharding/brokerCoordinator/singleton/coordinator",
            "/system/sharding/partition",
            "/system/sharding/partitionCoordinator/singleton/coordinator",
            "/system/sharding/group-coordinator",
            "/system/sharding/group-coordinatorCoordinator/singleton/coordinator",
            OF_BOOTSTRAP);

    @TempDir
    private Path folder;

    @Test
    void everyReleasedActorKeepsItsPath() throws Exception {
        int port = FreePorts.take(1).get(0);
        Node node = Node.start(EmbeddedBrokers.config(
                folder.resolve("data"), "barnabas { broker-id = 7, cluster.port = %d }".formatted(port)));
        ActorSystem peer = Peer.start().classicSystem();
        try {
            // Cluster Bootstrap starts this actor, and a broker without seeds does not use it.
            ClusterBootstrap.get(peer);
            Released.requireEach(
                    "actors.txt",
                    ADDRESSED,
                    path -> fault(peer, path.equals(OF_BOOTSTRAP) ? path : "akka://barnabas@127.0.0.1:" + port + path),
                    "Brokers of that release send messages there while a cluster is upgraded, so an actor"
                            + " keeps its name.");
        } finally {
            peer.terminate();
            EmbeddedBrokers.stop(node);
        }
    }

    private static @Nullable String fault(ActorSystem peer, String path) {
        try {
            // Some start a little after the broker serves.
            await().atMost(Duration.ofSeconds(5))
                    .ignoreExceptions()
                    .until(() -> peer.actorSelection(path)
                                    .resolveOne(Duration.ofSeconds(1))
                                    .toCompletableFuture()
                                    .join()
                            != null);
            return null;
        } catch (ConditionTimeoutException absent) {
            return "no actor has this path now";
        }
    }
}
