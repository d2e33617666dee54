package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A broker returns to its cluster under hard conditions. */
@Tag("cluster")
class RejoiningIT {
    private static final int PARTITIONS = 1000;
    private static final int BUSY_PROCESSES = 3;

    /** Rule F1. */
    @Test
    void aDownedBrokerWhoseOnlySeedIsGoneAsksTheBrokersThatItKnows() throws Exception {
        try (Cluster cluster = Cluster.barnabas()) {
            String seed = "cluster.seeds = [\"127.0.0.1:" + cluster.broker(1).managementPort() + "\"]";
            Node fourth = cluster.start().addBroker(seed);
            fourth.start();
            Members members = new Members(cluster);
            members.awaitAllUp();
            cluster.node(1).terminate();

            members.down(cluster.node(2), fourth);

            cluster.broker(fourth.id()).awaitLog("has restarted and serves clients again");
        }
    }

    @Test
    @Tag("system")
    void aBrokerWithAThousandPartitionsKeepsItsFirstLinksOnOneBusyProcessor() throws Exception {
        try (Cluster cluster = Cluster.barnabas().start()) {
            cluster.createTopic("many", PARTITIONS, Map.of());
            String address = new Members(cluster).address(cluster.node(3));
            try (Workload workload = new Workload(cluster, "many", PARTITIONS).write("all", Workload.DEFAULTS, 500)) {
                workload.awaitAcks();
            }
            Node node = cluster.node(3);
            node.kill();
            new Members(cluster).awaitUnreachable(cluster.node(1), address);
            List<Integer> logged =
                    cluster.nodes().stream().map(each -> each.log().length()).toList();
            cluster.broker(node.id()).through(OneProcessor.commandPrefix());
            List<String> busyLoop = new ArrayList<>(OneProcessor.commandPrefix());
            busyLoop.addAll(List.of("timeout", "280", "sha256sum", "/dev/zero"));
            List<Process> busy = new ArrayList<>();
            try {
                for (int i = 0; i < BUSY_PROCESSES; i++) {
                    busy.add(new ProcessBuilder(busyLoop).start());
                }
                long began = System.nanoTime();
                node.start();
                cluster.awaitInSync("many", Duration.ofMinutes(3));
                System.out.println("in sync after " + Duration.ofNanos(System.nanoTime() - began));
            } finally {
                busy.forEach(Process::destroy);
            }
            for (Node each : cluster.nodes()) {
                assertThat(each.log().substring(logged.get(each.id() - 1)).lines())
                        .noneMatch(line -> line.contains("counts as dead"));
            }
        }
    }
}
