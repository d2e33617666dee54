package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.Clients;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Measures how long clients wait when a leader fails: {@code mvn verify -Pbench -Dit.test=FailoverTrialsIT}, on an idle
 * machine. {@code -Dtrials=N} sets the number of trials of each kind, {@code -Dtrials.tls=true} encrypts everything.
 */
@Tag("bench")
@Timeout(1800)
class FailoverTrialsIT {
    private static final int TRIALS = Integer.getInteger("trials", 20);
    private static final int KAFKA_TRIALS = 3;
    private static final int PARTITIONS = 3;
    private static final String TOPIC = "trials";
    private static final Duration BACK_MAX = Duration.ofSeconds(60);
    private static final Duration CALM_MAX = Duration.ofSeconds(90);
    /** The longest wait for an ack in a second without a fault. */
    private static final int CALM_MS = 50;

    private Cluster cluster = cluster();

    private static Cluster cluster() {
        try {
            return Boolean.getBoolean("trials.tls")
                    ? Cluster.encryptedBarnabas(3, "-Xmx384m", List.of())
                    : Cluster.barnabas();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private Workload workload;

    @BeforeEach
    void start() throws Exception {
        cluster.start();
        cluster.createTopic(TOPIC, PARTITIONS, Map.of());
        workload = new Workload(cluster, TOPIC, PARTITIONS);
    }

    @AfterEach
    void close() {
        workload.close();
        cluster.close();
    }

    private AckGaps writer(Map<String, Object> settings) {
        workload.write("writer", settings, 500);
        return workload.writers().getLast().gaps();
    }

    private void awaitAcks(AckGaps gaps) {
        long now = System.nanoTime();
        await("every partition accepts writes")
                .atMost(BACK_MAX)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> gaps.allAckedSince(now));
    }

    /**
     * Brokers that have just started use two processors for a while, which delays acks too. Only the effect of the
     * fault is to be measured.
     */
    private void awaitCalm(AckGaps gaps) {
        await("acks arrive without delay")
                .atMost(CALM_MAX)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> {
                    boolean calm = gaps.longest().millis() <= CALM_MS;
                    gaps.forget();
                    awaitAcks(gaps);
                    return calm;
                });
    }

    /** A leader that is, or is not, the controller. If there is none, any leader. */
    private Node leader(boolean controller) throws Exception {
        Node chief = cluster.controller();
        return cluster.describe(TOPIC).partitions().stream()
                .filter(info -> info.leader() != null)
                .map(info -> cluster.node(info.leader().id()))
                .filter(node -> node.equals(chief) == controller)
                .findFirst()
                .orElseGet(() -> cluster.leader(TOPIC, 0));
    }

    private interface Fault {
        void strike(Node node) throws Exception;
    }

    /** Chooses AFTER the wait, during which leaderships return to the broker of the trial before. */
    private Node leaderWhenCalm(AckGaps gaps, boolean controller) throws Exception {
        cluster.awaitInSync(TOPIC, BACK_MAX);
        awaitCalm(gaps);
        return leader(controller);
    }

    /** The longest gap between acks around one fault. */
    private long gap(AckGaps gaps, Node victim, Fault fault) throws Exception {
        fault.strike(victim);
        awaitAcks(gaps);
        return gaps.longest().millis();
    }

    private Samples killed(boolean controllers, int trials) throws Exception {
        Samples all = new Samples(controllers ? "leader and controller killed" : "leader killed");
        AckGaps gaps = writer(Workload.DEFAULTS);
        for (int trial = 0; trial < trials; trial++) {
            Node victim = leaderWhenCalm(gaps, controllers);
            boolean asWanted = !controllers || Objects.equals(victim, cluster.controller());
            long gap = gap(gaps, victim, Node::kill);
            if (asWanted) {
                all.add(gap);
            }
            victim.start();
        }
        System.out.println(all);
        return all;
    }

    @Test
    void aKilledLeaderIsReplacedWithinASecond() throws Exception {
        Samples ours = killed(false, TRIALS);
        assertClean();
        System.out.println(killedOnKafka());
        assertThat(ours.percentile(50)).isLessThanOrEqualTo(250);
        assertThat(ours.percentile(100)).isLessThanOrEqualTo(800);
    }

