package barnabas.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.gateway.RawClient;
import barnabas.server.config.NodeConfig;
import barnabas.server.config.Ports;
import barnabas.sockets.SilentConnections;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The deadline and the limits of a broker's ports. All connections come from one address. */
class UnauthenticatedConnectionsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String PASSWORD = "correct horse battery";

    @TempDir
    Path dir;

    private NodeConfig config;
    private Node node;

    private void start(String authenticationTimeout) {
        config = Ports.assignPorts(
                EmbeddedBrokers.config(dir.resolve("data"), """
                barnabas.management.password = "%s"
                barnabas.limits { authentication-timeout = %s, request-timeout = 10m }
                """.formatted(PASSWORD, authenticationTimeout)));
        node = Node.start(config);
    }

    @AfterEach
    void stop() throws Exception {
        EmbeddedBrokers.stop(node);
    }

    /** The start of a connection of Akka's remoting, with one frame. Akka drops it, because it has no serializer. */
    private static byte[] firstFrame() {
        return ByteBuffer.allocate(5 + 4 + 34)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put("AKKA\2".getBytes(US_ASCII))
                .putInt(34)
                .array();
    }

    private Socket http() throws IOException {
        Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), node.management().port());
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        return socket;
    }

    private static String askAlive(Socket http) throws IOException {
        String credentials = Base64.getEncoder().encodeToString(("admin:" + PASSWORD).getBytes(US_ASCII));
        http.getOutputStream()
                .write(("HEAD /alive HTTP/1.1\r\nHost: localhost\r\nAuthorization: Basic " + credentials + "\r\n\r\n")
                        .getBytes(US_ASCII));
        return new BufferedReader(new InputStreamReader(http.getInputStream(), US_ASCII))
                .lines()
                .takeWhile(line -> !line.isEmpty())
                .reduce("", String::concat);
    }

    private static void assertServed(RawClient client) {
        client.send(ApiKeys.API_VERSIONS, 0, 1, new ApiVersionsRequestData());
        assertThat(client.receive(0, 1, new ApiVersionsResponseData()).apiKeys())
                .isNotEmpty();
    }

    @Test
    void connectionsAreClosedAtTheDeadlineUnlessTheyHaveAuthenticated() throws Exception {
        start("2s");
        int cluster = config.cluster().port();
        int management = node.management().port();
        await("the routes are loaded").atMost(TIMEOUT).ignoreExceptions().until(() -> {
            try (Socket first = http()) {
                return askAlive(first).startsWith("HTTP/1.1 200");
            }
        });
        try (Socket operator = http();
                SilentConnections broker = new SilentConnections().open(cluster, 1, firstFrame());
                SilentConnections strangers = new SilentConnections()) {
            assertThat(askAlive(operator)).startsWith("HTTP/1.1 200");
            strangers
                    .open(cluster, 1)
                    .open(cluster, 1, Arrays.copyOf(firstFrame(), firstFrame().length - 1))
                    .open(management, 1)
                    .open(management, 1, "GET /api".getBytes(US_ASCII))
                    .open(management, 1, "GET /api HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(US_ASCII));
            await().atMost(TIMEOUT).until(() -> strangers.stillOpen() == 0);
            assertThat(broker.stillOpen()).isOne();
            assertThat(askAlive(operator)).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void silentConnectionsDisplaceEachOtherButNobodyWhoBehaves() throws Exception {
        start("365d");
        try (SilentConnections broker =
                        new SilentConnections().open(config.cluster().port(), 1, firstFrame());
                SilentConnections silent =
                        new SilentConnections().open(config.cluster().port(), 300)) {
            await().atMost(TIMEOUT).until(() -> silent.stillOpen() <= 256);
            assertThat(broker.stillOpen()).isOne();
        }
        try (Socket earlier = http();
                SilentConnections silent = new SilentConnections()) {
            assertThat(askAlive(earlier)).startsWith("HTTP/1.1 200");
            silent.open(node.management().port(), 1050); // more than Akka serves at a time
            await().atMost(TIMEOUT).until(() -> silent.stillOpen() == 256);
            try (Socket later = http()) {
                assertThat(askAlive(later)).startsWith("HTTP/1.1 200");
            }
            assertThat(askAlive(earlier)).startsWith("HTTP/1.1 200");
        }
        try (RawClient earlier = new RawClient(node.kafka().port());
                SilentConnections silent = new SilentConnections()) {
            assertServed(earlier);
            silent.open(node.kafka().port(), 2100);
            await().atMost(TIMEOUT).until(() -> silent.stillOpen() <= 2048);
            try (RawClient later = new RawClient(node.kafka().port())) {
                assertServed(later);
            }
            assertServed(earlier);
        }
    }
}
