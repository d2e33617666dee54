package barnabas.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.CommandRun;
import barnabas.it.cluster.Cluster;
import barnabas.it.tiering.OldRecords;
import barnabas.it.tiering.SlowWorkers;
import barnabas.store.TestBucket;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tiered storage with a narrow link, slow readers and a throttling bucket. docs/internals/benchmarks.md has the rows. */
@Tag("bench")
@Timeout(600)
class StressedStoreIT {
    private static final int LINK_BYTES_PER_SECOND = 5_000_000;
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private TestBucket bucket;
    private Cluster cluster;

    @BeforeEach
    void openBucket(@TempDir Path folder) throws IOException {
        bucket = new TestBucket(folder);
    }

    private OldRecords topic(String name, int partitions, int cacheMiB) throws IOException {
        if (cluster == null) {
            List<String> settings = List.of(
                    bucket.settings(),
                    "tiering.cache-bytes = " + cacheMiB + "MiB",
                    "log.retention-check-interval = 1s");
            cluster = Cluster.barnabas(1, "-Xms1g -Xmx1g", settings).start();
        }
        return new OldRecords(cluster, name, partitions);
    }

    @AfterEach
    void close() {
        cluster.close();
        bucket.close();
    }

    private static double printed(String what, double figure) {
        System.out.printf(Locale.ROOT, "%s: %.2f%n", what, figure);
        return figure;
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    @Test
    void aConsumerOfManyPartitionsOnANarrowLink() throws Exception {
        OldRecords orders = topic("orders", 32, 128).fill(9_000_000);
        bucket.narrow(LINK_BYTES_PER_SECOND);
        double firstSeconds = Double.NaN;
        long records = 0;
        long began = System.nanoTime();
        try (Consumer<byte[], byte[]> consumer = orders.consumer()) {
            while (secondsSince(began) < 40) {
                records += consumer.poll(POLL).count();
                firstSeconds = records > 0 && Double.isNaN(firstSeconds) ? secondsSince(began) : firstSeconds;
            }
        }
        double share = records * OldRecords.VALUE_BYTES / (40.0 * LINK_BYTES_PER_SECOND);

        assertThat(printed("narrow link, first record, s", firstSeconds)).isLessThanOrEqualTo(5);
        assertThat(printed("narrow link, share that becomes records", share)).isGreaterThanOrEqualTo(0.8);
    }

    @Test
    void aConsumerBesideThirtySlowWorkers() throws Exception {
        OldRecords jobs = topic("jobs", 30, 128).fill(5_000_000);
        OldRecords orders = topic("orders", 1, 128).fill(5_000_000);
        try (SlowWorkers workers = new SlowWorkers(jobs, 30)) {
            await().until(() -> workers.partitions() == 30);
            long began = System.nanoTime();
            try (Consumer<byte[], byte[]> consumer = orders.consumer()) {
                await().pollInSameThread()
                        .pollInterval(Duration.ofMillis(1))
                        .until(() -> !consumer.poll(POLL).isEmpty());
                assertThat(printed("beside slow workers, first record, s", secondsSince(began)))
                        .isLessThanOrEqualTo(3);
            }
        }
    }

    @Test
    void oneWorkerOnTwelvePartitions() throws Exception {
        OldRecords jobs = topic("jobs", 12, 48).fill(5_000_000);
        try (SlowWorkers worker = new SlowWorkers(jobs, 1)) {
            printed("one worker, first minute, bytes downloaded for each byte", downloadsPerByteInAMinute(worker));
            assertThat(printed("the same in its second minute", downloadsPerByteInAMinute(worker)))
                    .isLessThanOrEqualTo(10);
            assertThat(worker.partitions()).isEqualTo(12);
        }
    }

    private double downloadsPerByteInAMinute(SlowWorkers worker) throws InterruptedException {
        long downloaded = bucket.downloadedBytes();
        long jobs = worker.jobBytes();
        Thread.sleep(MINUTE.toMillis());
        return (double) (bucket.downloadedBytes() - downloaded) / (worker.jobBytes() - jobs);
    }

    @Test
    void aRestoreThroughAMinuteOfThrottling() throws Exception {
        OldRecords orders = topic("orders", 2, 128).fill(10_000_000);
        String command = "remote restore orders --as copy --config " + bucket.configFile() + " --bootstrap "
                + cluster.bootstrap();
        long before = bucket.downloadedBytes();
        bucket.narrow(LINK_BYTES_PER_SECOND);
        CompletableFuture<CommandRun> restore = CompletableFuture.supplyAsync(() -> CommandRun.of(command));
        await().until(() -> bucket.downloadedBytes() > before + LINK_BYTES_PER_SECOND);
        bucket.throttle();
        Thread.sleep(MINUTE.toMillis());
        assertThat(restore).isNotDone();
        bucket.heal();

        System.out.println(restore.get().err() + restore.get().succeeded());
        orders.assertThatCopyIsComplete("copy", 10_000_000 / OldRecords.VALUE_BYTES);
    }
}
