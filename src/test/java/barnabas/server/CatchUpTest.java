package barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.broker.FakeLeaders;
import barnabas.broker.ReplicaDirectory;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord.TopicCreated;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class CatchUpTest {
    private static final BrokerId ONE = new BrokerId(1);
    private static final BrokerId TWO = new BrokerId(2);
    private static final Uuid ORDERS = new Uuid(0, 9);
    private static final PartitionId SHARED = new PartitionId("orders", 0, ORDERS);

    private final FakeLeaders leaders = new FakeLeaders(ONE, new ReplicaDirectory());
    private final MetadataImage image = MetadataImage.EMPTY.replay(new TopicCreated(
            ORDERS,
            "orders",
            List.of(new PartitionImage(0, List.of(TWO, ONE)), new PartitionImage(1, List.of(TWO))),
            Map.of()));
    private long nanos = 5;
    private final CatchUp catchUp = new CatchUp(ONE, () -> image, leaders, () -> nanos);

    @Test
    void aBrokerIsReadyWhenItsReplicasHaveBeenInSyncOnce() {
        leaders.leads(SHARED, 2, 1, 2);
        assertThat(catchUp.isDone()).isFalse();
        leaders.leads(SHARED, 2, 1, 2, 1);
        assertThat(catchUp.isDone()).isTrue();
        leaders.leads(SHARED, 2, 1, 2);
        assertThat(catchUp.isDone()).as("it stays ready").isTrue();
    }

    @Test
    void aReplicaThatCannotCatchUpDelaysAnUpdateForALimitedTime() {
        leaders.leads(SHARED, 2, 1, 2);
        nanos += CatchUp.CATCH_UP_TIMEOUT.toNanos();
        assertThat(catchUp.isDone()).isFalse();
        nanos++;
        assertThat(catchUp.isDone()).isTrue();
    }

    @Test
    void aPartitionWithoutALeaderDelaysAnUpdateForTheTimeOfAnElection() {
        leaders.leaderless(SHARED);
        nanos += CatchUp.LEADERLESS_MAX.toNanos();
        assertThat(catchUp.isDone()).isFalse();
        nanos++;
        assertThat(catchUp.isDone()).isTrue();
    }
}
