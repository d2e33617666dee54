package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import barnabas.testkit.network.Channel;
import barnabas.testkit.process.Folders;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.RetriableException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Failures other than a crash. The brokers log a clear message, lose nothing, and recover without help. */
@Tag("cluster")
class BadCasesIT {
    private static final String TOPIC = "bad";
    private static final Duration SERVES_MAX = Duration.ofSeconds(60);

    private static final Duration AFTER_HEAL_MAX = Duration.ofSeconds(10);

    private Cluster cluster;
    private Workload workload;

    private void serve(Cluster of) throws Exception {
        cluster = of;
        cluster.start();
        cluster.createTopic(TOPIC, 3, Map.of());
        workload = new Workload(cluster, TOPIC, 3)
                .write("default", Workload.DEFAULTS, 100)
                .read("live");
        awaitAcks();
    }

    @AfterEach
    void close() {
        if (workload != null) {
            workload.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    private void awaitAcks() {
        long now = System.nanoTime();
        await("every partition accepts writes")
                .atMost(SERVES_MAX)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> workload.allAckedSince(now));
    }

    private void assertClean() throws Exception {
        Run.Report report = new Run(cluster, workload).report();
        System.out.println(report);
        assertThat(report.clean()).as(report.toString()).isTrue();
    }

    private static BrokerProcess broker(Node node) {
        return ((BarnabasNode) node).broker();
    }

    @Test
    @Tag("system")
    void twoOfThreeBrokersStartWithoutTheFirstSeed() throws Exception {
        serve(Cluster.barnabas());
        for (Node node : cluster.nodes()) {
            node.kill();
        }
        for (int id : new int[] {2, 3}) {
            cluster.node(id).launch();
        }
        for (int id : new int[] {2, 3}) {
            cluster.node(id).awaitStarted();
        }
        awaitAcks();
        new Clients(cluster.node(2).bootstrap()).createTopic("early", 1, 2, Map.of());
        send("early", 1);
        cluster.node(1).start();
        await("all brokers are known")
                .atMost(SERVES_MAX)
                .ignoreExceptions()
                .until(() -> cluster.admin()
                                .describeCluster()
                                .nodes()
                                .get(5, TimeUnit.SECONDS)
                                .size()
                        == 3);
        cluster.createTopic("late", 3, Map.of());
        send("late", 1);
        cluster.awaitInSync(TOPIC, SERVES_MAX);
        assertClean();
    }

    /** Rule M2: all voters together create the cluster, once. */
    @Test
    void twoOfThreeEmptyBrokersLogTheMissingVoter() throws Exception {
        cluster = Cluster.barnabas();
        for (int id : new int[] {2, 3}) {
            cluster.node(id).launch();
        }
        await("the brokers log the missing voter")
                .atMost(SERVES_MAX)
                .untilAsserted(
                        () -> assertThat(cluster.node(2).log() + cluster.node(3).log())
                                .contains("this broker waits for its cluster: voters [1] of [1, 2, 3] are missing"));
        cluster.node(1).start();
        cluster.node(2).awaitStarted();
        cluster.node(3).awaitStarted();
        cluster.createTopic("late", 3, Map.of());
        send("late", 1);
    }

    private void send(String topic, int values) throws Exception {
        try (Producer<byte[], byte[]> producer = cluster.clients().producer(Workload.DEFAULTS)) {
            for (int i = 0; i < values; i++) {
                producer.send(new ProducerRecord<>(topic, new byte[100])).get(60, TimeUnit.SECONDS);
            }
        }
    }

    @Test
    @Tag("system")
    void aBrokerRecoversFromAPauseOfThirtySeconds() throws Exception {
        serve(Cluster.barnabas());
        Node node = cluster.leader(TOPIC, 0);
        node.pause();
        Thread.sleep(30_000);
        node.resume();
        cluster.awaitInSync(TOPIC, AFTER_HEAL_MAX);
        awaitAcks();
        assertClean();
    }

    @Test
    @Tag("system")
    void aBrokerRecoversFromALongNetworkPartition() throws Exception {
        serve(Cluster.proxied());
        new Faults(cluster, TOPIC).isolate(cluster.leader(TOPIC, 0), Channel.CLUSTER, Channel.LINK);
        Thread.sleep(90_000);
        cluster.network().heal();
        cluster.awaitInSync(TOPIC, AFTER_HEAL_MAX);
        awaitAcks();
        assertClean();
    }

    @Test
    void withoutAMajorityReadsContinueAndWritesWait() throws Exception {
        serve(Cluster.barnabas());
        Node survivor = cluster.node(3);
        cluster.node(1).kill();
        awaitAcks();
        // Only the partitions that the survivor leads can be read. The others are without a leader.
        int[] led = cluster.describe(TOPIC).partitions().stream()
                .filter(info -> info.leader().id() == survivor.id())
                .mapToInt(TopicPartitionInfo::partition)
                .toArray();
        assertThat(led).as("led by the survivor").isNotEmpty();
        cluster.node(2).kill();
        long[] committed = {known(0), known(1), known(2)};
        try (Reader reader = new Reader(
                "survivor",
                cluster.clients(),
                workload.history(),
                TOPIC,
                3,
                consumer -> isAt(consumer, led, committed))) {
            assertThat(reader.join(SERVES_MAX))
                    .as("all committed records are read")
                    .isTrue();
        }
        try (Producer<byte[], byte[]> impatient = new Clients(survivor.bootstrap())
                .producer(Map.of("acks", "all", "request.timeout.ms", 1000, "delivery.timeout.ms", 5000))) {
            assertThatThrownBy(() -> impatient
                            .send(new ProducerRecord<>(TOPIC, 0, null, new byte[1]))
                            .get(30, TimeUnit.SECONDS))
                    .cause()
                    .isInstanceOf(RetriableException.class);
        }
        cluster.node(1).launch();
        cluster.node(2).start();
        cluster.node(1).awaitStarted();
        awaitAcks();
    }

    private long known(int partition) {
        return workload.history().known(partition);
    }

    private static boolean isAt(Consumer<byte[], byte[]> consumer, int[] partitions, long[] ends) {
        return Arrays.stream(partitions)
                .allMatch(partition -> consumer.position(new TopicPartition(TOPIC, partition)) >= ends[partition]);
    }

    @Test
    void aBrokerWithAWipedDiskGetsItsReplicasAgain() throws Exception {
        serve(Cluster.barnabas());
        Node node = cluster.leader(TOPIC, 0);
        node.kill();
        Folders.delete(node.dataDir());
        for (int partition = 0; partition < 3; partition++) {
            // Adding the new replica and removing the old one takes one batch each.
            workload.history().controlsBesides(partition, 2);
        }
        node.start();
        cluster.awaitInSync(TOPIC, SERVES_MAX);
        awaitAcks();
        assertClean();
    }

    /** Rule L8: the damage is in flushed data, so it is not a torn tail. */
    @Test
    void aDamagedSegmentIsCopiedFromTheLeader() throws Exception {
        serve(Cluster.barnabas());
        Node node = cluster.leader(TOPIC, 0);
        assertThat(node.terminate()).isZero();
        Path segment = lastSegment(node);
        flipTheByteAt(Files.size(segment) - 10, segment);
        node.start();
        // Only the replica knows when it has flushed its copy. The list of in-sync replicas is another broker's view.
        broker(node)
                .awaitLog(
                        "partition=bad-0 is offline because its log is damaged",
                        "partition=bad-0 has caught up with its leader, and its vote counts again");
        cluster.awaitInSync(TOPIC, SERVES_MAX);
        awaitAcks();
        assertClean();
    }

    private static Path lastSegment(Node node) throws Exception {
        try (Stream<Path> files = Files.list(node.partitionFolder(TOPIC, 0))) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    private static void flipTheByteAt(long position, Path file) throws Exception {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(position);
            int was = bytes.read();
            bytes.seek(position);
            bytes.write(was ^ 0x10);
        }
    }

    /** Rules L8, M1: without state.log, the votes of the broker's replicas are unknown. */
    @Test
    void aBrokerWithoutItsStateLogRejoinsItsGroups() throws Exception {
        serve(Cluster.barnabas());
        Node node = cluster.leader(TOPIC, 0);
        node.kill();
        Files.delete(node.dataDir().resolve("state.log"));
        for (int partition = 0; partition < 3; partition++) {
            workload.history().controlsBesides(partition, 2);
        }
        node.start();
        broker(node).awaitLog("had a damaged state.log (it is missing)");
        cluster.awaitInSync(TOPIC, SERVES_MAX);
        awaitAcks();
        assertClean();
    }

    @Test
    @Tag("system")
    void brokersWithWrongSettingsDoNotDisturbTheCluster() throws Exception {
        serve(Cluster.barnabas());
        aSecondBrokerWithTheSameIdIsRefused();
        aBrokerOfAnotherClusterIsRefused();
        theVotersSettingIsIgnoredAfterTheClusterWasCreated();
        assertClean();
    }

    private void aSecondBrokerWithTheSameIdIsRefused() throws Exception {
        List<Integer> logged =
                cluster.nodes().stream().map(node -> node.log().length()).toList();
        try (BrokerProcess twin = intruder(3)) {
            BrokerProcess.Ended ended = twin.startInVain();
            assertThat(ended.exitCode()).isNotZero();
            assertThat(ended.err()).contains("broker-id 3 is already used by the broker at ");
            for (Node node : cluster.nodes()) {
                assertThat(node.log().substring(logged.get(node.id() - 1))).doesNotContain("link broker-id=");
                assertThat(node.dataDir().resolve("peers")).content().doesNotContain(":" + twin.replicationPort());
            }

            twin.with("broker-id = 5").start();
        }
        awaitAcks();
    }

    /** An additional broker with the seeds of this cluster. */
    private BrokerProcess intruder(int id) {
        BrokerProcess intruder = BrokerProcess.create();
        return intruder.with("broker-id = " + id)
                .with("cluster.seeds = [\"127.0.0.1:" + broker(cluster.node(1)).managementPort() + "\"]")
                .with("cluster.voters = [1, 2, 3]");
    }

    private void aBrokerOfAnotherClusterIsRefused() throws Exception {
        try (BrokerProcess stranger = BrokerProcess.create()) {
            stranger.with("broker-id = 4").start();
            stranger.kill();
            stranger.with(
                    "cluster.seeds = [\"127.0.0.1:" + broker(cluster.node(1)).managementPort() + "\"]");
            BrokerProcess.Ended ended = stranger.startInVain();
            assertThat(ended.exitCode()).isNotZero();
            assertThat(ended.err()).contains("the data belongs to cluster ");
        }
        awaitAcks();
    }

    private void theVotersSettingIsIgnoredAfterTheClusterWasCreated() throws Exception {
        Node node = cluster.node(3);
        node.kill();
        broker(node).with("cluster.voters = [2, 3, 4]");
        node.start();
        cluster.awaitInSync(TOPIC, SERVES_MAX);
        broker(node).awaitLog("voters");
        awaitAcks();
    }

    @Test
    void aFullDiskDoesNotAffectOtherBrokers() throws Exception {
        cluster = Cluster.barnabas();
        Path data = Files.createDirectory(cluster.node(2).dataDir());
        Assumptions.assumeTrue(
                succeeds("mount", "-t", "tmpfs", "-o", "size=24m", "tmpfs", data.toString()),
                "this test needs the permission to mount a file system");
        try {
            serve(cluster);
            Path ballast = data.resolve("ballast");
            Files.write(ballast, new byte[(int) Files.getFileStore(data).getUsableSpace() - 200_000]);
            await("the broker with the full disk falls behind")
                    .atMost(SERVES_MAX)
                    .ignoreExceptions()
                    .until(() -> cluster.describe(TOPIC).partitions().stream()
                            .anyMatch(partition -> partition.isr().stream().noneMatch(node -> node.id() == 2)));
            awaitAcks();
            Files.delete(ballast);
            cluster.awaitInSync(TOPIC, SERVES_MAX);
            awaitAcks();
            assertClean();
        } finally {
            cluster.node(2).kill();
            succeeds("umount", data.toString());
        }
    }

    @Test
    @Tag("system")
    void clocksCanDifferByAnHour() throws Exception {
        cluster = Cluster.barnabas();
        broker(cluster.node(2)).through(FakeClock.off("+1h"));
        broker(cluster.node(3)).through(FakeClock.off("-1h"));
        serve(cluster);
        Node leader = cluster.leader(TOPIC, 0);
        leader.kill();
        awaitAcks();
        leader.start();
        assertClean();
    }

    private static boolean succeeds(String... command) throws Exception {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        boolean ended = process.waitFor(10, TimeUnit.SECONDS);
        process.destroyForcibly();
        return ended && process.exitValue() == 0;
    }
}
