package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import barnabas.gateway.RawClient;
import barnabas.it.disk.FlushLogView;
import barnabas.records.RecordBatches;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The files of a running broker, and what it does when the disk is full or cannot be written. */
@Tag("side-by-side")
class StorageIT {
    @RegisterExtension
    private static final BrokerProcess broker = BrokerProcess.create()
            .with("log.retention-check-interval = 1s")
            .with("log.scrubber { interval = 1s, bytes-per-second = 64 MiB }");

    private final Clients clients = Clients.of(broker);

    private static final Map<String, Object> ONE_BY_ONE =
            Map.of("acks", "all", "linger.ms", 0, "batch.size", 1, "max.in.flight.requests.per.connection", 1);

    private static final Map<String, Object> ONE_TRY = Map.of("acks", "all", "enable.idempotence", false, "retries", 0);

    /** Sends each record in its own batch. */
    private static void send(Clients to, String topic, int count, int valueBytes) throws Exception {
        try (Producer<byte[], byte[]> producer = to.producer(ONE_BY_ONE)) {
            for (int i = 0; i < count; i++) {
                producer.send(new ProducerRecord<>(topic, 0, null, new byte[valueBytes]))
                        .get(20, TimeUnit.SECONDS);
            }
        }
    }

    private static long bytes(Map<String, Long> segments) {
        return segments.values().stream().mapToLong(Long::longValue).sum();
    }

    private static String segment(long offset) {
        return "%020d.log".formatted(offset);
    }

    @Test
    void segmentsRollAndContainOnlyTheBatchesThatWereSent() throws Exception {
        clients.createTopic("rolled", 1, Map.of("segment.bytes", "1048576"));
        // The batch's header, and the record's length (3), attributes, two deltas, no key, length of the value (3), no
        // headers.
        int besideTheValue = 61 + 3 + 1 + 2 + 1 + 3 + 1;
        int valueBytes = 100_000;
        send(clients, "rolled", 30, valueBytes);
        new FlushLogView(broker, 1).awaitEmptyCache();
        Map<String, Long> segments = broker.segments("rolled", 0);
        assertThat(segments).hasSizeGreaterThan(2);
        assertThat(bytes(segments)).isEqualTo(30L * (besideTheValue + valueBytes));
        assertThat(clients.readAll("rolled").get(0)).hasSize(30);
    }

    @Test
    void retentionBySizeDeletesWholeSegments() throws Exception {
        clients.createTopic("small", 1, Map.of("segment.bytes", "1048576", "retention.bytes", "2500000"));
        send(clients, "small", 60, 100_000);
        await("old segments are deleted")
                .untilAsserted(
                        () -> assertThat(bytes(broker.segments("small", 0))).isLessThan(2_500_000 + 1_048_576));
        long start = clients.readAll("small").get(0).get(0).offset();
        assertThat(start).isPositive();
        assertThat(broker.segments("small", 0).firstKey()).isEqualTo(segment(start));
    }

