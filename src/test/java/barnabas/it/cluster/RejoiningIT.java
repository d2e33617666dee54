package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A broker returns to its cluster under hard conditions. */
@Tag("cluster")
class RejoiningIT {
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
            cluster.createTopic("many", 1000, Map.of());
            Node node = cluster.node(3);
            node.kill();
            Thread.sleep(3000);
            List<Integer> logged =
                    cluster.nodes().stream().map(each -> each.log().length()).toList();
            cluster.broker(node.id()).through(List.of("taskset", "-c", "0"));
            Process busy = new ProcessBuilder("taskset", "-c", "0", "sh", "-c", "while :; do :; done").start();
            try {
                long began = System.nanoTime();
                node.start();
                cluster.awaitInSync("many", Duration.ofMinutes(3));
                System.out.println("in sync after " + Duration.ofNanos(System.nanoTime() - began));
            } finally {
                busy.destroyForcibly();
            }
            for (Node each : cluster.nodes()) {
                assertThat(each.log().substring(logged.get(each.id() - 1)).lines())
                        .noneMatch(line -> line.contains("counts as dead"));
            }
        }
    }
}
