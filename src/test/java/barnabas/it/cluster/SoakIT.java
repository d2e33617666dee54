package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import barnabas.cli.CommandRun;
import barnabas.model.InternalTopicNames;
import barnabas.store.S3Server;
import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Everything at once, under the faults and the limits of {@link FaultsIT}: four brokers with TLS and ACLs, transactions,
 * queues, tiered topics, schemas, a mirror, and a balancer that drains brokers and moves leaders. A restart would hide
 * a leak, so no process ends in the second half, and then heap, threads and open files must not grow. At the end, the
 * mirror's source is killed.
 *
 * <p>{@code mvn verify -Pfull -Dit.test=SoakIT -Dfaults.minutes=120 -Dfaults.seed=7 -Dit.jit=-XX:TieredStopAtLevel=1}
 */
@Tag("soak")
class SoakIT {
    private static final long SEED = Long.getLong("faults.seed", 1);
    private static final int BROKERS = 4;

    /** Goes on after an anomaly, to count them all. The test still fails, but later faults can wipe the evidence. */
    private static final boolean FAILS_AT_END = Boolean.getBoolean("faults.fail-at-end");

    private static final String STORE_FOLDER = "soak";
    private static final Duration ROUND = Duration.ofMinutes(1);
    private static final int ROUNDS_PER_DRAIN = 3;
    private static final Duration CALM = Duration.ofSeconds(4);
    private static final Duration DRAIN_MAX = Duration.ofSeconds(90);
    private static final double BUSY_MAX = 0.85;

    /** Without the optimizing compiler, a processor encrypts a third of the default rate. Votes would wait (rule A7). */
    private static final int MOVE_BYTES_PER_SECOND = 2 << 20;

    private static final Set<Fault> ENDING_PROCESSES = EnumSet.of(
            Fault.KILL_LEADER,
            Fault.KILL_FOLLOWER,
            Fault.KILL_CONTROLLER,
            Fault.KILL_ALL,
            Fault.STOP_IN_TURN,
            Fault.WIPE_FOLLOWER);

    private final Cluster source = Cluster.barnabas(1);
    private S3Server s3;
    private Cluster cluster;
    private MixedWorkload workload;
    private Availability availability;
    private int rounds;
    private int faults;
    private int drainedReplicas;

    @BeforeEach
    void start() throws Exception {
        s3 = S3Server.start();
        cluster = Cluster.encryptedAndProxied(
                BROKERS,
                "-Xmx512m -XX:TieredStopAtLevel=1",
                s3.settings(STORE_FOLDER),
                QueueWorkload.BROKER_SETTINGS,
                "cluster.voters = [1, 2, 3]",
                "balance { interval = 5s, settle = 5s }",
                "log.retention-check-interval = 1s",
                "tiering.cache-bytes = 2MiB", // a cache that is still filling would look like a leak
                "transactions.partitions = " + MixedWorkload.PARTITIONS,
                "groups.offsets-partitions = " + MixedWorkload.PARTITIONS);
        cluster.nodes().forEach(node -> cluster.broker(node.id()).with("rack = rack-" + node.id()));
        cluster.nodes().forEach(node -> cluster.broker(node.id()).enableSchemaRegistry());
        cluster.start();
        replaceSuperUserWithAcls();
        cluster.configureAllBrokers(
                Map.of("barnabas.balance.bytes-per-second", Integer.toString(MOVE_BYTES_PER_SECOND)));
        workload = new MixedWorkload(cluster, source.start(), SEED);
        workload.start();
        availability = workload.availability();
    }

