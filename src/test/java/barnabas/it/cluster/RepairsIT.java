package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.CommandRun;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** Four brokers in the racks a, b, c and a. Repairs and moves must leave the cluster as safe as it was. */
@Tag("system")
@Timeout(400)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RepairsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int RECORDS = 400;
    private static final String THROTTLE = "follower.replication.throttled.rate";

    private final Cluster cluster = Cluster.barnabas(
            "balance { initial-mode = off, interval = 1s, settle = 2s, replace-after = 5s }",
            "groups.offsets-partitions = 3");

    @BeforeAll
    void start() throws IOException {
        cluster.addBroker();
        cluster.nodes().forEach(node -> cluster.broker(node.id()).with("rack = " + "abca".charAt(node.id() - 1)));
        cluster.start();
    }

    @AfterAll
    void close() {
        cluster.close();
    }

    @Test
    @Order(1)
    void aMoveShowsItsProgressRaisesNoAlarmAndKeepsALiveReplicaWhileAnotherIsDead() throws Exception {
        createAndFill("moved", 1, 2, 3);
        cluster.admin()
                .incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.TOPIC, "moved"),
                        setting("follower.replication.throttled.replicas", "*")))
                .all()
                .get();
        throttleBrokerFour(10_000);
        cluster.admin()
                .alterPartitionReassignments(Map.of(
                        new TopicPartition("moved", 0), Optional.of(new NewPartitionReassignment(List.of(1, 4, 3)))))
                .all()
                .get();
        await().atMost(TIMEOUT)
                .until(() -> get("balance").at("/moving/0/copiedBytes").asLong() > 0);

        assertThat(balance("").succeeded()).contains("MiB copied, about", "throttled by " + THROTTLE + "=10000");
        assertThat(get("topics").findValuesAsText("underReplicated")).containsOnly("0");
        assertThat(cluster.broker(1)
                        .get("/metrics")
                        .lines()
                        .filter(line -> line.matches("kafka_\\w*under_?replicated.*")))
                .isNotEmpty()
                .allMatch(line -> line.matches(".* 0(\\.0)?"));
        assertThat(doctor()).doesNotContain("moved-0");

        cluster.node(3).kill();
        throttleBrokerFour(100 << 20);
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(balance("").out())
                        .contains("the old replica stays until broker 3 is back or replaced"));
        assertThat(ids(partition("moved").isr())).containsOnly(1, 2, 4);

        cluster.node(3).start();
        awaitReplicas("moved", 1, 4, 3);
    }

    @Test
    @Order(2)
    void theVoteAndAPlacedReplicaReturnWithTheirRack() throws Exception {
        createAndFill("placed", 1, 2, 3);
        balance("--mode repair").succeeded();
        cluster.node(3).kill();
        awaitReplicas("placed", 1, 2, 4);
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(voters()).containsOnly(1, 2, 4));

        balance("--mode off").succeeded();
        cluster.node(3).start();
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(doctor()).contains("BAD  placement"));

        balance("--mode repair").succeeded();
        awaitReplicas("placed", 1, 2, 3);
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(voters()).hasSize(3).contains(2, 3));
        assertThat(cluster.clients().readAll("placed").get(0)).hasSize(RECORDS);
    }

    @Test
    @Order(3)
    void aDeadBrokerWithOneOfTwoReplicasIsRemovedAsTheMessagesSay() throws Exception {
        // While its lease lasts, the leader could still take the new replica that a repair gives it.
        balance("--mode off").succeeded();
        createAndFill("pair", 2, 3);
        cluster.node(3).kill();
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(doctor()).contains("pair-0", "barnabas cluster recover"));
        assertThat(run("cluster drain 3").err()).contains("pair-0", "barnabas cluster recover", "delete the topic");
        assertThat(run("cluster remove 3").err()).contains("pair-0", "barnabas cluster recover");

        assertThat(cluster.node(2).terminate()).isZero();
        assertThat(RecoverCommand.recover(cluster.node(2), "--lost", "3", "--unsafe", "--yes")
                        .said())
                .contains("Recovered 1 partition");
        cluster.node(2).start();
        run("cluster drain 3").succeeded();
        run("cluster remove 3").succeeded();
        assertThat(cluster.clients().readAll("pair").get(0)).hasSize(RECORDS);
    }

    private void createAndFill(String topic, Integer... replicas) throws Exception {
        cluster.admin()
                .createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(replicas)))))
                .all()
                .get();
        try (Producer<byte[], byte[]> producer = cluster.clients().producer(Map.of())) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>(topic, new byte[10_000]));
            }
        }
        awaitReplicas(topic, replicas);
    }

    private void throttleBrokerFour(int bytesPerSecond) throws Exception {
        cluster.admin()
                .incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.BROKER, "4"),
                        setting(THROTTLE, Integer.toString(bytesPerSecond))))
                .all()
                .get();
    }

    private static List<AlterConfigOp> setting(String name, String value) {
        return List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET));
    }

    private void awaitReplicas(String topic, Integer... replicas) {
        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
            TopicPartitionInfo partition = partition(topic);
            assertThat(ids(partition.replicas())).containsExactly(replicas);
            assertThat(ids(partition.isr())).containsOnly(replicas);
        });
    }

    private TopicPartitionInfo partition(String topic) throws Exception {
        return cluster.describe(topic).partitions().get(0);
    }

    private static List<Integer> ids(List<org.apache.kafka.common.Node> nodes) {
        return nodes.stream().map(org.apache.kafka.common.Node::id).toList();
    }

    private List<Integer> voters() throws Exception {
        return cluster.admin().describeMetadataQuorum().quorumInfo().get().voters().stream()
                .map(QuorumInfo.ReplicaState::replicaId)
                .toList();
    }

    private JsonNode get(String path) throws Exception {
        return JSON.readTree(cluster.broker(1).get("/api/" + path));
    }

    private CommandRun balance(String options) {
        return CommandRun.of(("cluster balance --management " + management() + " " + options).strip());
    }

    private String doctor() {
        return run("doctor --management " + management()).out();
    }

    private CommandRun run(String command) {
        return CommandRun.of(command + " --bootstrap " + cluster.node(1).bootstrap());
    }

    private String management() {
        return cluster.broker(1).management().getAuthority();
    }
}
