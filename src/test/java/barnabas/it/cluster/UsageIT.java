package barnabas.it.cluster;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.testkit.process.Signals;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Rule W2 on real brokers: broker 1 shows the figures of topics that only brokers 2 and 3 have. */
@Tag("cluster")
@Tag("shared-cluster")
class UsageIT {
    @RegisterExtension
    private static final SharedCluster shared = new SharedCluster();

    private static final int RECORDS = 100;
    private static final int RECORD_BYTES = 1000;
    private static final ObjectMapper JSON = new ObjectMapper();

    private Cluster cluster;

    private JsonNode api(String path) throws Exception {
        return JSON.readTree(cluster.broker(1).get("/api/" + path));
    }

    /** The usage of a topic, as soon as one of its figures is above 0. */
    private JsonNode usageWith(String topic, String figure) {
        return await(topic + " has " + figure)
                .until(
                        () -> api("topics/" + topic).path("usage"),
                        usage -> usage.path(figure).asLong() > 0);
    }

    private void fill(String topic) {
        try (Producer<byte[], byte[]> producer = cluster.clients().producer(Map.of())) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>(topic, i % 2, null, new byte[RECORD_BYTES]));
            }
        }
    }

    private void takeAsQueue(String topic) throws Exception {
        cluster.configureGroup("workers", Map.of("share.auto.offset.reset", "earliest"));
        try (ShareConsumer<byte[], byte[]> worker = new KafkaShareConsumer<>(
                Map.of("bootstrap.servers", cluster.bootstrap(), "group.id", "workers"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            worker.subscribe(List.of(topic));
            await("a job arrives")
                    .pollInSameThread()
                    .until(() -> !worker.poll(Duration.ofMillis(100)).isEmpty());
        }
    }

    @Test
    void aBrokerShowsTopicsThatItDoesNotHaveAndNamesABrokerThatIsPaused() throws Exception {
        cluster = shared.take();
        Map<Integer, List<Integer>> elsewhere = Map.of(0, List.of(2), 1, List.of(3));
        cluster.admin()
                .createTopics(List.of(new NewTopic("orders", elsewhere), new NewTopic("jobs", elsewhere)))
                .all()
                .get(30, SECONDS);
        fill("jobs");
        fill("orders");

        JsonNode written = await("all records are counted")
                .until(
                        () -> api("topics/orders").path("usage"),
                        usage -> usage.path("records").asInt() == RECORDS);
        assertThat(written.path("sizeBytes").asInt())
                .isBetween(RECORDS * RECORD_BYTES, RECORDS * RECORD_BYTES * 11 / 10);
        assertThat(written.path("bytesInPerSecond").asInt())
                .isBetween(1, written.path("sizeBytes").asInt() / 10 + 2);
        assertThat(written.path("bytesOutPerSecond").asInt()).isZero();
        assertThat(api("brokers/2").at("/disk/replicaBytes").asInt()).isGreaterThan(RECORDS * RECORD_BYTES / 2);
        assertThat(api("brokers/2").at("/disk/usedPercent").asInt()).isBetween(1, 100);

        cluster.clients().readAll("orders");
        usageWith("orders", "bytesOutPerSecond");
        takeAsQueue("jobs");
        usageWith("jobs", "bytesOutPerSecond");

        Signals.pause(cluster.node(3).pid());
        await("broker 3 is named, and the figures of broker 2 remain").untilAsserted(() -> {
            JsonNode orders = api("topics/orders");
            assertThat(orders.path("silent")).hasToString("[3]");
            assertThat(orders.at("/usage/records").asInt()).isEqualTo(RECORDS / 2);
        });
        Document topics = Jsoup.parse(cluster.broker(1).get("/topics"));
        assertThat(topics.text()).contains("No response from broker 3");
        assertThat(topics.select("tbody tr:contains(orders)").text()).contains("≥ 50 2 1");
        cluster.node(3).kill();
    }
}
