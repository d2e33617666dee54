package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.CommandRun;
import barnabas.it.BrokerProcess;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.internals.Topic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A cluster grows from three brokers to five and shrinks to three, while clients work under the history checker. */
@Tag("cluster")
class BalancingIT {
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 10;

    /** Its copies are slow enough to be interrupted. */
    private static final String ARCHIVE = "archive";

    private static final int OFFSETS_PARTITIONS = 3;
    private static final int ALL_PARTITIONS = 2 * PARTITIONS + OFFSETS_PARTITIONS;
    private static final int ARCHIVED = 1000;

    /** A move adds a voter and removes one, and each takes an offset. No partition moves more often than this. */
    private static final int CONTROLS_OF_MOVES = 2 * 6;

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Cluster cluster = Cluster.barnabas(
            "balance { initial-mode = repair, interval = 1s, settle = 2s, replace-after = 8s }",
            "groups.offsets-partitions = " + OFFSETS_PARTITIONS);

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    @Timeout(600)
    void brokersGetTheirShareAndAreReplacedWithoutAnomalies() throws Exception {
        cluster.nodes().forEach(node -> cluster.broker(node.id()).with("rack = r" + node.id()));
        try {
            cluster.start();
            cluster.createTopic(TOPIC, PARTITIONS, Map.of());
            fillAndReplicateTheArchive();
            keepTheOffsetsOutOfEveningOut();
            try (Workload workload = new Workload(cluster, TOPIC, PARTITIONS)) {
                IntStream.range(0, PARTITIONS)
                        .forEach(partition -> workload.history().controlsBesides(partition, CONTROLS_OF_MOVES));
                workload.write("default", Workload.DEFAULTS, 50).read("live");
                growWhileTheControllerIsKilled();
                pinTheArchivesLeaders();
                shrink();

                Run.Report report = new Run(cluster, workload).report();
                System.out.println(report);
                assertThat(report.clean()).as(report.toString()).isTrue();
            }
            assertThat(cluster.clients().readAll(ARCHIVE).values().stream()
                            .mapToInt(List::size)
                            .sum())
                    .isEqualTo(ARCHIVED);
        } catch (Exception | AssertionError failed) {
            System.err.println(cluster.logs(12_000));
            throw failed;
        }
    }

    private void fillAndReplicateTheArchive() throws Exception {
        cluster.clients().createTopic(ARCHIVE, PARTITIONS, 1, Map.of());
        try (Producer<byte[], byte[]> producer = cluster.clients().producer(Map.of())) {
            for (int i = 0; i < ARCHIVED; i++) {
                producer.send(new ProducerRecord<>(ARCHIVE, i % PARTITIONS, null, new byte[10_000]));
            }
        }
        run("topic replicate " + ARCHIVE + " 3 --bootstrap " + cluster.bootstrap());
        // Not --wait, which fails if the random placement has left leaders to even out.
        awaitPlan(
                "all replicas are added",
                plan -> replicas(plan, "now").equals(List.of(ALL_PARTITIONS, ALL_PARTITIONS, ALL_PARTITIONS))
                        && plan.path("moving").isEmpty());
        assertThat(cluster.describe(ARCHIVE).partitions())
                .allMatch(partition -> partition.replicas().size() == 3);
    }

    /**
     * Evening out waits a minute after each change of a coordinator (rule W7), and the plan may need several of these in
     * a row. It leaves alone what an operator has placed.
     */
    private void keepTheOffsetsOutOfEveningOut() throws Exception {
        Map<TopicPartition, Optional<NewPartitionReassignment>> asTheyAre = new HashMap<>();
        for (TopicPartitionInfo partition :
                cluster.describe(Topic.GROUP_METADATA_TOPIC_NAME).partitions()) {
            List<Integer> replicas =
                    partition.replicas().stream().map(broker -> broker.id()).toList();
            asTheyAre.put(
                    new TopicPartition(Topic.GROUP_METADATA_TOPIC_NAME, partition.partition()),
                    Optional.of(new NewPartitionReassignment(replicas)));
        }
        cluster.admin().alterPartitionReassignments(asTheyAre).all().get();
    }

