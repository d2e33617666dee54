package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Producers with transactions and consumers with {@code read_committed} see no anomaly during the faults of
 * {@link FaultsIT}, in both protocols. Faults also affect the coordinators of the transactions and of the group.
 *
 * <p>{@code -Dfaults.seed=7 -Dfaults.clients=OLDER -Dfaults.only=KILL_ALL,CUT_LINKS}, and for the soak
 * {@code -Dfaults.minutes=60}
 */
@Tag("cluster")
class TransactionFaultsIT {
    enum Protocol {
        /** Each transaction has a producer epoch of its own (KIP-890). */
        NEWER,
        OLDER
    }

    private static final List<String> TARGETS =
            List.of(TransactionWorkload.IN, "__transaction_state", TransactionWorkload.OUT, "__consumer_offsets");
    private static final List<String> ALL_TOPICS = Stream.concat(TARGETS.stream(), TransactionWorkload.TOPICS.stream())
            .distinct()
            .toList();

    /**
     * A broker that stops writes checkpoints, which contain the open transactions. Their markers are then written and
     * deleted. After a crash, the broker begins at those checkpoints.
     */
    private static final List<Fault> OPENING = List.of(Fault.STOP_IN_TURN, Fault.DELAYS, Fault.KILL_ALL);

    private static final int LOG_SHOWN = 12_000;

    private static final Duration START_MAX = Duration.ofSeconds(90);

    @Test
    void transactionsSurviveHalfAMinuteOfFaults() throws Exception {
        underShortFaults(Protocol.NEWER);
    }

    @Test
    @Tag("system")
    void transactionsOfTheOlderProtocolSurviveHalfAMinuteOfFaults() throws Exception {
        underShortFaults(Protocol.OLDER);
    }

    private static void underShortFaults(Protocol protocol) throws Exception {
        underFaults(protocol, Duration.ofSeconds(30), Duration.ofSeconds(8));
    }

    @ParameterizedTest
    @EnumSource
    @Tag("soak")
    @Timeout(10_800)
    void transactionsSurviveLongFaults(Protocol protocol) throws Exception {
        underFaults(protocol, FaultPlan.soakLength(), FaultPlan.LONGEST_IN_SOAK);
    }

    private static void underFaults(Protocol protocol, Duration length, Duration longestFault) throws Exception {
        String only = System.getProperty("faults.clients", protocol.name());
        assumeTrue(only.equals(protocol.name()), "only " + only);
        long seed = Long.getLong("faults.seed", 1);
        System.out.println("faults.seed=" + seed + " clients=" + protocol);
        Cluster cluster = Cluster.proxied(
                "transactions.version = " + (protocol == Protocol.NEWER ? 2 : 1),
                "transactions.partitions = " + TransactionWorkload.PARTITIONS,
                "groups.offsets-partitions = " + TransactionWorkload.PARTITIONS,
                "log.retention-check-interval = 1s",
                "replica-selector-class = \"org.apache.kafka.common.replica.RackAwareReplicaSelector\"");
        try (cluster) {
            try {
                for (Node node : cluster.nodes()) {
                    cluster.broker(node.id()).with("rack = \"rack-" + node.id() + "\"");
                }
                cluster.start();
                underFaults(cluster, protocol == Protocol.NEWER ? "consumer" : "classic", seed, length, longestFault);
            } catch (Exception | AssertionError failed) {
                System.err.println("seed=" + seed + System.lineSeparator() + cluster.logs(LOG_SHOWN));
                throw failed;
            }
        }
    }

    private static void underFaults(
            Cluster cluster, String groupProtocol, long seed, Duration length, Duration longestFault) throws Exception {
        FaultPlan plan = new FaultPlan(
                        seed, TransactionWorkload.PARTITIONS, FaultPlan.selected(), longestFault, Duration.ofSeconds(1))
                .beginningWith(OPENING);
        try (TransactionWorkload workload =
                new TransactionWorkload(cluster, groupProtocol, TransactionWorkload.Load.FULL, seed)) {
            workload.awaitContinues("the start", START_MAX);
            Availability availability = workload.availability();
            long end = System.nanoTime() + length.toNanos();
            int faults = 0;
            for (; faults < OPENING.size() || (System.nanoTime() - end < 0 && availability.isClean()); faults++) {
                String target = TARGETS.get(faults % TARGETS.size());
                pass(new Faults(cluster, target, availability), workload, target, plan.next());
            }
            System.out.println("faults=" + faults + " " + availability);
            workload.finishAndCheck();
            assertThat(availability.anomalies()).isEmpty();
        }
    }

    private static void pass(Faults faults, TransactionWorkload workload, String target, FaultPlan.Step step)
            throws Exception {
        String what = step + " of " + target;
        System.out.println(Instant.now() + " begins " + what);
        if (step.first() == Fault.STOP_IN_TURN) {
            workload.slowWriter().hold();
        }
        faults.pass(step, ALL_TOPICS, () -> {
            workload.slowWriter().release();
            System.out.println(Instant.now() + " healed");
            long millis = workload.awaitContinues(what, TransactionWorkload.CONTINUES_MAX);
            System.out.println(Instant.now() + " continues after ms=" + millis + ", gaps: " + workload.gaps());
        });
    }
}
