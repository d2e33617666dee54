package barnabas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cluster.ClusterFormation.Introduced;
import barnabas.log.directory.DirectoryMeta.Voter;
import barnabas.model.BrokerId;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ClusterFormationTest {
    private static final Voter ONE = new Voter(new BrokerId(1), Uuid.randomUuid());
    private static final Voter TWO = new Voter(new BrokerId(2), Uuid.randomUuid());
    private static final Voter THREE = new Voter(new BrokerId(3), Uuid.randomUuid());
    private static final Voter FOUR = new Voter(new BrokerId(4), Uuid.randomUuid());
    private static final List<BrokerId> VOTERS = List.of(ONE.broker(), TWO.broker(), THREE.broker());
    private static final List<Voter> FOUNDERS = List.of(ONE, TWO, THREE);

    private static ClusterFormation of(Voter self) {
        return new ClusterFormation(self, VOTERS, VOTERS.contains(self.broker()), 1000);
    }

    private static Introduced unformed(Voter voter) {
        return new Introduced(voter, VOTERS, null, List.of());
    }

    private static Introduced of(Voter voter, @Nullable String cluster) {
        return new Introduced(voter, VOTERS, cluster, FOUNDERS);
    }

    private static void assertWaits(ClusterFormation founding, long nowMs, String reason) {
        assertThat(founding.nextStep(nowMs))
                .isInstanceOfSatisfying(
                        ClusterFormation.Wait.class,
                        wait -> assertThat(wait.reason()).contains(reason));
    }

    @Test
    void theFirstVoterCreatesTheClusterWhenAllVotersArePresent() {
        ClusterFormation first = of(ONE);
        first.onIntroduction("three", unformed(THREE), 0);
        assertWaits(first, 0, "voters [2] of [1, 2, 3] are missing");
        first.onIntroduction("two", unformed(TWO), 0);
        assertThat(first.nextStep(0)).isEqualTo(new ClusterFormation.Found(FOUNDERS));
    }

    @Test
    void theOtherVotersWaitForTheFirst() {
        ClusterFormation second = of(TWO);
        second.onIntroduction("one", unformed(ONE), 0);
        second.onIntroduction("three", unformed(THREE), 0);
        assertWaits(second, 0, "broker 1, the first");
        second.onIntroduction("one", of(ONE, "castle"), 1);
        assertThat(second.nextStep(1)).isEqualTo(new ClusterFormation.Adopt("castle", FOUNDERS));
    }

    @Test
    void aFirstVoterWithAnEmptyDiskJoinsTheExistingCluster() {
        ClusterFormation first = of(new Voter(ONE.broker(), Uuid.randomUuid()));
        first.onIntroduction("two", of(TWO, "castle"), 0);
        first.onIntroduction("three", unformed(THREE), 0);
        assertThat(first.nextStep(0)).isEqualTo(new ClusterFormation.Adopt("castle", FOUNDERS));
    }

    @Test
    void voterListsThatDifferPreventANewCluster() {
        ClusterFormation first = of(ONE);
        first.onIntroduction("two", unformed(TWO), 0);
        first.onIntroduction("three", new Introduced(THREE, List.of(THREE.broker(), ONE.broker()), null, List.of()), 0);
        assertWaits(first, 0, "barnabas.cluster.voters is [3, 1] on broker 3, but [1, 2, 3] on this broker");
    }

    @Test
    void twoBrokersWithOneIdPreventANewCluster() {
        ClusterFormation first = of(ONE);
        first.onIntroduction("two", unformed(TWO), 0);
        first.onIntroduction("another", unformed(new Voter(TWO.broker(), Uuid.randomUuid())), 0);
        first.onIntroduction("three", unformed(THREE), 0);
        assertWaits(first, 0, "2 brokers have broker-id 2");
    }

    @Test
    void aSilentVoterCountsAsMissing() {
        ClusterFormation first = of(ONE);
        first.onIntroduction("two", unformed(TWO), 0);
        first.onIntroduction("three", unformed(THREE), 900);
        assertWaits(first, 1001, "voters [2]");
    }

    @Test
    void aBrokerThatIsNotAVoterJoinsTheExistingCluster() {
        ClusterFormation fourth = of(FOUR);
        fourth.onIntroduction("one", unformed(ONE), 0);
        assertWaits(fourth, 0, "is not a voter");
        fourth.onIntroduction("one", of(ONE, "castle"), 0);
        assertThat(fourth.nextStep(0)).isEqualTo(new ClusterFormation.Adopt("castle", FOUNDERS));
    }

    @Test
    void aBrokerDoesNotChooseBetweenTwoClusters() {
        ClusterFormation fourth = of(FOUR);
        fourth.onIntroduction("one", of(ONE, "castle"), 0);
        fourth.onIntroduction("two", of(TWO, "village"), 0);
        assertWaits(fourth, 0, "brokers of 2 clusters");
    }

    @Test
    void aBrokerIsRefusedIfMoreOthersBelongToAnotherCluster() {
        ClusterFormation third = of(THREE);
        third.onIntroduction("one", of(ONE, "castle"), 0);
        third.onIntroduction("two", of(TWO, "castle"), 0);
        assertThat(third.reasonForWrongCluster("village", false, 0))
                .hasValueSatisfying(reason -> assertThat(reason).contains("village", "castle", "broker"));
        assertThat(third.reasonForWrongCluster("castle", true, 0)).isEmpty();
    }

    @Test
    void betweenEqualClustersTheNewcomerIsRefused() {
        ClusterFormation third = of(THREE);
        third.onIntroduction("one", of(ONE, "castle"), 0);
        assertThat(third.reasonForWrongCluster("village", true, 0)).isPresent();
        assertThat(third.reasonForWrongCluster("village", false, 0)).isEmpty();
    }

    @Test
    void oneBrokerOfAnotherClusterDoesNotDisplaceTheOthers() {
        ClusterFormation first = of(ONE);
        first.onIntroduction("two", of(TWO, "castle"), 0);
        first.onIntroduction("three", of(THREE, "village"), 0);
        assertThat(first.reasonForWrongCluster("castle", true, 0)).isEmpty();
    }
}