    private void growWhileTheControllerIsKilled() throws Exception {
        List<Node> added = List.of(cluster.addBroker("rack = r4"), cluster.addBroker("rack = r5"));
        for (Node node : added) {
            node.launch();
        }
        added.forEach(Node::awaitStarted);
        JsonNode shown = awaitPlan(
                "both new brokers are in the plan",
                plan -> replicas(plan, "after").stream()
                                .filter(count -> count > 0)
                                .count()
                        == 5);
        assertThat(shown.path("paused").asText()).isEqualTo("the mode is repair");
        assertThat(replicas(shown, "now")).endsWith(0, 0);
        System.out.println(balance(""));

        limitCopies(20_000);
        balance("--mode on");
        awaitPlan(
                "a replica of the archive is under way",
                plan -> plan.path("moving").findValuesAsText("topic").contains(ARCHIVE));
        Node controller = cluster.controller();
        controller.kill();
        awaitPlan(
                "the next controller knows the moves",
                plan -> !plan.path("moving").isEmpty());
        controller.start();
        limitCopies(50 << 20);

        // A broker that was away for long has been replaced, and gets its share again.
        JsonNode done = awaitPlan(
                "all is even",
                plan -> Stream.of("moves", "moving", "stuck")
                        .allMatch(list -> plan.path(list).isEmpty()));
        IntSummaryStatistics counts =
                replicas(done, "now").stream().mapToInt(Integer::intValue).summaryStatistics();
        assertThat(counts.getMax() - counts.getMin()).as(done.toString()).isLessThanOrEqualTo(1);
        assertThat(done.path("brokers"))
                .allMatch(broker -> broker.path("now").path("leaders").asInt() >= 4);
    }

    private void limitCopies(long bytesPerSecond) throws Exception {
        cluster.configureAllBrokers(Map.of("barnabas.balance.bytes-per-second", Long.toString(bytesPerSecond)));
    }

    private void pinTheArchivesLeaders() throws Exception {
        cluster.configureTopic(ARCHIVE, Map.of("barnabas.leader.racks", "r4"));
        await("broker 4 leads the archive")
                .atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> cluster.describe(ARCHIVE).partitions().stream()
                        .allMatch(partition -> partition.leader().id() == 4));
    }

    /** One broker is drained and removed. Another one dies, and is replaced without an operator. */
    private void shrink() throws Exception {
        System.out.println(run("cluster drain 1 --bootstrap " + cluster.bootstrap()));
        assertThat(cluster.node(1).terminate()).isZero();
        await("broker 1 is offline, and can be removed")
                .atMost(TIMEOUT)
                .until(() -> CommandRun.of("cluster remove 1 --bootstrap " + cluster.bootstrap())
                                .exitCode()
                        == 0);

        cluster.node(5).kill();
        JsonNode done = awaitPlan(
                "broker 5 is replaced",
                plan -> replicas(plan, "now").get(3) == 0 && plan.path("moving").isEmpty());
        assertThat(done.path("brokers").findValuesAsText("id")).containsExactly("2", "3", "4", "5");
        assertThat(done.path("brokers").findValuesAsText("status")).containsExactly("up", "up", "up", "gone");
        assertThat(cluster.broker(2).get("/api/events?kind=replicas-moved&limit=1000"))
                .contains("broker-gone: broker 5 has been unreachable for");
        await("the three remaining brokers vote")
                .atMost(TIMEOUT)
                .ignoreExceptions()
                .until(
                        () -> cluster.admin().describeMetadataQuorum().quorumInfo().get().voters().stream()
                                .map(QuorumInfo.ReplicaState::replicaId)
                                .collect(Collectors.toSet()),
                        Set.of(2, 3, 4)::equals);
    }

    private static List<Integer> replicas(JsonNode plan, String when) {
        return plan.path("brokers").findValues(when).stream()
                .map(load -> load.path("replicas").asInt())
                .toList();
    }

    private JsonNode awaitPlan(String what, Predicate<JsonNode> holds) {
        return await(what)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(300))
                .ignoreExceptions()
                .until(
                        () -> JSON.readTree(anyBroker().get("/api/balance")),
                        plan -> plan.has("brokers") && holds.test(plan));
    }

    private String balance(String options) {
        return run(("cluster balance --management " + anyBroker().management().getAuthority() + " " + options).strip());
    }

    private BrokerProcess anyBroker() {
        return cluster.broker(cluster.nodes().stream()
                .filter(Node::isAlive)
                .findFirst()
                .orElseThrow()
                .id());
    }

    private static String run(String command) {
        return CommandRun.of(command).succeeded();
    }
}
