package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Measures when {@code /cluster/members} of both other brokers shows a broker as unreachable (rule F7). */
@Tag("bench")
@Timeout(900)
class UnreachableTrialsIT {
    private static final int TRIALS = Integer.getInteger("trials", 10);

    /** Akka monitors a new member from its first heartbeat on. */
    private static final long REST_MS = 2000;

    private interface Failure {
        void begin() throws Exception;
    }

    @Test
    void aKilledBrokerIsUnreachableWithinASecondAndAPausedOneWithinTwo() throws Exception {
        Samples killed = new Samples("unreachable after kill -9");
        Samples paused = new Samples("unreachable after SIGSTOP");
        try (Cluster cluster = Cluster.barnabas().start()) {
            Members members = new Members(cluster);
            for (int trial = 0; trial < TRIALS; trial++) {
                Node node = cluster.node(trial % 3 + 1);
                paused.add(measure(cluster, members, node, node::pause));
                node.resume();
                killed.add(measure(cluster, members, node, node::kill));
                node.start();
            }
        }
        System.out.println(killed);
        System.out.println(paused);
        assertThat(killed.percentile(100)).isLessThan(1000);
        assertThat(paused.percentile(100)).isLessThan(2000);
    }

    private static long measure(Cluster cluster, Members members, Node node, Failure failure) throws Exception {
        members.awaitAllUp();
        Thread.sleep(REST_MS);
        String address = members.address(node);
        long began = System.nanoTime();
        failure.begin();
        cluster.nodes().stream()
                .filter(other -> !Objects.equals(other, node))
                .forEach(other -> members.awaitUnreachable(other, address));
        return Duration.ofNanos(System.nanoTime() - began).toMillis();
    }
}
