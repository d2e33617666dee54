package barnabas.metadata;

import static barnabas.metadata.Clusters.brokers;
import static barnabas.metadata.MoveReason.BROKER_GONE;
import static barnabas.metadata.MoveReason.DRAINING;
import static barnabas.metadata.MoveReason.LEADER_COUNT;
import static barnabas.metadata.MoveReason.REPLICATION_FACTOR;
import static barnabas.metadata.MoveReason.REPLICA_COUNT;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.metadata.MetadataRecord.BrokerRegistered;
import barnabas.metadata.MetadataRecord.MetadataVotersChosen;
import barnabas.metadata.MetadataRecord.TopicCreated;
import barnabas.metadata.MetadataRecord.TopicDeleted;
import barnabas.model.BrokerId;
import barnabas.model.Outcome;
import barnabas.model.PartitionId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the controller accepts of the balancer, and how that and an operator get along (rules W3, W4, W9, W15). */
class BalancerMovesTest {
    private static final Uuid ORDERS = new Uuid(1, 1);
    private static final List<BrokerId> VOTERS = brokers(1, 2, 3);

    /** The racks are 1 and 4, 2 and 5, 3 and 6. */
    private MetadataImage image = cluster(Clusters.of());

    private static MetadataImage cluster(MetadataImage empty) {
        MetadataImage image = empty;
        for (int id = 1; id <= 6; id++) {
            image = image.replay(BrokerRegistered.of(Clusters.broker(id, "rack-" + id % 3)));
        }
        return image.replay(new TopicCreated(ORDERS, "orders", List.of(Clusters.partition(0, 1, 2, 3)), Map.of()));
    }

    private PartitionImage partition() {
        return image.partition(ORDERS, 0);
    }

    private BalancerMove planned(MoveReason reason, int... to) {
        return new BalancerMove(ORDERS, 0, partition().epoch(), partition().target(), brokers(to), reason, "figures");
    }

    private List<Errors> submit(BalancerMove... moves) {
        return apply(new BalancerMoves(image, VOTERS).decide(List.of(moves))).stream()
                .map(Outcome::error)
                .toList();
    }

    private Errors move(MoveReason reason, int... to) {
        return submit(planned(reason, to)).get(0);
    }

    private <A> A apply(Decision<A> decision) {
        image = Clusters.after(image, decision);
        return decision.answer();
    }

    private Outcome reassign(@Nullable List<BrokerId> to) {
        return apply(new Reassignments(image).alter(List.of(new Reassignment("orders", 0, to)), true))
                .get(0);
    }

    private void complete() {
        apply(new Reassignments(image)
                .complete(List.of(new ReplicasMoved(
                        ORDERS, 0, partition().epoch(), partition().target()))));
    }

    private void drain(String brokers) {
        image = Clusters.withSetting(image, "barnabas.balance.draining", brokers);
    }

    @Test
    void aMoveHasItsReasonUntilItEnds() {
        assertThat(move(REPLICA_COUNT, 4, 2, 3)).isEqualTo(Errors.NONE);
        assertThat(partition().replicas()).isEqualTo(brokers(4, 2, 3, 1));
        assertThat(partition().reason()).isEqualTo(REPLICA_COUNT);
        assertThat(image.moving()).containsExactly(new PartitionId("orders", 0, ORDERS));

        complete();

        assertThat(partition().replicas()).isEqualTo(brokers(4, 2, 3));
        assertThat(partition().reason()).isNull();
        assertThat(partition().manual()).isFalse();
        assertThat(image.moving()).isEmpty();
    }

    @Test
    void theMovesOfADeletedTopicAreOver() {
        move(REPLICA_COUNT, 4, 2, 3);

        assertThat(image.replay(new TopicDeleted(ORDERS)).index()).isEqualTo(ReplicaIndex.EMPTY);
    }

    @Test
    void anotherOrderIsNoMove() {
        assertThat(move(LEADER_COUNT, 2, 1, 3)).isEqualTo(Errors.NONE);

        assertThat(partition().replicas()).isEqualTo(brokers(2, 1, 3));
        assertThat(partition().reason()).isNull();
        assertThat(image.moving()).isEmpty();
    }