    @Test
    void theScrubberFindsAFlippedBitOnTheDisk() throws Exception {
        clients.createTopic("flipped", 1, Map.of());
        send(clients, "flipped", 3, 1_000);
        Path log = broker.partitionFolder("flipped", 0).resolve(segment(0));
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
            file.seek(500);
            file.write(1);
        }
        await("the scrubber finds the damage").atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            assertThat(broker.get("/api/events?kind=log-damaged&topic=flipped"))
                    .contains("has a damaged batch at position=");
            assertThat(broker.get("/metrics"))
                    .contains("barnabas_damaged_replicas 1.0")
                    .containsPattern("barnabas_scrubbed_bytes_total [1-9]");
        });
    }

    @Test
    void retentionByAgeDeletesTheActiveSegmentToo() throws Exception {
        clients.createTopic("old", 1, Map.of("segment.bytes", "1048576", "retention.ms", "1000"));
        send(clients, "old", 30, 100_000);
        await("all segments are deleted")
                .untilAsserted(() -> assertThat(broker.segments("old", 0)).isEqualTo(Map.of(segment(30), 0L)));
    }

    @Test
    void aSlowConsumerLosesItsConnectionIfTheSegmentThatItGetsIsDeleted() throws Exception {
        clients.createTopic("slow", 1, Map.of("segment.bytes", "20000000"));
        send(clients, "slow", 24, 1_000_000);
        try (RawClient slow = new RawClient(broker.kafkaPort(), 4096)) {
            slow.send(ApiKeys.FETCH, 11, 1, fetchFromTheStart("slow", 24 << 20));
            await("the response has begun")
                    .until(() -> slow.socket().getInputStream().available() > 0);
            try (Admin admin = clients.admin()) {
                admin.deleteRecords(Map.of(new TopicPartition("slow", 0), RecordsToDelete.beforeOffset(24)))
                        .all()
                        .get();
            }
            await("the segment is deleted")
                    .until(() -> !broker.segments("slow", 0).containsKey(segment(0)));

            assertThatThrownBy(slow::receive).hasCauseInstanceOf(SocketException.class);
        }
        broker.awaitLog("closed: a response could not be sent");
    }

    /** A test of a broker that has its data on a disk of 48 MB, of which the flush log keeps up to half. */
    private interface OnSmallDisk {
        void run(BrokerProcess broker, Path data) throws Exception;
    }

    private static void onSmallDisk(OnSmallDisk test) throws Exception {
        try (BrokerProcess broker = BrokerProcess.create()) {
            Path data = Files.createDirectory(broker.dataDir());
            Assumptions.assumeTrue(
                    ran("mount", "-t", "tmpfs", "-o", "size=48m", "tmpfs", data.toString()),
                    "mounting a small file system is not permitted");
            try {
                test.run(broker, data);
            } finally {
                broker.kill();
                ran("umount", data.toString());
            }
        }
    }

    @Test
    void aBrokerWithAFullDiskServesReadsAndAcceptsWritesAgainWhenThereIsSpace() throws Exception {
        onSmallDisk((full, data) -> {
            full.start();
            fillUpAndMakeRoom(full, data);
        });
    }

    @Test
    @Tag("cluster")
    void onAFullDiskAShorterRetentionAndDeletedRecordsFreeSpace() throws Exception {
        onSmallDisk((full, data) -> {
            full.with("log.retention-check-interval = 1s").start();
            Clients clients = Clients.of(full);
            clients.createTopic("large", 1, Map.of("segment.bytes", "1048576"));
            TopicPartition partition = new TopicPartition("large", 0);
            try (Admin admin = clients.admin()) {
                fillUp(clients, data);
                alterRetention(admin, "3000000");
                awaitWrites(clients);

                alterRetention(admin, "-1");
                fillUp(clients, data);
                admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(-1)))
                        .all()
                        .get(20, TimeUnit.SECONDS);
                awaitWrites(clients);
            }
        });
    }

    private static void alterRetention(Admin admin, String bytes) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry("retention.bytes", bytes), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "large"), List.of(change)))
                .all()
                .get(20, TimeUnit.SECONDS);
    }

    /** Fills the disk to its last byte: first with records, then with another file. */
    private static void fillUp(Clients clients, Path data) throws Exception {
        try (Producer<byte[], byte[]> producer = clients.producer(ONE_TRY)) {
            assertThatThrownBy(() -> {
                        while (true) {
                            producer.send(new ProducerRecord<>("large", 0, null, new byte[100_000]))
                                    .get(20, TimeUnit.SECONDS);
                        }
                    })
                    .hasCauseInstanceOf(KafkaStorageException.class);
        }
        try (OutputStream ballast = Files.newOutputStream(data.resolve("ballast-" + System.nanoTime()))) {
            assertThatThrownBy(() -> {
                        while (true) {
                            ballast.write(new byte[4096]);
                        }
                    })
                    .isInstanceOf(IOException.class);
        }
    }

    private static void awaitWrites(Clients clients) {
        await("writes resume").ignoreExceptions().until(() -> {
            send(clients, "large", 1, 100_000);
            return true;
        });
    }

    @Test
    void aBrokerDoesNotStartWithAReadOnlyDataDirectory() throws Exception {
        onSmallDisk((readOnly, data) -> {
            readOnly.start();
            send(Clients.of(readOnly), "kept", 3, 10);
            readOnly.terminate();
            assertThat(readOnly.awaitEnd().exitCode()).isZero();
            assertThat(ran("mount", "-o", "remount,ro", data.toString())).isTrue();
            BrokerProcess.Ended ended = readOnly.startInVain();
            assertThat(ended.exitCode()).as(ended.err()).isEqualTo(2);
            assertThat(ended.out()).isEmpty();
            assertThat(ended.err().strip().lines()).singleElement().asString().contains(data.toString());
            assertThat(ran("mount", "-o", "remount,rw", data.toString())).isTrue();
            readOnly.start();
            assertThat(Clients.of(readOnly).readAll("kept").get(0)).hasSize(3);
        });
    }

    @Test
    void aPartitionWithAReadOnlySegmentServesReadsAndRecovers() throws Exception {
        try (BrokerProcess damaged = BrokerProcess.create().start()) {
            Clients to = Clients.of(damaged);
            to.createTopic("frozen", 1, Map.of());
            to.createTopic("other", 1, Map.of());
            send(to, "frozen", 5, 10);
            new FlushLogView(damaged, 1).awaitEmptyCache();
            String segment =
                    damaged.partitionFolder("frozen", 0).resolve(segment(0)).toString();
            Assumptions.assumeTrue(ran("chattr", "+i", segment), "files cannot be made immutable here");
            try (Producer<byte[], byte[]> producer = to.producer(ONE_TRY)) {
                // Too large for the write cache, so the append itself fails (rule V1).
                assertThatThrownBy(() -> producer.send(new ProducerRecord<>("frozen", 0, null, new byte[200_000]))
                                .get(20, TimeUnit.SECONDS))
                        .cause()
                        .isInstanceOf(KafkaStorageException.class);
                assertThat(recordBytes(damaged, "frozen"))
                        .isEqualTo(damaged.segments("frozen", 0).get(segment(0)));
                send(to, "other", 1, 10);
                assertThat(ran("chattr", "-i", segment)).isTrue();
                await("writes resume")
                        .ignoreExceptions()
                        .until(() -> producer.send(new ProducerRecord<>("frozen", 0, null, new byte[10]))
                                .get(20, TimeUnit.SECONDS)
                                .hasOffset());
            } finally {
                ran("chattr", "-i", segment);
            }
        }
    }

    private static FetchRequestData fetchFromTheStart(String topic, int bytes) {
        var asked = new FetchRequestData.FetchTopic().setTopic(topic);
        asked.partitions().add(new FetchRequestData.FetchPartition().setPartitionMaxBytes(bytes));
        return new FetchRequestData().setMaxBytes(bytes).setTopics(List.of(asked));
    }

    /**
     * The size of the records that a fetch from the start returns. Clients do not fetch from a partition without a
     * leader, so the test sends the request itself.
     */
    private static long recordBytes(BrokerProcess of, String topic) {
        try (RawClient client = new RawClient(of.kafkaPort())) {
            client.send(ApiKeys.FETCH, 11, 1, fetchFromTheStart(topic, 1 << 20));
            var partition = client.receive(11, 1, new FetchResponseData())
                    .responses()
                    .get(0)
                    .partitions()
                    .get(0);
            assertThat(partition.errorCode()).isEqualTo(Errors.NONE.code());
            return RecordBatches.buffer(partition.records()).remaining();
        }
    }

    @Test
    @Tag("cluster")
    void checkpointsLimitWhatARestartHasToRead() throws Exception {
        try (BrokerProcess growing =
                BrokerProcess.create().with("log.flush = os").start()) {
            Clients to = Clients.of(growing);
            to.createTopic("growing", 1, Map.of("max.message.bytes", "2000000"));
            int records = 140;
            try (Producer<byte[], byte[]> producer = to.producer(Map.of("max.request.size", 2_000_000))) {
                for (int i = 0; i < records; i++) {
                    producer.send(new ProducerRecord<>("growing", 0, null, new byte[1_000_000]));
                }
                producer.flush();
            }
            Path checkpoint = growing.partitionFolder("growing", 0).resolve("checkpoint");
            await("128 MiB are written").until(() -> Files.exists(checkpoint));
            growing.kill();
            growing.start();
            assertThat(to.readAll("growing").get(0)).hasSize(records);
        }
    }

    /** Takes three starts of a broker. LogRecoveryTest tests the same with only the log. */
    @Test
    @Tag("cluster")
    void aRaisedStartOffsetSurvivesRestarts() throws Exception {
        try (BrokerProcess restarted = BrokerProcess.create().start()) {
            Clients to = Clients.of(restarted);
            to.createTopic("shortened", 1, Map.of());
            send(to, "shortened", 20, 10);
            TopicPartition partition = new TopicPartition("shortened", 0);
            try (Admin admin = to.admin()) {
                admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(7)))
                        .all()
                        .get(20, TimeUnit.SECONDS);
            }
            restarted.kill();
            restarted.start();
            assertBeginsAt(7, to, partition);
            restarted.terminate();
            assertThat(restarted.awaitEnd().exitCode()).isZero();
            restarted.start();
            assertBeginsAt(7, to, partition);
        }
    }

    private static void assertBeginsAt(long start, Clients clients, TopicPartition partition) {
        try (Consumer<byte[], byte[]> consumer = clients.consumer(Map.of())) {
            assertThat(consumer.beginningOffsets(List.of(partition), Duration.ofSeconds(20)))
                    .containsEntry(partition, start);
        }
        var records = clients.readAll(partition.topic()).get(partition.partition());
        assertThat(records)
                .first()
                .satisfies(record -> assertThat(record.offset()).isEqualTo(start));
        assertThat(records)
                .last()
                .satisfies(record -> assertThat(record.offset()).isEqualTo(19));
    }

    private static void fillUpAndMakeRoom(BrokerProcess full, Path data) throws Exception {
        Clients clients = Clients.of(full);
        clients.createTopic("filled", 1, Map.of());
        send(clients, "filled", 20, 100_000);
        Path ballast = data.resolve("ballast");
        Files.write(ballast, new byte[(int) Files.getFileStore(data).getUsableSpace() - 150_000]);
        try (Producer<byte[], byte[]> producer = clients.producer(ONE_TRY)) {
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 10; i++) {
                            producer.send(new ProducerRecord<>("filled", 0, null, new byte[100_000]))
                                    .get(20, TimeUnit.SECONDS);
                        }
                    })
                    .cause()
                    .isInstanceOf(KafkaStorageException.class);
            int readable = clients.readAll("filled").get(0).size();
            assertThat(readable).isBetween(20, 22);
            Files.delete(ballast);
            await("writes resume")
                    .ignoreExceptions()
                    .until(() -> producer.send(new ProducerRecord<>("filled", 0, null, new byte[100_000]))
                            .get(20, TimeUnit.SECONDS)
                            .hasOffset());
            assertThat(clients.readAll("filled").get(0)).hasSizeGreaterThan(readable);
        }
        assertThat(full.isAlive()).isTrue();
    }

    private static boolean ran(String... command) throws Exception {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        boolean ended = process.waitFor(10, TimeUnit.SECONDS);
        process.destroyForcibly();
        return ended && process.exitValue() == 0;
    }
}
