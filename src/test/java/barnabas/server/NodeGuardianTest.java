package barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cluster.OtherCluster;
import barnabas.it.Clients;
import barnabas.model.TopicIdPartition;
import barnabas.server.config.NodeConfig;
import barnabas.testkit.process.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a broker closes by itself. {@link Node} then starts it again. */
@Tag("side-by-side")
class NodeGuardianTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final TopicIdPartition ANY = new TopicIdPartition(new Uuid(3, 3), 0);

    @TempDir
    Path dir;

    private NodeConfig config(int broker, int management, String more) {
        return EmbeddedBrokers.config(
                dir.resolve("data-" + broker),
                "barnabas { broker-id = %d, management.port = %d }\n".formatted(broker, management) + more);
    }

    private static void loseStateLog(SingleRun broker) {
        broker.stateLog.fail();
        broker.stateLog.log().update(ANY, state -> state.withTerm(1));
        await("all attempts to write it have failed")
                .atMost(TIMEOUT)
                .until(() -> broker.stateLog.log().lost().toCompletableFuture().isDone());
    }

    /** Rule L7: other brokers rely on its votes, and can lead its partitions. */
    @Test
    @Tag("cluster")
    void aBrokerOfAClusterClosesIfItsStateLogCannotBeWritten() throws Exception {
        int management = FreePorts.take(1).get(0);
        String seeds = "barnabas.cluster.seeds = [\"127.0.0.1:" + management + "\"]";
        try (SingleRun broker = new SingleRun(config(1, management, seeds))) {
            broker.bootstrap();
            Node other = Node.start(config(2, 0, seeds));
            try {
                loseStateLog(broker);
                assertThat(broker.out.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                        .contains("state.log cannot be written", "Input/output error");
            } finally {
                EmbeddedBrokers.stop(other);
            }
        }
    }

    /** Decision 31. */
    @Test
    void aSingleBrokerServesReadsWhileItsStateLogCannotBeWritten() throws Exception {
        try (SingleRun broker = new SingleRun(config(1, 0, ""))) {
            Clients clients = new Clients(broker.bootstrap());
            clients.createTopic("kept", 1, 1, Map.of());
            send(clients, "kept");
            loseStateLog(broker);
            await("reads go on")
                    .during(Duration.ofSeconds(3))
                    .atMost(TIMEOUT)
                    .until(() -> clients.readAll("kept").get(0).size() == 1);
            assertThat(broker.out).isNotDone();

            broker.stateLog.heal();
            clients.createTopic("after", 1, 1, Map.of());
            send(clients, "after");
        }
    }

    private static void send(Clients clients, String topic) throws Exception {
        try (Producer<byte[], byte[]> producer = clients.producer(Map.of())) {
            producer.send(new ProducerRecord<>(topic, new byte[10])).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }
    }

    /** Rule F1. BootstrapPromiseTest tests which of two clusters ends. */
    @Test
    @Tag("cluster")
    void aBrokerLeavesTheSmallerOfTwoClustersOfTheSameSeeds() throws Exception {
        int management = FreePorts.take(1).get(0);
        try (OtherCluster other = new OtherCluster();
                SingleRun broker = new SingleRun(config(
                        1,
                        management,
                        "barnabas.cluster { voters = [1, 2], seeds = [\"127.0.0.1:%d\", \"127.0.0.1:%d\"] }"
                                .formatted(management, other.managementPort())))) {
            assertThat(broker.out.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                    .contains("the same seeds have formed another cluster, which this broker joins");
        }
    }
}
