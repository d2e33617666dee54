package barnabas.it.ecosystem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.Clients;
import barnabas.it.cluster.Cluster;
import barnabas.it.mirror.TestMirror;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * MirrorMaker 2 between Apache Kafka and Barnabas, while an application moves from one to the other and back. The test
 * takes the steps of {@code docs/operating/mirror-maker.md} with the page's configuration and commands.
 */
@Tag("ecosystem")
@Timeout(600)
class MirrorMakerIT {
    private static final String TOPIC = "orders";
    private static final String GROUP = "billing";
    private static final int PARTITIONS = 3;

    /** Records that the application writes in about a second. */
    private static final int SOME = 100;

    @RegisterExtension
    private static final Brokers brokers = new Brokers();

    @TempDir
    private Path folder;

    @Test
    void anApplicationMovesToBarnabasAndBackWithoutLosingARecord() throws Exception {
        Program.install("connect");
        try (Cluster kafka = Cluster.kafka(1, "-Xmx384m -XX:TieredStopAtLevel=1", MirrorMaker.ONE_BROKER)
                .start()) {
            kafka.createTopic(
                    TOPIC,
                    PARTITIONS,
                    Map.of(
                            "retention.ms",
                            "86400000",
                            "min.insync.replicas",
                            "1",
                            "unclean.leader.election.enable",
                            "true",
                            "message.timestamp.type",
                            "LogAppendTime"));
            try (Application application = new Application(TOPIC, PARTITIONS, GROUP, kafka.clients())) {
                moveThereAndBack(application, kafka);
                assertNothingIsLost(application, kafka, brokers.cluster());
            }
        }
    }

    @Test
    @Tag("system")
    void anApplicationReturnsAfterAMirrorWithoutLosingARecord() throws Exception {
        Program.install("connect");
        try (Cluster kafka = Cluster.kafka(1, MirrorMaker.ONE_BROKER).start();
                Cluster barnabas = Cluster.barnabas().start()) {
            kafka.createTopic(TOPIC, PARTITIONS, Map.of());
            TestMirror mirror = TestMirror.create(barnabas, "old", kafka.bootstrap(), TOPIC);
            try (Application application = new Application(TOPIC, PARTITIONS, GROUP, kafka.clients())) {
                awaitProgress(application);
                application.close();
                mirror.run("promote", "").succeeded();
                int first = application.written();
                try (Program mirrorMaker =
                        startMirrorMaker(MirrorMaker.config(kafka, barnabas) + MirrorMaker.backAfterAMirror())) {
                    await().atMost(MirrorMaker.COPIED_MAX)
                            .untilAsserted(() -> assertThat(mirrorMaker.lines())
                                    .filteredOn(line -> line.contains("Resetting offset for partition " + TOPIC))
                                    .hasSizeGreaterThanOrEqualTo(PARTITIONS));
                    application.startWriting(barnabas.clients());
                    application.startReading(barnabas.clients());
                    awaitOffsets(mirrorMaker, kafka.clients(), first / PARTITIONS + 1);
                    moveConsumer(application, kafka.clients());
                    moveProducer(application, barnabas, kafka);
                    application.stopWriting();
                    await().until(() -> application.hasRead(application.written() - 1));
                }
                assertNothingIsLost(application, kafka);
            }
        }
    }

    private void moveThereAndBack(Application application, Cluster kafka) throws Exception {
        String config = MirrorMaker.config(kafka, brokers.cluster());
        try (Program mirrorMaker = startMirrorMaker(config)) {
            awaitOffsets(mirrorMaker, brokers.clients(), 0);
            assertThat(retention()).isEqualTo("86400000");
            moveConsumer(application, brokers.clients());
        }
        try (Program mirrorMaker = startMirrorMaker(config + MirrorMaker.reversedOffsets())) {
            awaitProgress(application);
            int first = moveProducer(application, kafka, brokers.cluster());
            try (Brokers.Outage outage = brokers.killLeader(TOPIC)) {
                awaitProgress(application);
            }
            awaitOffsets(mirrorMaker, kafka.clients(), first / PARTITIONS);
            moveConsumer(application, kafka.clients());
            assertThat(application.read().get(2)).allMatch(number -> number >= first);
            moveProducer(application, brokers.cluster(), kafka);
            application.stopWriting();
            await().until(() -> application.hasRead(application.written() - 1));
            new MirrorMaker(folder).awaitCopied(kafka, brokers.cluster());
        }
    }

    private Program startMirrorMaker(String config) throws Exception {
        return new MirrorMaker(folder).start(ConnectWorker.SMALL_JVM, config);
    }

    /** Waits until the group has larger offsets than this one in all partitions. */
    private static void awaitOffsets(Program mirrorMaker, Clients clients, long offset) {
        try (Admin admin = clients.admin()) {
            await().atMost(MirrorMaker.COPIED_MAX)
                    .untilAsserted(() -> assertThat(admin.listConsumerGroupOffsets(GROUP)
                                    .partitionsToOffsetAndMetadata()
                                    .get()
                                    .values())
                            .as(mirrorMaker::output)
                            .hasSize(PARTITIONS)
                            .allMatch(committed -> committed.offset() > offset));
        }
    }

    private static String retention() throws Exception {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, TOPIC);
        return brokers.cluster()
                .admin()
                .describeConfigs(List.of(topic))
                .values()
                .get(topic)
                .get()
                .get("retention.ms")
                .value();
    }

    private static void moveConsumer(Application application, Clients to) {
        application.longestReadPause();
        application.stopReading();
        application.startReading(to);
        awaitProgress(application);
        List<Integer> read = application.read().stream().flatMap(List::stream).toList();
        System.out.printf(
                "The group paused for %s. Until now, it has read %d records again.%n",
                application.longestReadPause(), read.size() - Set.copyOf(read).size());
    }

    /** Returns the first number that the application writes to the other cluster. */
    private int moveProducer(Application application, Cluster from, Cluster to) throws Exception {
        application.longestWritePause();
        application.stopWriting();
        int first = application.written();
        new MirrorMaker(folder).awaitCopied(from, to);
        application.startWriting(to.clients());
        awaitProgress(application);
        System.out.printf("The producer paused for %s.%n", application.longestWritePause());
        return first;
    }

    private static void awaitProgress(Application application) {
        int goal = application.written() + SOME;
        await().until(() -> application.hasRead(goal));
    }

    /** The clusters have each record once and in order. The group may only have read records again after it moved. */
    private static void assertNothingIsLost(Application application, Cluster... clusters) {
        Map<Integer, List<Integer>> all =
                byPartition(IntStream.range(0, application.written()).boxed());
        for (Cluster cluster : clusters) {
            assertThat(byPartition(numbers(cluster.clients()))).isEqualTo(all);
        }
        List<List<Integer>> read = application.read();
        assertThat(byPartition(read.stream().flatMap(List::stream).distinct())).isEqualTo(all);
        assertThat(read).allSatisfy(numbers -> assertThat(numbers).doesNotHaveDuplicates());
    }

    private static Stream<Integer> numbers(Clients clients) {
        return clients.readAll(TOPIC, Map.of("isolation.level", "read_committed")).values().stream()
                .flatMap(List::stream)
                .map(Application::number);
    }

    private static Map<Integer, List<Integer>> byPartition(Stream<Integer> numbers) {
        return numbers.collect(Collectors.groupingBy(number -> number % PARTITIONS));
    }
}
