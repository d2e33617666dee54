package barnabas.simulation.balance;

import static barnabas.simulation.balance.ModelCluster.GIB;
import static barnabas.simulation.balance.ModelCluster.MIB;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.balance.BalanceDecider;
import barnabas.balance.Move;
import barnabas.balance.Plan;
import barnabas.metadata.BalancerMoves;
import barnabas.metadata.MoveReason;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What operators expect of the balancer, on modelled brokers. Each move also passes the {@link MoveChecker}. */
class BalancingTest extends BalancingFixture {
    private void restartInTurn(Consumer<BrokerId> meanwhile) {
        for (BrokerId broker : List.copyOf(cluster.brokers.keySet())) {
            cluster.setOnline(broker, false);
            controller.run(ofMinutes(1));
            cluster.setOnline(broker, true);
            meanwhile.accept(broker);
            controller.run(ofMinutes(1));
        }
    }

    @Test
    void aNewBrokerGetsItsShareWithoutANeedlessMove() {
        brokers(3);
        topic(TOPIC, 36, 3, 3, GIB);
        controller.run(ofMinutes(5));
        brokers(1);
        controller.run(ofMinutes(30));

        assertThat(replicas()).containsExactly(28, 27, 27, 26);
        assertThat(leaders()).allMatch(count -> count >= 8 && count <= 10);
        assertThat(copies()).hasSize(26).allMatch(move -> broker(4).equals(move.added()));
        assertThat(copies().get(0).detail()).isEqualTo("broker 3 has 36, broker 4 has 0 and came up 2 min ago");
        assertThat(controller.announcements).isOne();
        assertThat(controller.plan().moves()).isEmpty();
        assertThat(controller.plan().stuck()).isEmpty();
    }

    @Test
    void aNewBrokerThatHasMissedTheFirstQuestionIsAskedAgainAfterASecond() {
        brokers(3);
        topic(TOPIC, 12, 3, 3, GIB);
        controller.round(false);
        brokers(1);
        controller.round(true);
        assertThat(controller.plan().moves()).isEmpty();

        cluster.pass(Duration.ofSeconds(1), () -> 1);
        controller.round(false);

        assertThat(controller.plan().moves()).isNotEmpty();
    }

    @Test
    void aNewBrokerGetsItsShareOfEachTopic() {
        brokers(3);
        topic("large", 90, 1, 3, MIB);
        topic("small", 12, 1, 3, MIB);
        brokers(1);
        controller.run(ofMinutes(30));

        assertThat(cluster.on(broker(4), PartitionImage::replicas))
                .filteredOn(partition -> partition.id.topic().equals("large"))
                .hasSizeBetween(21, 24);
    }

    @Test
    void eveningOutLeavesNewCoordinatorsOfGroupsAloneForAMinute() {
        brokers(3);
        List<ModelPartition> offsets = topic(ModelController.INTERNAL_TOPIC, 12, 3, 3, GIB);
        controller.run(Duration.ofMinutes(10));
        offsets.forEach(partition -> partition.leader = broker(1));
        controller.run(Duration.ofMinutes(2).minusSeconds(30));
        offsets.forEach(partition -> partition.leader = broker(2));

        controller.run(Duration.ofMinutes(1));
        assertThat(controller.begun).isEmpty();
        assertThat(controller.plan().paused()).endsWith("has a new coordinator");

        controller.run(Duration.ofMinutes(1));
        assertThat(controller.begun).isNotEmpty();
    }

    @Test
    void theModeOffShowsThePlanAndMovesNothing() {
        cluster.set("mode", "off");
        brokers(4);
        topic(TOPIC, 36, 3, 3, GIB);
        controller.run(ofHours(1));

        assertThat(controller.begun).isEmpty();
        assertThat(controller.announcements).isZero();
        assertThat(controller.plan().paused()).isEqualTo("the mode is off");
        assertThat(controller.plan().brokers())
                .extracting(broker ->
                        List.of(broker.now().replicas(), broker.after().replicas()))
                .containsExactly(List.of(36, 28), List.of(36, 27), List.of(36, 27), List.of(0, 26));
    }

    @Test
    void aRollingRestartMovesNothing() {
        brokers(5);
        topic(TOPIC, 50, 3, 5, GIB);
        controller.run(ofMinutes(10));
        restartInTurn(broker -> {});
        controller.run(ofMinutes(30));

        assertThat(controller.begun).isEmpty();
    }

