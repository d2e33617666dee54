package barnabas.bench;

import static org.awaitility.Awaitility.await;

import barnabas.bench.figures.Figure;
import barnabas.bench.load.SteadyProducer;
import barnabas.it.cluster.Cluster;
import barnabas.it.cluster.Node;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/** Kills a leader that is not the controller, and measures the longest time that a producer's record waits. */
record Failover() implements Exercise {
    private static final int PARTITIONS = 6;
    private static final int PER_SECOND = 500;
    private static final Duration WAIT_MAX = Duration.ofMinutes(2);

    /** A broker that has just started delays acknowledgements too, and only the kill is to be measured. */
    private static final Duration CALM_LATENCY_MAX = Duration.ofMillis(100);

    @Override
    public Outcome turn(Bout bout) throws Exception {
        Cluster cluster = bout.cluster();
        String topic = bout.createStartedTopic(PARTITIONS);
        Node victim;
        Histogram micros;
        SteadyProducer producer = new SteadyProducer(cluster.clients(), topic, PER_SECOND);
        try (producer) {
            await("acknowledgements arrive without delay")
                    .atMost(WAIT_MAX)
                    .until(() -> producer.during(Failover::sendForASecond), Failover::isCalm);
            victim = leaderButNotController(cluster, topic);
            micros = producer.during(() -> {
                victim.kill();
                return sendForASecond();
            });
        }
        victim.start();
        cluster.awaitInSync(topic, WAIT_MAX);
        String fault = Produce.fault(producer.sent(), producer.sent(), bout.records(topic) - PARTITIONS);
        bout.deleteTopic(topic);
        return Outcome.of(
                Map.of(Figure.LONGEST_WAIT, micros.getMaxValue() / 1000.0), fault, List.of("killed=" + victim.id()));
    }

    private static Void sendForASecond() throws InterruptedException {
        Thread.sleep(1000);
        return null;
    }

    /** Records that still wait are not in the histogram yet. */
    private static boolean isCalm(Histogram micros) {
        return micros.getTotalCount() >= 0.9 * PER_SECOND && micros.getMaxValue() <= CALM_LATENCY_MAX.toNanos() / 1000;
    }

    private static Node leaderButNotController(Cluster cluster, String topic) {
        Node controller = cluster.controller();
        return IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> cluster.leader(topic, partition))
                .filter(leader -> !Objects.equals(leader, controller))
                .findFirst()
                .orElseThrow();
    }
}
