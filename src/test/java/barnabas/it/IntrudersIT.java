package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.certs.Authority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker that admits only owners of certificates, and other brokers that know its addresses. */
@Tag("cluster")
@Tag("side-by-side")
class IntrudersIT {
    private static final String NAME = "barnabas-broker";

    @TempDir
    private static Path dir;

    private static Authority authority;
    private static Path admin;
    private static BrokerProcess closed;

    private final List<BrokerProcess> intruders = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        authority = new Authority(dir.resolve("certs"));
        authority.create();
        admin = authority.issueForUser("admin");
        closed = BrokerProcess.create()
                .with(tls(authority.issueForBroker(1, List.of("127.0.0.1"), NAME)))
                .with("kafka { protocol = SSL, client-certificates = required }")
                .with("security { exposed = refuse, super-users = [\"User:CN=admin\"] }")
                .start();
    }

    @AfterAll
    static void stop() {
        closed.close();
    }

    @AfterEach
    void stopIntruders() {
        intruders.forEach(BrokerProcess::close);
    }

    private static String tls(Path certificate) {
        return "tls { certificate = \"%s/certificate.pem\", key = \"%s/key.pem\", ca = \"%s\" }"
                .formatted(certificate, certificate, authority.certificate());
    }

    /** Starts a broker without seeds. It looks for its cluster at the addresses that it remembers. */
    private BrokerProcess intrude(int id, String... settings) throws IOException {
        BrokerProcess intruder = BrokerProcess.create().with("broker-id = " + id);
        intruders.add(intruder);
        for (String setting : settings) {
            intruder.with(setting);
        }
        Files.createDirectories(intruder.dataDir());
        Files.writeString(
                intruder.dataDir().resolve("peers"),
                "1=127.0.0.1:" + closed.clusterPort() + ":" + closed.replicationPort() + "\n");
        intruder.launch();
        return intruder;
    }

    private static String get(String path) {
        try {
            return HttpClient.newBuilder()
                    .sslContext(Certificates.client(admin.resolve("client.properties")))
                    .build()
                    .send(
                            HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + closed.managementPort() + path))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Nobody lets it in, so it begins a cluster of its own. */
    private static void requireAlone(BrokerProcess intruder) {
        intruder.awaitStarted();
        assertThat(get("/cluster/members"))
                .contains("127.0.0.1:" + closed.clusterPort())
                .doesNotContain("127.0.0.1:" + intruder.clusterPort());
        assertThat(intruder.log()).doesNotContain("link broker-id=1 session=");
        assertThat(closed.log()).doesNotContain(" session=");
    }

    private static void awaitFailedLogin(String reason) {
        await("the event of a failed login")
                .untilAsserted(
                        () -> assertThat(get("/api/events?kind=login-failed")).contains(reason));
    }

    @Test
    void aBrokerWithoutACertificateJoinsNothing() throws Exception {
        BrokerProcess intruder = intrude(2);
        await("its link is refused").until(() -> intruder.log().contains("link peer=broker-id=1 closed: "));
        requireAlone(intruder);
    }

    @Test
    void aBrokerWithTheCertificateOfAUserJoinsNothing() throws Exception {
        BrokerProcess intruder = intrude(3, tls(authority.issueForUser("alice")));
        awaitFailedLogin("its certificate is not that of broker-id=3");
        requireAlone(intruder);
    }

    @Test
    void aBrokerWithACertificateOfAnotherCaJoinsNothing() throws Exception {
        Authority other = new Authority(dir.resolve("other"));
        other.create();
        BrokerProcess intruder = intrude(4, tls(other.issueForBroker(4, List.of("127.0.0.1"), NAME)));
        awaitFailedLogin("the certificate is not valid: PKIX");
        requireAlone(intruder);
    }

    @Test
    void aBrokerCannotSpeakForAnotherOnTheLinks() throws Exception {
        intrude(6, tls(authority.issueForBroker(5, List.of("127.0.0.1"), NAME)));
        awaitFailedLogin("its certificate is not that of broker-id=6");
        assertThat(closed.log()).doesNotContain(" session=");
    }

    @Test
    void theHealthCheckNeedsTheCertificateOfTheBroker() throws Exception {
        Assumptions.assumeTrue(Files.isExecutable(Path.of("/usr/bin/openssl")), "no openssl here");
        Path broker = authority.folder().resolve("broker-1");
        assertThat(health(broker)).isZero();
        assertThat(health(null)).isEqualTo(1);
    }

    private static int health(@Nullable Path certificate) throws Exception {
        ProcessBuilder health = new ProcessBuilder(
                BrokerProcess.DISTRIBUTION.resolve("bin/health").toString());
        health.environment().put("BARNABAS_MANAGEMENT_PORT", Integer.toString(closed.managementPort()));
        health.environment().put("BARNABAS_MANAGEMENT_TLS_CERTIFICATE", "any");
        if (certificate != null) {
            health.environment()
                    .put(
                            "BARNABAS_TLS_CERTIFICATE",
                            certificate.resolve("certificate.pem").toString());
            health.environment()
                    .put("BARNABAS_TLS_KEY", certificate.resolve("key.pem").toString());
        }
        return health.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }

    @Test
    void plaintextGetsNoAnswerInClearText() throws Exception {
        String http = "GET /alive HTTP/1.1\r\nHost: localhost\r\n\r\n";
        String apiVersions = "\0\0\0\u000e\0\u0012\0\0\0\0\0\u0001\0\u0004test";
        for (int port :
                new int[] {closed.kafkaPort(), closed.managementPort(), closed.clusterPort(), closed.replicationPort()
                }) {
            for (String said : new String[] {"", http, apiVersions, "AKKA\u0001"}) {
                byte[] answer = answer(port, said.getBytes(StandardCharsets.ISO_8859_1));
                // At most an alert of TLS: its type, its version, and the two bytes of its content.
                assertThat(answer).as("port=%d said=%s", port, said).hasSizeLessThanOrEqualTo(7);
                assertThat(answer.length == 0 || answer[0] == 21).isTrue();
            }
        }
    }

    private static byte[] answer(int port, byte[] said) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(2000);
            socket.getOutputStream().write(said);
            return socket.getInputStream().readNBytes(100);
        } catch (SocketException | SocketTimeoutException silent) {
            return new byte[0];
        }
    }
}
