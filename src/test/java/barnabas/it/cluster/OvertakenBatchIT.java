package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.testkit.network.Channel;
import barnabas.testkit.network.Way;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rule A5: Java's producer waits for a former leader's response, and meanwhile sends later batches to the next one. */
@Tag("cluster")
class OvertakenBatchIT {
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 3;
    private static final int LATER_BATCHES = 10;

    @Test
    void theNextLeaderRecognizesABatchThatManyOthersHaveOvertaken() throws Exception {
        try (Cluster cluster = Cluster.proxied().start()) {
            cluster.createTopic(TOPIC, PARTITIONS, Map.of());
            spreadLeaders(cluster);
            // The test decides when the producer gives up on the former leader.
            Producer<byte[], byte[]> producer = cluster.clients().producer(Map.of("request.timeout.ms", 100_000));
            try {
                // The other partitions give the producer connections to all brokers.
                send(producer, 1).get();
                send(producer, 2).get();
                long offset = send(producer, 0).get().offset() + 1;
                Node former = cluster.leader(TOPIC, 0);

                cluster.network().hold(former.id(), Way.CLIENTS, Channel.KAFKA);
                Future<RecordMetadata> overtaken = send(producer, 0);
                await().untilAsserted(
                                () -> assertThat(cluster.broker(former.id()).get("/api/topics/" + TOPIC))
                                        .contains("\"highWatermark\":" + (offset + 1)));
                killLeader(cluster, former, producer);
                for (int i = 0; i < LATER_BATCHES; i++) {
                    send(producer, 0).get();
                }
                assertThat(overtaken).isNotDone();

                cluster.network().reset(Way.CLIENTS, former.id(), Channel.KAFKA);
                cluster.network().heal();

                assertThat(overtaken.get(20, TimeUnit.SECONDS).offset()).isEqualTo(offset);
                assertThat(cluster.clients().readAll(TOPIC).get(0)).hasSize(2 + LATER_BATCHES);
            } finally {
                producer.close(Duration.ZERO);
            }
        }
    }

    @Test
    void theSecondBatchOfANewProducerIsNotWrittenBeforeItsFirst() throws Exception {
        sendSecondBatchAfterElection(Duration.ZERO);
    }

    /** With the default {@code request.timeout.ms}, the first batch waits 30 s for the former leader. */
    @Test
    @Tag("system")
    void theSecondBatchAlsoWaitsIfItComesLongAfterTheElection() throws Exception {
        sendSecondBatchAfterElection(Duration.ofSeconds(25));
    }

    private static void sendSecondBatchAfterElection(Duration delay) throws Exception {
        try (Cluster cluster = Cluster.proxied().start()) {
            cluster.createTopic(TOPIC, 2 * PARTITIONS, Map.of());
            spreadLeaders(cluster);
            Producer<byte[], byte[]> producer = cluster.clients().producer(Map.of("request.timeout.ms", 100_000));
            try {
                for (int other = 1; other < 2 * PARTITIONS; other++) {
                    send(producer, other).get();
                }
                Node former = cluster.leader(TOPIC, 0);

                cluster.network().holdBoth(former.id(), Way.CLIENTS, Channel.KAFKA);
                Future<RecordMetadata> first = send(producer, 0);
                await().until(() -> metric(producer, "requests-in-flight") > 0);
                killLeader(cluster, former, producer);
                Thread.sleep(delay.toMillis());
                Future<RecordMetadata> second = sendAndAwaitResponse(producer);
                assertThat(first).isNotDone();

                cluster.network().reset(Way.CLIENTS, former.id(), Channel.KAFKA);
                cluster.network().heal();

                assertThat(first.get(20, TimeUnit.SECONDS).offset())
                        .isLessThan(second.get(20, TimeUnit.SECONDS).offset());
                assertThat(cluster.clients().readAll(TOPIC).get(0)).hasSize(2);
            } finally {
                producer.close(Duration.ZERO);
            }
        }
    }

    /** Decision 57. */
    @Test
    void aBatchForATopicThatIsCreatedAgainWaitsForAnEarlierOne() throws Exception {
        try (Cluster cluster = Cluster.proxied().start();
                Admin admin = cluster.clients().admin()) {
            // The admin client sends its requests to the controller, so the test holds those to another broker.
            int controller = cluster.controller().id();
            int former = controller % 3 + 1;
            createOn(admin, former, controller);
            Producer<byte[], byte[]> producer = cluster.clients().producer(Map.of("request.timeout.ms", 100_000));
            try {
                send(producer, 0).get();
                send(producer, 1).get();
                cluster.network().holdBoth(former, Way.CLIENTS, Channel.KAFKA);
                Future<RecordMetadata> first = send(producer, 0);
                await().until(() -> metric(producer, "requests-in-flight") > 0);
                admin.deleteTopics(List.of(TOPIC)).all().get();
                createOn(admin, controller, controller);
                // The refusal of the old topic's id makes the producer ask for metadata.
                send(producer, 1).get();
                Future<RecordMetadata> second = sendAndAwaitResponse(producer);
                assertThat(first).isNotDone();

                cluster.network().heal();

                assertThat(first.get(20, TimeUnit.SECONDS).offset())
                        .isLessThan(second.get(20, TimeUnit.SECONDS).offset());
            } finally {
                producer.close(Duration.ZERO);
            }
        }
    }

    /** Each partition has one replica. */
    private static void createOn(Admin admin, int first, int second) throws Exception {
        admin.createTopics(List.of(new NewTopic(TOPIC, Map.of(0, List.of(first), 1, List.of(second)))))
                .all()
                .get();
    }

    private static Future<RecordMetadata> sendAndAwaitResponse(Producer<byte[], byte[]> producer) {
        double retries = metric(producer, "record-retry-total");
        Future<RecordMetadata> sent = send(producer, 0);
        await("the next leader has answered")
                .until(() -> sent.isDone() || metric(producer, "record-retry-total") > retries);
        return sent;
    }

    /** Kills the leader of partition 0, and waits until the producer knows the next one. */
    private static void killLeader(Cluster cluster, Node former, Producer<byte[], byte[]> producer) throws Exception {
        Node other = cluster.leader(TOPIC, 1);
        former.kill();
        await("the producer knows the next leader")
                .pollInterval(Duration.ofMillis(500))
                .until(() -> {
                    // A lost connection makes the producer ask for metadata.
                    send(producer, 1).get();
                    cluster.network().reset(Way.CLIENTS, other.id(), Channel.KAFKA);
                    return producer.partitionsFor(TOPIC).stream()
                            .allMatch(partition -> partition.leader() != null
                                    && partition.leader().id() != former.id());
                });
    }

    private static double metric(Producer<byte[], byte[]> producer, String name) {
        return producer.metrics().entrySet().stream()
                .filter(metric -> metric.getKey().group().equals("producer-metrics")
                        && metric.getKey().name().equals(name))
                .mapToDouble(metric -> (double) metric.getValue().metricValue())
                .findAny()
                .orElseThrow();
    }

    private static void spreadLeaders(Cluster cluster) {
        await("each broker leads one of the first partitions").untilAsserted(() -> {
            cluster.electPreferredLeaders();
            assertThat(IntStream.range(0, PARTITIONS)
                            .map(partition -> cluster.leader(TOPIC, partition).id()))
                    .doesNotHaveDuplicates();
        });
    }

    private static Future<RecordMetadata> send(Producer<byte[], byte[]> producer, int partition) {
        return producer.send(new ProducerRecord<>(TOPIC, partition, null, new byte[1]));
    }
}
