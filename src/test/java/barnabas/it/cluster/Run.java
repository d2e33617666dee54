package barnabas.it.cluster;

import static org.awaitility.Awaitility.await;

import barnabas.it.cluster.FaultPlan.Step;
import barnabas.it.cluster.history.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.core.ConditionTimeoutException;

/** Runs faults on a cluster with a workload, and creates the report. */
final class Run {
    /**
     * The result of a run.
     *
     * @param divergent the replicas that differ from their leader, with the first difference
     * @param slowest the longest recovery after a fault
     */
    record Report(Verdict verdict, List<String> divergent, List<String> gaps, int faults, Recovery slowest) {
        boolean clean() {
            return verdict.clean() && divergent.isEmpty();
        }

        @Override
        public String toString() {
            return "faults=" + faults + " divergent replicas=" + divergent.size() + " " + verdict
                    + divergent.stream()
                            .map(one -> System.lineSeparator() + "  " + one)
                            .collect(Collectors.joining())
                    + System.lineSeparator() + "longest gap between acks: " + String.join(", ", gaps)
                    + System.lineSeparator() + "slowest to serve again: " + slowest;
        }
    }

    /** The time from the end of a fault until every partition has accepted a write. */
    record Recovery(Step step, long millis) {}

    /** The longest time from the end of a fault until clients continue. */
    static final Duration SERVES_MAX = Duration.ofSeconds(90);

    private static final Duration SETTLE_MAX = Duration.ofSeconds(90);

    private final Cluster cluster;
    private final Workload workload;
    private final List<Workload> all = new ArrayList<>();
    private final Availability availability;
    private final Faults faults;
    private final List<Recovery> recoveries = new ArrayList<>();
    private final long begun = System.nanoTime();

    Run(Cluster cluster, Workload workload) {
        this(cluster, workload, new Availability(cluster, List.of()));
    }

    Run(Cluster cluster, Workload workload, Availability availability) {
        this.cluster = cluster;
        this.workload = workload;
        this.availability = availability;
        this.faults = new Faults(cluster, workload.topic(), availability);
        all.add(workload);
    }

    /** Adds a workload that the faults affect too. The run neither waits for its writers nor reports on it. */
    Run beside(Workload other) {
        all.add(other);
        return this;
    }

    /** Runs one fault after the other for this time, or until a client has waited too long. */
    Run faults(FaultPlan plan, Duration length) throws Exception {
        long end = System.nanoTime() + length.toNanos();
        while (System.nanoTime() - end < 0 && availability.isClean()) {
            step(plan.next());
        }
        return this;
    }

    void step(Step step) throws Exception {
        if (step.first().needs() == Fault.Needs.ALL_IN_SYNC) {
            for (Workload each : all) {
                for (int partition = 0; partition < each.partitions(); partition++) {
                    // Adding the new replica and removing the old one takes one batch each.
                    each.history().controlsBesides(partition, 2);
                }
            }
        }
        workload.writers().forEach(writer -> writer.gaps().lap());
        say("begins " + step);
        faults.pass(step, all.stream().map(Workload::topic).toList(), () -> awaitServing(step));
    }

    private void awaitServing(Step step) {
        long healed = System.nanoTime();
        try {
            await("all partitions accept writes again after " + step)
                    .atMost(SERVES_MAX)
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> workload.allAckedSince(healed));
        } catch (ConditionTimeoutException stuck) {
            throw new AssertionError(stuck.getMessage() + System.lineSeparator() + state(), stuck);
        }
        Recovery recovery = new Recovery(step, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - healed));
        recoveries.add(recovery);
        say("served again after " + recovery.millis() + "ms, gaps: "
                + workload.writers().stream()
                        .map(writer -> writer.name() + "=" + writer.gaps().lap().millis() + "ms")
                        .collect(Collectors.joining(" ")));
    }

    private String state() {
        try {
            return cluster.describe(workload.topic()).partitions().toString();
        } catch (Exception unknown) {
            return "the leaders are unknown: " + unknown;
        }
    }

    private void say(String what) {
        System.out.printf("%7.1fs %s%n", (System.nanoTime() - begun) / 1e9, what);
    }

    /** Waits until all replicas are in sync, and checks the history and the replicas. */
    Report report() throws Exception {
        cluster.awaitInSync(workload.topic(), SETTLE_MAX);
        List<String> gaps = workload.writers().stream()
                .map(writer -> writer.name() + "=" + writer.gaps().longest().millis() + "ms")
                .toList();
        Verdict verdict = workload.verdict();
        Recovery slowest = recoveries.stream()
                .max(Comparator.comparingLong(Recovery::millis))
                .orElse(null);
        return new Report(
                verdict, divergent(cluster, workload.topic(), workload.partitions()), gaps, recoveries.size(), slowest);
    }

    /**
     * Finds replicas that differ from their leader below the high watermark. It waits for those that are only behind.
     */
    static List<String> divergent(Cluster cluster, String topic, int partitions) throws Exception {
        List<String> divergent = new ArrayList<>();
        for (int partition = 0; partition < partitions; partition++) {
            TopicPartition asked = new TopicPartition(topic, partition);
            long end = cluster.admin()
                    .listOffsets(Map.of(asked, OffsetSpec.latest()))
                    .partitionResult(asked)
                    .get(30, TimeUnit.SECONDS)
                    .offset();
            Node leader = cluster.leader(topic, partition);
            for (Node node : cluster.replicas(topic, partition)) {
                settled(leader, node, asked, end)
                        .ifPresent(difference -> divergent.add(
                                asked + " brokers " + leader.id() + " and " + node.id() + ": " + difference.what()));
            }
        }
        return divergent;
    }

    private static Optional<ReplicaFiles.Difference> settled(Node leader, Node node, TopicPartition which, long end) {
        try {
            return await("broker " + node.id() + " has " + which)
                    .atMost(SETTLE_MAX)
                    .pollInterval(Duration.ofMillis(200))
                    .until(
                            () -> ReplicaFiles.compare(folder(leader, which), folder(node, which), end),
                            difference ->
                                    difference.isEmpty() || !difference.get().onlyBehind());
        } catch (ConditionTimeoutException behind) {
            return ReplicaFiles.compare(folder(leader, which), folder(node, which), end);
        }
    }

    private static Path folder(Node node, TopicPartition which) {
        return node.partitionFolder(which.topic(), which.partition());
    }
}