    /** Halfway through, brokers 1 and 2 have racks, and the three others seem to share one. */
    @Test
    void aRollingRestartThatGivesEachBrokerItsRackMovesNothing() {
        brokers(5);
        topic(TOPIC, 50, 3, 5, GIB);
        controller.run(ofMinutes(10));
        restartInTurn(broker -> cluster.moveToRack(broker, "rack-" + broker));
        controller.run(ofMinutes(30));

        assertThat(controller.begun).isEmpty();
    }

    @Test
    void aBrokerThatIsGoneIsReplacedWithItsVoteAndGetsItsShareWhenItReturns() {
        brokers(4);
        topic(TOPIC, 20, 3, 4, MIB);
        cluster.setOnline(broker(2), false);
        controller.run(ofMinutes(15));
        assertThat(controller.begun).isEmpty();
        assertThat(controller.plan().stuck()).isEmpty();

        controller.run(ofMinutes(2));
        assertThat(replicas()).containsExactly(20, 0, 20, 20);
        assertThat(cluster.voters()).containsExactly(broker(1), broker(4), broker(3));
        assertThat(copies().get(0).detail()).isEqualTo("broker 2 has been unreachable for 15 min");

        cluster.setOnline(broker(2), true);
        controller.run(ofMinutes(10));
        assertThat(replicas()).containsExactly(15, 15, 15, 15);
    }

    @Test
    void aNewControllerWaitsTheWholeTimeBeforeItReplacesABroker() {
        brokers(4);
        topic(TOPIC, 20, 3, 4, MIB);
        cluster.setOnline(broker(4), false);
        controller.run(ofMinutes(14));
        controller.elect();
        controller.run(ofMinutes(14));

        assertThat(controller.begun).isEmpty();
    }

    @Test
    void aLostRackIsReplacedOnlyWhenAnOperatorDrainsIt() {
        brokersIn("a", "b", "c", "a", "b", "c");
        topic(TOPIC, 12, 3, 6, MIB);
        List.of(broker(3), broker(6)).forEach(broker -> cluster.setOnline(broker, false));
        controller.run(ofHours(1));
        assertThat(controller.begun).isEmpty();
        assertThat(controller.plan().stuck())
                .extracting(Plan.Stuck::detail)
                .anyMatch(detail -> detail.contains("2 of 6 brokers are out of reach"));

        cluster.set("draining", "3,6");
        controller.run(ofMinutes(5));
        assertThat(replicas()).containsExactly(9, 9, 0, 9, 9, 0);
    }

    @Test
    void aPartitionWithoutAMajorityIsOnlyReported() {
        brokers(4);
        PartitionId lost = cluster.addTopic(TOPIC, List.of(List.of(broker(4))), partition -> MIB)
                .get(0)
                .id;
        cluster.setOnline(broker(4), false);
        controller.run(ofMinutes(20));

        assertThat(controller.plan().stuck()).singleElement().satisfies(stuck -> {
            assertThat(stuck.partition()).isEqualTo(lost);
            assertThat(stuck.detail()).contains("but it has no leader", "cluster recover", "delete the topic");
        });
    }

    @Test
    void aDrainEmptiesABrokerInTheModeOffAlsoOfAnOperatorsPlacements() {
        cluster.set("mode", "off");
        brokers(4);
        ModelPartition placed = topic(TOPIC, 20, 3, 4, MIB).get(0);
        cluster.reassign(placed.id, List.of(broker(1), broker(4), broker(3)));
        cluster.set("draining", "1");
        controller.run(ofMinutes(5));

        assertThat(replicas()).containsExactly(0, 20, 20, 20);
        assertThat(cluster.voters()).doesNotContain(broker(1));
    }

    @Test
    void aDrainWithoutAnotherBrokerMovesTheLeadershipsAndNamesTheRest() {
        brokers(3);
        topic(TOPIC, 6, 3, 3, MIB);
        cluster.set("draining", "1");
        controller.run(ofMinutes(5));

        assertThat(leaders()).containsExactly(0, 3, 3);
        assertThat(controller.plan().stuck())
                .extracting(Plan.Stuck::detail)
                .hasSize(7)
                .containsOnly(
                        "broker 1 is draining, but no other broker can take its vote",
                        "broker 1 is draining, but no other broker is up and has room for it");
    }

