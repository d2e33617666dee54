package barnabas.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cli.ClosedPort;
import barnabas.cli.CommandRun;
import barnabas.cli.Main;
import barnabas.cli.certs.Authority;
import barnabas.it.Certificates;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that connect to a management port with TLS. */
class ManagementOptionsTest {
    @TempDir
    static Path dir;

    private static Certificates certificates;
    private static HttpsServer server;
    private static String address = "";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @BeforeAll
    static void start() throws Exception {
        certificates = new Certificates(dir);
        Path store = certificates.key("broker", "IP:127.0.0.1");
        certificates.key("stranger", "IP:127.0.0.1");
        server = server(Certificates.serving(store), false);
        address = "127.0.0.1:" + server.getAddress().getPort();
    }

    private static HttpsServer server(SSLContext tls, boolean needsCertificates) throws IOException {
        HttpsServer started = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        started.setHttpsConfigurator(new HttpsConfigurator(tls) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters changed = tls.getDefaultSSLParameters();
                changed.setNeedClientAuth(needsCertificates);
                parameters.setSSLParameters(changed);
            }
        });
        started.createContext("/", exchange -> {
            byte[] body = "{\"voters\":[{\"broker\":7,\"votes\":true,\"state\":\"controller\"}]}"
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        started.start();
        return started;
    }

    @AfterAll
    static void stop() {
        server.stop(0);
    }

    private int voters(String... more) {
        var terminal = new Terminal(
                new ByteArrayInputStream(new byte[0]), out, new PrintStream(err, true, StandardCharsets.UTF_8), "");
        String[] arguments = new String[more.length + 3];
        System.arraycopy(new String[] {"cluster", "voters", "list"}, 0, arguments, 0, 3);
        System.arraycopy(more, 0, arguments, 3, more.length);
        return Main.run(terminal, arguments);
    }

    @Test
    void aCertificateOfTheGivenCaIsTrusted() {
        String ca = certificates.pem("broker").toString();

        assertThat(voters("--management", "https://" + address, "--ca", ca))
                .as(err.toString(StandardCharsets.UTF_8))
                .isZero();
        assertThat(voters("--management", address, "--ca", ca)).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("7").contains("controller");
    }

    @Test
    void theCertificateInTheClientConfigIsPresented() throws Exception {
        Authority authority = new Authority(dir.resolve("certs"));
        authority.create();
        Path broker = authority.issueForBroker(1, List.of("127.0.0.1"), "barnabas-broker");
        Map<String, String> own = Map.of(
                "ssl.keystore.type", "PEM",
                "ssl.keystore.certificate.chain", Files.readString(broker.resolve("certificate.pem")),
                "ssl.keystore.key", Files.readString(broker.resolve("key.pem")));
        HttpsServer closed = server(Trust.of(own, authority.certificate()), true);
        try {
            String client =
                    authority.issueForUser("alice").resolve("client.properties").toString();
            String port = "127.0.0.1:" + closed.getAddress().getPort();
            assertThat(voters("--management", port, "--client-config", client))
                    .as(err.toString(StandardCharsets.UTF_8))
                    .isZero();
            assertThat(out.toString(StandardCharsets.UTF_8)).contains("controller");
            assertThat(voters(
                            "--management",
                            port,
                            "--ca",
                            authority.certificate().toString()))
                    .isEqualTo(1);
        } finally {
            closed.stop(0);
        }
    }

    @Test
    void aSettingOnTheCommandLineCorrectsTheClientConfig() throws Exception {
        Path file = Files.writeString(
                dir.resolve("stranger.properties"),
                "security.protocol=SSL\nssl.truststore.type=PEM\nssl.truststore.location="
                        + certificates.pem("stranger"));
        String doctor = "doctor -b 127.0.0.1:" + ClosedPort.find() + " -m " + address + " --client-config " + file;

        assertThat(CommandRun.of(doctor).out()).contains("is not trusted");
        assertThat(CommandRun.of(doctor + " -X ssl.truststore.location=" + certificates.pem("broker"))
                        .out())
                .contains("bootstrap")
                .doesNotContain("is not trusted", "cannot be read");
    }

    @Test
    void anyOtherCertificateIsRejectedWithAdvice() {
        assertThat(voters("--management", "https://" + address)).isEqualTo(1);
        assertThat(voters(
                        "--management",
                        address,
                        "--ca",
                        certificates.pem("stranger").toString()))
                .isEqualTo(1);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .startsWith("barnabas: The certificate of https://" + address + " is not trusted (")
                .contains("--ca FILE")
                .hasLineCount(2);
    }

    @Test
    void aFileWithoutCertificatesIsWrongUsage() {
        assertThat(voters("--management", address, "--ca", "pom.xml")).isEqualTo(2);
        assertThat(voters("--management", address, "--ca", "/no/such/file")).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("pom.xml").contains("/no/such/file");
    }
}
