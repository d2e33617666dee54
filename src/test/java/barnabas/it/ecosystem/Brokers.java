package barnabas.it.ecosystem;

import barnabas.it.Clients;
import barnabas.it.cluster.Cluster;
import barnabas.it.cluster.Node;
import barnabas.it.cluster.SharedCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Three brokers for the test classes of this package. They start with the first class and stop after the last one. */
final class Brokers implements BeforeAllCallback {
    private static final Duration IN_SYNC_MAX = Duration.ofSeconds(60);

    /** The time in which a broker is dead. Its end is the broker's restart. */
    final class Outage implements AutoCloseable {
        private final String topic;
        private final Node node;

        private Outage(String topic, Node node) {
            this.topic = topic;
            this.node = node;
        }

        /** Starts the broker again, and waits until it has caught up. */
        @Override
        public void close() throws IOException {
            node.start();
            cluster.awaitInSync(topic, IN_SYNC_MAX);
        }
    }

    private Cluster cluster;

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        cluster = SharedCluster.of(context, List.of());
    }

    /** The addresses of all brokers, separated by commas. */
    String bootstrap() {
        return cluster.bootstrap();
    }

    Clients clients() {
        return cluster.clients();
    }

    Cluster cluster() {
        return cluster;
    }

    /** Creates a topic with three replicas, and waits until they are in sync. */
    void createTopic(String name, int partitions) throws Exception {
        cluster.createTopic(name, partitions, Map.of());
    }

    void electPreferredLeaders() {
        cluster.electPreferredLeaders();
    }

    /** Ends the leader of the topic's partition 0 with {@code kill -9}. */
    Outage killLeader(String topic) throws Exception {
        return killLeaderExcept(Set.of(), topic);
    }

    /** Does the same, but ends another broker if the leader is to be spared. */
    Outage killLeaderExcept(Set<Integer> spared, String topic) throws Exception {
        int leader = cluster.describe(topic).partitions().get(0).leader().id();
        Node victim = Stream.concat(Stream.of(cluster.node(leader)), cluster.nodes().stream())
                .filter(node -> !spared.contains(node.id()))
                .findFirst()
                .orElseThrow();
        victim.kill();
        return new Outage(topic, victim);
    }

    /** The values of all committed records that a topic has now, as text. Those of one partition are in order. */
    List<String> values(String topic) {
        return clients().readAll(topic, Map.of("isolation.level", "read_committed")).values().stream()
                .flatMap(List::stream)
                .map(record -> new String(record.value(), StandardCharsets.UTF_8))
                .toList();
    }
}
