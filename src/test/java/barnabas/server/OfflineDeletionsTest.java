package barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord.BrokerRegistered;
import barnabas.metadata.MetadataRecord.TopicCreated;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class OfflineDeletionsTest {
    private static final BrokerId SELF = new BrokerId(1);
    private static final Uuid KEPT = new Uuid(0, 1);
    private static final Uuid GONE = new Uuid(0, 2);

    private final OfflineDeletions deletions = new OfflineDeletions(SELF, 500, Set.of(KEPT, GONE));

    private static BrokerRegistered started(long incarnation) {
        return new BrokerRegistered(SELF, incarnation, new Uuid(0, 9), "127.0.0.1", 9092, null, Map.of());
    }

    private static TopicCreated created(Uuid topic, String name) {
        return new TopicCreated(topic, name, List.of(new PartitionImage(0, List.of(SELF))), Map.of());
    }

    /** A topic that was created after the newest snapshot is not in it, but on this broker's disk. */
    @Test
    void anImageFromBeforeThisStartProvesNothing() {
        MetadataImage snapshot = Clusters.EMPTY.replay(started(400));
        assertThat(deletions.deletionsProvenBy(snapshot)).isEmpty();
    }

    @Test
    void topicsThatAreMissingAfterThisStartWereDeleted() {
        MetadataImage now = Clusters.EMPTY.replay(created(KEPT, "kept")).replay(started(500));
        assertThat(deletions.deletionsProvenBy(now)).containsExactly(GONE);
        assertThat(deletions.deletionsProvenBy(now)).as("each is reported once").isEmpty();
    }
}
