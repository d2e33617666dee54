package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.internals.Topic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code limits.replicas} keeps new partitions away from a full broker, and nothing else. */
@Tag("cluster")
@Tag("side-by-side")
class ReplicaLimitIT {
    private static final TopicPartition SINGLE = new TopicPartition("single", 0);
    private static final Duration IN_SYNC_MAX = Duration.ofSeconds(60);

    @Test
    void fullBrokersGetNoNewPartitionsButServeTransactionsTakeMovesAndStartAgain() throws Exception {
        try (Cluster cluster = Cluster.barnabas("limits.replicas = 6", "groups.offsets-partitions = 1")
                .start()) {
            cluster.awaitInSync(Topic.GROUP_METADATA_TOPIC_NAME, IN_SYNC_MAX);
            Admin admin = cluster.admin();
            admin.createTopics(
                            List.of(new NewTopic("single", Map.of(0, List.of(1))), new NewTopic("four", 4, (short) 3)))
                    .all()
                    .get();

            assertThatThrownBy(() -> cluster.createTopic("further", 1, Map.of()))
                    .cause()
                    .isInstanceOf(PolicyViolationException.class)
                    .hasMessageContaining("Broker 1 has 6 replicas and would get 1 more, but its limit is 6.");
            assertThatThrownBy(() -> admin.createPartitions(Map.of("four", NewPartitions.increaseTo(5)))
                            .all()
                            .get())
                    .hasCauseInstanceOf(PolicyViolationException.class);

            try (Consumer<byte[], byte[]> consumer = cluster.clients().consumer(Map.of())) {
                assertThat(consumer.partitionsFor("automatic")).isEmpty();
            }
            await("a broker logs why the topic is missing")
                    .until(() -> cluster.nodes().stream()
                            .anyMatch(node ->
                                    node.log().contains("topic=automatic is not created automatically: Broker")));

            // The first transactional producer needs a further internal topic.
            try (Producer<byte[], byte[]> producer = cluster.clients().producer(Map.of("transactional.id", "first"))) {
                producer.initTransactions();
            }

            admin.alterPartitionReassignments(
                            Map.of(SINGLE, Optional.of(new NewPartitionReassignment(List.of(1, 2, 3)))))
                    .all()
                    .get();
            await("the move has ended")
                    .until(() ->
                            cluster.describe("single").partitions().get(0).isr().size() == 3);

            cluster.node(2).terminate();
            cluster.node(2).start();
            cluster.awaitInSync("single", IN_SYNC_MAX);
            cluster.awaitInSync("four", IN_SYNC_MAX);
        }
    }
}
