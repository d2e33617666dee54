package barnabas.management.mirrors;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.broker.mirror.Findings;
import barnabas.broker.mirror.MirrorReports;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MirrorImage;
import barnabas.metadata.MirroredTopic;
import barnabas.mirror.CopyStatus;
import barnabas.mirror.PartitionReport;
import barnabas.model.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class MirrorDescriptionTest {
    private static final MirrorImage MIRROR = new MirrorImage("old", "kafka", ".*", "", MirrorImage.NO_THROTTLE, false);
    private static final MetadataImage IMAGE = Clusters.withMirroredTopic(
            Clusters.of(1, 2), new Uuid(8, 1), "orders", new MirroredTopic("old", new Uuid(6, 1)));

    private static MirrorViews.Mirror describe(Map<TopicPartition, PartitionReport> partitions) {
        return MirrorDescription.of(
                IMAGE, MIRROR, new MirrorReports(partitions, Findings.NONE, List.of(), Set.of()), 0);
    }

    private static MirrorViews.CopyProgress progress(long end, double offsetsPerSecond) {
        CopyStatus copy = new CopyStatus(null, 1000, 2000, 0, offsetsPerSecond, 0);
        return describe(Map.of(
                        new TopicPartition("orders", 0), new PartitionReport("orders", 0, 1, end, end, false, copy)))
                .progress();
    }

    @Test
    void theProgressCountsFromTheSourcesStart() {
        assertThat(progress(1250, 10)).isEqualTo(new MirrorViews.CopyProgress(250, 750, 75L, 0.0));
    }

    @Test
    void aLagThatGrowsHasNoTimeLeft() {
        assertThat(progress(1250, -10).secondsLeft()).isNull();
    }

    @Test
    void aPartitionWithoutALeaderWaits() {
        assertThat(describe(Map.of()).partitions())
                .extracting(MirrorViews.MirrorPartition::state)
                .containsExactly(MirrorViews.WAITING);
    }
}
