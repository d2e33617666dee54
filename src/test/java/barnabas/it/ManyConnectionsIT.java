package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.gateway.RawClient;
import barnabas.testkit.process.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The memory of thousands of connections: {@code mvn verify -Pfull -Dit.test=ManyConnectionsIT}. */
@Tag("system")
class ManyConnectionsIT {
    private static final int UNAUTHENTICATED = 10_000;
    private static final int IDLE = 5_000;
    private static final long MIB = 1 << 20;

    @TempDir
    private static Path dir;

    private static BrokerProcess broker;
    private static TrustManager[] trusted;
    private static int tlsPort;
    private static int saslPort;

    @BeforeAll
    static void start() throws Exception {
        Certificates certificates = new Certificates(dir);
        certificates.key("broker", "IP:127.0.0.1");
        certificates.keyPem("broker");
        KeyStore store =
                KeyStore.getInstance(certificates.trust("broker").toFile(), Certificates.PASSWORD.toCharArray());
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        trusted = factory.getTrustManagers();
        List<Integer> ports = FreePorts.take(2);
        tlsPort = ports.get(0);
        saslPort = ports.get(1);
        String tls = "tls { certificate = \"%s\", key = \"%s\" }"
                .formatted(certificates.pem("broker"), dir.resolve("broker-key.pem"));
        broker = BrokerProcess.create()
                .heap("-Xmx512m")
                // With the default of 10 s, a busy machine would not open all connections before the first is closed.
                .with("limits { connections = 20000, connections-per-ip = 20000, authentication-timeout = 20s }")
                .with("security.authorization = off")
                .with("kafka.listeners.encrypted { protocol = SSL, port = " + tlsPort + ", " + tls + " }")
                .with(
                        "kafka.listeners.passwords { protocol = SASL_PLAINTEXT, mechanisms = [PLAIN], insecure = true, port = "
                                + saslPort + " }")
                .start();
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static SocketChannel connect(int port, byte[] first) throws IOException {
        SocketChannel socket = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        socket.configureBlocking(false);
        socket.write(ByteBuffer.wrap(first));
        return socket;
    }

    /** The requests of a client that begins to authenticate, without the last byte. */
    private static byte[] unfinishedToken(int bytes) {
        byte[] handshake =
                RawClient.frame(ApiKeys.SASL_HANDSHAKE, 1, 1, new SaslHandshakeRequestData().setMechanism("PLAIN"));
        byte[] token = RawClient.frame(
                ApiKeys.SASL_AUTHENTICATE, 2, 2, new SaslAuthenticateRequestData().setAuthBytes(new byte[bytes]));
        byte[] all = Arrays.copyOf(handshake, handshake.length + token.length - 1);
        System.arraycopy(token, 0, all, handshake.length, token.length - 1);
        return all;
    }

    private static boolean isClosed(SocketChannel socket) {
        ByteBuffer answer = ByteBuffer.allocate(1000);
        try {
            int read;
            do {
                read = socket.read(answer.clear());
            } while (read > 0);
            return read < 0;
        } catch (IOException reset) {
            return true;
        }
    }

    private static double seconds(long sinceNanos) {
        return (System.nanoTime() - sinceNanos) / 1e9;
    }

    @Test
    void clientsThatNeverAuthenticateCostLittleAndAreDisconnected() throws Exception {
        ProcessMemory before = ProcessMemory.of(broker.pid());
        List<SocketChannel> open = new ArrayList<>();
        byte[] halfARecord = {22, 3, 1, 64, 0, 1, 0, 63};
        byte[] token = unfinishedToken(30_000);
        long began = System.nanoTime();
        try (AckedRecords bystander = new AckedRecords(
                Clients.of(broker).producer(Map.of("acks", "all", "retries", 0, "linger.ms", 100)), "healthy", 1)) {
            for (int i = 0; i < UNAUTHENTICATED; i++) {
                open.add(i % 2 == 0 ? connect(tlsPort, halfARecord) : connect(saslPort, token));
            }
            System.out.printf("connected=%d after %.1f s%n", open.size(), seconds(began));
            long connected = System.nanoTime();
            ProcessMemory used = ProcessMemory.of(broker.pid()).minus(before);
            System.out.printf("clients=%d have not authenticated: %s%n", UNAUTHENTICATED, used);
            assertThat(used.resident()).isLessThan(200 * MIB);
            await("all are disconnected").atMost(Duration.ofSeconds(30)).until(() -> {
                open.removeIf(ManyConnectionsIT::isClosed);
                return open.isEmpty();
            });
            System.out.printf("disconnected after further %.1f s%n", seconds(connected));
            bystander.finish();
            assertThat(bystander.failures()).isEmpty();
        }
    }

    @Test
    void idleClientsWithTlsCostLittle() throws Exception {
        ProcessMemory before = ProcessMemory.of(broker.pid());
        List<SSLSocket> idle = new ArrayList<>();
        byte[] hello = RawClient.frame(ApiKeys.API_VERSIONS, 0, 1, new ApiVersionsRequestData());
        try {
            for (int i = 0; i < IDLE; i++) {
                SSLContext context = SSLContext.getInstance("TLS"); // a new one resumes no session
                context.init(null, trusted, new SecureRandom());
                SSLSocket socket =
                        (SSLSocket) context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), tlsPort);
                idle.add(socket);
                socket.getOutputStream().write(hello);
                assertThat(socket.getInputStream().read(new byte[1000])).isPositive();
            }
            ProcessMemory used = ProcessMemory.of(broker.pid()).minus(before);
            System.out.printf(
                    "idle clients with TLS=%d: %s, for each: heap=%d resident=%d bytes%n",
                    IDLE, used, used.heap() / IDLE, used.resident() / IDLE);
            assertThat(used.heap() / IDLE).isLessThan(30_000);
        } finally {
            for (SSLSocket socket : idle) {
                socket.close();
            }
        }
    }
}
