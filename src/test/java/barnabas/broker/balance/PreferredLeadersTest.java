package barnabas.broker.balance;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.broker.FakeLeaders;
import barnabas.broker.ReplicaDirectory;
import barnabas.broker.balance.Transfers.LeaderTransfer;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Broker 1 decides; broker 2 is the preferred leader of everything. */
class PreferredLeadersTest {
    private static final BrokerId ONE = new BrokerId(1);
    private static final BrokerId TWO = new BrokerId(2);
    private static final Uuid TOPIC = new Uuid(9, 9);
    private static final PartitionId ORDERS = new PartitionId("orders", 0, TOPIC);
    private static final LeaderTransfer BACK = new LeaderTransfer(ORDERS, TWO);

    private final FakeLeaders leaders = new FakeLeaders(ONE, new ReplicaDirectory());
    private final PreferredLeaders preferred = new PreferredLeaders(ONE, partition -> 2);

    @Test
    void aReturningBrokerLeadsAgainAfterItHasBeenInSyncForAWhile() {
        leaders.leads(ORDERS, 1, 5, 1);
        assertThat(decide(0)).isEmpty();
        assertThat(decide(PreferredLeaders.AWAY_MIN_MS)).isEmpty();
        leaders.leads(ORDERS, 1, 5, 1, 2);
        assertThat(decide(10_000)).isEmpty();
        assertThat(decide(10_000 + PreferredLeaders.STEADY_MS - 1)).isEmpty();

        assertThat(decide(10_000 + PreferredLeaders.STEADY_MS)).containsExactly(BACK);
    }

    /** Otherwise its groups would wait two sessions for a member that was lost with the former coordinator. */
    @Test
    void aNewCoordinatorOfGroupsStaysForAMinute() {
        PartitionId offsets = new PartitionId("__consumer_offsets", 0, TOPIC);
        LongFunction<List<LeaderTransfer>> decide =
                nowMs -> preferred.decide(image(1), leaders, List.of(offsets), nowMs);
        leaders.leads(offsets, 1, 5, 1);
        assertThat(decide.apply(0)).isEmpty();
        assertThat(decide.apply(PreferredLeaders.AWAY_MIN_MS)).isEmpty();
        leaders.leads(offsets, 1, 5, 1, 2);
        assertThat(decide.apply(10_000)).isEmpty();
        assertThat(decide.apply(59_999)).isEmpty();

        assertThat(decide.apply(60_000)).containsExactly(new LeaderTransfer(offsets, TWO));
    }

    @Test
    void aBrokerThatRestartedBetweenTwoChecksLeadsAgain() {
        leaders.leads(ORDERS, 1, 5, 1, 2);
        assertThat(decide(0)).isEmpty();
        MetadataImage restarted =
                image(1).replay(new MetadataRecord.BrokerRegistered(TWO, 2, Uuid.ZERO_UUID, "host", 9092, null));

        assertThat(preferred.decide(restarted, leaders, List.of(ORDERS), 10_000))
                .isEmpty();
        assertThat(preferred.decide(restarted, leaders, List.of(ORDERS), 10_000 + PreferredLeaders.STEADY_MS))
                .containsExactly(BACK);
    }

    @Test
    void aPreferredLeaderThatWasAlwaysInSyncGetsNothingBack() {
        leaders.leads(ORDERS, 1, 5, 1, 2);

        assertThat(decide(0)).isEmpty();
        assertThat(decide(1_000_000)).isEmpty();
    }

    @Test
    void aPreferredLeaderThatLostTheFirstElectionLeadsOnceItIsSteady() {
        leaders.leads(ORDERS, 1, 2, 1, 2);
        assertThat(decide(0)).isEmpty();
        assertThat(decide(PreferredLeaders.STEADY_MS)).containsExactly(BACK);
    }

    @Test
    void aNewLeaderWaitsForItsFollowersBeforeItMissesOne() {
        leaders.leads(ORDERS, 1, 5, 1);
        assertThat(decide(0)).isEmpty();
        assertThat(decide(PreferredLeaders.AWAY_MIN_MS - 1)).isEmpty();
        leaders.leads(ORDERS, 1, 5, 1, 2);

        assertThat(decide(PreferredLeaders.AWAY_MIN_MS)).isEmpty();
        assertThat(decide(1_000_000)).isEmpty();
    }

    @Test
    void anUnsteadyBrokerHasToStayInSyncFirst() {
        leaders.leads(ORDERS, 1, 5, 1);
        decide(0);
        decide(PreferredLeaders.AWAY_MIN_MS);
        leaders.leads(ORDERS, 1, 5, 1, 2);
        decide(10_000);
        leaders.leads(ORDERS, 1, 5, 1);
        decide(12_000);
        leaders.leads(ORDERS, 1, 5, 1, 2);

        assertThat(decide(14_000)).isEmpty();
        assertThat(decide(14_000 + PreferredLeaders.STEADY_MS - 1)).isEmpty();
        assertThat(decide(14_000 + PreferredLeaders.STEADY_MS)).containsExactly(BACK);
    }

