package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.CommandRun;
import barnabas.testkit.network.Channel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Each kind of membership event moves leaderships, and {@code barnabas why} names it (rules F7 to F9). */
@Tag("cluster")
@Tag("side-by-side")
class MembershipIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String SILENT = ", the former leader, does not answer";
    private static final String HANDED_OVER = " handed over the leadership";

    private static Cluster cluster;
    private static Members members;

    private String topic;
    /** The preferred leader of the test's partition. */
    private Node leader;

    private Node other;

    @BeforeAll
    static void start() throws Exception {
        cluster = Cluster.proxied("balance.initial-mode = off");
        cluster.start();
        members = new Members(cluster);
    }

    @AfterAll
    static void stop() {
        System.out.println(cluster.logs(100_000));
        cluster.close();
    }

    @BeforeEach
    void createPartition(TestInfo test) throws Exception {
        members.awaitAllUp();
        topic = test.getTestMethod().orElseThrow().getName();
        cluster.createTopic(topic, 1, Map.of());
        leader = cluster.replicas(topic, 0).get(0);
        other = cluster.node(leader.id() % 3 + 1);
        awaitLeadsAgain();
    }

    @Test
    void aKilledLeaderIsUnreachableAndReplaced() throws Exception {
        String address = members.address(leader);
        leader.kill();
        try {
            members.awaitUnreachable(other, address);
            awaitElection(SILENT, "is unreachable");
        } finally {
            leader.start();
        }
    }

    @Test
    void aPausedLeaderIsUnreachableAndReplaced() throws Exception {
        String address = members.address(leader);
        leader.pause();
        try {
            members.awaitUnreachable(other, address);
            awaitElection(SILENT, "is unreachable");
        } finally {
            leader.resume();
        }
    }

    @Test
    void aLeaderThatIsToldToLeaveHandsOverAndExits() throws Exception {
        members.leave(other, leader);

        assertThat(cluster.broker(leader.id()).awaitEnd().exitCode()).isZero();
        try {
            awaitElection(HANDED_OVER, "is leaving");
        } finally {
            leader.start();
        }
    }

    @Test
    void aDownedLeaderHandsOverRejoinsAndLeadsAgainOnlyWhenItMay() throws Exception {
        members.down(other, leader);
        await("another broker leads").until(() -> !leads());
        // Not earlier, or the balancer would move the leadership before the Down does.
        changeNoLeaders(AlterConfigOp.OpType.APPEND);
        try {
            awaitElection(HANDED_OVER, "was downed");
            awaitRejoined();
            await("it gets nothing back").during(Duration.ofSeconds(7)).until(() -> !leads());
        } finally {
            changeNoLeaders(AlterConfigOp.OpType.SUBTRACT);
        }
        awaitLeadsAgain();
    }

    /**
     * The leader has its links, but Akka's gossip does not reach it. Its new links are held too. Otherwise the first
     * broker that fences it would notify it, and it could hand over to the second one.
     */
    @Test
    void aDownedLeaderThatDoesNotHandOverIsReplacedAndRejoins() throws Exception {
        for (Node node : cluster.nodes()) {
            cluster.network().holdBoth(leader.id(), node.id(), Channel.CLUSTER);
            cluster.network().holdNewConnections(leader.id(), node.id(), Channel.LINK);
        }
        try {
            members.down(other, leader);
            awaitElection(SILENT, "was downed");

            cluster.network().releaseNewConnections();
            await("a broker refuses its link").until(() -> leader.log().contains("says that it is no member any more"));
        } finally {
            cluster.network().heal();
        }
        awaitRejoined();
        awaitLeadsAgain();
    }

    private void awaitElection(String cause, String membership) {
        String broker = "broker " + leader.id();
        String why = "why " + topic + "-0 --management 127.0.0.1:"
                + cluster.broker(other.id()).managementPort();
        await("another broker leads")
                .pollInterval(Duration.ofMillis(200))
                .untilAsserted(() -> assertThat(CommandRun.of(why).out())
                        .contains(broker + cause + "; membership: " + broker + " " + membership)
                        .containsPattern("is led by broker [^" + leader.id() + "]"));
    }

    private void awaitRejoined() {
        members.awaitAllUp();
        cluster.awaitInSync(topic, TIMEOUT);
        assertThat(leader.isAlive()).isTrue();
    }

    private void awaitLeadsAgain() {
        await("the preferred leader leads").until(this::leads);
    }

    private boolean leads() {
        return cluster.leader(topic, 0).id() == leader.id();
    }

    private void changeNoLeaders(AlterConfigOp.OpType how) throws Exception {
        ConfigEntry entry = new ConfigEntry("barnabas.balance.no-leaders", Integer.toString(leader.id()));
        cluster.admin()
                .incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(new AlterConfigOp(entry, how))))
                .all()
                .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
}
