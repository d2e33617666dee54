package barnabas.it.tiering;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.CommandRun;
import barnabas.it.BrokerProcess;
import barnabas.it.cluster.Cluster;
import barnabas.it.ecosystem.Program;
import barnabas.store.ObjectStore;
import barnabas.store.TestBucket;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore on a bad day (rules U37, U38). Each partition of its source has three blocks. */
@Tag("cluster")
class LongRestoreIT {
    private static final int BYTES_PER_PARTITION = 10_000_000;
    private static final int RECORDS = BYTES_PER_PARTITION / OldRecords.VALUE_BYTES;

    private static TestBucket bucket;
    private static Cluster cluster;
    private static OldRecords orders;

    @TempDir
    Path folder;

    @BeforeAll
    static void start(@TempDir Path store) throws Exception {
        bucket = new TestBucket(store);
        cluster = Cluster.barnabas(bucket.settings(), "log.retention-check-interval = 200ms")
                .start();
        orders = new OldRecords(cluster, "orders", 2).fill(BYTES_PER_PARTITION);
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

    private static String restore(String arguments) throws IOException {
        return "remote restore " + arguments + " --config " + bucket.configFile() + " --bootstrap "
                + cluster.bootstrap();
    }

    private Program begin(String arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(restore(arguments).split(" ", -1)));
        command.add(0, BrokerProcess.DISTRIBUTION.resolve("bin/barnabas").toString());
        return Program.start(folder.resolve("output"), Map.of(), command);
    }

    private void killRestoreInPartition(String topic, int partition) throws Exception {
        bucket.narrow(8_000_000);
        try (Program killed = begin("orders --as " + topic)) {
            awaitRecords(topic, partition, 10);
            bucket.throttle();
            killed.kill();
        }
        bucket.heal();
    }

    private static void awaitLine(Program program, String text) {
        await(text).untilAsserted(() -> assertThat(program.lines()).anyMatch(line -> line.contains(text)));
    }

    private static void awaitRecords(String topic, int partition, int count) {
        await().ignoreExceptions()
                .until(() -> cluster.offset(new TopicPartition(topic, partition), OffsetSpec.latest()) >= count);
    }

    private static String segmentOfPartition(int partition) throws IOException {
        return bucket.objects().list("").stream()
                .filter(object -> object.key().matches(".*/topics/orders/.*/" + partition + "/.*segment"))
                .max(Comparator.comparingLong(ObjectStore.Listed::sizeBytes))
                .orElseThrow()
                .key();
    }

    @Test
    void aRestoreOutlastsThrottlingAndAFailoverOfItsTarget() throws Exception {
        bucket.narrow(5_000_000);
        try (Program restore = begin("orders --as outlasting")) {
            awaitRecords("outlasting", 0, 10);
            bucket.throttle();
            awaitLine(restore, "Trying again for up to 10 min");
            cluster.leader("outlasting", 0).kill();
            bucket.heal();
            awaitLine(restore, "Restored " + 2 * RECORDS + " records");

            assertThat(restore.lines())
                    .anyMatch(line -> line.matches(".* needs about 19 MiB .* so 5\\d MiB for all 3\\."))
                    .anyMatch(line -> line.matches(".* of 19 MiB restored, .* left"));
        } finally {
            cluster.startStopped();
        }
        orders.assertThatCopyIsComplete("outlasting", RECORDS);
    }

    @Test
    void aKilledRestoreIsContinuedWithoutARecordTwiceAndWithoutReadingAllAgain() throws Exception {
        killRestoreInPartition("continued", 1);
        assertThat(CommandRun.of(restore("orders --as continued")).err()).contains("add --continue");
        long before = bucket.downloadedBytes();

        assertThat(CommandRun.of(restore("orders --as continued --continue")).succeeded())
                .contains("Restored " + 2 * RECORDS + " records");

        assertThat(bucket.downloadedBytes() - before).isLessThan(BYTES_PER_PARTITION * 11 / 10);
        orders.assertThatCopyIsComplete("continued", RECORDS);
        assertThat(CommandRun.of(restore("orders --as continued --continue")).err())
                .contains("is not an interrupted restore");
    }

    @Test
    void anUnreadableObjectIsNamedAndAContinuedRestoreStillReportsItsOffsets() throws Exception {
        String refused = segmentOfPartition(0);
        bucket.refuse(refused::equals, 403, "InvalidObjectState");
        CommandRun verified = CommandRun.of("remote verify orders --config " + bucket.configFile());
        assertThat(verified.exitCode()).isOne();
        assertThat(verified.out())
                .containsPattern("LOST in partition 0: offsets \\d+-\\d+ ")
                .contains(refused, "403");

        killRestoreInPartition("partial", 1);
        CommandRun continued = CommandRun.of(restore("orders --as partial --continue"));

        assertThat(continued.exitCode()).isOne();
        assertThat(continued.out()).contains("LOST in partition 0", "Restored " + RECORDS + " records");
    }

    @Test
    void aRestoreIsNotContinuedBehindTheRecordsOfAnotherProducer() throws Exception {
        killRestoreInPartition("mixed", 0);
        cluster.clients().fill("mixed", 1, 1);

        assertThat(CommandRun.of(restore("orders --as mixed --continue")).err())
                .contains("cannot be continued, because mixed-0 has another record");
    }

    @Test
    void aRestoreIsNotContinuedIfItsTopicEndsBeforeItsCheckpoint() throws Exception {
        killRestoreInPartition("shortened", 1);
        String group = "barnabas-restore-shortened";
        TopicPartition first = new TopicPartition("shortened", 0);
        OffsetAndMetadata saved = cluster.admin()
                .listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(first);
        String beyondTheEnd = saved.metadata().replace("\"targetOffset\":", "\"targetOffset\":9");
        cluster.admin()
                .alterConsumerGroupOffsets(group, Map.of(first, new OffsetAndMetadata(saved.offset(), beyondTheEnd)))
                .all()
                .get();

        assertThat(CommandRun.of(restore("orders --as shortened --continue")).err())
                .contains("shortened-0 has lost records that were restored");
    }

    @Test
    void theCopyIsCompressedLikeItsOriginal() throws Exception {
        OldRecords lines = new OldRecords(cluster, "lines", 1).fillCompressed(20_000, "zstd");

        CommandRun.of(restore("lines --as copied")).succeeded();
        cluster.awaitInSync("copied", Duration.ofSeconds(30));

        System.out.println("copy=" + lines.localBytesOf("copied") + " original=" + lines.remoteBytes());
        assertThat(lines.localBytesOf("copied")).isLessThan(lines.remoteBytes() * 13 / 10);
        lines.assertThatCopyIsComplete("copied", 20_000);
    }
}
