package barnabas.it.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.KafkaTools;
import barnabas.it.WordCount;
import barnabas.it.cluster.Cluster;
import barnabas.it.cluster.Node;
import barnabas.management.mirrors.MirrorViews;
import barnabas.replication.Proxy;
import barnabas.testkit.process.FreePorts;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.streams.KafkaStreams;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Apache Kafka as people have it, on its bad days. */
@Tag("kafka")
@Timeout(600)
class MirrorOfKafkaIT {
    private static final String TOPIC = "orders";
    private static final String JOBS = "jobs";
    private static final Duration OUTAGE = Duration.ofMinutes(2);

    @Test
    void threeBrokersWithAQuotaAreCopiedWhileOneOfThemIsKilled() throws Exception {
        KafkaTools.areThere();
        try (Cluster source = Cluster.kafka(3, Map.of()).start();
                Cluster cluster = Cluster.barnabas().start()) {
            source.createTopic(TOPIC, 6, Map.of("compression.type", "producer", "min.insync.replicas", "2"));
            ClientQuotaEntity ofMirror =
                    new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "barnabas-mirror-old"));
            source.admin()
                    .alterClientQuotas(List.of(new ClientQuotaAlteration(
                            ofMirror, List.of(new ClientQuotaAlteration.Op("consumer_byte_rate", 200_000.0)))))
                    .all()
                    .get();
            try (Producer<byte[], byte[]> producer = source.clients().producer(Map.of())) {
                Sources.send(producer, TOPIC, "x".repeat(1000), 2500);
            }
            TestMirror mirror = TestMirror.create(cluster, "old", source.bootstrap(), TOPIC);

            try (AutoCloseable writer = Sources.keepWriting(source, TOPIC)) {
                await("the quota holds the copy back").until(() -> {
                    MirrorViews.CopyProgress progress = mirror.describe().progress();
                    return progress.copiedOffsets() > 0 && progress.lag() != null && progress.lag() > 1000;
                });
                source.leader(TOPIC, 0).kill();
                await().until(() -> source.leader(TOPIC, 0).isAlive());
            }

