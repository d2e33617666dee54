package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Nine brokers in three racks, while clients work under the history checker. One broker of each rack votes. */
@Tag("system")
class NineBrokersIT {
    private static final int BROKERS = 9;
    private static final int RACKS = 3;
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 18;
    private static final String SMALL = "-Xmx128m -XX:TieredStopAtLevel=1";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The balancer waits so briefly that it has the chance to move replicas between any two steps. */
    private final Cluster cluster = Cluster.barnabas(
            RACKS, SMALL, List.of("balance { interval = 1s, settle = 1s }", "groups.offsets-partitions = 3"));

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    @Timeout(900)
    void aRollingRestartAndTheLossOfARackLoseNothingAndMoveNoReplica() throws Exception {
        while (cluster.nodes().size() < BROKERS) {
            cluster.addBroker();
        }
        cluster.nodes().forEach(node -> cluster.broker(node.id()).heap(SMALL).with("rack = r" + rack(node)));
        try {
            cluster.start();
            // The internal topic is created when the first brokers are there, so the balancer may have to spread it.
            awaitBalanced();
            List<JsonNode> movesAtStart = moves();
            cluster.clients().createTopic(TOPIC, PARTITIONS, RACKS, Map.of());
            cluster.awaitInSync(TOPIC, TIMEOUT);

            try (Workload workload = new Workload(cluster, TOPIC, PARTITIONS)) {
                workload.write("default", Workload.DEFAULTS, 50).read("live");
                restartOneByOne(workload);
                loseTheControllersRack(workload);
                awaitBalanced();

                // A move leaves gaps in the offsets, which the history would report without their cause.
                assertThat(moves()).isSubsetOf(movesAtStart);
                Run.Report report = new Run(cluster, workload).report();
                System.out.println(report);
                assertThat(report.clean()).as(report.toString()).isTrue();
            }

        } catch (Exception | AssertionError failed) {
            System.err.println(cluster.logs(6_000));
            throw failed;
        }
    }

    private static int rack(Node node) {
        return node.id() % RACKS;
    }

    private void restartOneByOne(Workload workload) throws Exception {
        for (Node node : cluster.nodes()) {
            assertThat(node.terminate()).isZero();
            node.start();
            cluster.awaitInSync(TOPIC, TIMEOUT);
            awaitWrites(workload);
        }
    }

    private void loseTheControllersRack(Workload workload) throws Exception {
        int lost = rack(cluster.controller());
        List<? extends Node> rack =
                cluster.nodes().stream().filter(node -> rack(node) == lost).toList();
        for (Node node : rack) {
            node.kill();
        }
        awaitWrites(workload);
        await("another rack has the controller").atMost(TIMEOUT).until(() -> rack(cluster.controller()) != lost);

        for (Node node : rack) {
            node.launch();
        }
        rack.forEach(Node::awaitStarted);
        cluster.awaitInSync(TOPIC, TIMEOUT);
        awaitWrites(workload);
    }

    private static void awaitWrites(Workload workload) {
        long since = System.nanoTime();
        await("all partitions accept writes").atMost(TIMEOUT).until(() -> workload.allAckedSince(since));
    }

    private void awaitBalanced() {
        await("the balancer is on, and has nothing to do")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .untilAsserted(() -> {
                    JsonNode plan = get("/api/balance");
                    assertThat(plan.path("mode").asText()).isEqualTo("on");
                    assertThat(plan.path("brokers").findValuesAsText("status"))
                            .hasSize(BROKERS)
                            .containsOnly("up");
                    assertThat(Stream.of("moves", "moving").map(plan::get)).allMatch(JsonNode::isEmpty);
                });
    }

    /** The events of all brokers about replicas that have moved. They outlast restarts. */
    private List<JsonNode> moves() {
        JsonNode found = await("all brokers report their events")
                .atMost(TIMEOUT)
                .ignoreExceptions()
                .until(
                        () -> get("/api/events?kind=replicas-moved&limit=1000"),
                        answer -> answer.get("silent").isEmpty());
        return found.get("events").findParents("cause");
    }

    private JsonNode get(String path) throws Exception {
        return JSON.readTree(cluster.broker(1).get(path));
    }
}
