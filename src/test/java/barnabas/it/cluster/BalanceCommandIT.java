package barnabas.it.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.CommandRun;
import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What operators see of the balancer on a broker that is not the controller (rules W17, W18). */
@Tag("cluster")
class BalanceCommandIT {
    private static Cluster cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = Cluster.barnabas("balance { initial-mode = off, replace-after = 2s }");
        cluster.start();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void theCommandAndTheDoctorNameABrokerThatIsGoneAndCannotBeReplaced() throws Exception {
        cluster.createTopic("orders", 2, Map.of());
        // A broker that starts late misses its elections, and the mode repair would not even that out.
        cluster.electPreferredLeaders();
        int asked = cluster.controller().id() % 3 + 1;
        int lost = asked % 3 + 1;
        String management = " -m 127.0.0.1:" + cluster.broker(asked).managementPort();
        String doctor = "doctor -b " + cluster.broker(asked).bootstrap() + management;

        assertThat(CommandRun.of("cluster balance --mode repair --wait" + management)
                        .succeeded())
                .startsWith("The mode is repair now.\nmode repair, ");
        assertThat(CommandRun.of(doctor).out())
                .contains("ok   balance: mode repair")
                .doesNotContain("seeds");

        cluster.broker(lost).kill();

        await().pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(
                                CommandRun.of("cluster balance" + management).out())
                        .contains("Broker " + lost + " is gone.")
                        .containsPattern("Stuck:(?s).*orders-1 +broker-gone: "));
        assertThat(CommandRun.of(doctor).out())
                .contains("BAD  balance: stuck repairs", "BAD  broker " + lost + ": it is gone")
                .containsOnlyOnce("BAD  seeds: ")
                .contains("BAD  seeds: 127.0.0.1:" + cluster.broker(lost).managementPort() + " does not answer");
    }

    @Test
    void theModeIsNotSetIfTheTwoAddressesBelongToDifferentClusters() throws Exception {
        HttpServer other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        other.createContext("/api", exchange -> {
            byte[] body = "{\"clusterId\":\"another\"}".getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        other.start();
        try {
            var controller = cluster.broker(cluster.controller().id());
            CommandRun run = CommandRun.of("cluster balance --mode on -b " + controller.bootstrap() + " -m 127.0.0.1:"
                    + other.getAddress().getPort());
            assertThat(run.err()).contains("belong to different clusters");
            assertThat(controller.get("/api/balance")).contains("\"mode\":").doesNotContain("\"mode\":\"on\"");
        } finally {
            other.stop(0);
        }
    }
}