    @Test
    void aBrokerThatIsNotToLeadKeepsItsReplicasAndLeadsAgainAfterwards() {
        brokers(3);
        topic(TOPIC, 12, 3, 3, MIB);
        cluster.set("no-leaders", "2");
        controller.run(ofMinutes(1));
        assertThat(leaders()).containsExactly(6, 0, 6);

        cluster.set("no-leaders", "");
        controller.run(ofMinutes(5));
        assertThat(leaders()).containsExactly(4, 4, 4);
        assertThat(copies()).isEmpty();
    }

    @Test
    void anOperatorsPlacementStaysUntilItIsReleased() {
        brokers(2);
        topic(TOPIC, 8, 1, 2, MIB).forEach(partition -> cluster.reassign(partition.id, List.of(broker(1))));
        controller.run(ofHours(1));
        assertThat(replicas()).containsExactly(8, 0);

        cluster.apply(BalancerMoves.release(cluster.image, TOPIC));
        controller.run(ofMinutes(5));
        assertThat(replicas()).containsExactly(4, 4);
    }

    @Test
    void aTopicGetsItsReplicationFactorOneReplicaAtATimeAndNeverLosesOne() {
        cluster.set("mode", "off");
        brokers(3);
        topic(TOPIC, 6, 1, 3, MIB);
        cluster.setForTopic(TOPIC, "barnabas.replication.factor", 3);
        controller.run(ofMinutes(2));
        cluster.setForTopic(TOPIC, "barnabas.replication.factor", 1);
        controller.run(ofMinutes(2));

        assertThat(replicas()).containsExactly(6, 6, 6);
        assertThat(copies()).hasSize(12);
    }

    @Test
    void anInternalTopicGoesFromOneReplicaToThreeButNotToTwo() {
        cluster.set("mode", "repair");
        brokers(2);
        topic(ModelController.INTERNAL_TOPIC, 4, 1, 1, MIB);
        controller.run(ofMinutes(5));
        assertThat(replicas()).containsExactly(4, 0);

        brokers(1);
        controller.run(ofMinutes(5));
        assertThat(replicas()).containsExactly(4, 4, 4);
    }

    @Test
    void aTopicThatGotTooFewReplicasGrowsWithTheThirdBrokerAndOthersDoNot() {
        cluster.set("mode", "repair");
        brokers(2);
        cluster.addTopic("early", List.of(List.of(broker(1))), partition -> MIB, 3);
        topic(TOPIC, 1, 1, 1, MIB);
        controller.run(ofMinutes(5));
        assertThat(replicas()).containsExactly(2, 0);

        brokers(1);
        controller.run(ofMinutes(5));
        assertThat(replicas()).containsExactly(2, 1, 1);
    }

    @Test
    void replicasThatShareARackAreSpread() {
        cluster.set("mode", "repair");
        brokersIn("a", "a", "b", "c");
        topic(TOPIC, 6, 3, 3, MIB);
        controller.run(ofMinutes(5));

        assertThat(replicas()).containsExactly(3, 3, 6, 6);
    }

    @Test
    void aCountThatUnequalRacksKeepUnevenIsListedAsStuck() {
        brokersIn("a", "b", "c", "c");
        topic(TOPIC, 20, 3, 3, MIB);
        controller.run(ofMinutes(30));

        assertThat(replicas()).containsExactly(20, 20, 10, 10);
        assertThat(controller.plan().stuck()).extracting(Plan.Stuck::reason).containsExactly(MoveReason.REPLICA_COUNT);
    }

    @Test
    void aFullDiskLosesItsLargestReplicaFirst() {
        cluster.set("mode", "repair");
        brokers(2);
        topic("small", 10, 1, 1, GIB);
        topic("large", 1, 1, 1, 20 * GIB);
        cluster.brokers.get(broker(1)).otherBytes = 830 * GIB;
        controller.run(ofHours(1));

        assertThat(controller.begun).singleElement().satisfies(move -> {
            assertThat(move.partition().topic()).isEqualTo("large");
            assertThat(move.detail()).isEqualTo("the disk of broker 1 is 86 % full");
        });
    }

