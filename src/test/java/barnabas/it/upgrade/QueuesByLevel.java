package barnabas.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import barnabas.it.cluster.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** What users of share groups see before and after an upgrade is finalized (rule Q1). */
final class QueuesByLevel {
    private static final String GROUP = "workers";
    private static final String TOPIC = "jobs";
    private static final Map<String, String> FROM_THE_START = Map.of("share.auto.offset.reset", "earliest");
    private static final Map<String, String> FOR_DEAD_LETTERS = Map.of("errors.deadletterqueue.group.enable", "true");

    private final Cluster cluster;

    /** Writes the records of the queue, while the cluster still has the old level. */
    QueuesByLevel(Cluster cluster) throws Exception {
        this.cluster = cluster;
        cluster.createTopic(TOPIC, 1, Map.of());
        cluster.clients().fill(TOPIC, 1, 2);
    }

    void assertRefused() {
        assertThatThrownBy(() -> cluster.configureGroup(GROUP, FROM_THE_START))
                .hasMessageContainingAll("share.auto.offset.reset", "barnabas cluster finalize");
        assertThatThrownBy(() -> cluster.createTopic("dlq.jobs", 1, FOR_DEAD_LETTERS))
                .hasMessageContainingAll("errors.deadletterqueue.group.enable", "barnabas cluster finalize");
        try (ShareConsumer<String, String> consumer = consumer()) {
            assertThatThrownBy(() -> consumer.poll(MixedCluster.TIMEOUT))
                    .isInstanceOf(UnsupportedVersionException.class)
                    .hasMessageContaining("does not support the share group protocol");
        }
    }

    void assertWorks() throws Exception {
        cluster.configureGroup(GROUP, FROM_THE_START);
        cluster.createTopic("dlq.jobs", 1, FOR_DEAD_LETTERS);
        try (ShareConsumer<String, String> consumer = consumer()) {
            List<String> values = new ArrayList<>();
            await("the share group gets its records").pollInSameThread().until(() -> {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
                return values.size() >= 2;
            });
            assertThat(values).containsExactly("m0", "m1");
            assertThat(consumer.commitSync().values()).containsExactly(Optional.empty());
        }
    }

    private ShareConsumer<String, String> consumer() {
        ShareConsumer<String, String> consumer = new KafkaShareConsumer<>(
                Map.of("bootstrap.servers", cluster.bootstrap(), "group.id", GROUP, "enable.metrics.push", false),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.subscribe(List.of(TOPIC));
        return consumer;
    }
}
