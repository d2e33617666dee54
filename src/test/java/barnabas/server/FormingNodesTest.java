package barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.cluster.Cluster;
import akka.cluster.MemberStatus;
import barnabas.cli.certs.Authority;
import barnabas.config.ConfigException;
import barnabas.it.Certificates;
import barnabas.it.LiveFiles;
import barnabas.server.config.AkkaSettings;
import barnabas.server.config.NodeConfig.Endpoint;
import barnabas.testkit.process.FreePorts;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several nodes in this process form a cluster. A node that was removed from its cluster starts again. */
@Tag("cluster")
@Tag("side-by-side")
class FormingNodesTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    Path dir;

    private final List<Node> nodes = new ArrayList<>();

    @AfterEach
    void stopAll() throws Exception {
        nodes.forEach(Node::stop);
        for (Node node : nodes) {
            node.terminated().toCompletableFuture().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }
    }

    private Node launch(int broker, List<Integer> management, int cluster, String more) {
        List<String> seeds =
                management.stream().map(port -> "\"127.0.0.1:" + port + "\"").toList();
        Node node = Node.launch(EmbeddedBrokers.config(
                dir.resolve("data-" + broker),
                "barnabas { broker-id = %d, management.port = %d, cluster { port = %d, seeds = %s } }\n"
                                .formatted(broker, management.get(broker - 1), cluster, seeds)
                        + more));
        nodes.add(node);
        return node;
    }

    private Properties meta(int broker) {
        return LiveFiles.properties(dir.resolve("data-" + broker).resolve("meta"));
    }

    @Test
    void votersFormOneClusterAndAnotherBrokerJoinsIt() throws Exception {
        List<Integer> management = FreePorts.take(3);
        String voters = "barnabas.cluster.voters = [1, 2]";
        List<Node> voting = List.of(launch(1, management, 0, voters), launch(2, management, 0, voters));
        voting.forEach(Node::awaitStart);
        assertThat(meta(1).getProperty("cluster.id")).isNotNull().isEqualTo(meta(2).getProperty("cluster.id"));
        assertThat(meta(1).getProperty("voters"))
                .isEqualTo("1@" + meta(1).getProperty("directory.id") + ",2@" + meta(2).getProperty("directory.id"))
                .isEqualTo(meta(2).getProperty("voters"));

        await("the events of both starts")
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(get(management.get(1), "/api/events?kind=broker-started,topic-created"))
                        .contains(
                                "\"broker\":1,\"kind\":\"broker-started\"", "\"broker\":2,\"kind\":\"broker-started\"")
                        .contains("\"silent\":[]"));

        launch(3, management, 0, "").awaitStart();
        assertThat(meta(3).getProperty("cluster.id")).isEqualTo(meta(1).getProperty("cluster.id"));
        assertThat(meta(3).getProperty("voters")).isEqualTo(meta(1).getProperty("voters"));
        await("all brokers know the addresses of the others").atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(peers(1)).containsOnlyKeys("2", "3");
            assertThat(peers(2)).containsOnlyKeys("1", "3");
            assertThat(peers(3)).containsOnlyKeys("1", "2");
        });
    }

    /** Rule M2: a cluster grows from one broker, whose only seed is itself. */
    @Test
    void theFirstBrokerOfAGrownClusterReturnsToIt() throws Exception {
        List<Integer> management = FreePorts.take(2);
        String seeds = "barnabas.cluster.seeds = [\"127.0.0.1:" + management.get(0) + "\"]";
        Node first = launch(1, management, 0, seeds);
        first.awaitStart();
        launch(2, management, 0, seeds).awaitStart();
        await("the first broker knows the second")
                .atMost(TIMEOUT)
                .until(() -> Files.exists(dir.resolve("data-1").resolve("peers")));
        first.stop();
        first.terminated().toCompletableFuture().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);

        launch(1, management, 0, seeds).awaitStart();
        await("both are members of one cluster")
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(get(management.get(0), "/cluster/members"))
                        .contains("\"broker-1\"", "\"broker-2\""));
    }

    private static String get(int port, String path) throws Exception {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private Map<Object, Object> peers(int broker) {
        return LiveFiles.properties(dir.resolve("data-" + broker).resolve("peers"));
    }

    @Test
    void brokersWithAPasswordFindEachOtherAndRefuseOthers() throws Exception {
        List<Integer> management = FreePorts.take(2);
        String more = "barnabas { cluster.voters = [1, 2], management.password = \"only brokers know\" }";
        List<Node> voting = List.of(launch(1, management, 0, more), launch(2, management, 0, more));
        voting.forEach(Node::awaitStart);

        assertThat(meta(1).getProperty("cluster.id")).isNotNull().isEqualTo(meta(2).getProperty("cluster.id"));
        var seedNodes = URI.create("http://127.0.0.1:" + management.get(0) + "/bootstrap/seed-nodes");
        var answer = HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(seedNodes).build(), HttpResponse.BodyHandlers.discarding());
        assertThat(answer.statusCode()).isEqualTo(401);
    }

    @Test
    void brokersWithCertificatesFindEachOtherOverTls() throws Exception {
        Certificates certificates = new Certificates(dir);
        certificates.key("broker", "IP:127.0.0.1");
        String tls = """
                barnabas { cluster.voters = [1, 2], management {
                  host = "127.0.0.1", tls { certificate = "%1$s", key = "%2$s", ca = "%1$s" }
                } }
                """.formatted(certificates.pem("broker"), certificates.keyPem("broker"));
        List<Integer> management = FreePorts.take(2);
        List<Node> voting = List.of(launch(1, management, 0, tls), launch(2, management, 0, tls));
        voting.forEach(Node::awaitStart);

        assertThat(meta(1).getProperty("cluster.id")).isNotNull().isEqualTo(meta(2).getProperty("cluster.id"));
        var answer = HttpClient.newBuilder()
                .sslContext(certificates.context("broker"))
                .build()
                .send(
                        HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + management.get(0) + "/alive"))
                                .build(),
                        HttpResponse.BodyHandlers.discarding());
        assertThat(answer.statusCode()).isEqualTo(200);
    }

    @Test
    void aClusterWithCertificatesServesNobodyElse() throws Exception {
        Authority authority = new Authority(dir.resolve("certs"));
        authority.create();
        List<Integer> management = FreePorts.take(2);
        List<Integer> cluster = FreePorts.take(2);
        List<Node> members = new ArrayList<>();
        for (int id : List.of(1, 2)) {
            Path made = authority.issueForBroker(id, List.of("127.0.0.1"), "barnabas-broker");
            members.add(
                    launch(id, management, cluster.get(id - 1), """
                    barnabas {
                      cluster.voters = [1, 2]
                      management.writable = true
                      security { exposed = refuse, super-users = ["User:CN=admin"] }
                      tls { certificate = "%s/certificate.pem", key = "%s/key.pem", ca = "%s" }
                      kafka { protocol = SSL, client-certificates = required }
                    }
                    """.formatted(made, made, authority.certificate())));
        }
        members.forEach(Node::awaitStart);

        Path client = authority.issueForUser("admin").resolve("client.properties");
        Properties settings = new Properties();
        try (var in = Files.newInputStream(client)) {
            settings.load(in);
        }
        settings.put("bootstrap.servers", members.get(0).kafka().toString());
        try (Admin admin = Admin.create(settings)) {
            admin.createTopics(List.of(new NewTopic("secret", 3, (short) 2)
                            .configs(Map.of("max.message.bytes", "4000000", "compression.type", "uncompressed"))))
                    .all()
                    .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }
        settings.put("max.request.size", 4_000_000);
        byte[] large = "x".repeat(3_000_000).getBytes(StandardCharsets.US_ASCII);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>("secret", 0, null, large)).get();
        }
        requireMessages(Certificates.client(client), management);
        for (int port : List.of(cluster.get(0), members.get(0).kafka().port(), management.get(0))) {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                socket.setSoTimeout(10_000);
                socket.getOutputStream().write("AKKA\u0001 GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                assertThat(answer(socket)).as("port %d", port).hasSizeLessThan(10); // at most a TLS alert
            }
        }
    }

    /** The management ports read and write records of all partitions, whatever the Kafka ports require. */
    private static void requireMessages(SSLContext admin, List<Integer> management) throws Exception {
        HttpClient client = HttpClient.newBuilder().sslContext(admin).build();
        for (int port : management) {
            URI messages = URI.create("https://127.0.0.1:" + port + "/api/topics/secret/messages");
            for (int partition = 0; partition < 3; partition++) {
                String json = "{\"value\":\"from " + port + "\",\"partition\":" + partition + "}";
                HttpRequest write = HttpRequest.newBuilder(messages)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(json))
                        .build();
                assertThat(client.send(write, HttpResponse.BodyHandlers.ofString())
                                .body())
                        .contains("\"partition\":" + partition + ",\"offset\":");
            }
            assertThat(read(client, messages, "limit=3").split("from " + port, -1))
                    .hasSize(4);
            // By itself, because the search for more messages ends after a fixed time.
            assertThat(read(client, messages, "partition=0&offset=0&limit=1")).contains("\"size\":3000000");
        }
    }

    private static String read(HttpClient client, URI messages, String query) throws Exception {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(messages + "?" + query)).build();
        return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }

    private static byte[] answer(Socket socket) throws IOException {
        try {
            return socket.getInputStream().readAllBytes();
        } catch (SocketException reset) {
            return new byte[0];
        }
    }

    @Test
    void aWaitingNodeReportsTheMissingSeedsAndCanBeStopped() throws Exception {
        List<Integer> management = FreePorts.take(3);
        Node waiting = launch(1, management, 0, "barnabas.cluster.voters = [1, 2, 3]");
        await("it reports the missing seeds")
                .atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(get(management.get(0), "/api/cluster"))
                        .contains(
                                "waits for a majority of the 3 seeds: ",
                                "127.0.0.1:" + management.get(1) + " refuses connections",
                                "127.0.0.1:" + management.get(2) + " refuses connections"));
        waiting.stop();
        waiting.terminated().toCompletableFuture().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        assertThatThrownBy(waiting::awaitStart)
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("stopped");
        assertThat(meta(1).getProperty("cluster.id")).isNull();
    }

    @Test
    void aNodeThatWasRemovedFromItsClusterServesAgain() throws Exception {
        int clusterPort = FreePorts.take(1).get(0);
        Node node = launch(1, List.of(0), clusterPort, "");
        node.awaitStart();
        Endpoint before = node.management();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.kafka().toString()))) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                    .all()
                    .get(30, TimeUnit.SECONDS);
            putOut(new Address("akka", AkkaSettings.SYSTEM, "127.0.0.1", clusterPort));
            await("it has started again")
                    .atMost(TIMEOUT)
                    .until(() -> !node.management().equals(before));
            assertThat(admin.listTopics().names().get(30, TimeUnit.SECONDS)).containsExactly("orders");
        }
        assertThat(node.terminated().toCompletableFuture()).isNotDone();
    }

    /** Removes the node from its cluster, as another member would. */
    private static void putOut(Address node) throws Exception {
        ActorSystem other = ActorSystem.create(
                AkkaSettings.SYSTEM,
                ConfigFactory.parseString("""
                                akka {
                                  actor.provider = cluster, loglevel = WARNING, log-dead-letters = off
                                  remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                                  cluster { jmx.enabled = off, configuration-compatibility-check.enforce-on-join = off }
                                }
                                """)
                        .withFallback(ConfigFactory.defaultReference())
                        .resolve());
        try {
            Cluster cluster = Cluster.get(other);
            cluster.join(node);
            await("a second member")
                    .atMost(TIMEOUT)
                    .until(() -> cluster.selfMember().status().equals(MemberStatus.up()));
            cluster.down(node);
        } finally {
            await("the node learns that it was removed")
                    .atMost(TIMEOUT)
                    .until(() -> !Cluster.get(other).state().getUnreachable().isEmpty()
                            || Cluster.get(other).state().members().size() == 1);
            other.terminate();
        }
    }
}
