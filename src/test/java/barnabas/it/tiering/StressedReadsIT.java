package barnabas.it.tiering;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.CommandRun;
import barnabas.it.cluster.Cluster;
import barnabas.store.TestBucket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Readers of old records, with a cache that has room for two blocks (rules U13, U36). */
@Tag("cluster")
class StressedReadsIT {
    private static final int BLOCK_BYTES = 4 << 20;
    private static final Duration POLL = Duration.ofMillis(100);

    private static TestBucket bucket;
    private static Cluster cluster;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        bucket = new TestBucket(folder);
        cluster = Cluster.barnabas(
                        1,
                        "-Xmx384m",
                        List.of(
                                bucket.settings(),
                                "tiering.cache-bytes = 16MiB",
                                "log.retention-check-interval = 200ms"))
                .start();
    }

    @AfterEach
    void heal() {
        bucket.heal();
    }

    @AfterAll
    static void stop() {
        cluster.close();
        bucket.close();
    }

    @Test
    void slowWorkersHoldUpNoOtherReaderAndDownloadEachBlockOnce() throws Exception {
        OldRecords jobs = new OldRecords(cluster, "jobs", 4).fill(BLOCK_BYTES * 9 / 10);
        OldRecords orders = new OldRecords(cluster, "orders", 1).fill(BLOCK_BYTES * 9 / 10);
        long before = bucket.downloadedBytes();

        try (SlowWorkers workers = new SlowWorkers(jobs, 4);
                Consumer<byte[], byte[]> consumer = orders.consumer()) {
            await("each partition has delivered a job").until(() -> workers.partitions() == 4);
            await("the consumer gets a record")
                    .pollInSameThread()
                    .until(() -> !consumer.poll(POLL).isEmpty());
            assertThat(cluster.offset(new TopicPartition("orders", 0), OffsetSpec.forTimestamp(0)))
                    .isNotNegative();
            long soFar = workers.jobBytes();
            await("the workers go on").until(() -> workers.jobBytes() >= soFar + 30 * OldRecords.VALUE_BYTES);
        }

        // The search by time needs its whole block, which may have had to give way.
        assertThat(bucket.downloadedBytes() - before).isLessThan(7L * BLOCK_BYTES);
    }

    @Test
    void doctorWhyAndAMetricNameAReaderThatWaitsForASlowStore() throws Exception {
        OldRecords events = new OldRecords(cluster, "events", 1).fill(BLOCK_BYTES / 2);
        String management = " --management " + cluster.broker(1).management();
        bucket.narrow(50_000);

        try (Consumer<byte[], byte[]> consumer =
                cluster.clients().consumer(Map.of("group.id", "readers", "auto.offset.reset", "earliest"))) {
            consumer.subscribe(List.of(events.topic()));
            await().pollInSameThread().untilAsserted(() -> {
                assertThat(consumer.poll(POLL)).isEmpty();
                assertThat(cluster.broker(1).get("/metrics"))
                        .containsPattern("barnabas_remote_waiting_partitions\\{cause=\"store\",topic=\"events\"} 1");
            });
            for (String command :
                    List.of("doctor --bootstrap " + cluster.bootstrap(), "why events-0", "why --group readers")) {
                assertThat(CommandRun.of(command + management).out())
                        .as(command)
                        .containsPattern(
                                "a reader of events-0 has waited for \\d+ s, because the store is slow or fails");
            }

            bucket.heal();
            await().pollInSameThread().until(() -> !consumer.poll(POLL).isEmpty());
            assertThat(CommandRun.of("why events-0" + management).out()).doesNotContain("has waited");
        }
    }

    /** Otherwise each segment would cost the whole wait, and the test's time would be over. */
    @Test
    void aFetchThatEndsWithAClosedSegmentDoesNotWaitForMoreBytes() throws Exception {
        cluster.createTopic("small", 1, Map.of("segment.ms", "1"));
        TopicPartition partition = new TopicPartition("small", 0);
        while (cluster.broker(1).segments("small", 0).size() < 6) {
            cluster.clients().fill("small", 1, 1);
        }
        long lastSegment =
                Long.parseLong(cluster.broker(1).segments("small", 0).lastKey().replaceAll("\\D", ""));

        try (Consumer<byte[], byte[]> consumer =
                cluster.clients().consumer(Map.of("fetch.min.bytes", 500_000, "fetch.max.wait.ms", 25_000))) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            await().pollInSameThread().until(() -> {
                consumer.poll(POLL);
                return consumer.position(partition) >= lastSegment;
            });
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }
}
