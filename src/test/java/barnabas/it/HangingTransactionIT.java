package barnabas.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A transaction whose coordinator has lost it, as a forced recovery can leave it (rule X43). */
@Tag("cluster")
@Tag("side-by-side")
class HangingTransactionIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition PAYMENTS = new TopicPartition("payments", 0);
    private static final TopicPartition STATE = new TopicPartition("__transaction_state", 0);

    /** Only clients with this id may write to internal topics, as in Kafka. */
    private static final Map<String, Object> TOOL = Map.of("client.id", "__admin_client");

    @RegisterExtension
    private static final BrokerProcess broker =
            BrokerProcess.create().with("transactions.partitions = 1").with("transactions.two-phase-commit = true");

    private final Clients clients = Clients.of(broker);

    @Test
    void consumersContinueAfterATransactionThatNoCoordinatorKnows() throws Exception {
        clients.createTopic("orders", 1, Map.of());
        prepare();
        try (Producer<byte[], byte[]> lost = clients.producer(Map.of("transactional.id", "lost"))) {
            lost.initTransactions();
            lost.beginTransaction();
            lost.send(new ProducerRecord<>("orders", "undecided".getBytes(UTF_8)))
                    .get();
            lost.send(new ProducerRecord<>("payments", "undecided".getBytes(UTF_8)))
                    .get();
            commitOffset(lost);
            deleteTransactionalId("lost");
            broker.kill();
            broker.with("transactions.timeout-max = 1s").with("transactions.repair-interval = 1s");
            broker.start();
        }
        try (Producer<byte[], byte[]> other = clients.producer(Map.of())) {
            other.send(new ProducerRecord<>("orders", "after".getBytes(UTF_8))).get();
        }
        try (Consumer<byte[], byte[]> consumer = clients.consumer(Map.of("isolation.level", "read_committed"))) {
            consumer.assign(List.of(ORDERS));
            await("the consumer continues").atMost(Duration.ofMinutes(1)).until(() -> {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(100))) {
                    assertThat(new String(record.value(), UTF_8)).isEqualTo("after");
                    return true;
                }
                return false;
            });
        }
        Map<String, Object> member = Map.of("group.id", "group", "isolation.level", "read_committed");
        try (Consumer<byte[], byte[]> consumer = clients.consumer(member)) {
            assertThat(consumer.committed(Set.of(ORDERS), Duration.ofMinutes(1)).get(ORDERS))
                    .as("the offset of the transaction is decided")
                    .isNull();
        }
        await("the events are written")
                .untilAsserted(() -> assertThat(broker.get("/api/events"))
                        .contains("transaction-hanging")
                        .contains("transaction-repaired"));
        commitPrepared();
    }

    /** A two-phase commit waits for its external coordinator in the same partition (rule X46). */
    private void prepare() throws Exception {
        clients.createTopic("payments", 1, Map.of());
        try (TwoPhaseClient prepared = new TwoPhaseClient(broker, "prepared")) {
            prepared.initialize();
            assertThat(prepared.send(PAYMENTS, "prepared")).isEqualTo(Errors.NONE);
        }
    }

    /** The brokers have checked both transactions of the partition together, and aborted only the hanging one. */
    private void commitPrepared() throws Exception {
        await("the partition is repaired")
                .untilAsserted(() -> assertThat(broker.get("/api/events?kind=transaction-repaired"))
                        .contains("payments"));
        try (TwoPhaseClient successor = new TwoPhaseClient(broker, "prepared")) {
            assertThat(successor.keep().ongoingTxnProducerId()).isNotNegative();
            assertThat(successor.commit()).isEqualTo(Errors.NONE);
        }
        try (Consumer<byte[], byte[]> consumer = clients.consumer(Map.of("isolation.level", "read_committed"))) {
            consumer.assign(List.of(PAYMENTS));
            List<String> values = new ArrayList<>();
            await("the prepared record is committed").until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(new String(record.value(), UTF_8)));
                return !values.isEmpty();
            });
            assertThat(values).containsExactly("prepared");
        }
    }

    private void commitOffset(Producer<byte[], byte[]> producer) {
        try (Consumer<byte[], byte[]> consumer = clients.consumer(Map.of("group.id", "group"))) {
            producer.sendOffsetsToTransaction(Map.of(ORDERS, new OffsetAndMetadata(1)), consumer.groupMetadata());
        }
    }

    /** Writes tombstones for the id, which the coordinator reads when it starts again. */
    private void deleteTransactionalId(String id) throws Exception {
        try (Consumer<byte[], byte[]> reader = clients.consumer(TOOL);
                Producer<byte[], byte[]> writer = clients.producer(TOOL)) {
            reader.assign(List.of(STATE));
            reader.seekToBeginning(List.of(STATE));
            long end = reader.endOffsets(List.of(STATE)).get(STATE);
            while (reader.position(STATE) < end) {
                for (ConsumerRecord<byte[], byte[]> record : reader.poll(Duration.ofMillis(100))) {
                    if (new String(record.key(), UTF_8).endsWith(id)) {
                        writer.send(new ProducerRecord<>(STATE.topic(), 0, record.key(), null))
                                .get();
                    }
                }
            }
        }
    }
}
