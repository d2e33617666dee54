package barnabas.it.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.KafkaTools;
import barnabas.it.cluster.Cluster;
import barnabas.it.cluster.Node;
import barnabas.it.upgrade.Version;
import barnabas.management.mirrors.MirrorViews;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Sources with three brokers, whose leaders change. */
@Tag("cluster")
@Tag("system")
@Timeout(600)
class MirrorOfClustersIT {
    private static final String TOPIC = "orders";

    @Test
    void anUncleanElectionStopsThePartitionsAlsoIfOurLeaderChanges() throws Exception {
        KafkaTools.areThere();
        try (Cluster source = Cluster.kafka(3, Map.of("unclean.leader.election.enable", "true"))
                        .start();
                Cluster cluster = Cluster.barnabas().start()) {
            List<Integer> replicas = List.of(1, 2);
            source.admin()
                    .createTopics(List.of(new NewTopic(TOPIC, Map.of(0, replicas, 1, replicas, 2, replicas))))
                    .all()
                    .get();
            Sources.write(source, TOPIC, 10, Map.of());
            TestMirror mirror = TestMirror.create(cluster, "old", source.bootstrap(), TOPIC);
            mirror.awaitLevel(source, TOPIC);

            // A clean election changes nothing.
            source.node(1).terminate();
            Sources.write(source, TOPIC, 10, Map.of());
            mirror.awaitLevel(source, TOPIC);
            Copies.assertEqual(source, cluster, TOPIC);
            List<String> copied = Copies.records(cluster, TOPIC, "read_committed");

            cluster.electPreferredLeaders();
            source.node(2).kill();
            cluster.leader(TOPIC, 0).kill();
            // The source replaces the lost records with as many others before the mirror can look.
            List<? extends Node> alive =
                    cluster.nodes().stream().filter(Node::isAlive).toList();
            await("our leader has changed").until(() -> cluster.leader(TOPIC, 0).isAlive());
            for (Node node : alive) {
                node.pause();
            }
            source.node(1).start();
            Sources.write(source, TOPIC, 10, Map.of());
            Sources.write(source, TOPIC, 10, Map.of());
            for (Node node : alive) {
                node.resume();
            }

            mirror.awaitState(TOPIC, MirrorViews.STOPPED, "lacks records below offset 20|has replaced records");
            System.out.println(mirror.run("describe", "").succeeded());
            assertThat(Copies.records(cluster, TOPIC, "read_committed")).isEqualTo(copied);
        }
    }

    @Test
    void theEntriesOfTheLastReleasesElectionsBecomeGaps() throws Exception {
        Path release = Version.release(Version.NEWEST_RELEASE).distribution();
        try (Cluster source = Cluster.barnabas();
                Cluster cluster = Cluster.barnabas(1, "-Xmx256m", List.of()).start()) {
            source.nodes().forEach(node -> source.broker(node.id()).from(release));
            source.start().createTopic(TOPIC, 3, Map.of());
            TestMirror mirror = TestMirror.create(cluster, "old", source.bootstrap(), TOPIC);
            try (AutoCloseable writer = Sources.keepWriting(source, TOPIC)) {
                mirror.awaitState(TOPIC, MirrorViews.COPYING, "");
                source.leader(TOPIC, 0).kill();
                source.startStopped();
            }
            source.electPreferredLeaders();
            mirror.awaitLevel(source, TOPIC);
            cluster.node(1).kill();
            cluster.startStopped();
            mirror.awaitState(TOPIC, MirrorViews.COPYING, "");
            Sources.write(source, TOPIC, 1, Map.of());
            mirror.awaitLevel(source, TOPIC);

            Copies.assertEqual(source, cluster, TOPIC);
            assertThat(mirror.events("mirror-records-missed")).contains("\"events\":[]");
        }
    }
}
