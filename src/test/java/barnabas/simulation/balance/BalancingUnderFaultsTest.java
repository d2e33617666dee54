package barnabas.simulation.balance;

import static barnabas.simulation.balance.ModelCluster.GIB;
import static barnabas.simulation.balance.ModelCluster.MIB;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.balance.Plan;
import barnabas.metadata.MetadataRecord;
import barnabas.model.BrokerId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What operators expect of a balancer that stays switched on while brokers, racks and copies fail. */
class BalancingUnderFaultsTest extends BalancingFixture {
    private static final List<BrokerId> FIRST_THREE = List.of(broker(1), broker(2), broker(3));

    private Plan.Moving moving() {
        return controller.plan().moving().get(0);
    }

    @Test
    void theVoteAndAPlacedReplicaReturnWithTheirRack() {
        brokersIn("a", "b", "c", "a");
        ModelPartition placed = topic(TOPIC, 1, 3, 3, MIB).get(0);
        cluster.reassign(placed.id, FIRST_THREE);
        cluster.setOnline(broker(3), false);
        controller.run(ofMinutes(20));
        assertThat(cluster.voters()).contains(broker(4));
        assertThat(cluster.placement(placed).replicas()).contains(broker(4));

        controller.elect();
        cluster.setOnline(broker(3), true);
        controller.run(ofMinutes(5));
        assertThat(cluster.voters()).isEqualTo(FIRST_THREE);
        assertThat(cluster.placement(placed).replicas()).isEqualTo(FIRST_THREE);
    }

    @Test
    void theOnlyBrokerWithARackGetsNoMoreThanItsShare() {
        brokers(4);
        topic(TOPIC, 20, 3, 4, MIB);
        cluster.moveToRack(broker(4), "a");
        controller.run(ofMinutes(30));

        assertThat(controller.begun).isEmpty();
    }

    @Test
    void aCopyThatHangsIsListedCancelledAndMadeElsewhere() {
        cluster.set("mode", "off");
        brokers(3);
        topic(TOPIC, 1, 1, 1, 4 * GIB);
        cluster.setForTopic(TOPIC, "barnabas.replication.factor", 2);
        controller.run(ofMinutes(1));
        assertThat(controller.plan().copiedBytes()).isEqualTo(600 * MIB);

        cluster.brokers.get(broker(2)).stalledUntilMs = Long.MAX_VALUE;
        controller.run(ofMinutes(1));
        assertThat(moving().progress().stall().description()).endsWith("broker 2 stores nothing from broker 1");

        controller.run(ofMinutes(10));
        assertThat(controller.cancelled).hasSize(1);
        assertThat(replicas()).containsExactly(1, 0, 1);
    }

    @Test
    void aThrottleThatWasLeftBehindIsNamedAndItsMoveIsNotCancelled() {
        brokers(2);
        topic(TOPIC, 1, 1, 1, GIB);
        cluster.image = cluster.image.replay(
                new MetadataRecord.BrokerConfigChanged(broker(1), Map.of("leader.replication.throttled.rate", "1")));
        cluster.setForTopic(TOPIC, "leader.replication.throttled.replicas", "*");
        cluster.brokers.get(broker(2)).stalledUntilMs = Long.MAX_VALUE;
        cluster.setForTopic(TOPIC, "barnabas.replication.factor", 2);
        controller.run(ofMinutes(10));

        assertThat(moving().progress().stall().description())
                .endsWith("throttled by leader.replication.throttled.rate=1");
        assertThat(controller.cancelled).isEmpty();
    }

    @Test
    void aMoveThatWaitsForADeadReplicaEndsWhenTheOldReplicaReplacesIt() {
        cluster.set("mode", "repair");
        brokersIn("a", "a", "b", "c");
        topic(TOPIC, 1, 3, 3, 4 * GIB);
        controller.run(ofMinutes(3));
        assertThat(moving().from()).isEqualTo(FIRST_THREE);

        cluster.setOnline(broker(3), false);
        controller.run(ofMinutes(10));
        assertThat(moving().progress().stall().description()).endsWith("until broker 3 is back or replaced");

        controller.run(ofMinutes(10));
        assertThat(controller.plan().moving()).isEmpty();
        assertThat(replicas()).containsExactly(1, 1, 0, 1);
    }

