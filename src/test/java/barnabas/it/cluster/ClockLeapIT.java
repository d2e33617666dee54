package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A wrong time server, or a virtual machine that was restored, sets a broker's clock for a while. */
@Tag("cluster")
@Timeout(300)
class ClockLeapIT {
    private static final String TOPIC = "kept-for-a-week";

    @TempDir
    private Path folder;

    @Test
    void aBrokerWhoseClockJumpsTenYearsAheadDeletesNothing() throws Exception {
        try (Cluster cluster = Cluster.barnabas("log.retention-check-interval = 100ms")) {
            for (int id = 1; id <= 3; id++) {
                set(id, "+0");
                cluster.broker(id).through(FakeClock.offAsIn(clock(id)));
            }
            cluster.start();
            cluster.createTopic(TOPIC, 1, Map.of());
            try (Producer<byte[], byte[]> producer = cluster.clients().producer(Workload.DEFAULTS)) {
                for (int i = 0; i < 100; i++) {
                    producer.send(new ProducerRecord<>(TOPIC, new byte[100])).get(60, TimeUnit.SECONDS);
                }
            }
            int leader = cluster.leader(TOPIC, 0).id();

            set(leader, "+3650d");
            await("the broker doubts its clock")
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> cluster.broker(leader)
                            .get("/api/events?kind=clock-doubted")
                            .contains("3650 days ahead"));
            Thread.sleep(1000); // ten looks of retention
            set(leader, "+0");
            await("the broker trusts its clock again")
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> cluster.broker(leader)
                            .get("/api/events?kind=clock-trusted")
                            .contains("clock is trusted again"));

            assertThat(cluster.clients().readAll(TOPIC).get(0)).hasSize(100);
        }
    }

    private Path clock(int broker) {
        return folder.resolve("clock-" + broker);
    }

    /** Replaces the file atomically, so the broker never reads a part of it. */
    private void set(int broker, String ahead) throws Exception {
        Path next = Files.writeString(folder.resolve("next"), ahead + "\n");
        Files.move(next, clock(broker), StandardCopyOption.REPLACE_EXISTING);
    }
}
