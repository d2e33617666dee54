package barnabas.it.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import barnabas.cli.CommandRun;
import barnabas.it.cluster.Cluster;
import barnabas.it.cluster.Node;
import barnabas.management.mirrors.MirrorViews;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Three brokers copy the topics of a secured Apache Kafka, lose a broker meanwhile, and promote the copies. */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MirrorIT {
    private static final String PLAIN = "plain";
    private static final String COMPACTED = "compacted";
    private static final String TRANSACTIONAL = "transactional";
    private static final String RENEWED = "renewed";
    private static final TopicPartition FIRST = new TopicPartition(PLAIN, 0);
    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");

    private final Cluster cluster = Cluster.barnabas();
    private final TestMirror mirror = new TestMirror(cluster, "old");
    private SecuredKafka kafka;
    private Cluster source;

    @BeforeAll
    void start() throws Exception {
        kafka = SecuredKafka.create();
        source = kafka.cluster().start();
        kafka.setPassword(SecuredKafka.PASSWORD);
        source.createTopic(PLAIN, 3, Map.of("retention.ms", "-1", "min.insync.replicas", "1", "flush.messages", "7"));
        source.createTopic(TRANSACTIONAL, 3, Map.of());
        source.createTopic(
                COMPACTED,
                1,
                Map.of("cleanup.policy", "compact", "segment.ms", "50", "min.cleanable.dirty.ratio", "0"));
        for (String other : List.of(RENEWED, "taken", "left-out")) {
            source.createTopic(other, 1, Map.of());
        }
        for (String codec : CODECS) {
            Sources.write(source, PLAIN, 10, Map.of("compression.type", codec));
            Sources.write(source, COMPACTED, 10, Map.of("compression.type", codec, "enable.idempotence", false));
        }
        Sources.deleteRecords(source, FIRST, 13);
        source.admin()
                .alterConsumerGroupOffsets("billing", Map.of(FIRST, new OffsetAndMetadata(20)))
                .all()
                .get();
        cluster.start();
    }

    @AfterAll
    void stop() {
        cluster.close();
        if (kafka != null) {
            kafka.close();
        }
    }

    private String refusedCreation() {
        CommandRun run = mirror.run("create", "--topics .*");
        assertThat(run.exitCode()).as(run.toString()).isEqualTo(1);
        return run.err();
    }

    @Test
    @Order(1)
    void aSourceThatRefusesFailsTheCreation() throws Exception {
        mirror.writeFile(kafka.file("sour-grapes"));
        assertThat(refusedCreation()).contains("TLS or SASL failed").doesNotContain("sour-grapes");

        mirror.writeFile(kafka.file(SecuredKafka.PASSWORD));
        kafka.allow(AclOperation.DESCRIBE, ResourceType.TOPIC);
        assertThat(refusedCreation()).contains("'compacted' cannot be mirrored: the source does not allow READ on it");

        kafka.allow(AclOperation.READ, ResourceType.TOPIC);
        assertThat(refusedCreation()).contains("does not allow DESCRIBE_CONFIGS");

        kafka.allow(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC);
        assertThat(refusedCreation()).contains("does not allow DESCRIBE on groups");

        kafka.allow(AclOperation.DESCRIBE, ResourceType.GROUP);
        Files.delete(mirror.file(cluster.node(3)));
        assertThat(refusedCreation()).contains("On broker 3", "old.properties' does not exist");
        mirror.writeFile(kafka.file(SecuredKafka.PASSWORD));
    }

    @Test
    @Order(2)
    void eachBatchIsCopiedToItsOffsetWhileABrokerIsKilled() throws Exception {
        compactSource();
        cluster.createTopic("taken", 1, Map.of());
        assertThat(mirror.run("create", "--topics .* --exclude left-.*").succeeded())
                .contains("It copies 4 topics", "taken is not copied");

        try (AutoCloseable busy = Sources.keepWriting(source, PLAIN);
                Producer<byte[], byte[]> producer = Sources.transactionalProducer(source, "before")) {
            mirror.awaitState(PLAIN, MirrorViews.COPYING, "");
            producer.beginTransaction();
            Sources.send(producer, TRANSACTIONAL, "committed", 5);
            cluster.leader(PLAIN, 0).kill();
            producer.commitTransaction();
            producer.beginTransaction();
            Sources.send(producer, TRANSACTIONAL, "aborted", 5);
            producer.abortTransaction();
            cluster.startStopped();
        }
        source.clients().awaitMarkers(TRANSACTIONAL);
        mirror.awaitLevel(source, PLAIN, COMPACTED, TRANSACTIONAL);

        for (String topic : List.of(PLAIN, COMPACTED, TRANSACTIONAL)) {
            Copies.assertEqual(source, cluster, topic);
        }
        assertThat(cluster.admin().listTopics().names().get()).doesNotContain("left-out");
        assertThat(setting(PLAIN, "retention.ms")).isEqualTo("-1");
        assertThat(setting(PLAIN, "flush.messages")).isNotEqualTo("7");
        assertThat(setting(COMPACTED, "cleanup.policy")).isEqualTo("compact");
        await().untilAsserted(() -> assertThat(mirror.run("describe", "").succeeded())
                .contains("Offsets not copied: 0. ", "taken (conflict)"));
    }

    /** Leaves gaps and a batch without its first records, and nothing that the copy could compact further. */
    private void compactSource() throws Exception {
        Sources.write(source, COMPACTED, 4, Map.of());
        try (Producer<byte[], byte[]> producer = source.clients().producer(Map.of())) {
            await("the source has compacted").until(() -> {
                // The cleaner leaves the active segment alone, and only a further record ends that.
                producer.send(new ProducerRecord<>(
                                COMPACTED, Uuid.randomUuid().toString().getBytes(UTF_8), new byte[0]))
                        .get();
                return Copies.records(source, COMPACTED, "read_uncommitted").stream()
                                .filter(record -> record.endsWith("=record"))
                                .count()
                        == 10;
            });
        }
    }

    private String setting(String topic, String key) throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return cluster.admin()
                .describeConfigs(List.of(resource))
                .all()
                .get()
                .get(resource)
                .get(key)
                .value();
    }

    @Test
    @Order(3)
    void aCopyIsReadOnly() throws Exception {
        assertThatThrownBy(() -> Sources.write(cluster, PLAIN, 1, Map.of()))
                .hasCauseInstanceOf(PolicyViolationException.class)
                .hasMessageContaining("the mirror 'old'");
        assertThatThrownBy(() -> Sources.deleteRecords(cluster, FIRST, 20))
                .hasCauseInstanceOf(PolicyViolationException.class);
        assertThatThrownBy(() -> cluster.admin()
                        .createPartitions(Map.of(PLAIN, NewPartitions.increaseTo(9)))
                        .all()
                        .get())
                .hasMessageContaining("the mirror 'old'");
        assertThatThrownBy(() -> cluster.configureTopic(PLAIN, Map.of("retention.ms", "1")))
                .hasMessageContaining("the mirror 'old'");
        assertThat(CommandRun.of("topic empty plain --bootstrap " + cluster.bootstrap())
                        .err())
                .contains("is the copy of a mirror");
        assertThat(mirror.run("delete", "").err()).contains("is not promoted");

        cluster.configureTopic(PLAIN, Map.of("min.insync.replicas", "2"));
        try (Producer<byte[], byte[]> producer = Sources.transactionalProducer(cluster, "early")) {
            producer.beginTransaction();
            assertThatThrownBy(() -> Sources.send(producer, TRANSACTIONAL, "refused", 1))
                    .hasMessageContaining("the mirror 'old'");
            producer.abortTransaction();
        }
        Copies.assertEqual(source, cluster, TRANSACTIONAL);
    }

    @Test
    @Order(4)
    void theCopyFollowsTheChangesOfAnIdleSource() throws Exception {
        Sources.write(source, RENEWED, 3, Map.of());
        mirror.awaitLevel(source, RENEWED);
        List<String> copied = Copies.records(source, RENEWED, "read_uncommitted");

        source.admin().deleteTopics(List.of(RENEWED)).all().get();
        source.createTopic(RENEWED, 1, Map.of());
        Sources.write(source, RENEWED, 3, Map.of());
        Sources.write(source, RENEWED, 3, Map.of());
        Sources.deleteRecords(source, FIRST, 27);
        source.admin()
                .createPartitions(Map.of(PLAIN, NewPartitions.increaseTo(4)))
                .all()
                .get();

        await().until(() -> cluster.offset(FIRST, OffsetSpec.earliest()) == 27);
        Sources.write(source, PLAIN, 2, Map.of());
        mirror.awaitLevel(source, PLAIN);
        Copies.assertEqual(source, cluster, PLAIN);
        mirror.awaitState(RENEWED, MirrorViews.STOPPED, "the source has deleted the topic");
        assertThat(Copies.records(cluster, RENEWED, "read_uncommitted")).isEqualTo(copied);
    }

    @Test
    @Order(5)
    void newProducersLoseNothingAfterAPromotionWithAnOpenTransactionAndADyingLeader() throws Exception {
        try (Producer<byte[], byte[]> open = Sources.transactionalProducer(source, "open")) {
            open.beginTransaction();
            Sources.send(open, TRANSACTIONAL, "open", 4);
            mirror.awaitLevel(source, TRANSACTIONAL);
            Node leader = cluster.leader(TRANSACTIONAL, 0);
            leader.kill();
            assertThat(mirror.promote()).contains("Open transactions are aborted", "Promoted.");
            leader.start();
            assertThat(Copies.records(cluster, TRANSACTIONAL, "read_uncommitted"))
                    .isEqualTo(Copies.records(source, TRANSACTIONAL, "read_uncommitted"));
            open.abortTransaction();
        }
        for (String topic : List.of(PLAIN, COMPACTED, TRANSACTIONAL)) {
            List<String> copied = Copies.records(source, topic, "read_committed");
            try (Producer<byte[], byte[]> transactional = Sources.transactionalProducer(cluster, "after");
                    Producer<byte[], byte[]> idempotent = cluster.clients().producer(Map.of())) {
                Sources.send(idempotent, topic, "new", 10);
                transactional.beginTransaction();
                Sources.send(transactional, topic, "new", 5);
                transactional.commitTransaction();
            }
            cluster.clients().awaitMarkers(topic);
            Map<Boolean, List<String>> byAge = Copies.records(cluster, topic, "read_committed").stream()
                    .collect(Collectors.partitioningBy(record -> record.endsWith("=new")));
            if (topic.equals(COMPACTED)) {
                assertThat(copied).containsAll(byAge.get(false));
                assertThat(byAge.get(true)).hasSizeGreaterThanOrEqualTo(10);
            } else {
                assertThat(byAge.get(false)).isEqualTo(copied);
                assertThat(byAge.get(true))
                        .hasSize(15 * cluster.describe(topic).partitions().size());
            }
        }
        mirror.run("delete", "").succeeded();
        assertThat(cluster.logs(Integer.MAX_VALUE)).doesNotContain(SecuredKafka.PASSWORD, "has stopped copying");
    }
}
