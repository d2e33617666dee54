package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import barnabas.management.TestNode;
import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes name their user and its address, in their events and in the audit log, whichever port and broker they take. */
@Tag("cluster")
@Timeout(120)
class WhoDidItIT {
    private static final SecuredCluster cluster = new SecuredCluster();

    @BeforeAll
    static void start() throws Exception {
        cluster.start();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** The kinds of the events that match a query. Each must name the user and the address. */
    private static List<String> kinds(String user, String query) throws Exception {
        List<String> kinds = new ArrayList<>();
        for (JsonNode event : TestNode.json(
                        cluster.send("admin", cluster.brokers().get(0), "GET", "/api/events?user=" + user + query, ""))
                .path("events")) {
            assertThat(event.at("/details/by").asText()).isEqualTo("User:" + user);
            assertThat(event.at("/details/address").asText()).isEqualTo("127.0.0.1");
            kinds.add(event.path("kind").asText());
        }
        return kinds;
    }

    private static void assertReported(String user, String query, String... expected) {
        await().pollDelay(Duration.ZERO)
                .untilAsserted(() -> assertThat(kinds(user, query)).containsExactlyInAnyOrder(expected));
        for (String kind : expected) {
            await().pollDelay(Duration.ZERO)
                    .untilAsserted(() -> assertThat(logs())
                            .containsPattern(
                                    "barnabas.audit User:" + user + " caused " + kind + " .*address=127.0.0.1"));
        }
    }

    private static String logs() {
        return cluster.brokers().stream().map(BrokerProcess::log).collect(Collectors.joining());
    }

    private static String post(String user, BrokerProcess broker, String path, String body) throws Exception {
        HttpResponse<String> response = cluster.send(user, broker, "POST", path, body);
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 201);
        return response.body();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void changesOverHttp(int index) throws Exception {
        BrokerProcess broker = cluster.brokers().get(index);
        String name = "a-http-" + index;
        String topic = "/api/topics/" + name;
        post("anna", broker, "/api/topics", "{\"name\":\"" + name + "\",\"partitions\":1}");
        post("anna", broker, topic + "/configs", "{\"configs\":{\"retention.ms\":\"9d\"}}");
        post("anna", broker, topic + "/messages", "{\"value\":\"v\"}");
        post("anna", broker, "/api/groups/" + name + "/offsets", "{\"to\":\"start\",\"topics\":[\"" + name + "\"]}");
        post("anna", broker, topic + "/empty", "{\"dryRun\":true}");
        for (String wrong : List.of("{\"topicId\":\"of another\"}", "{\"Before\":0}", "{\"partition\":null}")) {
            assertThat(cluster.send("anna", broker, "POST", topic + "/empty", wrong)
                            .body())
                    .contains("Nothing was deleted");
        }
        post("anna", broker, topic + "/empty", "{}");
        post("anna", broker, topic + "/partitions", "{\"partitions\":2}");
        String replicas = TestNode.json(cluster.send("anna", broker, "GET", topic, ""))
                .at("/partitions/0/replicas")
                .toString();
        post(SecuredCluster.OPERATOR, broker, topic + "/partitions/0/replicas", "{\"replicas\":" + replicas + "}");
        post(SecuredCluster.OPERATOR, broker, "/api/balance/release", "{\"topic\":\"" + name + "\"}");
        cluster.send("anna", broker, "DELETE", "/api/groups/" + name, "");
        cluster.send("anna", broker, "DELETE", topic, "");

        assertReported(
                "anna",
                "&topic=" + name,
                "topic-created",
                "config-changed",
                "offsets-reset",
                "records-deleted",
                "partitions-added",
                "topic-deleted");
        assertReported("anna", "&group=" + name, "offsets-reset", "group-deleted");
        assertReported(SecuredCluster.OPERATOR, "&topic=" + name, "placement-changed", "placement-changed");
    }

    @Test
    void changesWithTheCommands() throws Exception {
        cluster.command("anna", "topic create a-shell --partitions 1 --config retention.ms=2d")
                .succeeded();
        cluster.clients("anna").fill("a-shell", 1, 10);
        // Anna may not see the size of her topic, so she has to confirm a limit for it.
        assertThat(cluster.command(
                                "anna",
                                "topic config a-shell --set retention.bytes=1073741824 --set segment.ms=1h --yes")
                        .succeeded())
                .contains("retention.bytes = 1 GiB", "segment.ms = 1h");
        await().untilAsserted(() -> assertThat(
                        cluster.command("anna", "topic config a-shell").succeeded())
                .containsPattern("retention.ms +2d +topic")
                .containsPattern("segment.ms +1h +topic")
                .containsPattern("delete.retention.ms +1d +default"));
        assertThat(cluster.command("anna", "topic config a-shell --delete retension.ms")
                        .err())
                .contains("Topics have no setting retension.ms");
        assertThat(cluster.command("anna", "topic empty a-shell --partition 0 --before 4")
                        .succeeded())
                .contains(" to 3 were deleted");
        assertThat(cluster.command("admin", "topic empty __consumer_offsets").err())
                .contains("is an internal topic");
        cluster.command("anna", "group seek a-shell --topic a-shell --to end").succeeded();
        cluster.command("anna", "group seek a-shell-queue --share --topic a-shell --to start")
                .succeeded();
        cluster.command("anna", "group delete a-shell").succeeded();

        assertReported(
                "anna",
                "&topic=a-shell",
                "topic-created",
                "config-changed",
                "records-deleted",
                "offsets-reset",
                "offsets-reset");
        assertReported("anna", "&group=a-shell", "offsets-reset", "group-deleted");
    }

    @Test
    void changesOfTheClusterNameNoSecret() throws Exception {
        cluster.command("admin", "cluster config --set log.retention.ms=30d").succeeded();
        cluster.command("admin", "quota set --user bert --produce 10MB").succeeded();
        assertThat(cluster.command("admin", "cluster config --set log.retension.ms=1d")
                        .err())
                .contains("no setting log.retension.ms");
        cluster.admin()
                .incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.BROKER, "2"),
                        List.of(new AlterConfigOp(new ConfigEntry("my.password", "hush-hush"), OpType.SET))))
                .all()
                .get();

        await().untilAsserted(() -> assertThat(
                        cluster.command("admin", "cluster config").succeeded())
                .containsPattern("log.retention.ms +30d +cluster"));
        assertThat(post(
                        SecuredCluster.OPERATOR,
                        cluster.brokers().get(2),
                        "/api/cluster/configs",
                        "{\"configs\":{\"log.retention.ms\":\"31d\"}}"))
                .contains("\"name\":\"log.retention.ms\",\"value\":\"2678400000\"");
        assertReported(
                "admin",
                "&kind=user-changed,acl-changed,config-changed",
                "user-changed",
                "acl-changed",
                "acl-changed",
                "config-changed",
                "config-changed",
                "config-changed");
        assertThat(logs()
                        + cluster.send("admin", cluster.brokers().get(0), "GET", "/api/events?limit=1000", "")
                                .body())
                .doesNotContain("hush-hush", SecuredCluster.PASSWORD);
    }

    @Test
    void programsThatMoveOnAllTheTimeAreReportedOnce() throws Exception {
        TopicPartition partition = new TopicPartition("app-repartition", 0);
        Clients anna = cluster.clients("anna");
        anna.createTopic(partition.topic(), 1, 3, Map.of());
        anna.fill(partition.topic(), 1, 20);
        try (Consumer<byte[], byte[]> alone = anna.consumer(Map.of("group.id", "alone"));
                Admin streams = anna.admin(Map.of("client.id", "app-1-admin"))) {
            for (long offset : List.of(5L, 6L, 7L, 3L)) {
                alone.commitSync(Map.of(partition, new OffsetAndMetadata(offset)));
                streams.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(offset)))
                        .all()
                        .get();
            }
            streams.deleteConsumerGroupOffsets("alone", Set.of(partition)).all().get();
        }

        assertReported(
                "anna",
                "&topic=" + partition.topic(),
                "topic-created",
                "offsets-reset",
                "offsets-reset",
                "records-deleted",
                "offsets-deleted");
    }
}
