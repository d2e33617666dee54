package barnabas.it.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.BrokerProcess;
import barnabas.store.StoreFiles;
import barnabas.testkit.process.Folders;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Three brokers that keep only the tail of a topic, with Kafka's clients. The tests build on each other. */
@Tag("cluster")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TieredIT {
    private static final String TOPIC = "activity";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final long FIRST_MS = System.currentTimeMillis() - 3_600_000;
    private static final int RECORDS_OF_TRANSACTION = 100;
    private static final Map<String, String> TIERED =
            Map.of("remote.storage.enable", "true", "local.retention.ms", "500", "segment.ms", "200");

    private static final List<String> COMMITTED = new ArrayList<>();
    private static int written;
    private static Cluster cluster;

    @TempDir
    private static Path store;

    @BeforeAll
    static void start() throws Exception {
        cluster = Cluster.barnabas("tiering.store = \"" + store + "\"", "log.retention-check-interval = 300ms")
                .start();
        cluster.createTopic(TOPIC, 1, TIERED);
        write(9);
        cluster.awaitOnlyInStore(TOPIC);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** Every third transaction is aborted. Record n has the value n and the timestamp {@code FIRST_MS + n}. */
    private static void write(int transactions) {
        try (Producer<byte[], byte[]> producer = cluster.clients().producer(Map.of("transactional.id", "tracker"))) {
            producer.initTransactions();
            for (int transaction = 0; transaction < transactions; transaction++) {
                producer.beginTransaction();
                List<String> values = IntStream.range(written, written + RECORDS_OF_TRANSACTION)
                        .mapToObj(Integer::toString)
                        .toList();
                for (String value : values) {
                    producer.send(new ProducerRecord<>(
                            TOPIC, 0, FIRST_MS + written++, new byte[1000], value.getBytes(UTF_8)));
                }
                producer.flush();
                if (transaction % 3 == 1) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                    COMMITTED.addAll(values);
                }
            }
        }
    }

    private static List<ConsumerRecord<byte[], byte[]>> readCommitted() {
        return cluster.clients()
                .readAll(TOPIC, Map.of("isolation.level", "read_committed"))
                .get(0);
    }

    private static String value(ConsumerRecord<byte[], byte[]> record) {
        return new String(record.value(), UTF_8);
    }

    private static long bytesOn(Node node) {
        return cluster.broker(node.id()).segments(TOPIC, 0).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    @Test
    @Order(1)
    void aConsumerReadsAndSearchesWhatNoBrokerHas() throws Exception {
        List<ConsumerRecord<byte[], byte[]>> records = readCommitted();
        ConsumerRecord<byte[], byte[]> middle = records.get(350);

        assertThat(records).extracting(TieredIT::value).isEqualTo(COMMITTED);
        assertThat(cluster.offset(PARTITION, OffsetSpec.forTimestamp(middle.timestamp())))
                .isEqualTo(middle.offset());
        assertThat(cluster.offset(PARTITION, OffsetSpec.maxTimestamp()))
                .isEqualTo(records.getLast().offset());
        assertThat(cluster.offset(PARTITION, OffsetSpec.earliest())).isZero();
        assertThat(cluster.offset(PARTITION, OffsetSpec.latestTiered()))
                .isEqualTo(cluster.offset(PARTITION, OffsetSpec.latest()) - 1);
        await("no broker has the records").until(() -> cluster.nodes().stream().allMatch(node -> bytesOn(node) < 1000));
    }

    @Test
    @Order(2)
    void theConsoleReadsOldRecordsThroughEachBroker() throws Exception {
        for (Node node : cluster.nodes()) {
            assertThat(cluster.broker(node.id())
                            .get("/api/topics/" + TOPIC + "/messages?limit=1&time=" + (FIRST_MS + 150)))
                    .contains("\"150\"", "aborted");
            assertThat(cluster.broker(node.id()).get("/api/topics/" + TOPIC + "/tiering"))
                    .contains("\"remoteEndOffset\":" + cluster.offset(PARTITION, OffsetSpec.latest()));
        }
    }

    /** Rule U31. */
    @Test
    @Order(3)
    void aQueueDeliversOldJobsAndCopiesThemIntoDeadLetters() throws Exception {
        cluster.createTopic("dlq.activity", 1, Map.of("errors.deadletterqueue.group.enable", "true"));
        cluster.configureGroup(
                "workers",
                Map.of(
                        "share.auto.offset.reset", "earliest",
                        "share.isolation.level", "read_committed",
                        "errors.deadletterqueue.topic.name", "dlq.activity",
                        "errors.deadletterqueue.copy.record.enable", "true"));
        List<String> done = new ArrayList<>();
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                cluster.bootstrap(),
                "group.id",
                "workers",
                "share.acknowledgement.mode",
                "explicit");
        try (var worker =
                new KafkaShareConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            worker.subscribe(List.of(TOPIC));
            await("all jobs are delivered").pollInSameThread().until(() -> {
                for (ConsumerRecord<byte[], byte[]> job : worker.poll(Duration.ofMillis(200))) {
                    done.add(value(job));
                    worker.acknowledge(
                            job,
                            job.timestamp() % 100 == FIRST_MS % 100 ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT);
                }
                worker.commitSync();
                return done.size() >= COMMITTED.size();
            });
            assertThat(done).isEqualTo(COMMITTED);
            await().untilAsserted(() -> assertThat(
                            cluster.clients().readAll("dlq.activity").get(0))
                    .extracting(TieredIT::value)
                    .containsExactly("0", "200", "300", "500", "600", "800"));
        }
    }

    @Test
    @Order(4)
    void aWipedBrokerCopiesOnlyTheTailAndThenServesEverything() throws Exception {
        // Only the preferred replica gets the leadership back, and it may have lost the first election.
        cluster.electPreferredLeaders();
        Node wiped = cluster.replicas(TOPIC, 0).get(0);
        wiped.kill();
        write(3);
        cluster.awaitOnlyInStore(TOPIC);
        assertThat(readCommitted()).extracting(TieredIT::value).isEqualTo(COMMITTED);

        Folders.delete(wiped.dataDir());
        wiped.start();
        cluster.awaitInSync(TOPIC, Duration.ofMinutes(1));
        assertThat(bytesOn(wiped)).isLessThan(10_000);
        await("the wiped broker leads").until(() -> {
            cluster.electPreferredLeaders();
            return Objects.equals(cluster.leader(TOPIC, 0), wiped);
        });

        assertThat(readCommitted()).extracting(TieredIT::value).isEqualTo(COMMITTED);
    }

    /** Rule U16. */
    @Test
    @Order(5)
    void deletedRecordsLeaveTheStoreAndDoNotComeBackWithTheNextLeader() throws Exception {
        long start = readCommitted().get(650).offset();
        cluster.admin()
                .deleteRecords(Map.of(PARTITION, RecordsToDelete.beforeOffset(start)))
                .all()
                .get();
        Node leader = cluster.leader(TOPIC, 0);
        leader.kill();

        assertThat(readCommitted()).extracting(TieredIT::value).isEqualTo(COMMITTED.subList(650, COMMITTED.size()));
        await("the older objects are deleted").until(() -> {
            try (Stream<Path> files = StoreFiles.in(store)) {
                return files.noneMatch(file -> file.getFileName().toString().startsWith("0".repeat(20)));
            }
        });
        leader.start();
    }

    @Test
    @Order(6)
    void aReplicaThatMovesToANewBrokerCopiesOnlyTheTail() throws Exception {
        List<String> before = readCommitted().stream().map(TieredIT::value).toList();
        Node added = cluster.addBroker();
        added.start();
        var moved = Optional.of(new NewPartitionReassignment(List.of(added.id(), 1, 2)));
        await("the move is accepted")
                .ignoreExceptions()
                .until(() -> cluster.admin()
                                .alterPartitionReassignments(Map.of(PARTITION, moved))
                                .all()
                                .get()
                        == null);
        await("the new broker leads").until(() -> {
            cluster.electPreferredLeaders();
            return Objects.equals(cluster.leader(TOPIC, 0), added);
        });

        assertThat(bytesOn(added)).isLessThan(10_000);
        assertThat(readCommitted()).extracting(TieredIT::value).isEqualTo(before);
    }

    /** Rule U20. */
    @Test
    @Order(7)
    void switchingOffDeletesTheRemoteRecordsButNotThoseOfLaterTiering() throws Exception {
        long localStart = cluster.offset(PARTITION, OffsetSpec.earliestLocal());
        cluster.configureTopic(TOPIC, Map.of("remote.storage.enable", "false", "remote.log.delete.on.disable", "true"));
        await("the log begins on the disks")
                .until(() -> cluster.offset(PARTITION, OffsetSpec.earliest()) == localStart);

        cluster.configureTopic(TOPIC, TIERED);
        COMMITTED.clear();
        write(1);
        cluster.awaitOnlyInStore(TOPIC);

        assertThat(readCommitted()).extracting(TieredIT::value).isEqualTo(COMMITTED);
    }

    /** Rule U24. */
    @Test
    @Order(8)
    void aBrokerWithADirectoryOfItsOwnIsNamedAndNothingIsDeleted(@TempDir Path own) throws Exception {
        Node stranger = cluster.addBroker("tiering.store = \"" + own + "\"");
        stranger.start();
        long localStart = cluster.offset(PARTITION, OffsetSpec.earliestLocal());
        write(1);

        BrokerProcess leader = cluster.broker(cluster.leader(TOPIC, 0).id());
        await("the leader names it")
                .until(() ->
                        leader.get("/api/events?kind=store-not-shared").contains("brokers [" + stranger.id() + "]"));
        assertThat(cluster.offset(PARTITION, OffsetSpec.earliestLocal())).isEqualTo(localStart);
        await().untilAsserted(() ->
                assertThat(leader.get("/api/doctor")).contains("brokers [" + stranger.id() + "] do not see"));
    }
}
