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

    /** One record a second goes to these in turn. So some get their first record after each fault of the first minute. */
    private static final int IDLE_PARTITIONS = 60;

    /** Brokers, proxies and clients must leave some of two processors idle, or the stalls would measure the test. */
    private static final int RECORDS_PER_SECOND = 50;

    private static final int LOG_SHOWN = 12_000;

    /** The rolling restart is left out, because it takes as long as all other faults together. */
    @Test
    void aMinuteOfFaultsCausesNoAnomalies() throws Exception {
        Set<Fault> kinds = FaultPlan.all(true);
        kinds.remove(Fault.STOP_IN_TURN);
        underFaults(kinds, Duration.ofSeconds(4), Duration.ofSeconds(1), Duration.ofMinutes(1));
    }

    /**
     * {@code mvn verify -Pfull -Dit.test=FaultsIT -Dfaults.minutes=60}. {@code -Dfaults.only=STOP_IN_TURN,KILL_ALL}
     * selects some faults.
     */
    @Test
    @Tag("soak")
    @Timeout(10_800)
    void longFaultsCauseNoAnomalies() throws Exception {
        underFaults(FaultPlan.selected(), FaultPlan.LONGEST_IN_SOAK, Duration.ofSeconds(4), FaultPlan.soakLength());
    }

    private static void underFaults(Set<Fault> kinds, Duration longest, Duration calm, Duration length)
            throws Exception {
        long seed = Long.getLong("faults.seed", 1);
        System.out.println("faults.seed=" + seed);
        FaultPlan plan =
                new FaultPlan(seed, PARTITIONS, kinds, longest, calm).beginningWith(List.of(Fault.KILL_LEADER));
        try (Cluster cluster = Cluster.proxied()) {
            try {
                cluster.start();
                cluster.createTopic("faults", PARTITIONS, Map.of("segment.bytes", "4194304"));
                cluster.createTopic("idle", IDLE_PARTITIONS, Map.of());
                underFaults(cluster, plan, length);
            } catch (Exception | AssertionError failed) {
                System.err.println("seed=" + seed + System.lineSeparator() + cluster.logs(LOG_SHOWN));
                throw failed;
            }
        }
    }

    private static void underFaults(Cluster cluster, FaultPlan plan, Duration length) throws Exception {
        List<TopicPartition> emptied = IntStream.range(0, IDLE_PARTITIONS / 2)
                .mapToObj(half -> new TopicPartition("idle", 2 * half))
                .toList();
        try (Workload busy = new Workload(cluster, "faults", PARTITIONS);
                Workload idle = new Workload(cluster, "idle", IDLE_PARTITIONS)) {
            busy.write("default", Workload.DEFAULTS, RECORDS_PER_SECOND)
                    .write("impatient", Workload.IMPATIENT, RECORDS_PER_SECOND)
                    .writeEachPartitionAlone(10)
                    .readEachPartitionAlone()
                    .read("live");
            idle.tail("latest").tail("none").write("rare", Workload.DEFAULTS, 1);
            busy.awaitAcks();
            busy.awaitReads();
            Availability availability = busy.availability();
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
