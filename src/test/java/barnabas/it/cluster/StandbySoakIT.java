package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A standby mirrors its source while both have faults in turn, and brokers of the standby are drained. Then the source dies,
 * and the standby is promoted by force.
 *
 * <p>{@code mvn verify -Pfull -Dit.test=StandbySoakIT -Dfaults.minutes=30 -Dfaults.seed=7 -Dit.jit=-XX:TieredStopAtLevel=1}
 */
@Tag("soak")
class StandbySoakIT {
    private static final long SEED = Long.getLong("faults.seed", 1);
    private static final int FAULTS_PER_DRAIN = 10;
    private static final Duration LONGEST = Duration.ofSeconds(12);
    private static final Duration WAIT_MAX = Duration.ofSeconds(90);

    private final Cluster source = Cluster.proxied();
    private final Cluster standby = Cluster.proxied("balance { interval = 2s, settle = 2s }");

    @AfterEach
    void stop() {
        standby.close();
        source.close();
    }

    @Test
    @Timeout(7200)
    void aForcedPromotionKeepsWhatTheStandbyHadCommitted() throws Exception {
        System.out.println("faults.seed=" + SEED);
        source.start();
        standby.start().addBroker().start();
        try (StandbyWorkload workload = new StandbyWorkload(source, standby, Duration.ofMillis(10))) {
            passFaults(workload);
            workload.loseSourceAndCheck();
            assertThat(workload.mirror().events("mirror-stopped,mirror-records-missed,log-contradicted,data-at-risk"))
                    .contains("\"events\":[]");
        }
    }

    private void passFaults(StandbyWorkload workload) throws Exception {
        Map<Cluster, FaultPlan> plans = Map.of(source, plan(SEED), standby, plan(-SEED));
        long end = System.nanoTime() + FaultPlan.soakLength().toNanos();
        for (int faults = 0; System.nanoTime() - end < 0; faults++) {
            // The standby has two of three faults.
            Cluster cluster = faults % 3 == 2 ? source : standby;
            int drained = faults % FAULTS_PER_DRAIN == 0
                    ? 1 + faults / FAULTS_PER_DRAIN % standby.nodes().size()
                    : 0;
            if (drained > 0) {
                standby.configureAllBrokers(Map.of("barnabas.balance.draining", Integer.toString(drained)));
            }
            FaultPlan.Step step = plans.get(cluster).next();
            System.out.println(
                    Instant.now() + (cluster == source ? " source " : " standby ") + step + " drained=" + drained);
            new Faults(cluster, StandbyWorkload.BUSY).pass(step, StandbyWorkload.TOPICS, workload::awaitCopied);
            if (drained > 0) {
                awaitDrained(drained);
            }
        }
    }

    private static FaultPlan plan(long seed) {
        return new FaultPlan(seed, StandbyWorkload.PARTITIONS, FaultPlan.selected(), LONGEST, Duration.ofSeconds(2))
                .beginningWith(List.of(Fault.KILL_LEADER, Fault.WIPE_FOLLOWER));
    }

    private void awaitDrained(int broker) throws Exception {
        for (String topic : StandbyWorkload.TOPICS) {
            await("broker " + broker + " is drained")
                    .atMost(WAIT_MAX)
                    .ignoreExceptions()
                    .until(() -> standby.describe(topic).partitions().stream()
                            .flatMap(partition -> partition.replicas().stream())
                            .noneMatch(replica -> replica.id() == broker));
        }
        standby.configureAllBrokers(Map.of("barnabas.balance.draining", ""));
    }
}
