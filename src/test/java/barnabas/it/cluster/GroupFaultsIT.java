package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The coordinator of two groups, one for each protocol, is killed, paused and cut off while members join, leave and
 * commit. No committed offset decreases, and no partition has two owners in one generation. Two further groups keep their
 * members, so only the faults delay them.
 *
 * <p>Clients are not cut off from the coordinator. A commit that is delayed beyond its client's timeout could arrive
 * after the client's next commit, and Kafka's protocol has no means to detect this.
 */
@Tag("cluster")
class GroupFaultsIT {
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 4;
    private static final int MEMBERS = 3;
    private static final Duration GOES_ON_MAX = Duration.ofSeconds(60);
    private static final int LOG_SHOWN = 12_000;

    private static final Set<Fault> KINDS = EnumSet.of(
            Fault.KILL_LEADER,
            Fault.PAUSE_LEADER,
            Fault.ISOLATE_LEADER,
            Fault.RETURN_IN_TURN,
            Fault.CUT_PAIR,
            Fault.CUT_FROM_LEADER,
            Fault.CUT_TO_LEADER,
            Fault.CUT_LINKS,
            Fault.CUT_AKKA,
            Fault.RESETS,
            Fault.VANISH_LEADER);

    /** The faults that concern a coordinator, as far as {@code -Dfaults.only} selects them. */
    static Set<Fault> selectedKinds() {
        Set<Fault> kinds = FaultPlan.selected();
        kinds.retainAll(KINDS);
        return kinds;
    }

    @Test
    void committedOffsetsSurviveHalfAMinuteOfFaultsOfTheCoordinator() throws Exception {
        underFaults(Duration.ofSeconds(30), Duration.ofSeconds(6));
    }

    @Test
    @Tag("soak")
    @Timeout(10_800)
    void committedOffsetsSurviveLongFaultsOfTheCoordinator() throws Exception {
        underFaults(FaultPlan.soakLength(), FaultPlan.LONGEST_IN_SOAK);
    }

    private static void underFaults(Duration length, Duration longestFault) throws Exception {
        long seed = Long.getLong("faults.seed", 1);
        FaultPlan plan = new FaultPlan(seed, 1, selectedKinds(), longestFault, Duration.ofSeconds(1));
        // All groups have the same coordinator, so each fault affects them. If a member leaves during a fault, its
        // request may be lost, so the session timeouts are short.
        try (Cluster cluster = Cluster.proxied(
                "groups.offsets-partitions = 1",
                "groups.consumer.session-timeout = 10s",
                "groups.consumer.session-timeout-min = 10s")) {
            try {
                cluster.start();
                cluster.createTopic(TOPIC, PARTITIONS, Map.of());
                cluster.awaitInSync("__consumer_offsets", Duration.ofSeconds(60));
                underFaults(cluster, plan, length);
            } catch (Exception | AssertionError failed) {
                System.err.println("seed=" + seed + System.lineSeparator() + cluster.logs(LOG_SHOWN));
                throw failed;
            }
        }
    }

    private static void underFaults(Cluster cluster, FaultPlan plan, Duration length) throws Exception {
        try (CommittingGroup classic = CommittingGroup.impatient(cluster, "classic", TOPIC, PARTITIONS);
                CommittingGroup consumer = CommittingGroup.impatient(cluster, "consumer", TOPIC, PARTITIONS);
                CommittingGroup patientClassic = CommittingGroup.patient(cluster, "classic", TOPIC, PARTITIONS);
                CommittingGroup patientConsumer = CommittingGroup.patient(cluster, "consumer", TOPIC, PARTITIONS)) {
            List<CommittingGroup> groups = List.of(classic, consumer, patientClassic, patientConsumer);
            classic.join(MEMBERS);
            consumer.join(MEMBERS);
            patientClassic.join(1);
            patientConsumer.join(1);
            awaitCommits(groups, "all members have joined", GOES_ON_MAX);
            Availability availability = new Availability(
                    cluster,
                    List.of(
                            classic.asClient(CommittingGroup.LOST_MEMBER_STALL),
                            consumer.asClient(CommittingGroup.LOST_MEMBER_STALL),
                            patientClassic.asClient(Availability.COORDINATOR_STALL),
                            patientConsumer.asClient(Availability.COORDINATOR_STALL)));
            Faults faults = new Faults(cluster, "__consumer_offsets", availability);
            long end = System.nanoTime() + length.toNanos();
            while (System.nanoTime() - end < 0 && availability.isClean()) {
                FaultPlan.Step step = plan.next();
                faults.pass(step, () -> {
                    classic.replaceOne();
                    consumer.replaceOne();
                });
                awaitCommits(groups, step.toString(), CommittingGroup.LOST_MEMBER_STALL);
                for (CommittingGroup group : groups) {
                    group.check();
                }
                cluster.awaitInSync("__consumer_offsets", GOES_ON_MAX);
            }
            System.out.println(availability);
            assertThat(availability.anomalies()).isEmpty();
            for (CommittingGroup group : groups) {
                System.out.println(group);
                assertThat(group.anomalies()).as(group.toString()).isEmpty();
            }
        }
    }

    private static void awaitCommits(List<CommittingGroup> groups, String after, Duration atMost) {
        long begun = System.nanoTime();
        await("all groups commit offsets of all partitions after " + after)
                .atMost(atMost)
                .pollInterval(Duration.ofMillis(10))
                .untilAsserted(() -> assertThat(groups).allMatch(group -> group.hasCommittedSince(begun)));
        System.out.println(
                "commits continue after ms=" + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun) + " " + after);
    }
}
