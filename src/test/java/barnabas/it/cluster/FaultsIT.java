package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cli.CommandRun;
import barnabas.it.cluster.history.Verdict;
import barnabas.store.S3Server;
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
        /** More appends are under way in each fault, and kills hit brokers that still recover. Only kills have a limit. */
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

    /**
     * For a consumer whose only connection is to a leader that gets killed. With a growing back-off, it can exceed the
     * limit of a kill before it sends its first request to another broker (rule C8).
     */
    private static final Map<String, Object> CONSTANT_BACKOFF = Map.of("retry.backoff.max.ms", 100);

    private static final Duration HEAVY_KILL_MAX = Duration.ofSeconds(5);

    /** Longer than a consumer that gets a signal may wait. */
    private static final Duration VANISHED_FOR = Duration.ofSeconds(6);

    private static final int LOG_SHOWN = 12_000;
    private static final long SEED = Long.getLong("faults.seed", 1);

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

    /**
     * The brokers keep one second of the busy topic. A reader that begins anew every minute gets the rest from a bucket.
     */
    @Test
    @Tag("soak")
    @Timeout(10_800)
    void longFaultsCauseNoAnomaliesInATieredTopic() throws Exception {
        FaultPlan plan = plan(FaultPlan.selected(), FaultPlan.LONGEST_IN_SOAK, Duration.ofSeconds(4));
        try (S3Server s3 = S3Server.startWithLowPriority();
                Cluster cluster = Cluster.proxied(s3.settings("faults"), "log.retention-check-interval = 1s")) {
            cluster.start().createTopic("faults", PARTITIONS, Map.of());
            cluster.tier("faults", Duration.ofSeconds(1));
            try (Workload busy = new Workload(cluster, "faults", PARTITIONS)) {
                startClients(busy, Load.LIGHT);
                Availability availability = busy.availability();
                Run run = new Run(cluster, busy, availability);
                long end = System.nanoTime() + FaultPlan.soakLength().toNanos();
                for (int round = 0; System.nanoTime() - end < 0 && availability.isClean(); round++) {
                    try (Reader ignored = busy.readOnce("again-" + round)) {
                        run.faults(plan, Duration.ofMinutes(1));
                    }
                }
                cluster.awaitOnlyInStore("faults");
                // The report compares the replicas' files, so these must keep some records.
                cluster.configureTopic("faults", Map.of("local.retention.ms", "-2"));
                busy.awaitAcks();
                assertClean(run.report(), availability);
            }
            System.out.println(CommandRun.of("remote verify faults --config " + s3.configFile("faults"))
                    .succeeded());
            assertThat(cluster.broker(1).get("/api/events?kind=remote-damaged")).contains("\"events\":[]");
        }
    }

    private static void underFaults(Load load, Set<Fault> kinds, Duration longest, Duration calm, Duration length)
            throws Exception {
        FaultPlan plan = plan(kinds, longest, calm);
        try (Cluster cluster = Cluster.proxied()) {
            try {
                cluster.start();
                cluster.createTopic("faults", PARTITIONS, Map.of("segment.bytes", "4194304"));
                cluster.createTopic("idle", load.idlePartitions, Map.of());
                underFaults(cluster, load, plan, length);
            } catch (Exception | AssertionError failed) {
                System.err.println("seed=" + SEED + System.lineSeparator() + cluster.logs(LOG_SHOWN));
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
            idle.tail("latest").tail("none").write("rare", Workload.DEFAULTS, load.idleRecordsPerSecond);
            startClients(busy, load);
            Availability availability = load == Load.LIGHT
                    ? busy.availability()
                    : busy.availability().limitingOnlyKills(HEAVY_KILL_MAX);
            Run run = new Run(cluster, busy, availability).beside(idle);
            try (RepeatedRequest ignored = Requests.deleteWhatAllHaveRead(cluster.clients(), idle.history(), emptied)) {
                run.step(FaultPlan.Step.of(Fault.VANISH_LEADER, VANISHED_FOR));
                run.faults(plan, length.minus(VANISHED_FOR));
            }
            Run.Report report = run.report();
            Verdict ofIdle = idle.verdict();
            System.out.println("idle partitions: " + ofIdle);
            assertClean(report, availability);
            assertThat(ofIdle.clean()).as(ofIdle.toString()).isTrue();
        }
    }

    private static FaultPlan plan(Set<Fault> kinds, Duration longest, Duration calm) {
        System.out.println("faults.seed=" + SEED);
        return new FaultPlan(SEED, PARTITIONS, kinds, longest, calm).beginningWith(List.of(Fault.KILL_LEADER));
    }

    private static void startClients(Workload busy, Load load) {
        busy.write("default", Workload.DEFAULTS, load.busyRecordsPerSecond)
                .write("impatient", Workload.IMPATIENT, load.busyRecordsPerSecond)
                .writeEachPartitionAlone(10)
                .readEachPartitionAlone(CONSTANT_BACKOFF)
                .read("live");
        busy.awaitAcks();
        busy.awaitReads();
    }

    private static void assertClean(Run.Report report, Availability availability) {
        System.out.println(report + System.lineSeparator() + availability);
        assertThat(availability.anomalies()).isEmpty();
        assertThat(report.clean()).as(report.toString()).isTrue();
    }
}
