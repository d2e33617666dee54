package barnabas.bench.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import barnabas.bench.machine.ProcessUse;
import barnabas.it.cluster.Cluster;
import barnabas.it.cluster.Node;
import barnabas.it.ecosystem.MirrorMaker;
import barnabas.it.mirror.TestMirror;
import barnabas.management.mirrors.MirrorViews;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Ten times the topics and groups may cost a mirror twelve times the processor time. docs/internals/benchmarks.md has the method. */
@Tag("bench")
@Timeout(3600)
class MirrorGrowthIT {
    private static final int FEW = 100;
    private static final int MANY = 1000;
    private static final int PARTITIONS = 2;
    private static final int RECORDS = 10;
    private static final Duration IDLE = Duration.ofSeconds(60);
    private static final Duration LOOK_EVERY = Duration.ofSeconds(2);

    /** The processor time of all brokers, in seconds. */
    private record Costs(double firstCopy, double idle, double promotion) {}

    @Test
    void theCostGrowsWithTheTopics() throws Exception {
        try (Cluster source = Cluster.kafka(1, "-Xms1g -Xmx1g", MirrorMaker.ONE_BROKER)
                        .start();
                Cluster cluster = Cluster.barnabas(3, "-Xmx1g", List.of()).start()) {
            // Cold brokers would make the small mirror seem expensive, and the ratio small.
            measure(source, cluster, "warm", MANY / 2);
            Costs few = measure(source, cluster, "few", FEW);
            Costs many = measure(source, cluster, "many", MANY);
            assertAll(
                    () -> assertRatio("first copy", few.firstCopy(), many.firstCopy()),
                    () -> assertRatio("idle minute", few.idle(), many.idle()),
                    () -> assertRatio("promotion", few.promotion(), many.promotion()));
        }
    }

    private static void assertRatio(String step, double few, double many) {
        System.out.printf(
                Locale.ROOT, "mirror-growth, %s: %.2f s and %.2f s, ratio %.1f%n", step, few, many, many / few);
        assertThat(many / few).as(step).isLessThanOrEqualTo(12);
    }

    private static Costs measure(Cluster source, Cluster cluster, String name, int count) throws Exception {
        List<String> topics = IntStream.range(0, count)
                .mapToObj(number -> name + "-" + number)
                .toList();
        fill(source, topics);
        double withoutMirror = idleCost(cluster);
        double begun = cpuSeconds(cluster);
        TestMirror mirror = TestMirror.create(cluster, name, source.bootstrap(), name + "-.*");
        await().atMost(Duration.ofMinutes(5)).pollInterval(LOOK_EVERY).until(() -> {
            MirrorViews.Mirror now = mirror.describe();
            return now.progress().copiedOffsets() == (long) count * PARTITIONS * RECORDS
                    && Objects.equals(now.groups(), count)
                    && now.groupProblems().isEmpty();
        });
        double copied = cpuSeconds(cluster);
        double idle = idleCost(cluster);
        double idled = cpuSeconds(cluster);
        mirror.run("promote", "").succeeded();
        Costs costs = new Costs(copied - begun, idle, cpuSeconds(cluster) - idled);
        System.out.println("mirror-growth, " + count + " topics: " + costs + ", idle without them: " + withoutMirror);

        mirror.run("delete", "").succeeded();
        for (Cluster each : List.of(source, cluster)) {
            each.admin().deleteTopics(topics).all().get();
        }
        return costs;
    }

    private static double idleCost(Cluster cluster) throws InterruptedException {
        Thread.sleep(IDLE.dividedBy(3)); // for the compilers, and for the balancer's first look
        double rested = cpuSeconds(cluster);
        Thread.sleep(IDLE);
        return cpuSeconds(cluster) - rested;
    }

    /** Each topic gets a group of the same name. */
    private static void fill(Cluster source, List<String> topics) throws Exception {
        source.admin()
                .createTopics(topics.stream()
                        .map(topic -> new NewTopic(topic, PARTITIONS, (short) 1))
                        .toList())
                .all()
                .get();
        try (Producer<byte[], byte[]> producer = source.clients().producer(Map.of())) {
            for (String topic : topics) {
                for (int record = 0; record < PARTITIONS * RECORDS; record++) {
                    producer.send(new ProducerRecord<>(topic, record % PARTITIONS, null, new byte[100]));
                }
            }
        }
        for (String topic : topics) {
            source.admin()
                    .alterConsumerGroupOffsets(
                            topic,
                            Map.of(
                                    new TopicPartition(topic, 0),
                                    new OffsetAndMetadata(1),
                                    new TopicPartition(topic, 1),
                                    new OffsetAndMetadata(2)))
                    .all()
                    .get();
        }
    }

    private static double cpuSeconds(Cluster cluster) {
        return ProcessUse.cpuSeconds(cluster.nodes().stream().map(Node::pid).toList());
    }
}