    @Test
    void aPartitionWithoutAMajorityDoesNotStopEveningOut() {
        brokers(5);
        topic(TOPIC, 12, 1, 3, MIB);
        cluster.addTopic("pair", List.of(List.of(broker(1), broker(5))), partition -> MIB);
        cluster.setOnline(broker(5), false);
        controller.run(ofMinutes(30));

        assertThat(cluster.replicas(broker(4))).isEqualTo(3);
    }

    @Test
    void theTimeThatABrokerIsOnlineCountsAgainstItsTimeAway() {
        brokers(4);
        topic(TOPIC, 20, 3, 4, MIB);
        for (int minute = 0; minute < 60; minute++) {
            cluster.setOnline(broker(4), minute % 20 < 10);
            controller.round(false);
            cluster.pass(ofMinutes(1), () -> 1);
        }

        assertThat(copies()).isEmpty();
    }

    @Test
    void aBrokerThatRunsForTwoSecondsInSeventeenIsReplacedAndGetsNothingBack() {
        brokers(4);
        topic(TOPIC, 20, 3, 4, MIB);
        for (int second = 0; second < ofMinutes(30).toSeconds(); second++) {
            cluster.setOnline(broker(4), second % 17 < 2);
            controller.round(false);
            cluster.pass(ofSeconds(1), () -> 1);
        }

        assertThat(replicas()).containsExactly(20, 20, 20, 0);
        assertThat(copies()).hasSize(15);
    }

    @ParameterizedTest
    @CsvSource({"820, 0.85, 0", "900, 0.85, 15", "900, 0.95, 0"})
    void aDeadBrokerIsReplacedUpToTheDiskLimit(long usedGibibytes, String limit, int replicasLeft) {
        brokers(4);
        topic(TOPIC, 20, 3, 4, MIB);
        cluster.brokers.values().forEach(broker -> broker.otherBytes = usedGibibytes * GIB);
        cluster.set("disk-limit", limit);
        cluster.setOnline(broker(4), false);
        controller.run(ofMinutes(20));

        assertThat(cluster.replicas(broker(4))).isEqualTo(replicasLeft);
    }

    @Test
    void aNewControllerDoesNotClaimToKnowWhenABrokerCameUp() {
        brokers(4);
        topic(TOPIC, 36, 3, 3, MIB);
        cluster.pass(ofSeconds(1), () -> 1);
        controller.round(false);

        assertThat(controller.plan().moves().get(0).detail()).isEqualTo("broker 3 has 36, broker 4 has 0");
    }

    @Test
    void aLostReplicaGoesToAnotherRackIfItsCopyHangsInTheBestOne() {
        cluster.set("mode", "repair");
        brokersIn("a", "b", "c", "c", "a");
        ModelPartition partition = topic(TOPIC, 1, 3, 3, MIB).get(0);
        cluster.brokers.get(broker(4)).stalledUntilMs = Long.MAX_VALUE;
        cluster.setOnline(broker(3), false);
        controller.run(ofMinutes(20));

        assertThat(cluster.inSync(partition)).containsOnly(broker(1), broker(2), broker(5));
    }

    @Test
    void anOperatorsMovesToADeadBrokerHoldUpNoOthers() {
        cluster.set("mode", "off");
        brokers(3);
        cluster.setOnline(broker(3), false);
        topic("waiting", 4, 1, 1, GIB).forEach(partition -> cluster.reassign(partition.id, List.of(broker(3))));
        topic(TOPIC, 1, 1, 1, GIB);
        cluster.setForTopic(TOPIC, "barnabas.replication.factor", 2);
        controller.run(ofMinutes(2));

        assertThat(cluster.replicas(broker(2))).isOne();
    }
}
