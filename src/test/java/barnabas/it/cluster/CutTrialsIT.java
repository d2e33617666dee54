package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Measures how long clients wait when brokers are cut off from each other or paused: {@code mvn verify -Pbench
 * -Dit.test=CutTrialsIT}, on an idle machine. {@code -Dtrials=N} sets the number of trials.
 */
@Tag("bench")
@Timeout(1800)
class CutTrialsIT {
    private static final int TRIALS = Integer.getInteger("trials", 3);
    private static final String TOPIC = "trials";
    private static final String OFFSETS = "__consumer_offsets";
    private static final Duration BACK_MAX = Duration.ofSeconds(90);

    /** All members have their partitions by then. */
    private static final Duration SETTLE = Duration.ofSeconds(6);

    @Test
    void aProducerLeavesALeaderThatIsCutOffWithinFiveSeconds() throws Exception {
        Samples ours = gaps(Cluster.proxied(), Fault.ISOLATE_LEADER, Duration.ofSeconds(25), TRIALS);
        System.out.println("Barnabas: " + ours);
        Samples kafkas = gaps(Cluster.proxiedKafka(), Fault.ISOLATE_LEADER, Duration.ofSeconds(25), TRIALS);
        System.out.println("Apache Kafka: " + kafkas);
        assertThat(ours.percentile(100)).isLessThanOrEqualTo(5000);
    }

    @Test
    void aCutBetweenTwoBrokersDelaysAProducerByThreeSecondsAtMost() throws Exception {
        Samples ours = gaps(Cluster.proxied(), Fault.CUT_PAIR, Duration.ofMinutes(5), 1);
        System.out.println(ours);
        assertThat(ours.percentile(100)).isLessThanOrEqualTo(3000);
    }

    /** The longest time between two acknowledgements in each trial, for a default producer with one partition. */
    private static Samples gaps(Cluster cluster, Fault fault, Duration lasts, int trials) throws Exception {
        Samples gaps = new Samples(fault + " for " + lasts);
        try (cluster) {
            cluster.start().createTopic(TOPIC, 1, Map.of());
            for (int trial = 0; trial < trials; trial++) {
                // A new producer has no connection to another broker yet.
                try (Workload workload = new Workload(cluster, TOPIC, 1).writeEachPartitionAlone(100)) {
                    workload.awaitAcks();
                    workload.longestGapMs();
                    new Faults(cluster, TOPIC).pass(FaultPlan.Step.of(fault, lasts), () -> {});
                    workload.awaitAcks();
                    gaps.add(workload.longestGapMs());
                }
                cluster.awaitInSync(TOPIC, BACK_MAX);
            }
            assertThat(cluster.nodes()).allMatch(node -> Availability.countRestarts(node) == 0);
        }
        return gaps;
    }

    /** A member of the classic protocol, because Kafka's consumer of the other one always says that it leaves. */
    @Test
    void aGroupThatLosesAMemberWhileItsCoordinatorIsPausedWaitsForOneSession() throws Exception {
        Samples gaps = new Samples("coordinator paused, session of " + CommittingGroup.SESSION_TIMEOUT);
        try (Cluster cluster = Cluster.barnabas("groups.offsets-partitions = 1")) {
            cluster.start().createTopic(TOPIC, 4, Map.of());
            try (CommittingGroup group = CommittingGroup.impatient(cluster, "classic", TOPIC, 4)) {
                group.join(3);
                for (int trial = 0; trial < TRIALS; trial++) {
                    cluster.awaitInSync(OFFSETS, BACK_MAX);
                    group.awaitCommits("the trial before", BACK_MAX);
                    Thread.sleep(SETTLE.toMillis());
                    group.longestGapMs();
                    new Faults(cluster, OFFSETS)
                            .pass(FaultPlan.Step.of(Fault.PAUSE_LEADER, Duration.ofSeconds(2)), group::loseOne);
                    group.awaitCommits("the pause", BACK_MAX);
                    gaps.add(group.longestGapMs());
                    group.join(1);
                }
            }
        }
        System.out.println(gaps);
        assertThat(gaps.percentile(100)).isLessThanOrEqualTo(CommittingGroup.LOST_MEMBER_STALL.toMillis());
    }
}
