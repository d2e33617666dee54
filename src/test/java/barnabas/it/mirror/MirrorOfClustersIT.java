package barnabas.it.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.cluster.Cluster;
import barnabas.it.upgrade.Version;
import barnabas.management.mirrors.MirrorViews;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A source with three brokers of the last release, whose leaders change. */
@Tag("cluster")
@Tag("system")
@Timeout(600)
class MirrorOfClustersIT {
    private static final String TOPIC = "orders";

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
