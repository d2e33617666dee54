package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.disk.Machine;
import barnabas.testkit.process.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Three brokers behind proxies, each on a {@link Machine} whose power can be cut. */
final class MachineCluster implements AutoCloseable {
    static final int PARTITIONS = 100;
    private static final int RECORDS_PER_SECOND = 300;
    /** Several times what the light load has waiting for an acknowledgement. */
    private static final int CACHED_BYTES_MIN = 20_000;

    private static final int LOG_SHOWN = 12_000;

    private final Cluster cluster = Cluster.proxied();
    private final Map<Node, Machine> machines = new HashMap<>();

    Cluster start() throws IOException {
        for (Node node : cluster.nodes()) {
            machines.put(node, new Machine(cluster.broker(node.id())));
        }
        return cluster.start();
    }

    /** Creates a topic and keeps its partitions busy. Returns when all brokers use flush log and write cache. */
    Workload keepBusy(String topic) throws Exception {
        cluster.createTopic(topic, PARTITIONS, Map.of());
        Workload workload = new Workload(cluster, topic, PARTITIONS)
                .write("default", Workload.DEFAULTS, RECORDS_PER_SECOND)
                .read("live");
        try {
            awaitBusy(workload);
            cluster.nodes().forEach(node -> cluster.flushLog(node).awaitAcknowledgedInCache(CACHED_BYTES_MIN));
            return workload;
        } catch (Exception | AssertionError failed) {
            workload.close();
            throw failed;
        }
    }

    /** Afterwards, each partition has acknowledged records that depend on the flush logs. */
    private void awaitBusy(Workload workload) throws Exception {
        for (Node node : cluster.nodes()) {
            cluster.flushLog(node).awaitInUse(workload.topic(), PARTITIONS);
        }
        long now = System.nanoTime();
        await("every partition accepts writes").until(() -> workload.allAckedSince(now));
    }

    /** The brokers end together, so that none of them can react to the end of another. */
    void kill(List<? extends Node> nodes) throws InterruptedException {
        nodes.forEach(node -> ProcessHandle.of(node.pid()).ifPresent(ProcessHandle::destroyForcibly));
        for (Node node : nodes) {
            cluster.broker(node.id()).kill();
        }
    }

    void cutPower(List<? extends Node> nodes) throws IOException, InterruptedException {
        kill(nodes);
        for (Node node : nodes) {
            machines.get(node).cutPower();
        }
    }

    /** Deletes all that is on a broker's disk. */
    void wipe(Node node) throws IOException {
        try (Stream<Path> files = Files.list(node.dataDir())) {
            files.forEach(Folders::delete);
        }
    }

    void restart(List<? extends Node> nodes) throws IOException {
        for (Node node : nodes) {
            node.launch();
        }
        nodes.forEach(Node::awaitStarted);
    }

    /** Checks that the brokers go on, that no acknowledged record is lost, and that all replicas are equal. */
    void assertNothingIsLost(Workload workload) throws Exception {
        awaitBusy(workload);
        Run.Report report = new Run(cluster, workload).report();
        System.out.println(report);
        assertThat(report.clean()).as(report.toString()).isTrue();
    }

    @Override
    public void close() throws IOException {
        System.out.println(cluster.logs(LOG_SHOWN));
        try (cluster) {
            for (Machine machine : machines.values()) {
                machine.close();
            }
        }
    }
}
