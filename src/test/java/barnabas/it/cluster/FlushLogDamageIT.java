package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.disk.FlushLogView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rule B8: a broker whose flush log is damaged says so, and relies on the others if it may have lost records. */
@Tag("system")
class FlushLogDamageIT {
    private static final String TOPIC = "busy";
    private static final String SOUND_AGAIN = " has caught up with its leader, and its vote counts again";

    private final MachineCluster machines = new MachineCluster();
    private Cluster cluster;
    private Node node;
    private FlushLogView flushLog;

    @BeforeEach
    void start() throws IOException {
        cluster = machines.start();
        node = cluster.node(2);
        flushLog = cluster.flushLog(node);
    }

    @AfterEach
    void close() throws IOException {
        machines.close();
    }

    @Test
    void afterAPowerCutAFlippedBitPutsTheReplicasInDoubtUntilTheyHaveCaughtUp() throws Exception {
        try (Workload workload = machines.keepBusy(TOPIC)) {
            machines.cutPower(List.of(node));
            Path damaged = flushLog.flipABit();
            byte[] bytes = Files.readAllBytes(damaged);
            node.start();

            flushLog.assertHasRestoredBytes();
            assertRecoversFromDoubt(workload);
            assertThat(flushLog.files())
                    .as("the damaged file is kept for inspection")
                    .anySatisfy(file -> assertThat(file).hasBinaryContent(bytes));
        }
    }

    @Test
    void afterAPowerCutAMissingFilePutsTheReplicasInDoubtUntilTheyHaveCaughtUp() throws Exception {
        try (Workload workload = machines.keepBusy(TOPIC)) {
            machines.cutPower(List.of(node));
            Files.delete(flushLog.largestFile());
            node.start();

            assertRecoversFromDoubt(workload);
        }
    }

    private void assertRecoversFromDoubt(Workload workload) throws Exception {
        flushLog.awaitEvent("flush-log-damaged");
        cluster.broker(node.id())
                .awaitLog(IntStream.range(0, MachineCluster.PARTITIONS)
                        .mapToObj(partition -> "partition=" + TOPIC + "-" + partition + SOUND_AGAIN)
                        .toArray(String[]::new));
        machines.assertNothingIsLost(workload);
    }

    /** Rule V7: the page cache has survived, but the write cache has not. */
    @Test
    void afterAKillAFlippedBitPutsTheReplicasInDoubtUntilTheyHaveCaughtUp() throws Exception {
        try (Workload workload = machines.keepBusy(TOPIC)) {
            node.kill();
            flushLog.flipABit();
            node.start();

            flushLog.assertHasRestoredBytes();
            assertRecoversFromDoubt(workload);
        }
    }
}
