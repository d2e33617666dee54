package barnabas.bench.mirror;

import static barnabas.bench.mirror.Copy.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import barnabas.bench.mirror.Copy.Copier;
import barnabas.it.cluster.Cluster;
import barnabas.it.cluster.Node;
import barnabas.it.ecosystem.Application;
import barnabas.it.ecosystem.MirrorMaker;
import barnabas.it.mirror.TestMirror;
import barnabas.testkit.process.Folders;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Compares a mirror with MirrorMaker 2. docs/internals/benchmarks.md describes the turns. */
@Tag("bench")
@Timeout(3600)
class MirrorCostIT {
    private static final int TURNS = Integer.getInteger("mirror.turns", 3);
    private static final int RECORD_BYTES = 1024;
    private static final int BACKLOG_RECORDS = 2_000_000;
    private static final int PARTITIONS = 12;
    private static final int MANY_PARTITIONS = 1000;
    private static final int RECORDS_PER_SECOND = 5000;
    private static final Duration WARM_UP = Duration.ofSeconds(40);
    private static final Duration MEASURED = Duration.ofSeconds(20);

    @TempDir
    private Path folder;

    private interface Turn {
        double measure(Cluster source, Copy copy, Copier copier) throws Exception;
    }

    private static Cluster kafka(int partitions) throws Exception {
        Cluster kafka =
                Cluster.kafka(1, "-Xms1g -Xmx1g", MirrorMaker.ONE_BROKER).start();
        kafka.createTopic(TOPIC, partitions, Map.of());
        return kafka;
    }

    /** Gives each copier its turns, each with a new source and new brokers. */
    private Figures takeTurns(String row, int partitions, List<Copier> copiers, Turn turn) throws Exception {
        Figures figures = new Figures(row);
        for (int round = 0; round < TURNS; round++) {
            for (Copier copier : copiers) {
                try (Cluster source = kafka(partitions);
                        Copy copy = new Copy(source, folder)) {
                    figures.add(copier, turn.measure(source, copy, copier));
                }
            }
        }
        return figures;
    }

    @Test
    void catchUp() throws Exception {
        Figures seconds = new Figures("mirror-catch-up, seconds per GB");
        Figures cpu = new Figures("mirror-cpu, seconds per GB");
        try (Cluster source = kafka(PARTITIONS)) {
            writeBacklog(source, BACKLOG_RECORDS);
            for (int round = 0; round < TURNS; round++) {
                for (Copier copier : Copier.values()) {
                    try (Copy copy = new Copy(source, folder)) {
                        copy.begin(copier);
                        double gigabytes = (BACKLOG_RECORDS - copy.offsets()) * RECORD_BYTES / 1e9;
                        double cpuBefore = copy.cpuSeconds();
                        long begun = System.nanoTime();
                        copy.awaitOffsets(BACKLOG_RECORDS);
                        seconds.add(copier, (System.nanoTime() - begun) / 1e9 / gigabytes);
                        cpu.add(copier, (copy.cpuSeconds() - cpuBefore) / gigabytes);
                        try (Arrivals arrivals = new Arrivals(copy.brokers(), BACKLOG_RECORDS)) {
                            arrivals.awaitAll();
                        }
                    }
                }
            }
        }
        assertAll(
                () -> assertThat(seconds.ratioToTheBetterMirrorMaker()).isLessThanOrEqualTo(1 / 1.5),
                () -> assertThat(cpu.ratioToTheBetterMirrorMaker()).isLessThanOrEqualTo(0.6));
    }

    private static void writeBacklog(Cluster source, int records) {
        try (Producer<byte[], byte[]> producer = source.clients().producer(Map.of("compression.type", "lz4"))) {
            for (int number = 0; number < records; number++) {
                producer.send(new ProducerRecord<>(TOPIC, Arrivals.value(number, RECORD_BYTES)));
            }
        }
    }

    @Test
    void delay() throws Exception {
        Figures p99 = takeTurns("mirror-delay, p99 in ms", PARTITIONS, List.of(Copier.values()), MirrorCostIT::delay);
        assertThat(p99.ratioToTheBetterMirrorMaker()).isLessThanOrEqualTo(1);
    }

    private static double delay(Cluster source, Copy copy, Copier copier) throws Exception {
        writeBacklog(source, 1);
        copy.begin(copier);
        int firstMeasured = RECORDS_PER_SECOND * (int) WARM_UP.toSeconds();
        int records = firstMeasured + RECORDS_PER_SECOND * (int) MEASURED.toSeconds();
        AtomicLongArray acknowledged = new AtomicLongArray(records);
        try (Arrivals arrivals = new Arrivals(copy.brokers(), records)) {
            try (Producer<byte[], byte[]> producer = source.clients().producer(Map.of())) {
                long begun = System.nanoTime();
                for (int next = 1; next < records; next++) {
                    int number = next;
                    LockSupport.parkNanos(begun + number * 1_000_000_000L / RECORDS_PER_SECOND - System.nanoTime());
                    producer.send(
                            new ProducerRecord<>(TOPIC, Arrivals.value(number, RECORD_BYTES)),
                            (stored, failure) -> acknowledged.set(number, System.nanoTime()));
                }
            }
            arrivals.awaitAll();
            long[] delays = IntStream.range(firstMeasured, records)
                    .mapToLong(number -> arrivals.nanoTime(number) - acknowledged.get(number))
                    .sorted()
                    .toArray();
            return delays[delays.length / 100 * 99] / 1e6;
        }
    }