    @Test
    void aFailedMoveIsRepeatedOnlyAfterAPause() {
        leaders.leads(ORDERS, 1, 5, 1);
        decide(0);
        decide(PreferredLeaders.AWAY_MIN_MS);
        leaders.leads(ORDERS, 1, 5, 1, 2);
        decide(10_000);
        assertThat(decide(20_000)).containsExactly(BACK);

        assertThat(decide(21_000)).isEmpty();
        assertThat(decide(20_000 + PreferredLeaders.STEADY_MS)).containsExactly(BACK);
    }

    /** Broker 2 is away while broker 3 leads in epoch 5, and is in sync again after 10 s. */
    private void returnUnderAnotherLeader() {
        leaders.leads(ORDERS, 3, 5, 1, 3);
        decide(0);
        decide(PreferredLeaders.AWAY_MIN_MS);
        leaders.leads(ORDERS, 3, 5, 1, 2, 3);
        decide(10_000);
    }

    @Test
    void aFollowerGivesNothingBack() {
        returnUnderAnotherLeader();

        assertThat(decide(1_000_000)).isEmpty();
    }

    @Test
    void inARollingRestartTheNextLeaderGivesTheLeadershipBack() {
        returnUnderAnotherLeader();
        leaders.leaderless(ORDERS);
        assertThat(decide(10_500)).isEmpty();
        leaders.leads(ORDERS, 1, 6, 1, 2);

        assertThat(decide(11_000)).isEmpty();
        assertThat(decide(11_000 + PreferredLeaders.STEADY_MS)).containsExactly(BACK);
    }

    @Test
    void aTransferStaysIfThePreferredReplicaMayHaveLedMeanwhile() {
        returnUnderAnotherLeader();
        leaders.leads(ORDERS, 1, 7, 1, 2, 3);

        assertThat(decide(11_000)).isEmpty();
        assertThat(decide(1_000_000)).isEmpty();
    }

    @Test
    void aTransferStaysIfTheFormerLeaderHasKeptTheLeadershipForLong() {
        returnUnderAnotherLeader();
        leaders.leads(ORDERS, 1, 6, 1, 2, 3);

        assertThat(decide(10_000 + PreferredLeaders.RETURN_MAX_MS)).isEmpty();
        assertThat(decide(1_000_000)).isEmpty();
    }

    @Test
    void manyLeadershipsAreReturnedAFewAtATime() {
        int partitions = PreferredLeaders.MOVES_MAX + 1;
        List<PartitionId> all = IntStream.range(0, partitions)
                .mapToObj(number -> new PartitionId("orders", number, TOPIC))
                .toList();
        all.forEach(partition -> leaders.leads(partition, 1, 5, 1));
        MetadataImage image = image(partitions);
        preferred.decide(image, leaders, all, 0);
        preferred.decide(image, leaders, all, PreferredLeaders.AWAY_MIN_MS);
        all.forEach(partition -> leaders.leads(partition, 1, 5, 1, 2));
        preferred.decide(image, leaders, all, 10_000);

        assertThat(preferred.decide(image, leaders, all, 20_000)).hasSize(PreferredLeaders.MOVES_MAX);
        assertThat(preferred.decide(image, leaders, all, 20_001)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"barnabas.balance.no-leaders", "barnabas.balance.draining"})
    void aListedBrokerLeadsAgainOnlyAfterItIsTakenOffTheList(String list) {
        MetadataImage listed = image(1).replay(new MetadataRecord.BrokerConfigChanged(null, Map.of(list, "2")));
        leaders.leads(ORDERS, 1, 5, 1, 2);
        for (long nowMs = 0; nowMs < 60_000; nowMs += 1000) {
            assertThat(preferred.decide(listed, leaders, List.of(ORDERS), nowMs))
                    .isEmpty();
        }

        assertThat(decide(60_000)).isEmpty();
        assertThat(decide(60_000 + PreferredLeaders.STEADY_MS)).containsExactly(BACK);
    }

    @Test
    void onlyThePartitionsThatThisBrokerHostsAreLookedAt() {
        leaders.leads(ORDERS, 1, 2, 1, 2);

        preferred.decide(image(1000), leaders, List.of(ORDERS), 0);

        assertThat(leaders.lookups()).isEqualTo(1);
    }

    private List<LeaderTransfer> decide(long nowMs) {
        return preferred.decide(image(1), leaders, List.of(ORDERS), nowMs);
    }

    private static MetadataImage image(int partitions) {
        MetadataImage image = Clusters.EMPTY;
        for (int broker = 1; broker <= 3; broker++) {
            image = image.replay(
                    new MetadataRecord.BrokerRegistered(new BrokerId(broker), 1, Uuid.ZERO_UUID, "host", 9092, null));
        }
        return image.replay(new MetadataRecord.TopicCreated(
                TOPIC,
                "orders",
                IntStream.range(0, partitions)
                        .mapToObj(number -> new PartitionImage(number, List.of(TWO, ONE)))
                        .toList(),
                Map.of()));
    }
}
