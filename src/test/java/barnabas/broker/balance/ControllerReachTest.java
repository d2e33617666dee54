package barnabas.broker.balance;

import static barnabas.broker.balance.ControllerReach.ATTEMPTS_MAX;
import static barnabas.broker.balance.ControllerReach.CUT_MIN_MS;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.broker.FakeLeaders;
import barnabas.broker.ReplicaDirectory;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord.BrokerRegistered;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Broker 1 is the controller of four. Brokers 1 to 3 vote. */
class ControllerReachTest {
    private static final BrokerId ONE = new BrokerId(1);

    private final FakeLeaders leaders = new FakeLeaders(ONE, new ReplicaDirectory());
    private final ControllerReach reach = new ControllerReach(ONE);
    private MetadataImage image = Clusters.EMPTY;

    @BeforeEach
    void register() {
        for (int broker = 1; broker <= 4; broker++) {
            image = image.replay(new BrokerRegistered(new BrokerId(broker), 1, Uuid.ZERO_UUID, "host", 9092, null));
        }
        leaders.leads(PartitionId.METADATA, 1, 1, 1, 2, 3);
    }

    private Optional<Integer> successor(long nowMs) {
        return reach.decide(image, leaders, nowMs).map(move -> move.to().value());
    }

    @Test
    void theControllerHandsOverIfItLacksALink() {
        leaders.relayed(4);
        assertThat(successor(0)).isEmpty();
        assertThat(successor(CUT_MIN_MS)).contains(2);
    }

    @Test
    void itDoesNotHandOverToTheMissingBroker() {
        leaders.relayed(2);
        successor(0);
        assertThat(successor(CUT_MIN_MS)).contains(3);
    }

    @Test
    void aDeadBrokerIsNoReason() {
        leaders.offline(4);
        successor(0);
        assertThat(successor(1_000_000)).isEmpty();
    }

    @Test
    void aLinkThatReturnsInTimeIsNoReason() {
        leaders.relayed(4);
        successor(0);
        leaders.relayed();
        successor(1000);
        leaders.relayed(4);
        assertThat(successor(CUT_MIN_MS)).isEmpty();
    }

    @Test
    void theRoleGoesRoundInOneDirection() {
        ControllerReach second = new ControllerReach(new BrokerId(2));
        leaders.leads(PartitionId.METADATA, 2, 1, 1, 2, 3);
        leaders.relayed(4);
        second.decide(image, leaders, 0);
        assertThat(second.decide(image, leaders, CUT_MIN_MS).map(Transfers.LeaderTransfer::to))
                .contains(new BrokerId(3));
    }

    @Test
    void aBrokerThatGetsTheRoleBackAgainAndAgainKeepsIt() {
        leaders.relayed(4);
        successor(0);
        for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
            assertThat(successor(attempt * CUT_MIN_MS)).contains(2);
        }
        assertThat(successor(1_000_000)).isEmpty();
    }

    @Test
    void otherBrokersDecideNothing() {
        leaders.leads(PartitionId.METADATA, 2, 1, 1, 2, 3);
        leaders.relayed(4);
        successor(0);
        assertThat(successor(CUT_MIN_MS)).isEmpty();
    }
}
