package barnabas.management.mirrors;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.broker.Answers;
import barnabas.broker.mirror.CopyStatus;
import barnabas.broker.mirror.Findings;
import barnabas.management.mirrors.MirrorResponder.LedPartition;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MirrorImage;
import barnabas.metadata.MirroredTopic;
import barnabas.model.BrokerId;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class MirrorDescriptionTest {
    private static final MirrorImage MIRROR = new MirrorImage("old", "kafka", ".*", "", false);
    private static final MetadataImage IMAGE = Clusters.withMirroredTopic(
            Clusters.of(1, 2), new Uuid(8, 1), "orders", new MirroredTopic("old", new Uuid(6, 1)));

    private static MirrorViews.Mirror describe(LedPartition... byBroker) {
        Answers<MirrorResponder.Report> reports = new Answers<>(new TreeMap<>(), new TreeSet<>());
        for (LedPartition led : byBroker) {
            reports.received()
                    .put(
                            new BrokerId(reports.received().size() + 1),
                            new MirrorResponder.Report(List.of(led), Findings.NONE));
        }
        return MirrorDescription.of(IMAGE, MIRROR, reports);
    }

    private static LedPartition led(int epoch, long end, double offsetsPerSecond) {
        return new LedPartition("orders", 0, epoch, end, false, new CopyStatus(null, 1000, 2000, offsetsPerSecond));
    }

    @Test
    void theProgressCountsFromTheSourcesStartByTheNewestLeader() {
        assertThat(describe(led(2, 1250, 10), led(1, 1100, 99)).progress())
                .isEqualTo(new MirrorViews.CopyProgress(250, 750, 75L));
    }

    @Test
    void aLagThatGrowsHasNoTimeLeft() {
        assertThat(describe(led(1, 1250, -10)).progress().secondsLeft()).isNull();
    }

    @Test
    void aPartitionWithoutALeaderWaits() {
        assertThat(describe().partitions())
                .extracting(MirrorViews.MirrorPartition::state)
                .containsExactly(MirrorViews.WAITING);
    }
}
