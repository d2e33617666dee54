package barnabas.bench.mirror;

import static org.awaitility.Awaitility.await;

import barnabas.bench.load.Child;
import barnabas.bench.machine.ProcessUse;
import barnabas.it.BrokerProcess;
import barnabas.it.cluster.Cluster;
import barnabas.it.cluster.Node;
import barnabas.it.ecosystem.MirrorMaker;
import barnabas.it.ecosystem.Program;
import barnabas.it.mirror.TestMirror;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** Three new brokers, and something that copies the topic {@link #TOPIC} of an Apache Kafka to them. */
final class Copy implements AutoCloseable {
    /** The name that the manual's page on MirrorMaker uses. */
    static final String TOPIC = "orders";

    static final Duration WAIT_MAX = Duration.ofMinutes(10);

    /** The heap and the collector of {@code connect-mirror-maker.sh}. */
    private static final List<String> MIRROR_MAKER_JVM = List.of("-Xms256m", "-Xmx2g", "-XX:+UseG1GC");

    enum Copier {
        MIRROR,
        MIRROR_MAKER_WITH_DEFAULTS,
        /** Without the manual's way back, which would only cost time here. */
        MIRROR_MAKER_AS_IN_THE_MANUAL
    }

    private final Cluster source;
    private final Cluster brokers = Cluster.barnabas(3, "-Xms512m -Xmx512m", List.of());
    private final MirrorMaker mirrorMaker;
    private final List<Program> programs = new ArrayList<>();

    Copy(Cluster source, Path folder) throws IOException {
        this.source = source;
        this.mirrorMaker = new MirrorMaker(folder);
        brokers.start();
    }

    Cluster brokers() {
        return brokers;
    }

    /** Returns when the first record has arrived, so that MirrorMaker's start does not count. */
    void begin(Copier copier) throws Exception {
        switch (copier) {
            case MIRROR -> TestMirror.create(brokers, "old", source.bootstrap(), TOPIC);
            case MIRROR_MAKER_WITH_DEFAULTS -> startMirrorMaker(leastConfig(source.bootstrap(), brokers.bootstrap()));
            case MIRROR_MAKER_AS_IN_THE_MANUAL ->
                startMirrorMaker(MirrorMaker.config(source, brokers) + "barnabas->kafka.enabled = false\n");
        }
        awaitOffsets(1);
    }

    /** All that MirrorMaker needs besides its defaults. The source has only one broker for internal topics. */
    private static String leastConfig(String kafka, String barnabas) {
        return """
            clusters = kafka, barnabas
            kafka.bootstrap.servers = %s
            barnabas.bootstrap.servers = %s
            kafka->barnabas.enabled = true
            topics = orders
            replication.policy.class = org.apache.kafka.connect.mirror.IdentityReplicationPolicy
            replication.factor = -1
            offset-syncs.topic.replication.factor = -1
            heartbeats.topic.replication.factor = -1
            offset.storage.replication.factor = -1
            config.storage.replication.factor = -1
            status.storage.replication.factor = -1
            """.formatted(kafka, barnabas);
    }

    private void startMirrorMaker(String config) throws Exception {
        programs.add(mirrorMaker.start(MIRROR_MAKER_JVM, config));
    }

    /** The sum of the ends of all partitions here. */
    long offsets() throws Exception {
        Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
        brokers.describe(TOPIC)
                .partitions()
                .forEach(partition -> ends.put(new TopicPartition(TOPIC, partition.partition()), OffsetSpec.latest()));
        return brokers.admin().listOffsets(ends).all().get().values().stream()
                .mapToLong(ListOffsetsResult.ListOffsetsResultInfo::offset)
                .sum();
    }

    void awaitOffsets(long offsets) {
        await().atMost(WAIT_MAX)
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptions()
                .until(() -> offsets() >= offsets);
    }

    /** Does what the manual demands between the stop of a producer and its start here. */
    void prepareMove() throws Exception {
        if (!programs.isEmpty()) {
            mirrorMaker.awaitCopied(source, brokers);
            return;
        }
        Child.run(
                WAIT_MAX,
                List.of(
                        BrokerProcess.DISTRIBUTION.resolve("bin/barnabas").toString(),
                        "mirror",
                        "promote",
                        "old",
                        "--management",
                        brokers.broker(1).management().getAuthority()));
    }

    /** The processor time of the brokers and of MirrorMaker until now. */
    double cpuSeconds() {
        return ProcessUse.cpuSeconds(Stream.concat(
                        brokers.nodes().stream().map(Node::pid),
                        programs.stream().map(Program::pid))
                .toList());
    }

    @Override
    public void close() throws InterruptedException {
        for (Program program : programs) {
            program.close();
        }
        brokers.close();
    }
}