            mirror.awaitLevel(source, TOPIC);
            Copies.assertEqual(source, cluster, TOPIC);
            assertThat(mirror.events("mirror-waiting")).doesNotContain("UNKNOWN_TOPIC_OR_PARTITION");
            assertThat(mirror.run("promote", "").succeeded())
                    .contains("The copy had all that the source had", "min.insync.replicas=2 is not copied");
            assertThat(Copies.explicitSettings(cluster, ConfigResource.Type.TOPIC, TOPIC))
                    .containsEntry("compression.type", "producer");
        }
    }

    @Test
    void anUncleanElectionStopsThePartitionsAlsoIfOurLeaderChanges() throws Exception {
        KafkaTools.areThere();
        try (Cluster source = Cluster.kafka(3, Map.of("unclean.leader.election.enable", "true"))
                        .start();
                Cluster cluster = Cluster.barnabas().start()) {
            List<Integer> replicas = List.of(1, 2);
            source.admin()
                    .createTopics(List.of(new NewTopic(TOPIC, Map.of(0, replicas, 1, replicas, 2, replicas))))
                    .all()
                    .get();
            Sources.write(source, TOPIC, 10, Map.of());
            TestMirror mirror = TestMirror.create(cluster, "old", source.bootstrap(), TOPIC);
            mirror.awaitLevel(source, TOPIC);

            // A clean election changes nothing.
            source.node(1).terminate();
            Sources.write(source, TOPIC, 10, Map.of());
            mirror.awaitLevel(source, TOPIC);
            Copies.assertEqual(source, cluster, TOPIC);
            List<String> copied = Copies.records(cluster, TOPIC, "read_committed");

            cluster.electPreferredLeaders();
            source.node(2).kill();
            cluster.leader(TOPIC, 0).kill();
            // The source replaces the lost records with as many others before the mirror can look.
            List<? extends Node> alive =
                    cluster.nodes().stream().filter(Node::isAlive).toList();
            await("our leader has changed").until(() -> cluster.leader(TOPIC, 0).isAlive());
            for (Node node : alive) {
                node.pause();
            }
            source.node(1).start();
            Sources.write(source, TOPIC, 10, Map.of());
            Sources.write(source, TOPIC, 10, Map.of());
            for (Node node : alive) {
                node.resume();
            }

            mirror.awaitState(TOPIC, MirrorViews.STOPPED, "lacks records below offset 20|has replaced records");
            System.out.println(mirror.run("describe", "").succeeded());
            assertThat(Copies.records(cluster, TOPIC, "read_committed")).isEqualTo(copied);
        }
    }

    @Test
    void kafkaStreamsAndAQueueMoveAfterAnOutageOfTheLink(@TempDir Path state) throws Exception {
        int port = FreePorts.take(1).getFirst();
        try (Proxy link = new Proxy(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
                Cluster source = Sources.kafka(Map.of(
                                "listeners", "LINK://127.0.0.1:" + port,
                                "advertised.listeners",
                                        "LINK://127.0.0.1:" + link.address().getPort(),
                                "listener.security.protocol.map",
                                        "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,LINK:PLAINTEXT"))
                        .start();
                Cluster cluster = Cluster.barnabas().start()) {
            for (String topic : List.of(WordCount.LINES, WordCount.COUNTS, JOBS)) {
                source.createTopic(topic, WordCount.PARTITIONS, Map.of());
            }
            Map<String, String> ofQueue =
                    Map.of("share.auto.offset.reset", "earliest", "share.isolation.level", "read_committed");
            source.configureGroup("workers", ofQueue);
            Set<String> open = new HashSet<>(addJobs(source, "first", 0));
            work(source, open);
            TestMirror mirror = TestMirror.create(
                    cluster, "old", "127.0.0.1:" + link.address().getPort(), ".*");

            WordCount words = new WordCount(source.clients());
            try (KafkaStreams streams = WordCount.start(source.bootstrap(), state, "exactly_once_v2")) {
                cutWithinATransaction(link, mirror, words);
                open.addAll(addJobs(source, "during", 0, 1));
                for (long end = System.nanoTime() + OUTAGE.toNanos(); System.nanoTime() - end < 0; Thread.sleep(1000)) {
                    words.write(20);
                }
                assertThat(mirror.describe().progress().summary()).startsWith("Offsets not copied: unknown.");
                link.reset();
                link.thaw();
                await().untilAsserted(() -> assertThat(words.counted()).isEqualTo(words.written()));
            }
            System.out.println(mirror.run("promote", "").succeeded());

            assertThat(mirror.events("mirror-records-missed")).contains("-repartition");
            assertThat(Copies.explicitSettings(cluster, ConfigResource.Type.GROUP, "workers"))
                    .isEqualTo(ofQueue);
            open.addAll(addJobs(cluster, "after", 0, 1, 2));
            work(cluster, open);
            WordCount moved = words.movedTo(cluster.clients());
            assertThat(moved.counted()).isEqualTo(moved.written());
            try (KafkaStreams streams = WordCount.start(cluster.bootstrap(), state, "exactly_once_v2")) {
                moved.write(100);
                await().untilAsserted(() -> assertThat(moved.counted()).isEqualTo(moved.written()));
            }
        }
    }

    /** The application deletes the records of its repartition topic every 30 s, and with them the end of that transaction. */
    private static void cutWithinATransaction(Proxy link, TestMirror mirror, WordCount words) {
        await().pollInSameThread().until(() -> {
            link.thaw();
            words.write(20);
            Thread.sleep(ThreadLocalRandom.current().nextInt(200));
            link.freeze();
            Thread.sleep(500); // for what is under way
            return mirror.run("promote", "--dry-run --force")
                    .succeeded()
                    .matches("(?s).*transactions that are open in \\S+-repartition.*");
        });
    }

    private static List<String> addJobs(Cluster on, String name, int... partitions) throws Exception {
        List<String> jobs = new ArrayList<>();
        try (Producer<byte[], byte[]> producer = on.clients().producer(Map.of())) {
            for (int partition : partitions) {
                for (int number = 0; number < 3; number++) {
                    jobs.add(name + " " + partition + " " + number);
                    producer.send(new ProducerRecord<>(
                                    JOBS, partition, null, jobs.getLast().getBytes(UTF_8)))
                            .get();
                }
            }
        }
        return jobs;
    }

    /** Works until none of these jobs is left. */
    private static void work(Cluster on, Set<String> open) {
        try (var worker = on.clients().shareConsumer(Map.of("group.id", "workers"))) {
            worker.subscribe(List.of(JOBS));
            await().pollInSameThread().untilAsserted(() -> {
                worker.poll(Duration.ofMillis(100)).forEach(job -> open.remove(new String(job.value(), UTF_8)));
                assertThat(open).isEmpty();
            });
            worker.commitSync();
        }
    }
}
