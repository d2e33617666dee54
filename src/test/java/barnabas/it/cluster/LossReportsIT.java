package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.testkit.network.Channel;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The links and Akka both report the death of a leader. One of them is enough for an election. */
@Tag("cluster")
class LossReportsIT {
    /** Akka reports a silent broker after 2 s. Replicas notice a silent link after 1 s. */
    private static final Duration ELECTED_MAX = Duration.ofSeconds(10);

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Cluster cluster = Cluster.proxied();
    private Node leader;

    @BeforeEach
    void start() throws Exception {
        cluster.start();
        cluster.createTopic("lost", 1, Map.of());
        leader = cluster.leader("lost", 0);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void hold(Channel channel) {
        new Faults(cluster, "lost").isolate(leader, channel);
    }

    /**
     * Asks another broker than the old leader. An admin client could stay connected to the old leader, which is cut
     * off.
     */
    private void awaitAnotherLeader() {
        Node other = cluster.nodes().stream()
                .filter(node -> !Objects.equals(node, leader))
                .findFirst()
                .orElseThrow();
        await("another broker is the leader")
                .atMost(ELECTED_MAX)
                .pollInterval(Duration.ofMillis(20))
                .ignoreExceptions()
                .until(() -> {
                    int id = partition(other).at("/leader").asInt();
                    return id > 0 && id != leader.id();
                });
    }

    @Test
    void akkaAloneReportsADeadLeader() throws Exception {
        hold(Channel.LINK);
        leader.kill();
        awaitAnotherLeader();
    }

    @Test
    void theLinkAloneReportsADeadLeader() throws Exception {
        hold(Channel.CLUSTER);
        leader.kill();
        awaitAnotherLeader();
    }

    @Test
    void aSilentLinkCausesAnElectionEvenIfAkkaIsConnected() {
        hold(Channel.LINK);
        awaitAnotherLeader();
    }

    @Test
    void aSilentAkkaCausesNoElectionWhileTheLinksWork() throws Exception {
        try (Workload workload = new Workload(cluster, "lost", 1)) {
            workload.write("default", Workload.DEFAULTS, 200);
            int epoch = epoch();
            hold(Channel.CLUSTER);
            // Akka suspects the broker after 2 s, and reacts at once.
            Thread.sleep(6000);
            assertThat(epoch()).isEqualTo(epoch);
            assertThat(workload.writers().get(0).gaps().longest().millis()).isLessThan(2000);
            cluster.network().heal();
        }
    }

    @Test
    void brokersThatAreCutOffFromEachOtherLearnTheLeadersFromAThirdOne() {
        List<? extends Node> others = cluster.nodes().stream()
                .filter(node -> !Objects.equals(node, leader))
                .toList();
        Node cutOff = others.get(0);
        Node third = others.get(1);
        cluster.network().holdBoth(leader.id(), cutOff.id(), Channel.LINK);

        await("the leader has noticed the missing follower")
                .atMost(ELECTED_MAX)
                .until(() -> inSync(third).equals(Set.of(leader.id(), third.id())));
        await("the third broker has relayed the leader")
                .atMost(Duration.ofSeconds(2))
                .until(() -> partition(cutOff).at("/leader").asInt() == leader.id()
                        && inSync(cutOff).equals(Set.of(leader.id(), third.id())));
    }

    private static JsonNode partition(Node at) throws Exception {
        return JSON.readTree(((BarnabasNode) at).broker().get("/api/topics/lost"))
                .at("/partitions/0");
    }

    private static Set<Integer> inSync(Node at) throws Exception {
        Set<Integer> brokers = new HashSet<>();
        partition(at).at("/inSync").forEach(broker -> brokers.add(broker.asInt()));
        return brokers;
    }

    private int epoch() throws Exception {
        return LeaderEpochs.of(cluster, "lost").get(0);
    }
}
