package barnabas.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import barnabas.it.BrokerProcess;
import barnabas.testkit.process.FreePorts;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The alerts and the dashboard, with the real Prometheus and its promtool. */
@Tag("system")
class MonitoringIT {
    private static final Path FOLDER = Path.of("deploy/monitoring");
    private static final ObjectMapper JSON = new ObjectMapper();

    @BeforeAll
    static void requirePrometheus() throws Exception {
        assumeTrue(
                new ProcessBuilder("sh", "-c", "command -v promtool && command -v prometheus")
                                .start()
                                .waitFor()
                        == 0,
                "this test needs Prometheus");
    }

    private static String promtool(String... arguments) throws Exception {
        Process process = new ProcessBuilder(Stream.concat(Stream.of("promtool"), Stream.of(arguments))
                        .toList())
                .directory(FOLDER.toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return said;
    }

    @Test
    void theAlertsFireAsTheirTestsSay() throws Exception {
        assertThat(promtool("test", "rules", "alerts-test.yml")).contains("SUCCESS");
    }

    /** With native histograms, Prometheus offers protobuf first. It scrapes itself too, as another job. */
    @Test
    void everyPanelHasAValidQueryThatSelectsOnlyBrokers(@TempDir Path dir) throws Exception {
        try (BrokerProcess broker = BrokerProcess.create().start()) {
            String address = "127.0.0.1:" + FreePorts.take(1).get(0);
            Path config =
                    Files.writeString(dir.resolve("prometheus.yml"), """
                    global: { scrape_interval: 1s }
                    scrape_configs:
                      - { job_name: barnabas, static_configs: [{ targets: ["127.0.0.1:%d"] }] }
                      - { job_name: other, static_configs: [{ targets: ["%s"] }] }
                    """.formatted(broker.managementPort(), address));
            Process prometheus = new ProcessBuilder(
                            "prometheus",
                            "--config.file=" + config,
                            "--storage.tsdb.path=" + dir.resolve("data"),
                            "--web.listen-address=" + address,
                            "--enable-feature=native-histograms")
                    .redirectErrorStream(true)
                    .redirectOutput(dir.resolve("log").toFile())
                    .start();
            try {
                Awaitility.await()
                        .pollInterval(Duration.ofSeconds(1))
                        .untilAsserted(() -> assertThat(promtool(
                                        "query",
                                        "instant",
                                        "http://" + address,
                                        "count(rate(process_cpu_seconds_total[1m]))"))
                                .contains("=> 2"));
                for (String query : JSON.readTree(
                                FOLDER.resolve("grafana-dashboard.json").toFile())
                        .findValuesAsText("expr")) {
                    assertThat(query).contains("job=\"$job\"").doesNotContain("[1m]");
                    assertThat(promtool(
                                    "query",
                                    "instant",
                                    "http://" + address,
                                    query.replace("$job", "barnabas").replace("$__rate_interval", "4m")))
                            .as(query)
                            .doesNotContain("error", "other");
                }
            } finally {
                prometheus.destroyForcibly().waitFor();
            }
        }
    }
}
