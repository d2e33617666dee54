package barnabas.broker.balance;

import static barnabas.broker.balance.ControllerReach.CUT_MIN_MS;
import static barnabas.broker.balance.ControllerReach.REPEAT_MS;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.broker.FakeLeaders;
import barnabas.broker.ReplicaDirectory;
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
    private MetadataImage image = MetadataImage.EMPTY;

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
    void theControllerHandsOverToTheVoterThatReachesTheMissingBroker() {
        leaders.relayed(4, 3);
        assertThat(successor(0)).isEmpty();
        assertThat(successor(CUT_MIN_MS)).contains(3);
    }

    @Test
    void itDoesNotHandOverToTheMissingBroker() {
        leaders.relayed(2, 4);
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
        leaders.relayed(4, 3);
        successor(0);
        leaders.relayed(4);
        successor(1000);
        leaders.relayed(4, 3);
        assertThat(successor(CUT_MIN_MS)).isEmpty();
    }

    @Test
    void aBrokerThatGetsTheRoleBackKeepsItForAWhile() {
        leaders.relayed(4, 3);
        successor(0);
        successor(CUT_MIN_MS);
        assertThat(successor(CUT_MIN_MS + REPEAT_MS - 1)).isEmpty();
        assertThat(successor(CUT_MIN_MS + REPEAT_MS)).contains(3);
    }

    @Test
    void otherBrokersDecideNothing() {
        leaders.leads(PartitionId.METADATA, 2, 1, 1, 2, 3);
        leaders.relayed(4, 3);
        successor(0);
        assertThat(successor(CUT_MIN_MS)).isEmpty();
    }
}
