package barnabas.server;

import static barnabas.server.EmbeddedBrokers.stop;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.config.ConfigException;
import barnabas.server.config.NodeConfig;
import barnabas.testkit.process.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeTest {
    private static final int TIMEOUT_SECONDS = 30;

    @TempDir
    Path dir;

    private NodeConfig config() {
        return EmbeddedBrokers.config(dir.resolve("data"), "");
    }

    private static Admin admin(Node node) {
        return Admin.create(Map.of("bootstrap.servers", node.kafka().toString()));
    }

    @Test
    void aRestartedNodeKeepsItsTopics() throws Exception {
        Node first = Node.start(config().with("barnabas.kafka.port", 0));
        try (Admin admin = admin(first)) {
            Collection<org.apache.kafka.common.Node> brokers =
                    admin.describeCluster().nodes().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            // With port 0, the broker advertises the port that the system has chosen.
            assertThat(brokers)
                    .singleElement()
                    .extracting(org.apache.kafka.common.Node::port)
                    .isEqualTo(first.kafka().port());
            admin.createTopics(List.of(new NewTopic("orders", 2, (short) 1)))
                    .all()
                    .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } finally {
            stop(first);
        }
        Node second = Node.start(config());
        try (Admin admin = admin(second)) {
            assertThat(admin.listTopics().names().get(TIMEOUT_SECONDS, TimeUnit.SECONDS))
                    .containsExactly("orders");
        } finally {
            stop(second);
        }
    }

    @Test
    void aDataDirectoryInUseIsRefusedAndItsOwnerContinues() throws Exception {
        Node owner = Node.start(config());
        try (Admin admin = admin(owner)) {
            assertThatThrownBy(() -> Node.start(config()))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContaining("in use");
            assertThat(admin.listTopics().names().get(TIMEOUT_SECONDS, TimeUnit.SECONDS))
                    .isEmpty();
        } finally {
            stop(owner);
        }
    }

    /** As in a container whose port is published under another number. */
    @Test
    void theHttpApiReadsRecordsEvenIfTheAdvertisedAddressIsUnreachable() throws Exception {
        int nobodys = FreePorts.take(1).get(0);
        Node node = Node.start(
                config().with("barnabas.kafka.advertised-port", nobodys).with("barnabas.management.writable", true));
        try {
            assertThat(post(node, "/api/topics", "{\"name\":\"notes\"}").statusCode())
                    .isEqualTo(201);
            String messages = "/api/topics/notes/messages";
            assertThat(post(node, messages, "{\"value\":\"hello\"}").body()).contains("\"offset\":0");
            assertThat(send(HttpRequest.newBuilder(uri(node, messages))).body()).contains("hello");
        } finally {
            stop(node);
        }
    }

    private static URI uri(Node node, String path) {
        return URI.create("http://" + node.management() + path);
    }

    private static HttpResponse<String> post(Node node, String path, String json) throws Exception {
        return send(HttpRequest.newBuilder(uri(node, path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json)));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return HttpClient.newHttpClient()
                .send(
                        request.timeout(Duration.ofSeconds(TIMEOUT_SECONDS)).build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void aNodeEndsIfItsPortIsTakenDuringTheStart() throws Exception {
        int port = FreePorts.take(1).get(0);
        Node node = Node.launch(config().with("barnabas.kafka.port", port));
        try (ServerSocket other = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(node::awaitStart).isInstanceOf(ConfigException.class);
            node.terminated().toCompletableFuture().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            assertThat(other.isBound()).isTrue();
        }
    }

    @Test
    void aProcessFailsIfItsBrokerEndsByItself() throws Exception {
        Node node = Node.start(config());
        Thread onSignal = new Thread(() -> {});
        Runtime.getRuntime().addShutdownHook(onSignal);
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        stop(node);
        assertThat(Launcher.await(node, onSignal, new PrintStream(err, true, StandardCharsets.UTF_8)))
                .isEqualTo(1);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("ended by itself");
        assertThat(Runtime.getRuntime().removeShutdownHook(onSignal)).isFalse();
    }
}
