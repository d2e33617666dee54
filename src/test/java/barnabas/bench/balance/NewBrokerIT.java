package barnabas.bench.balance;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.bench.figures.Spread;
import barnabas.bench.load.SteadyProducer;
import barnabas.it.cluster.Cluster;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Three brokers become four while a producer writes. docs/internals/benchmarks.md describes the turns and the
 * properties.
 */
@Tag("bench")
@Timeout(1800)
class NewBrokerIT {
    private static final int TURNS = Integer.getInteger("balance.turns", 3);
    private static final int WARM_TURNS = Integer.getInteger("balance.warm-turns", 3);
    private static final int PARTITION_MIB = Integer.getInteger("balance.partition-mib", 50);

    /** Leaves half of two processors free. On a busy machine, records wait for any further work, whatever it is. */
    private static final int PER_SECOND = Integer.getInteger("balance.rate", 100);

    private static final int BEFORE_SECONDS = Integer.getInteger("balance.seconds", 10);

    /** The calmest counts, so that no stall before the moves makes the ratio look good. */
    private static final int PERIODS_BEFORE = 3;

    private static final int PARTITIONS = Integer.getInteger("balance.partitions", 24);
    private static final int REPLICAS = 3;
    private static final int NEW = 4;
    private static final int FILLING_RECORD_BYTES = 256 << 10;
    private static final double SHARE = (double) PARTITIONS * REPLICAS / NEW;

    /** In this time, the producer connects, and the brokers flush what the filling has left. */
    private static final int SETTLE_SECONDS = 5;

    private static final String HEAP = "-Xms512m -Xmx512m";
    private static final List<String> SETTINGS = List.of("balance.settle = 1s", "balance.interval = 2s");
    private static final String MODE = "barnabas.balance.mode";
    private static final String DRAINING = "barnabas.balance.draining";
    private static final ObjectMapper JSON = new ObjectMapper();

    private record Turn(double p99Ratio, double movedRatio) {}

    private final Cluster cluster = Cluster.barnabas(REPLICAS, HEAP, SETTINGS);

    @AfterEach
    void close() {

        cluster.close();
    }

    @Test
    void aFourthBrokerGetsItsShareWhileTheProducersP99AtMostDoubles() throws Exception {
        cluster.start();
        cluster.addBroker();
        cluster.broker(NEW).heap(HEAP).start();

        for (int turn = 1; turn <= WARM_TURNS; turn++) {
            turn("warm-up-" + turn);
        }
        List<Turn> turns = new ArrayList<>();
        for (int turn = 1; turn <= TURNS; turn++) {
            turns.add(turn("turn-" + turn));
        }

        double p99 = Spread.median(turns.stream().map(Turn::p99Ratio).toList());
        double moved = Spread.median(turns.stream().map(Turn::movedRatio).toList());
        System.out.printf(Locale.ROOT, "medians: p99 to before %.2f, moved to the share %.2f%n", p99, moved);
        assertThat(moved).as("replicas moved, to the new broker's share").isLessThanOrEqualTo(1.2);
        assertThat(p99).as("p99 while replicas move, to before").isLessThanOrEqualTo(2);
    }

    /** Each turn has a new topic, because a replica does not return soon to a broker that it has left (rule W7). */
    private Turn turn(String topic) throws Exception {

        createOnThreeBrokers(topic);
        List<Histogram> calm = new ArrayList<>();
        Histogram moving;
        try (SteadyProducer producer = new SteadyProducer(cluster.clients(), topic, PER_SECOND)) {
            watch(SETTLE_SECONDS);
            for (int period = 0; period < PERIODS_BEFORE; period++) {
                calm.add(producer.during(() -> watch(BEFORE_SECONDS)));
            }
            moving = producer.during(this::balance);
        }
        Histogram before = Collections.min(calm, Comparator.comparingDouble(period -> millis(period, 99)));
        List<TopicPartitionInfo> partitions = cluster.describe(topic).partitions();
        int replicas = (int) partitions.stream()
                .filter(partition -> partition.replicas().stream().anyMatch(replica -> replica.id() == NEW))
                .count();
        int moved = movesBegun(topic, replicas);
        System.out.printf(
                Locale.ROOT,
                "%s: before %s; moving %s; %d replicas moved, broker 4 has %d and leads %d%n",
                topic,
                text(before),
                text(moving),
                moved,
                replicas,
                partitions.stream()
                        .filter(partition -> partition.leader().id() == NEW)
                        .count());
        // The balancer stops within its band, which is a tenth of the mean (rule W5).
        assertThat(replicas).as("replicas of broker 4").isGreaterThanOrEqualTo((int) (0.9 * SHARE));
        cluster.admin().deleteTopics(List.of(topic)).all().get(60, SECONDS);
        return new Turn(millis(moving, 99) / millis(before, 99), moved / SHARE);
    }

    /** Events also show moves that were undone. Brokers write and read them in the background, so they may be late. */
    private int movesBegun(String topic, int atLeast) {
        return begun(await("the events of all moves")
                .until(
                        () -> api("events?kind=replicas-moved&limit=1000&topic=" + topic),
                        found -> found.path("silent").isEmpty() && begun(found) >= atLeast));
    }

    private static int begun(JsonNode events) {
        return Collections.frequency(events.findValuesAsText("state"), "under way");
    }

    /** A draining broker gets nothing new (rule W9). */
    private void createOnThreeBrokers(String topic) throws Exception {
        set(MODE, "off");
        set(DRAINING, Integer.toString(NEW));
        cluster.clients().createTopic(topic, PARTITIONS, REPLICAS, Map.of());
        cluster.awaitInSync(topic, Duration.ofMinutes(1));
        set(DRAINING, "");
        int records = PARTITIONS * ((PARTITION_MIB << 20) / FILLING_RECORD_BYTES);
        byte[] value = new byte[FILLING_RECORD_BYTES];
        try (Producer<byte[], byte[]> producer = cluster.clients().producer(Map.of())) {
            for (int i = 0; i < records; i++) {
                producer.send(new ProducerRecord<>(topic, i % PARTITIONS, null, value));
            }
        }
    }

    private JsonNode balance() throws Exception {
        set(MODE, "on");
        return awaitPlan(plan -> plan.path("mode").asText().equals("on")
                && plan.path("moves").isEmpty()
                && plan.path("moving").isEmpty()
                && plan.path("stuck").isEmpty());
    }

    /** Reads the plan as {@link #balance} does, so that both times have the same cost of being watched. */
    private JsonNode watch(int seconds) {
        long end = System.nanoTime() + SECONDS.toNanos(seconds);
        return awaitPlan(plan -> System.nanoTime() - end >= 0);
    }

    private JsonNode awaitPlan(Predicate<JsonNode> done) {
        return await().atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> api("balance"), done);
    }

    private void set(String name, String value) throws Exception {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        cluster.admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(change)))
                .all()
                .get(15, SECONDS);
    }

    private JsonNode api(String path) throws Exception {
        return JSON.readTree(cluster.broker(1).get("/api/" + path));
    }

    private static String text(Histogram latencies) {
        return String.format(
                Locale.ROOT,
                "%.1f s, p50 %.1f ms, p99 %.1f ms, longest %.0f ms",
                (double) latencies.getTotalCount() / PER_SECOND,
                millis(latencies, 50),
                millis(latencies, 99),
                millis(latencies, 100));
    }

    private static double millis(Histogram latencies, double percentile) {
        return latencies.getValueAtPercentile(percentile) / 1000.0;
    }
}
