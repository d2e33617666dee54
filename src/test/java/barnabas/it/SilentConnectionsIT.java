package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.certs.Authority;
import barnabas.sockets.SilentConnections;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker with TLS and a heap of 256 MB, and thousands of silent connections from the address of its peer. */
@Tag("cluster")
@Tag("side-by-side")
class SilentConnectionsIT {
    private static final int EACH_PORT = 2500;
    private static final long MIB = 1 << 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private Path dir;

    private static BrokerProcess secured(int id, Authority authority) throws IOException {
        Path own = authority.issueForBroker(id, List.of("127.0.0.1"), "barnabas-broker");
        return BrokerProcess.create()
                .heap("-Xmx256m")
                .with("broker-id = " + id)
                .with("tls { certificate = \"%s/certificate.pem\", key = \"%s/key.pem\", ca = \"%s\" }"
                        .formatted(own, own, authority.certificate()))
                .with("kafka { protocol = SSL, client-certificates = required }")
                .with("security { exposed = refuse, super-users = [\"User:CN=admin\"] }")
                // So only the limits close connections.
                .with("limits { authentication-timeout = 10m, request-timeout = 10m }");
    }

    private static HttpResponse<String> get(BrokerProcess broker, Path user, String path) throws Exception {
        return HttpClient.newBuilder()
                .sslContext(Certificates.client(user.resolve("client.properties")))
                .build()
                .send(
                        HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + broker.managementPort() + path))
                                .timeout(TIMEOUT)
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void theBrokerStaysReadyAndAnotherOneJoinsIt() throws Exception {
        Authority authority = new Authority(dir.resolve("certs"));
        authority.create();
        Path admin = authority.issueForUser("admin");
        try (BrokerProcess one = secured(1, authority).start();
                BrokerProcess two = secured(2, authority);
                SilentConnections silent = new SilentConnections()) {
            ProcessMemory before = ProcessMemory.of(one.pid());
            for (int port : List.of(one.clusterPort(), one.managementPort(), one.kafkaPort(), one.replicationPort())) {
                silent.open(port, EACH_PORT);
            }
            await().atMost(TIMEOUT).until(() -> silent.stillOpen() <= 2048 + 3 * 256);
            assertThat(get(one, admin, "/ready").statusCode()).isEqualTo(200);
            ProcessMemory used = ProcessMemory.of(one.pid()).minus(before);
            System.out.printf("silent connections=%d: %s%n", silent.stillOpen(), used);
            assertThat(used.heap()).isLessThan(80 * MIB);

            two.with("cluster { seeds = [\"127.0.0.1:" + one.managementPort() + "\"], voters = [1] }")
                    .start();
            await().atMost(TIMEOUT).until(() -> one.log().contains("link broker-id=2 session="));
            assertThat(get(one, admin, "/cluster/members").body()).contains("127.0.0.1:" + two.clusterPort());
        }
    }
}
