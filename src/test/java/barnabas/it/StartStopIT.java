package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.testkit.process.Signals;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * How a broker starts and stops. If it refuses to start, its exit code is 2, it prints one line, and it changes no
 * file.
 */
class StartStopIT {
    private static final Duration STOP_MAX = Duration.ofSeconds(5);

    @RegisterExtension
    private static final BrokerProcess running = BrokerProcess.create();

    @Test
    void theFirstLineContainsTheAddresses() {
        assertThat(running.startedLine())
                .isEqualTo("Barnabas started kafka=" + running.bootstrap() + " management=" + running.management());
    }

    @Test
    void anUnknownSettingIsReportedWithASimilarOne() throws Exception {
        try (BrokerProcess broker = BrokerProcess.create().with("log.segment-byte = 1 MiB")) {
            assertRefused(broker, "barnabas.log.segment-byte", "barnabas.log.segment-bytes");
        }
    }

    @Test
    void anInvalidValueIsReported() throws Exception {
        try (BrokerProcess broker = BrokerProcess.create().with("kafka.port = 70000")) {
            assertRefused(broker, "barnabas.kafka.port", "65535");
        }
        try (BrokerProcess broker = BrokerProcess.create().with("log.flush = sometimes")) {
            assertRefused(broker, "barnabas.log.flush", "sometimes");
        }
        try (BrokerProcess broker = BrokerProcess.create().with("limits.idle-timeout = soon")) {
            assertRefused(broker, "idle-timeout");
        }
    }

    @Test
    void aPortInUseIsReported() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            for (String listener : new String[] {"kafka", "management", "cluster"}) {
                try (BrokerProcess broker = BrokerProcess.create().with(listener + ".port = " + taken.getLocalPort())) {
                    assertRefused(broker, "barnabas." + listener, Integer.toString(taken.getLocalPort()));
                }
            }
        }
    }

    @Test
    void theDataDirectoryOfARunningBrokerIsNotChanged() throws Exception {
        // Pause the first broker, so that only the second one could change its files.
        Signals.pause(running.pid());
        try (BrokerProcess broker = withDataOf(running)) {
            RefusedStart.assertRefused(
                    broker, running.dataDir(), running.dataDir().toString(), "in use");
        } finally {
            Signals.resume(running.pid());
        }
        assertThat(running.isAlive()).isTrue();
    }

    @Test
    void dataOfAnotherBrokerOrOfANewerFormatIsNotChanged() throws Exception {
        try (BrokerProcess owner = BrokerProcess.create().start()) {
            owner.terminate();
            assertThat(owner.awaitEnd().exitCode()).isZero();
            assertThat(owner.log()).containsSubsequence("the broker stops", "the broker has stopped");
            try (BrokerProcess broker = withDataOf(owner).with("broker-id = 2")) {
                RefusedStart.assertRefused(broker, owner.dataDir(), "belongs to broker 1", "not to broker 2");
            }
            Path meta = owner.dataDir().resolve("meta");
            Files.writeString(meta, Files.readString(meta).replaceFirst("format.version=\\d+", "format.version=99"));
            try (BrokerProcess broker = withDataOf(owner)) {
                RefusedStart.assertRefused(broker, owner.dataDir(), "format version 99");
            }
        }
    }

    @Test
    void dataOfAnotherClusterIsNotServed() throws Exception {
        try (BrokerProcess owner = BrokerProcess.create().start()) {
            owner.terminate();
            assertThat(owner.awaitEnd().exitCode()).isZero();
            Path meta = owner.dataDir().resolve("meta");
            String strange = Uuid.randomUuid().toString();
            Files.writeString(
                    meta,
                    Files.readString(meta)
                            .replaceFirst("cluster.id=.*", "cluster.id=" + strange)
                            .replaceFirst("checksum=.*", ""));
            Map<Path, String> before = batches(owner.dataDir());
            try (BrokerProcess broker = withDataOf(owner)) {
                BrokerProcess.Ended ended = broker.startInVain();
                assertThat(ended.exitCode()).as(ended.err()).isEqualTo(2);
                assertThat(ended.out()).isEmpty();
                assertThat(ended.err().strip().lines())
                        .anySatisfy(line -> assertThat(line)
                                .contains("barnabas: data-dir=" + owner.dataDir(), "another cluster", strange));
                assertThat(batches(owner.dataDir())).isEqualTo(before).isNotEmpty();
            }
        }
    }

    private static Map<Path, String> batches(Path data) throws IOException {
        Map<Path, String> files = RefusedStart.contents(data.resolve("partitions"));
        files.keySet().removeIf(file -> !file.toString().endsWith(".log"));
        return files;
    }

    private static BrokerProcess withDataOf(BrokerProcess owner) {
        return BrokerProcess.create().with("data-dir = \"" + owner.dataDir() + "\"");
    }

    private static void assertRefused(BrokerProcess broker, String... said) throws Exception {
        RefusedStart.assertRefused(broker, broker.dataDir(), said);
        assertThat(broker.dataDir()).doesNotExist();
    }

    @Test
    void aBrokerThatStopsUnderLoadKeepsAllAcknowledgedRecords() throws Exception {
        try (BrokerProcess broker = BrokerProcess.create().start()) {
            Clients clients = Clients.of(broker);
            clients.createTopic("load", 3, Map.of());
            Map<String, Object> oneTry = Map.of("acks", "all", "enable.idempotence", false, "retries", 0);
            try (AckedRecords load = new AckedRecords(clients.producer(oneTry), "load", 3)) {
                await("load is under way").until(() -> load.acks() > 1000);
                long began = System.nanoTime();
                broker.terminate();
                BrokerProcess.Ended ended = broker.awaitEnd();
                Duration took = Duration.ofNanos(System.nanoTime() - began);
                assertThat(ended.exitCode()).as(ended.err()).isZero();
                assertThat(took).isLessThan(STOP_MAX);
                assertThat(ended.err()).doesNotContain("ERROR").doesNotContain("did not stop cleanly");
                var acked = load.acked();
                broker.start();
                AckedRecords.assertAreIn(clients.readAll("load"), acked, false);
            }
        }
    }

    @Test
    void aNewBrokerNeedsNoConfigurationFile() throws Exception {
        // Another program may use the default ports. Then the error names the port, which also shows the default.
        try (BrokerProcess broker = BrokerProcess.create()) {
            broker.run("start", "--dev");
            await("the broker starts, or ends with an error")
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> !broker.isAlive() || !broker.startedLine().isEmpty());
            if (broker.isAlive()) {
                assertThat(broker.startedLine())
                        .isEqualTo("Barnabas started kafka=127.0.0.1:9092 management=http://127.0.0.1:8558");
                assertThat(broker.folder().resolve("barnabas-data/meta")).exists();
                broker.terminate();
                assertThat(broker.awaitEnd().exitCode()).isZero();
            } else {
                assertThat(broker.awaitEnd().err()).contains("cannot listen on 127.0.0.1:");
            }
        }
    }
}
