package barnabas.it.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.Clients;
import barnabas.it.LiveFiles;
import barnabas.it.disk.FlushLogView;
import barnabas.testkit.network.Channel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules B1 to B6: acknowledged records survive a power cut through the flush log, and truncated ones stay away. */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PowerCutIT {
    private static final String TRUNCATED = "truncated";
    private static final String UNCOMMITTED = "<uncommitted>";
    private static final int BLOCK_BYTES = 4096;
    private static final Duration IN_SYNC_MAX = Duration.ofSeconds(90);

    private final MachineCluster machines = new MachineCluster();
    private Cluster cluster;

    @BeforeAll
    void start() throws IOException {
        cluster = machines.start();
    }

    @AfterAll
    void close() throws IOException {
        machines.close();
    }

    @Test
    void nothingAcknowledgedIsLostWhenThePowerOfAllBrokersIsCutUnderLoad() throws Exception {
        crashUnderLoad("all", cluster.nodes(), machines::cutPower);
    }

    @Test
    @Tag("system")
    void aBrokerWhosePowerIsCutUnderLoadContinuesWithItsOwnLogs() throws Exception {
        crashUnderLoad("one", List.of(cluster.controller()), machines::cutPower);
    }

    /** Rule V7: the page cache survives, so what the replay restores was in the write cache. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    @Tag("system")
    void brokersThatAreKilledUnderLoadRestoreTheirWriteCaches(int brokers) throws Exception {
        crashUnderLoad("killed" + brokers, cluster.nodes().subList(0, brokers), machines::kill);
    }

    private void crashUnderLoad(String topic, List<? extends Node> nodes, ThrowingConsumer<List<? extends Node>> crash)
            throws Exception {
        try (Workload workload = machines.keepBusy(topic)) {
            crash.accept(nodes);
            machines.restart(nodes);

            machines.assertNothingIsLost(workload);
            for (Node node : nodes) {
                cluster.flushLog(node).assertHasRestoredBytes();
                assertNoDamage(node);
            }
        }
    }

    /** A replica that is damaged or in doubt copies the leader's log, which would hide what the replay did wrong. */
    private void assertNoDamage(Node node) throws Exception {
        assertThat(cluster.flushLog(node).events("flush-log-damaged,log-damaged,log-replaced,data-at-risk"))
                .isEmpty();
        assertThat(node.log()).doesNotContain("its vote counts again");
    }

    /** Rule B5: the flush log still has the truncated records, but their token is void. */
    @Test
    void aReplayDoesNotBringBackWhatACutOffLeaderHasTruncated() throws Exception {
        cluster.createTopic(TRUNCATED, 1, Map.of());
        List<String> acknowledged = new ArrayList<>();
        Node old = leaderWithUncommittedEnd(acknowledged);
        FlushLogView flushLog = cluster.flushLog(old);
        Node next = await("another broker is the leader")
                .until(() -> cluster.leader(TRUNCATED, 0), now -> !Objects.equals(now, old));
        try (Producer<byte[], byte[]> producer = new Clients(next.bootstrap()).producer(Workload.DEFAULTS)) {
            // Without a committed record at its offset, the old leader could be elected again and commit its end.
            send(producer, acknowledged);
            cluster.network().heal();
            flushLog.awaitEvent("log-cut");
            cluster.awaitInSync(TRUNCATED, IN_SYNC_MAX);
            sendUntilInFlushLog(producer, flushLog, acknowledged);
        }

        machines.cutPower(List.of(old));
        assertThat(holds(flushLog, UNCOMMITTED)).isTrue();
        // Without links, the broker cannot repair its log from the leader's.
        new Faults(cluster, TRUNCATED).isolate(old, Channel.LINK);
        old.launch();

        flushLog.assertHasRestoredBytes();
        assertThat(contents(LiveFiles.segmentFiles(old.partitionFolder(TRUNCATED, 0))))
                .contains(acknowledged)
                .doesNotContain(UNCOMMITTED);
        cluster.network().heal();
        old.awaitStarted();
        cluster.awaitInSync(TRUNCATED, IN_SYNC_MAX);
        assertThat(Run.divergent(cluster, TRUNCATED, 1)).isEmpty();
        assertThat(cluster.clients().readAll(TRUNCATED).get(0))
                .extracting(record -> new String(record.value(), ISO_8859_1))
                .isEqualTo(acknowledged);
        assertNoDamage(old);
    }

    /** Cuts off the leader, and gives it an end that is much longer than all that will replace it. */
    private Node leaderWithUncommittedEnd(List<String> acknowledged) throws Exception {
        Node leader = cluster.leader(TRUNCATED, 0);
        FlushLogView flushLog = cluster.flushLog(leader);
        Map<String, Object> oneTry = Map.of("acks", "all", "enable.idempotence", false, "retries", 0);
        try (Producer<byte[], byte[]> producer = cluster.clients().producer(oneTry)) {
            sendUntilInFlushLog(producer, flushLog, acknowledged);
            new Faults(cluster, TRUNCATED).isolate(leader, Channel.CLUSTER, Channel.LINK);
            producer.send(record(UNCOMMITTED.repeat(5000)));
            await("the uncommitted end is in the flush log").until(() -> holds(flushLog, UNCOMMITTED));
            producer.close(Duration.ZERO);
        }
        return leader;
    }

    /** The first records after a log has left the flush log do not go through it (rule B4). */
    private static void sendUntilInFlushLog(
            Producer<byte[], byte[]> producer, FlushLogView flushLog, List<String> acknowledged) throws Exception {
        await("a record is in the flush log").until(() -> {
            long frames = flushLog.frames();
            String value = send(producer, acknowledged);
            return holds(flushLog, value) && flushLog.frames() > frames;
        });
    }

    private static String send(Producer<byte[], byte[]> producer, List<String> acknowledged) throws Exception {
        // Bytes that fit into the last block of a segment may reach the disk with any flush of the file system.
        String value = "<acknowledged " + acknowledged.size() + ">" + ".".repeat(BLOCK_BYTES);
        producer.send(record(value)).get();
        acknowledged.add(value);
        return value;
    }

    private static ProducerRecord<byte[], byte[]> record(String value) {
        return new ProducerRecord<>(TRUNCATED, value.getBytes(ISO_8859_1));
    }

    private static boolean holds(FlushLogView flushLog, String text) throws IOException {
        return contents(flushLog.files()).contains(text);
    }

    private static String contents(List<Path> files) throws IOException {
        StringBuilder text = new StringBuilder();
        for (Path file : files) {
            text.append(Files.readString(file, ISO_8859_1));
        }
        return text.toString();
    }
}
