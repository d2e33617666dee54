package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.cluster.history.QueueHistory.Rules;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Leaders and the coordinator of three share groups are killed, paused and cut off in turn, while members work, stall
 * and crash. No record comes again after its confirmed end, none is lost, and none overtakes another of its key. The
 * member of a fourth group neither stalls nor crashes, so only the faults delay it.
 */
@Tag("cluster")
class QueueFaultsIT {

    private static final String OFFSETS = "__consumer_offsets";
    private static final String STEADY = "steady";

    private static final int MEMBERS = 4;

    private static final Duration IN_SYNC_MAX = Duration.ofSeconds(60);
    private static final int LOG_SHOWN = 12_000;

    private Duration longestFault = Duration.ofSeconds(6);
    private final long seed = Long.getLong("faults.seed", 1);

    @Test
    void queuesKeepTheirGuaranteesUnderFaults() throws Exception {
        underFaults(Duration.ofSeconds(25));
    }

    @Test
    @Tag("soak")
    @Timeout(10_800)
    void queuesKeepTheirGuaranteesUnderLongFaults() throws Exception {
        longestFault = FaultPlan.LONGEST_IN_SOAK;
        underFaults(FaultPlan.soakLength());
    }

    private void underFaults(Duration length) throws Exception {
        // All groups have the same coordinator.
        try (Cluster cluster = Cluster.proxied("groups.offsets-partitions = 1", QueueWorkload.BROKER_SETTINGS)) {
            try {
                cluster.start();
                work(cluster, length);
            } catch (Exception | AssertionError failed) {
                System.err.println("seed=" + seed + System.lineSeparator() + cluster.logs(LOG_SHOWN));
                throw failed;
            }
        }
    }

    private void work(Cluster cluster, Duration length) throws Exception {
        try (QueueWorkload queues = new QueueWorkload(cluster, seed)) {
            queues.addGroup("plain", new Rules(10, false, false, false), MEMBERS);
            queues.addGroup("delayed", new Rules(4, false, true, true), MEMBERS);
            queues.addGroup("ordered", new Rules(4, true, true, true), MEMBERS);
            queues.addSteadyGroup(STEADY, new Rules(10, false, false, false));
            if (longestFault.equals(FaultPlan.LONGEST_IN_SOAK)) {
                // Only the long history has machines that vanish.
                queues.addPatientGroup("patient", new Rules(10, false, false, false));
            }
            queues.startWriting(Duration.ofMillis(30));
            passFaults(cluster, queues, length);
            queues.finishAndCheck();
        }
    }

    /** One partition is empty for half of the time, and then gets records in each fault. */
    private void passFaults(Cluster cluster, QueueWorkload queues, Duration length) throws Exception {
        List<String> targets = List.of(QueueWorkload.TOPIC, OFFSETS);
        List<FaultPlan> plans = List.of(plan(seed, QueueWorkload.PARTITIONS), plan(-seed, 1));
        Availability availability = queues.availability();
        long begun = System.nanoTime();
        for (int i = 0; System.nanoTime() - begun < length.toNanos() && availability.isClean(); i++) {
            FaultPlan.Step step = plans.get(i % 2).next();
            new Faults(cluster, targets.get(i % 2), availability).pass(step, () -> {
                if (System.nanoTime() - begun > length.toNanos() / 2) {
                    queues.writeToQuietPartition();
                }
            });
            queues.awaitConfirmations(targets.get(i % 2) + " " + step);
            queues.replaceMember();
            targets.forEach(topic -> cluster.awaitInSync(topic, IN_SYNC_MAX));
            if (step.first() == Fault.KILL_LEADER || step.second() == Fault.KILL_LEADER) {
                // Brokers that have just started use up the processors, and a coordinator then loads ten times as long.
                availability.awaitCalm(STEADY);
            }
        }
        System.out.println(availability);
        assertThat(availability.anomalies()).isEmpty();
    }

    private FaultPlan plan(long seed, int partitions) {
        return new FaultPlan(seed, partitions, GroupFaultsIT.selectedKinds(), longestFault, Duration.ofSeconds(1))
                .beginningWith(List.of(Fault.KILL_LEADER));
    }
}
