package barnabas.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.BrokerProcess;
import barnabas.it.cluster.Cluster;
import barnabas.it.ecosystem.Program;
import barnabas.testkit.network.Channel;
import barnabas.testkit.network.Way;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rule A5: librdkafka reports all earlier batches as delivered when a batch succeeds. So its second batch must not be
 * written after its first one was refused.
 */
@Tag("cluster")
class RefusedFirstBatchIT {
    private static final String IDEMPOTENT = "idempotent";
    private static final String TRANSACTIONAL = "transactional";
    private static final List<String> TOPICS = List.of(IDEMPOTENT, TRANSACTIONAL);
    private static final String REFUSED = "kafka_server_brokertopicmetrics_failedproducerequests_total";
    private static final String WRITTEN = "kafka_server_brokertopicmetrics_messagesin_total";
    private static final String TOO_FEW_IN_SYNC = "kafka_cluster_partition_underminisr";

    @AutoClose
    private final Cluster cluster = Cluster.proxied();

    @TempDir
    Path folder;

    @Test
    void bothBatchesAreWrittenInTheirOrder() throws Exception {
        cluster.start();
        for (String topic : TOPICS) {
            createTopicThatNeedsAllBrokers(topic);
        }
        try (Program idempotent = startProducer(IDEMPOTENT);
                Program transactional = startProducer(TRANSACTIONAL, "copy-1")) {
            Map<String, Program> producers = Map.of(IDEMPOTENT, idempotent, TRANSACTIONAL, transactional);
            BrokerProcess leader = cluster.broker(1);
            await("the producers are ready")
                    .until(() -> producers.values().stream()
                            .allMatch(producer -> producer.lines().contains("ready")));
            cluster.node(3).kill();
            for (String topic : TOPICS) {
                await().until(() -> metric(leader, TOO_FEW_IN_SYNC, topic) == 1);
                producers.get(topic).write(List.of("first"));
                await("the first batch is refused").until(() -> metric(leader, REFUSED, topic) > 0);
            }

            // The producers repeat the first batch while the broker starts, and do not learn of the next refusal.
            cluster.network().hold(1, Way.CLIENTS, Channel.KAFKA);
            cluster.startStopped();
            for (String topic : TOPICS) {
                await().until(() -> metric(leader, TOO_FEW_IN_SYNC, topic) == 0);
                assertThat(metric(leader, WRITTEN, topic)).isZero();
                long refused = metric(leader, REFUSED, topic);
                producers.get(topic).write(List.of("second"));
                await("the leader has answered the second batch")
                        .until(() -> metric(leader, REFUSED, topic) + metric(leader, WRITTEN, topic) > refused);
            }
            cluster.network().heal();

            SoftAssertions softly = new SoftAssertions();
            for (String topic : TOPICS) {
                Program producer = producers.get(topic);
                producer.write(List.of(""));
                assertThat(producer.awaitEnd(Duration.ofSeconds(20)))
                        .as(producer::output)
                        .isZero();
                cluster.clients().awaitMarkers(topic);
                softly.assertThat(producer.lines()).containsSubsequence("acked first", "acked second");
                softly.assertThat(cluster.clients().readValues(topic, "read_committed"))
                        .as(topic)
                        .containsExactly("first", "second");
            }
            softly.assertAll();
        }
    }

    private void createTopicThatNeedsAllBrokers(String name) throws Exception {
        NewTopic topic = new NewTopic(name, Map.of(0, List.of(1, 2, 3))).configs(Map.of("min.insync.replicas", "3"));
        cluster.admin().createTopics(List.of(topic)).all().get();
        cluster.awaitInSync(name, Duration.ofMinutes(1));
    }

    private Program startProducer(String topic, String... transactionalId) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(cluster.bootstrap(), topic));
        arguments.addAll(List.of(transactionalId));
        return Library.python(folder.resolve(topic), "first_batches.py", arguments);
    }

    /** A counter is missing until its first event. */
    private static long metric(BrokerProcess broker, String name, String topic)
            throws IOException, InterruptedException {
        return (long) broker.metrics(name + "{", "topic=\"" + topic + "\"").sum();
    }
}