    @Test
    void busyPartitionsAreSpreadWhenTheirRatesAreHalfAnHourOld() {
        brokers(2);
        List<ModelPartition> partitions = topic(TOPIC, 80, 1, 2, MIB);
        List.of(0, 2, 4, 6).forEach(onFirst -> partitions.get(onFirst).rateIn = 10 * MIB);
        controller.run(ofMinutes(30));
        assertThat(controller.begun).isEmpty();

        controller.run(ofMinutes(10));
        assertThat(copies()).extracting(Move::reason).containsExactly(MoveReason.BYTES_IN, MoveReason.BYTES_IN);
    }

    @Test
    void pinnedLeadersGoToTheFirstRackAndToTheSecondWhileThatIsAway() {
        cluster.set("mode", "off");
        brokersIn("a", "b", "c", "d");
        topic(TOPIC, 6, 3, 3, MIB);
        cluster.setForTopic(TOPIC, "barnabas.leader.racks", "d,b");
        controller.run(ofMinutes(10));
        assertThat(leaders()).containsExactly(0, 0, 0, 6);

        cluster.setOnline(broker(4), false);
        controller.run(ofMinutes(1));
        assertThat(leaders()).containsExactly(0, 6, 0, 0);

        cluster.setOnline(broker(4), true);
        controller.run(ofMinutes(5));
        assertThat(leaders()).containsExactly(0, 0, 0, 6);
    }

    @ParameterizedTest
    @CsvSource({"16, 4", "15, 32"})
    void aBrokerReceivesFourReplicasAtATimeOrMoreSmallOnes(int mebibytes, int atATime) {
        brokers(2);
        topic(TOPIC, 100, 1, 1, mebibytes * MIB);
        cluster.setForTopic(TOPIC, "barnabas.replication.factor", 2);
        controller.round(false);

        assertThat(controller.begun).hasSize(atATime);
    }

    @Test
    void eveningOutAddsNothingToALargeCopy() {
        brokers(2);
        topic(TOPIC, 10, 1, 1, GIB);
        controller.run(ofMinutes(2));
        controller.round(false);
        cluster.pass(BalanceDecider.PACE, () -> 1);
        controller.round(false);

        assertThat(copies()).hasSize(1);
    }

    @Test
    void eveningOutBeginsOneReplicaAtATimeForEachBroker() {
        brokers(3);
        topic(TOPIC, 30, 1, 1, MIB);
        controller.run(ofMinutes(2));
        controller.round(false);
        controller.round(false);
        assertThat(copies()).extracting(Move::added).containsExactly(broker(2), broker(3));

        cluster.pass(BalanceDecider.PACE, () -> 1);
        controller.round(false);
        assertThat(copies()).hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"is draining", "has been unreachable for 60 s", "is too full"})
    void aMoveIsCancelledIfItsDestination(String fault) {
        cluster.set("mode", "off");
        brokers(2);
        topic(TOPIC, 1, 1, 1, 100 * GIB);
        cluster.setForTopic(TOPIC, "barnabas.replication.factor", 2);
        controller.run(ofMinutes(1));
        switch (fault) {
            case "is draining" -> cluster.set("draining", "2");
            case "is too full" -> cluster.brokers.get(broker(2)).otherBytes = 860 * GIB;
            default -> cluster.setOnline(broker(2), false);
        }
        controller.run(ofMinutes(5));

        assertThat(controller.cancelled)
                .singleElement()
                .extracting(Move::detail)
                .asString()
                .endsWith("broker 2 " + fault);
        assertThat(replicas()).containsExactly(1, 0);
    }

    @Test
    void aMoveThatHasFailedIsShownAndTriedAgainLater() {
        brokers(2);
        PartitionId id = topic(TOPIC, 1, 1, 1, MIB).get(0).id;
        cluster.setForTopic(TOPIC, "barnabas.replication.factor", 2);
        controller.fail(
                new Move(id, 0, List.of(), List.of(), null, 0, MoveReason.REPLICATION_FACTOR, ""), "it was refused");
        controller.round(false);
        assertThat(controller.plan().stuck())
                .extracting(Plan.Stuck::detail)
                .containsExactly("it has 1 of 2 replicas, but it was refused");

        controller.run(ofMinutes(2));
        assertThat(replicas()).containsExactly(1, 1);
    }
}
