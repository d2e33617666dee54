package barnabas.it.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.CommandRun;
import barnabas.it.cluster.Cluster;
import barnabas.it.cluster.Node;
import barnabas.it.cluster.RecoverCommand;
import barnabas.it.disk.Machine;
import barnabas.management.mirrors.MirrorViews;
import barnabas.testkit.network.Channel;
import barnabas.testkit.process.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Faults of the brokers while they copy a busy and an idle topic of Apache Kafka. Each broker leads a partition of both. */
@Tag("cluster")
@Tag("system")
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MirrorFaultsIT {
    private static final Duration IN_SYNC_MAX = Duration.ofSeconds(90);

    private final List<Machine> machines = new ArrayList<>();
    private Cluster source;
    private Cluster cluster;
    private TestMirror mirror;
    private String busy;
    private String idle;
    private Path store;
    private int tests;

    @BeforeAll
    void startSource() throws Exception {
        source = Sources.kafka(Map.of()).start();
    }

    @BeforeEach
    void startBrokers(@TempDir Path emptyStore) throws Exception {
        store = emptyStore;
        busy = "busy" + ++tests;
        idle = "idle" + tests;
        source.createTopic(busy, 3, Map.of());
        source.createTopic(idle, 3, Map.of());
        Sources.write(source, idle, 10, Map.of());
        cluster = Cluster.proxied("log.retention-check-interval = 500ms", "tiering.store = \"" + store + "\"");
        for (Node node : cluster.nodes()) {
            machines.add(new Machine(cluster.broker(node.id())));
        }
        mirror = TestMirror.create(cluster.start(), "old", source.bootstrap(), busy + "|" + idle);
        mirror.awaitLevel(source, busy, idle);
        cluster.awaitInSync(idle, IN_SYNC_MAX);
        cluster.electPreferredLeaders();
    }

    @AfterEach
    void stopBrokers() throws IOException {
        for (Machine machine : machines) {
            machine.close();
        }
        machines.clear();
        cluster.close();
    }

    @AfterAll
    void stopSource() {
        source.close();
    }

    private void assertCopied() throws Exception {
        mirror.awaitLevel(source, busy, idle);
        for (String topic : List.of(busy, idle)) {
            Copies.assertEqual(source, cluster, topic);
            mirror.awaitState(topic, MirrorViews.COPYING, "");
        }
    }

    private void awaitProgress() throws Exception {
        TopicPartition first = new TopicPartition(busy, 0);
        long goal = source.offset(first, OffsetSpec.latest()) + 1;
        await("the copy goes on").ignoreExceptions().until(() -> cluster.offset(first, OffsetSpec.latest()) >= goal);
    }

    @Test
    void theCopyGoesOnAfterAKillACutLinkAndPowerCuts() throws Exception {
        try (AutoCloseable writer = Sources.keepWriting(source, busy)) {
            cluster.leader(busy, 0).kill();
            awaitProgress();
            cluster.startStopped();
        }
        assertCopied();

        try (AutoCloseable writer = Sources.keepWriting(source, busy)) {
            Node cutOff = cluster.leader(busy, 0);
            cluster.nodes().stream()
                    .filter(other -> !Objects.equals(other, cutOff))
                    .forEach(other ->
                            cluster.network().holdBoth(cutOff.id(), other.id(), Channel.CLUSTER, Channel.LINK));
            await("another broker leads").until(() -> !Objects.equals(cluster.leader(busy, 0), cutOff));
            awaitProgress();
            cluster.network().heal();
            cluster.awaitInSync(busy, IN_SYNC_MAX);
        }
        assertCopied();

        for (List<Machine> cut :
                List.of(List.of(machines.get(cluster.leader(busy, 0).id() - 1)), machines)) {
            try (AutoCloseable writer = Sources.keepWriting(source, busy)) {
                awaitProgress();
                for (Machine machine : cut) {
                    machine.cutPower();
                }
                cluster.startStopped();
                awaitProgress();
            }
            assertCopied();
        }
        assertThat(mirror.events("log-contradicted,log-damaged,data-at-risk")).contains("\"events\":[]");
    }

    @Test
    void recordsThatRetentionDeletesDuringAnOutageAreReported() throws Exception {
        Sources.write(source, busy, 10, Map.of());
        mirror.awaitLevel(source, busy);
        for (Node node : cluster.nodes()) {
            node.terminate();
        }
        Sources.write(source, busy, 10, Map.of());
        Sources.write(source, busy, 10, Map.of());
        Sources.deleteRecords(source, new TopicPartition(busy, 0), 25);
        Sources.deleteRecords(source, new TopicPartition(busy, 1), 30);
        cluster.startStopped();

        assertCopied();
        assertThat(mirror.events("mirror-records-missed")).contains("offsets 10 to 19", "offsets 10 to 29");
    }

    @Test
    void aSourceThatIsAwayLetsThePartitionsWait() throws Exception {
        source.node(1).kill();
        try {
            mirror.awaitState(idle, MirrorViews.WAITING, "the source does not answer");
        } finally {
            source.startStopped();
        }
        Sources.write(source, busy, 10, Map.of());
        assertCopied();
    }

    @Test
    void anEmptiedDiskVotesAgain() throws Exception {
        Sources.deleteRecords(source, new TopicPartition(idle, 0), 5);
        assertCopied();
        Node emptied = cluster.leader(idle, 0);

        try (AutoCloseable writer = Sources.keepWriting(source, busy)) {
            emptied.kill();
            try (Stream<Path> files = Files.list(emptied.dataDir())) {
                files.forEach(Folders::delete);
            }
            emptied.start();
            cluster.awaitInSync(busy, IN_SYNC_MAX);
            cluster.awaitInSync(idle, IN_SYNC_MAX);
        }

        // Only with the vote of the new disk can the copy go on now.
        cluster.node(emptied.id() % 3 + 1).kill();
        Sources.write(source, idle, 1, Map.of());
        assertCopied();
    }

    @Test
    void replicasMoveToFiveBrokersAndBackToThreeWhileTheControllerDies() throws Exception {
        cluster.addBroker();
        cluster.addBroker();
        cluster.startStopped();
        await().untilAsserted(() -> assertThat(mirror.describe().fileFaults()).hasSize(2));
        mirror.writeFile("bootstrap.servers=" + source.bootstrap());
        try (AutoCloseable writer = Sources.keepWriting(source, busy)) {
            reassign(1, 2, 3, 4, 5);
            cluster.controller().kill();
            cluster.startStopped();
            awaitReplicas(1, 2, 3, 4, 5);

            reassign(3, 4, 5);
            awaitReplicas(3, 4, 5);
            CommandRun.of("cluster drain 3 --bootstrap " + cluster.bootstrap()).succeeded();
            cluster.node(3).kill();
            awaitProgress();
        }
        assertCopied();
    }

    @Test
    void aPromotionDuringAMoveLosesNothingAndTheMoveEnds() throws Exception {
        Node added = cluster.addBroker();
        added.start();
        Sources.write(source, busy, 10, Map.of());
        assertCopied();

        reassign(2, 3, added.id());
        await("the first step is done")
                .pollInterval(Duration.ofMillis(10))
                .until(() -> cluster.describe(idle).partitions().get(0).isr().stream()
                        .anyMatch(replica -> replica.id() == added.id()));
        mirror.promote();

        awaitReplicas(2, 3, added.id());
        cluster.node(2).kill();
        for (String topic : List.of(busy, idle)) {
            Sources.write(cluster, topic, 1, Map.of());
            assertThat(Copies.records(cluster, topic, "read_committed"))
                    .containsAll(Copies.records(source, topic, "read_committed"))
                    .hasSize(33);
        }
    }

    private void reassign(Integer... brokers) throws Exception {
        Map<TopicPartition, Optional<NewPartitionReassignment>> moves = new HashMap<>();
        for (String topic : List.of(busy, idle)) {
            IntStream.range(0, 3)
                    .forEach(partition -> moves.put(
                            new TopicPartition(topic, partition),
                            Optional.of(new NewPartitionReassignment(List.of(brokers)))));
        }
        cluster.admin().alterPartitionReassignments(moves).all().get();
    }

    private void awaitReplicas(Integer... brokers) {
        await().atMost(IN_SYNC_MAX).ignoreExceptions().untilAsserted(() -> {
            assertThat(cluster.admin()
                            .listPartitionReassignments()
                            .reassignments()
                            .get()
                            .keySet())
                    .noneMatch(moving -> List.of(busy, idle).contains(moving.topic()));
            for (String topic : List.of(busy, idle)) {
                assertThat(cluster.describe(topic).partitions())
                        .allSatisfy(partition -> assertThat(partition.isr())
                                .extracting(replica -> replica.id())
                                .containsExactlyInAnyOrder(brokers));
            }
        });
    }

    @Test
    void aTieredCopyIsReadFromTheStoreAlsoAfterItsPromotion() throws Exception {
        source.createTopic("tiered", 1, Map.of("segment.ms", "500"));
        TestMirror tiered = TestMirror.create(cluster, "tiered", source.bootstrap(), "tiered");
        TopicPartition partition = new TopicPartition("tiered", 0);
        Sources.write(source, "tiered", 100, Map.of());
        tiered.awaitLevel(source, "tiered");
        cluster.configureTopic("tiered", Map.of("remote.storage.enable", "true", "local.retention.ms", "500"));
        await("the first segment is in the store")
                .until(() -> cluster.offset(partition, OffsetSpec.latestTiered()) == 99);
        Sources.write(source, "tiered", 100, Map.of());
        Sources.deleteRecords(source, partition, 50);
        await("all but the last batch has left the disks")
                .during(Duration.ofSeconds(2))
                .until(() -> cluster.offset(partition, OffsetSpec.earliestLocal()) == 100);
        Copies.assertEqual(source, cluster, "tiered");

        tiered.promote();
        Sources.write(cluster, "tiered", 1, Map.of());
        cluster.awaitOnlyInStore("tiered");
        cluster.leader("tiered", 0).kill();
        assertThat(Copies.records(cluster, "tiered", "read_committed"))
                .containsAll(Copies.records(source, "tiered", "read_committed"))
                .hasSize(151);
    }

    /** The jump of the epochs between two eras must not pass for that of a forced recovery, whose past is left out. */
    @Test
    void anObjectThatIsLostBetweenTwoErasCostsOnlyItsOwnRecords() throws Exception {
        source.createTopic("eras", 1, Map.of("segment.ms", "500"));
        TopicPartition partition = new TopicPartition("eras", 0);
        TestMirror.create(cluster, "eras", source.bootstrap(), "eras").awaitLevel(source, "eras");
        cluster.configureTopic("eras", Map.of("remote.storage.enable", "true"));
        for (int end = 10; end <= 30; end += 10) {
            if (end == 30) {
                cluster.admin()
                        .alterPartitionReassignments(
                                Map.of(partition, Optional.of(new NewPartitionReassignment(List.of(1, 2)))))
                        .all()
                        .get();
                await().until(() ->
                        cluster.describe("eras").partitions().get(0).replicas().size() == 2);
            }
            Sources.write(source, "eras", 10, Map.of());
            long last = end - 1L;
            await().ignoreExceptions().until(() -> cluster.offset(partition, OffsetSpec.latestTiered()) == last);
        }
        try (Stream<Path> files = Files.walk(store)) {
            Files.delete(files.filter(file -> file.getFileName().toString().matches("0*10_0*20_.*\\.segment"))
                    .findFirst()
                    .orElseThrow());
        }

        CommandRun restore = CommandRun.of(
                "remote restore eras --as restored --store " + store + " --bootstrap " + cluster.bootstrap());

        assertThat(restore.out() + restore.err()).containsOnlyOnce("LOST");
        assertThat(cluster.clients().readAll("restored").get(0)).hasSize(20);
    }

    @Test
    void aRecoveryPromotesThePartitionsAndAbortsTheirTransactions() throws Exception {
        List<String> committed = Copies.records(source, idle, "read_committed");
        try (Producer<byte[], byte[]> open = Sources.transactionalProducer(source, "open")) {
            open.beginTransaction();
            Sources.send(open, idle, "open", 2);
            mirror.awaitLevel(source, idle);
            for (Node node : cluster.nodes()) {
                node.terminate();
            }
            open.commitTransaction();
        }
        for (Machine lost : machines.subList(1, 3)) {
            lost.close();
        }
        machines.subList(1, 3).clear();

        RecoverCommand.Ended recovery = RecoverCommand.recoverAlone(cluster, cluster.node(1));
        assertThat(recovery.said()).contains("it is promoted, so its mirror copies no more records into it");
        cluster.startStopped();

        mirror.awaitState(idle, MirrorViews.STOPPED, "`barnabas cluster recover` has promoted");
        Sources.write(cluster, idle, 1, Map.of());
        assertThat(Copies.records(cluster, idle, "read_committed"))
                .containsAll(committed)
                .hasSize(committed.size() + 3);
        mirror.promote();
        mirror.run("delete", "").succeeded();
    }
}