    @Test
    void aMoveForAnotherEpochOrOtherReplicasIsRefused() {
        BalancerMove early = planned(REPLICA_COUNT, 4, 2, 3);
        move(LEADER_COUNT, 2, 1, 3);
        move(LEADER_COUNT, 1, 2, 3);
        BalancerMove fromOthers = new BalancerMove(ORDERS, 0, 2, brokers(1, 5, 3), brokers(4, 5, 3), REPLICA_COUNT, "");

        assertThat(submit(early, fromOthers)).containsOnly(Errors.INVALID_UPDATE_VERSION);
        assertThat(partition().replicas()).isEqualTo(brokers(1, 2, 3));
    }

    @Test
    void ofTwoMovesOfOnePartitionOnlyTheFirstBegins() {
        assertThat(submit(planned(REPLICA_COUNT, 4, 2, 3), planned(REPLICA_COUNT, 1, 5, 3)))
                .containsExactly(Errors.NONE, Errors.INVALID_UPDATE_VERSION);
    }

    @Test
    void aMoveNeitherRemovesAReplicaNorTakesTwoSteps() {
        assertThat(List.of(
                        move(BROKER_GONE, 1, 2),
                        move(BROKER_GONE, 4, 5, 3),
                        move(BROKER_GONE, 4, 3),
                        move(BROKER_GONE, 1, 2, 2),
                        move(REPLICATION_FACTOR, 1, 2, 3, 4, 5)))
                .containsOnly(Errors.INVALID_REPLICA_ASSIGNMENT);
        assertThat(partition().epoch()).isZero();
    }

    @Test
    void nobodyAddsADrainingOrUnknownBroker() {
        drain("4");

        assertThat(move(REPLICA_COUNT, 4, 2, 3)).isEqualTo(Errors.INVALID_REPLICA_ASSIGNMENT);
        assertThat(move(BROKER_GONE, 9, 2, 3)).isEqualTo(Errors.INVALID_REPLICA_ASSIGNMENT);
        assertThat(reassign(brokers(4, 2, 3)).message()).contains("barnabas cluster drain 4 --cancel");
        assertThat(MetadataVoters.add(image, VOTERS, new BrokerId(4)).answer().message())
                .contains("Broker 4 is draining");
        assertThat(partition().epoch()).isZero();
    }

    @Test
    void aDrainingBrokerMayKeepItsReplicaInAnotherAssignment() {
        drain("1");

        assertThat(reassign(brokers(5, 3, 1))).isEqualTo(Outcome.DONE);
    }

    @Test
    void aCancelledDrainMovesNothingMore() {
        drain("1");
        BalancerMove planned = planned(DRAINING, 4, 2, 3);
        drain("");

        assertThat(submit(planned)).containsExactly(Errors.INVALID_UPDATE_VERSION);
    }

    @ParameterizedTest
    @EnumSource
    void onlyEmptyingABrokerWeakensTheRacks(MoveReason reason) {
        drain("1");

        assertThat(move(reason, 5, 2, 3))
                .isEqualTo(reason == BROKER_GONE || reason == DRAINING ? Errors.NONE : Errors.POLICY_VIOLATION);
    }

    @Test
    void aFurtherReplicaMayShareARack() {
        assertThat(move(REPLICATION_FACTOR, 1, 2, 3, 4)).isEqualTo(Errors.NONE);
    }

    @ParameterizedTest
    @EnumSource
    void anOperatorsPlacementYieldsOnlyToFourReasonsAndStaysMarked(MoveReason reason) {
        reassign(brokers(1, 2, 3));
        drain("1");
        boolean yields = Set.of("broker-gone", "draining", "replication-factor", "leader-rack")
                .contains(reason.label());

        assertThat(move(reason, 4, 2, 3)).isEqualTo(yields ? Errors.NONE : Errors.POLICY_VIOLATION);
        complete();
        assertThat(partition().manual()).isTrue();
    }

    @Test
    void anOperatorWhoCancelsAMoveKeepsThePartitionWhereItWas() {
        move(REPLICA_COUNT, 1, 2, 6);

        assertThat(reassign(null)).isEqualTo(Outcome.DONE);

        assertThat(partition().target()).isEqualTo(brokers(1, 2, 3));
        assertThat(partition().reason()).isNull();
        complete();
        assertThat(move(REPLICA_COUNT, 1, 2, 6)).isEqualTo(Errors.POLICY_VIOLATION);
    }