    private void replaceSuperUserWithAcls() throws Exception {
        AccessControlEntry all =
                new AccessControlEntry(ClusterTls.PRINCIPAL, "*", AclOperation.ALL, AclPermissionType.ALLOW);
        cluster.admin()
                .createAcls(Stream.of(
                                ResourceType.CLUSTER,
                                ResourceType.TOPIC,
                                ResourceType.GROUP,
                                ResourceType.TRANSACTIONAL_ID)
                        .map(type -> new ResourcePattern(
                                type, type == ResourceType.CLUSTER ? "kafka-cluster" : "*", PatternType.LITERAL))
                        .map(resources -> new AclBinding(resources, all))
                        .toList())
                .all()
                .get();
        for (Node node : cluster.nodes()) {
            cluster.broker(node.id()).with("security.super-users = [\"User:CN=nobody\"]");
            node.kill();
        }
        cluster.start();
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable part : Arrays.asList(workload, cluster, source, s3)) {
            if (part != null) {
                part.close();
            }
        }
    }

    @Test
    @Timeout(10_800)
    void allFeaturesTogetherHaveNoAnomalyAndNoLeak() throws Exception {
        System.out.println("faults.seed=" + SEED);
        runHalf(FaultPlan.selected(), () -> {});

        Set<Fault> survived = FaultPlan.selected();
        survived.removeAll(ENDING_PROCESSES);
        ResourceGrowth growth = new ResourceGrowth();
        runHalf(survived, () -> {
            growth.sample(cluster.nodes());
            System.out.println(growth);
            workload.awaitContinues("the garbage collections");
        });

        System.out.println("faults=" + faults + " drained replicas=" + drainedReplicas + " " + availability);
        workload.finishAndCheck();
        for (String topic : MixedWorkload.TIERED) {
            System.out.println(CommandRun.of("remote verify " + topic + " --config " + s3.configFile(STORE_FOLDER))
                    .succeeded());
        }
        assertAll(
                () -> assertThat(availability.anomalies()).isEmpty(),
                () -> assertThat(drainedReplicas).isPositive(),
                () -> assertThat(growth.growing()).isEmpty());
    }

    private void runHalf(Set<Fault> kinds, Faults.Meanwhile afterRound) throws Exception {
        FaultPlan plan = new FaultPlan(SEED, MixedWorkload.PARTITIONS, kinds, FaultPlan.LONGEST_IN_SOAK, CALM);
        repeatFor(FaultPlan.soakLength().dividedBy(2), () -> {
            runRound(plan);
            afterRound.run();
        });
    }

    private void runRound(FaultPlan plan) throws Exception {
        if (rounds % ROUNDS_PER_DRAIN == 0) {
            awaitCalm();
            drainDuring(plan.next(), 1 + rounds / ROUNDS_PER_DRAIN % BROKERS);
        }
        try (Reader ignored = workload.readOnce("again-" + rounds++)) {
            repeatFor(ROUND, () -> {
                awaitCalm();
                pinLeaders();
                pass(plan.next());
            });
        }
    }

    /** A broker that has just started needs all that is left. A fault at that time would measure the machine. */
    private void awaitCalm() {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        system.getCpuLoad(); // each call reports the time since the one before
        await("the share of time in which the processors are busy")
                .pollDelay(Duration.ofSeconds(1))
                .pollInterval(Duration.ofSeconds(1))
                .until(system::getCpuLoad, busy -> busy < BUSY_MAX);
        availability.awaitCalm("reader live");
    }

    /** A drain moves all replicas of a broker at once, and its vote. */
    private void drainDuring(FaultPlan.Step step, int broker) throws Exception {
        System.out.println(Instant.now() + " drains broker " + broker);
        drainedReplicas += countReplicasOn(broker);
        workload.expectNewReplicas(2); // the drain, and the evening out after it
        cluster.configureAllBrokers(Map.of("barnabas.balance.draining", Integer.toString(broker)));
        pass(step);
        await("broker " + broker + " is drained")
                .atMost(DRAIN_MAX)
                .ignoreExceptions()
                .until(() -> countReplicasOn(broker) == 0);
        cluster.configureAllBrokers(Map.of("barnabas.balance.draining", ""));
    }

    /** The balancer then moves leaders to another broker, with the replicas that it lacks, and evens out the rest. */
    private void pinLeaders() throws Exception {
        String topic = MixedWorkload.TIERED.get(faults % MixedWorkload.TIERED.size());
        workload.expectNewReplicas(1);
        cluster.configureTopic(topic, Map.of("barnabas.leader.racks", "rack-" + (1 + faults % BROKERS)));
    }

    private void pass(FaultPlan.Step planned) throws Exception {
        String target = MixedWorkload.TARGETS.get(faults++ % MixedWorkload.TARGETS.size());
        FaultPlan.Step step = target.equals(InternalTopicNames.SCHEMAS) ? planned.inFirstPartition() : planned;
        String what = step + " of " + target;
        System.out.println(Instant.now() + " begins " + what);
        if (step.first() == Fault.WIPE_FOLLOWER) {
            workload.expectNewReplicas(1);
        }
        new Faults(cluster, target, availability).pass(step, MixedWorkload.TOPICS, () -> workload.awaitContinues(what));
    }

    private void repeatFor(Duration length, Faults.Meanwhile action) throws Exception {
        long end = System.nanoTime() + length.toNanos();
        while (System.nanoTime() - end < 0 && (FAILS_AT_END || availability.isClean())) {
            action.run();
        }
    }

    private int countReplicasOn(int broker) throws Exception {
        return (int) cluster.admin().describeTopics(MixedWorkload.TOPICS).allTopicNames().get().values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(partition -> partition.replicas().stream())
                .filter(replica -> replica.id() == broker)
                .count();
    }
}
