package barnabas.it.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.CommandRun;
import barnabas.client.consume.Fetcher;
import barnabas.it.cluster.Cluster;
import barnabas.it.cluster.FakeClock;
import barnabas.management.mirrors.MirrorViews;
import barnabas.records.BatchFields;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rule Y11: a standby is switched off for two days, in which its source may remove tombstones. */
@Tag("cluster")
@Tag("side-by-side")
class OverdueMirrorIT {
    private static ByteBuffer batch(long offset) {
        return MockSource.batch(BatchFields.at(offset, 0), "value");
    }

    @Test
    void onlyThePartitionThatTheSourceHasCompactedMeanwhileStops() throws Exception {
        ByteBuffer first = batch(0);
        ByteBuffer second = batch(3);
        try (MockSource source = new MockSource(Fetcher.TOPIC_IDS_SINCE);
                Cluster cluster = Cluster.barnabas(1, "-Xmx256m", List.of())) {
            cluster.start();
            CommandRun.of("cluster config --set log.cleanup.policy=compact --bootstrap " + cluster.bootstrap())
                    .succeeded();
            source.put("compacted", 1, 0, List.of(first, second));
            source.put("whole", 1, 0, List.of(first, second));
            TestMirror mirror = TestMirror.create(cluster, "old", source.bootstrap(), "compacted|whole");
            mirror.awaitEnds("compacted", List.of(4L));
            mirror.awaitEnds("whole", List.of(4L));
            awaitStoredAccount(mirror);
            cluster.node(1).kill();

            source.put("compacted", 1, 0, List.of(first, second, batch(6)));
            source.put("whole", 1, 0, List.of(first, second, batch(4)));
            cluster.broker(1).through(FakeClock.off("+2d"));
            cluster.node(1).start();

            mirror.awaitState("compacted", MirrorViews.STOPPED, "may have removed tombstones");
            mirror.awaitEnds("whole", List.of(5L));
            assertThat(mirror.run("promote", "--dry-run").out()).contains("may have removed tombstones");
        }
    }

    /** Each round stores the account before others see its age. */
    private static void awaitStoredAccount(TestMirror mirror) {
        long beganNanos = System.nanoTime();
        await().until(() -> {
            double waitedSeconds = (System.nanoTime() - beganNanos) / 1e9;
            Double ageSeconds = mirror.describe().groupsAgeSeconds();
            return ageSeconds != null && ageSeconds < waitedSeconds;
        });
    }
}
