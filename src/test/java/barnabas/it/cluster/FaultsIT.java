package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.cluster.history.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Clients of three brokers see no anomaly during faults of brokers and network. One topic is busy. In another one, most
 * partitions are empty, idle or emptied when their leaders change.
 */
@Tag("cluster")
class FaultsIT {
    private static final int PARTITIONS = 3;

    private enum Load {
        /** Leaves some of two processors idle. Otherwise the clients' stalls would measure the test. */
        LIGHT(30, 30, 0.5),
        /** More appends are under way in each fault, and kills hit brokers that still recover. Stalls have no limit. */
        HEAVY(150, 150, 2);

        final int busyRecordsPerSecond;

        /** They get records in turn. So some get their first one after each fault of the first minute. */
        final int idlePartitions;

        final double idleRecordsPerSecond;

        Load(int busyRecordsPerSecond, int idlePartitions, double idleRecordsPerSecond) {
            this.busyRecordsPerSecond = busyRecordsPerSecond;
            this.idlePartitions = idlePartitions;
            this.idleRecordsPerSecond = idleRecordsPerSecond;
        }
    }

    private static final int LOG_SHOWN = 12_000;

    /** The rolling restart is left out, because it takes as long as all other faults together. */
    @Test
    void aMinuteOfFaultsCausesNoAnomalies() throws Exception {
        Set<Fault> kinds = FaultPlan.all(true);
        kinds.remove(Fault.STOP_IN_TURN);
        underFaults(Load.LIGHT, kinds, Duration.ofSeconds(4), Duration.ofSeconds(1), Duration.ofMinutes(1));
    }

    /**
     * {@code mvn verify -Pfull -Dit.test=FaultsIT -Dfaults.minutes=60}. {@code -Dfaults.only=STOP_IN_TURN,KILL_ALL}
     * selects some faults.
     */
    @Test
    @Tag("soak")
    @Timeout(10_800)
    void longFaultsCauseNoAnomalies() throws Exception {
        underFaults(
                Load.LIGHT,
                FaultPlan.selected(),
                FaultPlan.LONGEST_IN_SOAK,
                Duration.ofSeconds(4),
                FaultPlan.soakLength());
    }

    @Test
    @Tag("soak")
    @Timeout(10_800)
    void longFaultsUnderHeavyLoadLoseNothing() throws Exception {
        underFaults(
                Load.HEAVY,
                FaultPlan.selected(),
                FaultPlan.LONGEST_IN_SOAK,
                Duration.ofSeconds(4),
                FaultPlan.soakLength());
    }

    private static void underFaults(Load load, Set<Fault> kinds, Duration longest, Duration calm, Duration length)
            throws Exception {
        long seed = Long.getLong("faults.seed", 1);
        System.out.println("faults.seed=" + seed);
        FaultPlan plan =
                new FaultPlan(seed, PARTITIONS, kinds, longest, calm).beginningWith(List.of(Fault.KILL_LEADER));
        try (Cluster cluster = Cluster.proxied()) {
            try {
                cluster.start();
                cluster.createTopic("faults", PARTITIONS, Map.of("segment.bytes", "4194304"));
                cluster.createTopic("idle", load.idlePartitions, Map.of());
                underFaults(cluster, load, plan, length);
            } catch (Exception | AssertionError failed) {
                System.err.println("seed=" + seed + System.lineSeparator() + cluster.logs(LOG_SHOWN));
                throw failed;
            }
        }
    }

    private static void underFaults(Cluster cluster, Load load, FaultPlan plan, Duration length) throws Exception {
        List<TopicPartition> emptied = IntStream.range(0, load.idlePartitions / 2)
                .mapToObj(half -> new TopicPartition("idle", 2 * half))
                .toList();
        try (Workload busy = new Workload(cluster, "faults", PARTITIONS);
                Workload idle = new Workload(cluster, "idle", load.idlePartitions)) {
            busy.write("default", Workload.DEFAULTS, load.busyRecordsPerSecond)
                    .write("impatient", Workload.IMPATIENT, load.busyRecordsPerSecond)
                    .writeEachPartitionAlone(10)
                    .readEachPartitionAlone()
                    .read("live");
            idle.tail("latest").tail("none").write("rare", Workload.DEFAULTS, load.idleRecordsPerSecond);
            busy.awaitAcks();
            busy.awaitReads();
            Availability availability = load == Load.LIGHT ? busy.availability() : new Availability(cluster, List.of());
            Run run = new Run(cluster, busy, availability).beside(idle);
            try (RepeatedRequest ignored = Requests.deleteWhatAllHaveRead(cluster.clients(), idle.history(), emptied)) {
                run.faults(plan, length);
            }
            Run.Report report = run.report();
            Verdict ofIdle = idle.verdict();
            System.out.println(report + System.lineSeparator() + "idle partitions: " + ofIdle);
            System.out.println(availability);
            assertThat(availability.anomalies()).isEmpty();
            assertThat(report.clean()).as(report.toString()).isTrue();
            assertThat(ofIdle.clean()).as(ofIdle.toString()).isTrue();
        }
    }
}