    /** Replaces the cluster with one of Apache Kafka. */
    private Samples killedOnKafka() throws Exception {
        close();
        cluster = Cluster.kafka(3, Map.of());
        start();
        Samples all = new Samples("Apache Kafka, leader killed");
        AckGaps gaps = writer(Workload.DEFAULTS);
        for (int trial = 0; trial < KAFKA_TRIALS; trial++) {
            Node victim = leaderWhenCalm(gaps, false);
            all.add(gap(gaps, victim, Node::kill));
            victim.start();
        }
        return all;
    }

    @Test
    void aKilledLeaderThatIsTheControllerIsReplacedWithinTwoSeconds() throws Exception {
        assertThat(killed(true, TRIALS).percentile(95)).isLessThanOrEqualTo(2000);
        assertClean();
    }

    @Test
    void aShutdownDelaysWritesByAtMostATenthOfASecond() throws Exception {
        Samples all = new Samples("controlled shutdown");
        AckGaps gaps = writer(Workload.DEFAULTS);
        for (int trial = 0; trial < TRIALS; trial++) {
            Node victim = leaderWhenCalm(gaps, trial % 2 == 0);
            all.add(gap(gaps, victim, node -> assertThat(node.terminate()).isZero()));
            victim.start();
        }
        System.out.println(all);
        assertClean();
        assertThat(all.percentile(95)).isLessThanOrEqualTo(100);
    }

    @Test
    void aPausedLeaderIsReplacedForAProducerWithAShortTimeout() throws Exception {
        Samples all = new Samples("leader paused, request.timeout.ms=1000");
        AckGaps gaps = writer(Map.of("acks", "all", "request.timeout.ms", 1000));
        for (int trial = 0; trial < TRIALS; trial++) {
            Node victim = leaderWhenCalm(gaps, trial % 2 == 0);
            try {
                all.add(gap(gaps, victim, Node::pause));
            } finally {
                victim.resume();
            }
        }
        System.out.println(all);
        assertThat(all.percentile(95)).isLessThanOrEqualTo(2500);
        assertClean();
    }

    @Test
    void aPausedLeaderIsReplacedForANewProducer() throws Exception {
        Samples all = new Samples("leader paused, fresh producer");
        for (int trial = 0; trial < TRIALS; trial++) {
            cluster.awaitInSync(TOPIC, BACK_MAX);
            Node victim = leader(trial % 2 == 0);
            int partition = cluster.describe(TOPIC).partitions().stream()
                    .filter(info -> info.leader().id() == victim.id())
                    .findFirst()
                    .orElseThrow()
                    .partition();
            // The producer must not connect to the paused broker first, because it would wait for the response.
            Clients others = new Clients(
                    cluster.nodes().stream()
                            .filter(node -> !Objects.equals(node, victim))
                            .map(Node::bootstrap)
                            .collect(Collectors.joining(",")),
                    cluster.clients().access());
            victim.pause();
            long paused = System.nanoTime();
            try {
                all.add(firstAck(others, partition, paused));
            } finally {
                victim.resume();
            }
        }
        System.out.println(all);
        assertThat(all.percentile(95)).isLessThanOrEqualTo(2500);
    }

    /**
     * Until there is a new leader, a producer connects to the paused one and waits for a response. So this creates new
     * producers until one finds the new leader.
     */
    private static long firstAck(Clients clients, int partition, long paused) throws Exception {
        while (true) {
            try (Producer<byte[], byte[]> fresh = clients.producer(
                    Map.of("acks", "all", "request.timeout.ms", 150, "delivery.timeout.ms", 200, "linger.ms", 0))) {
                // This record is not part of the history, which is only checked in the other trials.
                fresh.send(new ProducerRecord<>(TOPIC, partition, null, new byte[1]))
                        .get(10, TimeUnit.SECONDS);
                return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - paused);
            } catch (ExecutionException notYet) {
                if (System.nanoTime() - paused > BACK_MAX.toNanos()) {
                    throw notYet;
                }
            }
        }
    }

    private void assertClean() throws Exception {
        Run.Report report = new Run(cluster, workload).report();
        System.out.println(report);
        assertThat(report.clean()).as(report.toString()).isTrue();
    }
}
