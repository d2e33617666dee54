package barnabas.broker.balance;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.broker.FakeLeaders;
import barnabas.broker.ReplicaDirectory;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** The choice of the next leaders when broker 1 stops, which leads partitions 0 and 1 of five. */
class SuccessorChoiceTest {
    private static final BrokerId ONE = new BrokerId(1);
    private static final BrokerId TWO = new BrokerId(2);
    private static final BrokerId THREE = new BrokerId(3);
    private static final Uuid TOPIC = new Uuid(9, 9);
    private static final long NOW_MS = 1_000_000;

    private String noLeaders = "";
    private final FakeLeaders leaders = new FakeLeaders(ONE, new ReplicaDirectory());

    SuccessorChoiceTest() {
        for (int partition = 0; partition < 5; partition++) {
            leads(partition, partition < 2 ? 1 : 2, 1, 2, 3);
        }
    }

    private void leads(int partition, int broker, Integer... inSync) {
        leaders.leads(new PartitionId("orders", partition, TOPIC), broker, 5, inSync);
    }

    private SuccessorChoice successors() {
        return successors(NOW_MS - 500_000, NOW_MS - 300_000);
    }

    private SuccessorChoice successors(long twoSinceMs, long threeSinceMs) {
        List<PartitionImage> partitions = IntStream.range(0, 5)
                .mapToObj(number -> new PartitionImage(number, List.of(ONE, TWO, THREE)))
                .toList();
        MetadataImage image = Clusters.EMPTY
                .replay(new MetadataRecord.TopicCreated(TOPIC, "orders", partitions, Map.of()))
                .replay(new MetadataRecord.BrokerConfigChanged(null, Map.of("barnabas.balance.no-leaders", noLeaders)));
        return new SuccessorChoice(
                ONE, image.replay(started(TWO, twoSinceMs)).replay(started(THREE, threeSinceMs)), leaders, NOW_MS);
    }

    private static MetadataRecord started(BrokerId broker, long sinceMs) {
        return new MetadataRecord.BrokerRegistered(broker, sinceMs, new Uuid(1, broker.value()), "host", 9092, null);
    }

    private void oneLeadsAll() {
        for (int partition = 0; partition < 5; partition++) {
            leads(partition, 1, 1, 2, 3);
        }
    }

    @Test
    void aPartitionGoesToABrokerThatItsProducersAreConnectedTo() {
        assertThat(successors().of(TOPIC, 0)).isEqualTo(TWO);
        assertThat(successors().of(TOPIC, 1)).isEqualTo(TWO);
    }

    @Test
    void severalBrokersTakeTurns() {
        leads(4, 3, 1, 2, 3);
        SuccessorChoice successors = successors();
        assertThat(successors.of(TOPIC, 0)).isEqualTo(TWO);
        assertThat(successors.of(TOPIC, 1)).isEqualTo(THREE);
    }

    @Test
    void aReplicaThatIsNotInSyncIsNotChosen() {
        leads(0, 1, 1, 3);
        assertThat(successors().of(TOPIC, 0)).isEqualTo(THREE);
        leads(0, 1, 1);
        assertThat(successors().of(TOPIC, 0)).isNull();
    }

    @Test
    void aTopicWithASingleLeaderKeepsASingleLeader() {
        oneLeadsAll();
        SuccessorChoice successors = successors();
        assertThat(IntStream.range(0, 5).mapToObj(partition -> successors.of(TOPIC, partition)))
                .containsOnly(successors.of(TOPIC, 0))
                .doesNotContainNull();
    }

    @Test
    void aBrokerThatHasJustStartedIsAvoided() {
        oneLeadsAll();
        assertThat(successors(NOW_MS - 7_000, NOW_MS - 15_000).of(TOPIC, 0)).isEqualTo(THREE);
        assertThat(successors(NOW_MS - 500_000, NOW_MS - 15_000).of(TOPIC, 0)).isEqualTo(TWO);
    }

    @Test
    void aDeletedTopicHasNoNextLeader() {
        assertThat(successors().of(new Uuid(1, 1), 0)).isNull();
    }

    @Test
    void aBrokerThatMayNotLeadIsTheLastResort() {
        noLeaders = "2";
        assertThat(successors().of(TOPIC, 0)).isEqualTo(THREE);

        leads(0, 1, 1, 2);
        assertThat(successors().of(TOPIC, 0)).isEqualTo(TWO);
    }
}