    /** With its defaults, MirrorMaker copies no offsets, and may copy a record twice. */
    @Test
    void move() throws Exception {
        Figures pause = takeTurns(
                "mirror-move, the producer's pause in seconds",
                3,
                List.of(Copier.MIRROR, Copier.MIRROR_MAKER_AS_IN_THE_MANUAL),
                MirrorCostIT::move);
        assertThat(pause.ratioToTheBetterMirrorMaker()).isLessThanOrEqualTo(0.6);
    }

    private static double move(Cluster source, Copy copy, Copier copier) throws Exception {
        try (Application application = new Application(TOPIC, 3, "billing", source.clients())) {
            copy.begin(copier);
            copy.awaitOffsets(application.written() + 1500);
            application.longestWritePause();
            application.close();
            copy.prepareMove();
            application.startWriting(copy.brokers().clients());
            application.startReading(copy.brokers().clients());
            int goal = application.written() + 100;
            await().until(() -> application.hasRead(goal));
            List<Integer> read =
                    application.read().stream().flatMap(List::stream).toList();
            assertThat(read).containsAll(IntStream.range(0, goal).boxed().toList());
            if (copier == Copier.MIRROR) {
                assertThat(read).doesNotHaveDuplicates();
            }
            return application.longestWritePause().toMillis() / 1e3;
        }
    }

    @Test
    void idle() throws Exception {
        Figures cpu = takeTurns(
                "mirror-idle, percent of a processor above idle brokers",
                MANY_PARTITIONS,
                List.of(Copier.values()),
                MirrorCostIT::idle);
        assertThat(cpu.ratioToTheBetterMirrorMaker()).isLessThanOrEqualTo(1);
    }

    private static double idle(Cluster source, Copy copy, Copier copier) throws Exception {
        copy.brokers().createTopic("ordinary", MANY_PARTITIONS, Map.of());
        double withoutCopier = idlePercent(copy);
        copy.brokers().admin().deleteTopics(List.of("ordinary")).all().get();
        copyManyPartitions(source, copy, copier);
        return idlePercent(copy) - withoutCopier;
    }

    private static void copyManyPartitions(Cluster source, Copy copy, Copier copier) throws Exception {
        source.clients().fill(TOPIC, MANY_PARTITIONS, 1);
        copy.begin(copier);
        copy.awaitOffsets(MANY_PARTITIONS);
    }

    private static double idlePercent(Copy copy) throws InterruptedException {
        Thread.sleep(WARM_UP.toMillis());
        double before = copy.cpuSeconds();
        Thread.sleep(MEASURED.toMillis());
        return 100 * (copy.cpuSeconds() - before) / MEASURED.toSeconds();
    }

    @Test
    void theCopyGoesOnSoonAfterALeaderIsKilled() throws Exception {
        Figures pause = takeTurns("the copy's pause in seconds", 3, List.of(Copier.MIRROR), (source, copy, copier) -> {
            try (Application application = new Application(TOPIC, 3, "billing", source.clients())) {
                copy.begin(copier);
                copy.awaitOffsets(1500);
                return secondsUntilNewRecords(source, copy.brokers());
            }
        });
        assertThat(pause.median(Copier.MIRROR)).isLessThanOrEqualTo(2);
    }

    private static double secondsUntilNewRecords(Cluster source, Cluster brokers) throws Exception {
        TopicPartition partition = new TopicPartition(TOPIC, 0);
        Node leader = brokers.leader(TOPIC, 0);
        try (Consumer<byte[], byte[]> consumer = brokers.clients().consumer(Map.of())) {
            consumer.assign(List.of(partition));
            await().pollInSameThread()
                    .until(() -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
            long begun = System.nanoTime();
            leader.kill();
            long end = source.offset(partition, OffsetSpec.latest());
            while (consumer.position(partition) <= end) {
                consumer.poll(Duration.ofMillis(10));
            }
            return (System.nanoTime() - begun) / 1e9;
        }
    }

    @Test
    void anEmptiedDiskVotesAgainSoon() throws Exception {
        Figures seconds = takeTurns(
                "an emptied disk in seconds", MANY_PARTITIONS, List.of(Copier.MIRROR), (source, copy, copier) -> {
                    copyManyPartitions(source, copy, copier);
                    Node emptied = copy.brokers().node(3);
                    emptied.kill();
                    Folders.delete(emptied.dataDir());
                    await().ignoreExceptions()
                            .until(() -> copy.brokers().describe(TOPIC).partitions().stream()
                                    .allMatch(partition -> partition.isr().size() == 2));
                    long begun = System.nanoTime();
                    emptied.start();
                    copy.brokers().awaitInSync(TOPIC, Copy.WAIT_MAX);
                    return (System.nanoTime() - begun) / 1e9;
                });
        assertThat(seconds.median(Copier.MIRROR)).isLessThanOrEqualTo(60);
    }

    @Test
    void aForcedPromotionOfManyPartitionsIsQuick() throws Exception {
        Figures seconds = takeTurns(
                "a forced promotion in seconds", MANY_PARTITIONS, List.of(Copier.MIRROR), (source, copy, copier) -> {
                    copyManyPartitions(source, copy, copier);
                    long begun = System.nanoTime();
                    new TestMirror(copy.brokers(), "old").promote();
                    return (System.nanoTime() - begun) / 1e9;
                });
        assertThat(seconds.median(Copier.MIRROR)).isLessThanOrEqualTo(10);
    }
}