    @Test
    void aReleasedTopicMovesAgain() {
        reassign(brokers(1, 2, 6));
        PartitionImage marked = partition();

        assertThat(apply(BalancerMoves.release(image, "orders"))).isEqualTo(Outcome.DONE);

        assertThat(partition())
                .usingRecursiveComparison()
                .ignoringFields("epoch", "manual")
                .isEqualTo(marked);
        assertThat(move(REPLICA_COUNT, 4, 2, 6)).isEqualTo(Errors.REASSIGNMENT_IN_PROGRESS);
        complete();
        assertThat(move(REPLICA_COUNT, 4, 2, 6)).isEqualTo(Errors.NONE);
        assertThat(BalancerMoves.release(image, "orders").records()).isEmpty();
        assertThat(BalancerMoves.release(image, "none").answer().error()).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    void theBalancerCancelsItsOwnMoveEvenBackToADrainingBroker() {
        drain("1");
        move(DRAINING, 4, 2, 3);

        assertThat(move(DRAINING, 1, 2, 3)).isEqualTo(Errors.NONE);

        assertThat(partition().target()).isEqualTo(brokers(1, 2, 3));
        assertThat(partition().removing()).isEqualTo(brokers(4));
        assertThat(partition().manual()).isFalse();
    }

    @Test
    void theBalancerDoesNotCancelAnOperatorsMoveButReplacesItsDeadDestination() {
        reassign(brokers(1, 2, 6));

        assertThat(move(REPLICA_COUNT, 1, 2, 3)).isEqualTo(Errors.POLICY_VIOLATION);
        assertThat(move(BROKER_GONE, 1, 2, 4)).isEqualTo(Errors.NONE);
        assertThat(partition().removing()).containsExactlyInAnyOrderElementsOf(brokers(3, 6));
    }

    @Test
    void aVoterIsReplacedInOneRecord() {
        BalancerMove vote = new BalancerMove(Uuid.METADATA_TOPIC_ID, 0, 0, VOTERS, brokers(4, 2, 3), BROKER_GONE, "");

        Decision<List<Outcome>> twice = new BalancerMoves(image, VOTERS).decide(List.of(vote, vote));

        assertThat(twice.records()).containsExactly(new MetadataVotersChosen(brokers(4, 2, 3)));
        assertThat(twice.answer())
                .extracting(Outcome::error)
                .containsExactly(Errors.NONE, Errors.INVALID_UPDATE_VERSION);
        drain("4");
        assertThat(submit(vote)).containsExactly(Errors.INVALID_REPLICA_ASSIGNMENT);
    }

    @Test
    void belowItsFeatureLevelNothingMovesAndNothingIsMarked() {
        image = cluster(Clusters.of().replay(new MetadataRecord.FeatureLevelRaised(2)));

        assertThat(move(REPLICA_COUNT, 4, 2, 3)).isEqualTo(Errors.UNSUPPORTED_VERSION);
        reassign(brokers(1, 2, 3));
        assertThat(partition().epoch()).isZero();
        reassign(brokers(4, 2, 3));
        assertThat(partition().manual()).isFalse();
        assertThat(createdByHand().partitions()).noneMatch(PartitionImage::manual);
    }

    @Test
    void onlyPartitionsThatAClientHasAssignedAreMarked() {
        createdByHand();
        apply(new PartitionAddition(image, Clusters.placement(1))
                .decide(List.of(new MorePartitions("own", 3, List.of())), false));

        assertThat(image.topic("own").partitions())
                .extracting(PartitionImage::manual)
                .containsExactly(true, true, false);
    }

    private TopicImage createdByHand() {
        apply(new TopicCreation(
                        image, new TopicDefaults(1, 1, 1), () -> new Uuid(2, 2), Clusters.placement(1), Map.of())
                .decide(List.of(new NewTopic("own", -1, -1, Map.of(0, brokers(5)), Map.of())), false));
        apply(new PartitionAddition(image, Clusters.placement(1))
                .decide(List.of(new MorePartitions("own", 2, List.of(brokers(6)))), false));
        return image.topic("own");
    }

    @Test
    void internalTopicsThatGrowAtThreeBrokersAreNotMarked() {
        image = Clusters.withTopic(Clusters.of(1, 2, 3), "__consumer_offsets", 1, Map.of());

        apply(new Decision<>(MetadataVoters.changesAtThreeBrokers(image, brokers(1)), ""));

        PartitionImage offsets = image.topic("__consumer_offsets").partition(0);
        assertThat(offsets.adding()).isEqualTo(brokers(2, 3));
        assertThat(offsets.manual()).isFalse();
    }
}
