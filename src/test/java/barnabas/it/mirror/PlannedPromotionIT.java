package barnabas.it.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import barnabas.cli.CommandRun;
import barnabas.it.cluster.Cluster;
import barnabas.it.cluster.Node;
import barnabas.management.mirrors.MirrorViews;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What can get in the way of a migration. Each test has a topic and a mirror of its own name. */
@Tag("cluster")
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PlannedPromotionIT {
    private final Cluster cluster = Cluster.barnabas();
    private SecuredKafka kafka;
    private Cluster source;

    @BeforeAll
    void start() throws Exception {
        kafka = SecuredKafka.create();
        source = kafka.cluster().start();
        cluster.start();
    }

    @AfterAll
    void stop() {
        cluster.close();
        kafka.close();
    }

    private TestMirror mirrorOf(String topic) throws Exception {
        source.createTopic(topic, 1, Map.of());
        Sources.write(source, topic, 10, Map.of());
        TestMirror mirror = TestMirror.create(cluster, topic, source.bootstrap(), topic);
        mirror.awaitLevel(source, topic);
        return mirror;
    }

    private static void commit(Cluster on, String topic, long offset) throws Exception {
        on.admin()
                .alterConsumerGroupOffsets(
                        topic,
                        Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset, Optional.of(0), "note")))
                .all()
                .get();
    }

    private OffsetAndMetadata committed(String topic) throws Exception {
        return cluster.admin()
                .listConsumerGroupOffsets(topic)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(new TopicPartition(topic, 0));
    }

    @Test
    void aGroupThatMovesEarlyKeepsItsOwnOffsets() throws Exception {
        TestMirror mirror = mirrorOf("early");
        commit(source, "early", 4);
        await().untilAsserted(() -> assertThat(committed("early")).isEqualTo(new OffsetAndMetadata(4, "note")));

        assertThat(readRest("early")).containsExactly(4L, 5L, 6L, 7L, 8L, 9L);
        Sources.write(source, "early", 2, Map.of());
        mirror.run("promote", "").succeeded();

        assertThat(readRest("early")).containsExactly(10L, 11L);
    }

    @Test
    void aGroupThatWasOnlyTriedHereHoldsUpThePromotionUntilItIsDeleted() throws Exception {
        TestMirror mirror = mirrorOf("tried");
        commit(cluster, "tried", 2);
        commit(source, "tried", 8);

        assertThat(mirror.run("promote", "--timeout 2s").err()).contains("has committed lower offsets here");
        CommandRun.of("group delete tried --bootstrap " + cluster.bootstrap()).succeeded();
        mirror.run("promote", "").succeeded();

        assertThat(readRest("tried")).containsExactly(8L, 9L);
        assertThat(mirror.run("promote", "").succeeded()).contains("were promoted before");
    }

    @Test
    void aQueueGetsTheJobsOfAQuietAndOfAnAddedPartition() throws Exception {
        source.createTopic("jobs", 2, Map.of());
        try (ShareConsumer<byte[], byte[]> worker = source.clients().shareConsumer(Map.of("group.id", "jobs"));
                Producer<byte[], byte[]> producer = source.clients().producer(Map.of())) {
            worker.subscribe(List.of("jobs"));
            // The group begins at the end, so it takes a job that comes after its first fetch.
            await().pollInSameThread().until(() -> {
                producer.send(new ProducerRecord<>("jobs", 0, null, new byte[1]))
                        .get();
                return !worker.poll(Duration.ofSeconds(1)).isEmpty();
            });
            worker.commitSync();
        }
        source.admin()
                .createPartitions(Map.of("jobs", NewPartitions.increaseTo(3)))
                .all()
                .get();
        source.awaitInSync("jobs", Duration.ofMinutes(1));
        await().until(() -> source.describe("jobs").partitions().size() == 3);
        Sources.write(source, "jobs", 3, Map.of());
        TestMirror mirror = TestMirror.create(cluster, "jobs", source.bootstrap(), "jobs");
        mirror.awaitLevel(source, "jobs");

        mirror.run("promote", "").succeeded();

        // Apache Kafka delivers the jobs of the quiet partition only if it still knows where the group has begun.
        Set<String> here = awaitJobs(cluster, 9);
        assertThat(here).containsAll(awaitJobs(source, 6));
    }

    private static Set<String> awaitJobs(Cluster on, int count) {
        Set<String> jobs = new HashSet<>();
        try (ShareConsumer<byte[], byte[]> worker = on.clients().shareConsumer(Map.of("group.id", "jobs"))) {
            worker.subscribe(List.of("jobs"));
            await().pollInSameThread().untilAsserted(() -> {
                for (ConsumerRecord<byte[], byte[]> job : worker.poll(Duration.ofMillis(100))) {
                    if (job.key() != null) {
                        jobs.add(job.partition() + "@" + job.offset());
                    }
                }
                assertThat(jobs).hasSizeGreaterThanOrEqualTo(count);
            });
        }
        return jobs;
    }

    private List<Long> readRest(String topic) {
        List<Long> offsets = new ArrayList<>();
        try (Consumer<byte[], byte[]> consumer = cluster.clients().consumer(Map.of("group.id", topic))) {
            consumer.subscribe(List.of(topic));
            await().pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> offsets.add(record.offset()));
                return !offsets.isEmpty();
            });
            consumer.commitSync();
        }
        return offsets;
    }

    @Test
    void aProducerThatContinuesAndAnOpenTransactionPreventThePromotion() throws Exception {
        TestMirror mirror = mirrorOf("busy");
        try (AutoCloseable writer = Sources.keepWriting(source, "busy")) {
            await().until(() -> mirror.partitions("busy").get(0).end() > 10);
            assertThat(mirror.run("promote", "--timeout 2s").err())
                    .contains("Nothing was promoted within 2s", "stop its producers");
        }
        commit(source, "busy", 1);
        try (Producer<byte[], byte[]> open = Sources.transactionalProducer(source, "open")) {
            open.beginTransaction();
            open.sendOffsetsToTransaction(
                    Map.of(new TopicPartition("busy", 0), new OffsetAndMetadata(7)), groupMetadata("busy"));
            assertThat(mirror.run("promote", "--timeout 2s").err())
                    .contains("an open transaction commits offsets of the group busy");
            Sources.send(open, "busy", "open", 1);
            assertThat(mirror.run("promote", "--timeout 2s").err()).contains("has an open transaction");
            open.commitTransaction();
        }
        assertThat(mirror.describe().mirror().promotedTopics()).isZero();

        mirror.run("promote", "").succeeded();

        Copies.assertEqual(source, cluster, "busy");
        assertThat(committed("busy").offset()).isEqualTo(7);
    }

    private ConsumerGroupMetadata groupMetadata(String group) {
        try (Consumer<byte[], byte[]> consumer = source.clients().consumer(Map.of("group.id", group))) {
            return consumer.groupMetadata();
        }
    }

    @Test
    void thePromotionSurvivesTheDeathOfTheController() throws Exception {
        TestMirror mirror = mirrorOf("orphan");
        commit(source, "orphan", 6);
        Node controller = cluster.controller();
        String other = cluster.broker(controller.id() % 3 + 1).management().getAuthority();
        await().until(() -> mirror.run("promote", "--dry-run").succeeded().contains("would not have to wait"));

        // The request for the promotion goes to a controller that never answers.
        controller.pause();
        CompletableFuture<CommandRun> promotion =
                CompletableFuture.supplyAsync(() -> CommandRun.of("mirror promote orphan --management " + other));
        Thread.sleep(300);
        controller.kill();

        assertThat(promotion.get().succeeded()).contains("Promoted.");
        cluster.startStopped();
        assertThat(committed("orphan").offset()).isEqualTo(6);
        Copies.assertEqual(source, cluster, "orphan");
    }

    @Test
    void aNewPasswordNeedsNoRestart() throws Exception {
        source.createTopic("secured", 1, Map.of());
        kafka.setPassword(SecuredKafka.PASSWORD);
        kafka.allow(AclOperation.ALL, ResourceType.TOPIC);
        kafka.allow(AclOperation.DESCRIBE, ResourceType.GROUP);
        TestMirror mirror = new TestMirror(cluster, "secured");
        mirror.writeFile(kafka.file(SecuredKafka.PASSWORD));
        mirror.run("create", "--topics secured").succeeded();
        mirror.awaitState("secured", MirrorViews.COPYING, "");

        mirror.writeFile(kafka.file("sweet-plums"));
        mirror.awaitState("secured", MirrorViews.WAITING, "TLS or SASL failed");
        await().untilAsserted(() -> assertThat(mirror.events("mirror-waiting")).contains("TLS or SASL failed"));
        kafka.setPassword("sweet-plums");
        Sources.write(source, "secured", 3, Map.of());

        mirror.awaitLevel(source, "secured");
        assertThat(cluster.logs(Integer.MAX_VALUE) + mirror.events("mirror-waiting"))
                .doesNotContain("sweet-plums");
    }

    @Test
    void aFullDiskPausesTheCopy() throws Exception {
        FileStore disk = Files.getFileStore(cluster.node(1).dataDir());
        assumeTrue(disk.getUsableSpace() < 0.85 * disk.getTotalSpace(), "no limit is low enough for an empty disk");
        TestMirror mirror = mirrorOf("full");
        cluster.configureAllBrokers(Map.of("barnabas.balance.disk-limit", "0.1"));
        try {
            mirror.awaitState("full", MirrorViews.WAITING, "fuller than barnabas.balance.disk-limit");
        } finally {
            cluster.configureAllBrokers(Map.of("barnabas.balance.disk-limit", "0.85"));
        }
        Sources.write(source, "full", 1, Map.of());
        mirror.awaitLevel(source, "full");
    }

    @Test
    void theThrottlePausesAndSlowsTheCopy() throws Exception {
        TestMirror mirror = mirrorOf("paused");

        assertThat(mirror.run("set", "--throttle 0").succeeded()).contains("It is paused");
        mirror.awaitState("paused", MirrorViews.WAITING, "paused with --throttle 0");
        await("the last fetch has ended")
                .until(() -> mirror.partitions("paused").get(0).lagSeconds() > 2);
        try (Producer<byte[], byte[]> producer = source.clients().producer(Map.of())) {
            Sources.send(producer, "paused", "x".repeat(10_000), 1000);
        }
        assertThat(mirror.partitions("paused").get(0).end()).isEqualTo(10);

        mirror.run("set", "--throttle 100kB").succeeded();
        await().untilAsserted(() -> assertThat(mirror.run("describe", "").succeeded())
                .containsPattern("It has copied \\d % of 1010 offsets. About \\d+ (s|min) are left"));
        System.out.println(mirror.run("describe", "").succeeded());

        mirror.run("set", "--throttle none").succeeded();
        mirror.awaitLevel(source, "paused");
    }

    @Test
    void changedSettingsAndNewlySelectedTopicsArrive() throws Exception {
        TestMirror mirror = mirrorOf("changing");
        source.createTopic("further", 1, Map.of());

        mirror.run("set", "--topics changing|further").succeeded();
        source.configureTopic("changing", Map.of("retention.ms", "-1"));
        mirror.run("promote", "").succeeded();

        assertThat(CommandRun.of("topic describe changing --bootstrap " + cluster.bootstrap())
                        .succeeded())
                .containsPattern("retention.ms\\W+-1");
        mirror.awaitState("further", MirrorViews.PROMOTED, "");
    }
}
