package barnabas.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Transactions with Apache Kafka's own clients, in both protocols. */
class TransactionsIT {
    @RegisterExtension
    private static final BrokerProcess newer = BrokerProcess.create();

    @RegisterExtension
    private static final BrokerProcess older = BrokerProcess.create().with("transactions.version = 1");

    private static final int PARTITIONS = 3;

    enum Protocol {
        /** Each transaction has a producer epoch of its own (KIP-890). */
        NEWER,
        OLDER
    }

    private Clients clients = Clients.of(newer);

    private void use(Protocol protocol) {
        clients = Clients.of(protocol == Protocol.NEWER ? newer : older);
    }

    private Producer<byte[], byte[]> producer(String transactionalId) {
        Producer<byte[], byte[]> producer = clients.producer(Map.of("transactional.id", transactionalId));
        producer.initTransactions();
        return producer;
    }

    private static void send(Producer<byte[], byte[]> producer, String topic, String... values) {
        for (int i = 0; i < values.length; i++) {
            producer.send(new ProducerRecord<>(topic, i % PARTITIONS, null, values[i].getBytes(UTF_8)));
        }
    }

    private List<String> readAfterMarkers(String topic) {
        clients.awaitMarkers(topic);
        return clients.readValues(topic, "read_committed");
    }

    @ParameterizedTest
    @EnumSource
    void consumersSeeOnlyCommittedTransactions(Protocol protocol) throws Exception {
        use(protocol);
        clients.createTopic("orders", PARTITIONS, Map.of());
        try (Producer<byte[], byte[]> producer = producer("shop")) {
            producer.beginTransaction();
            send(producer, "orders", "plum", "jam", "soup", "bell");
            producer.commitTransaction();
            producer.beginTransaction();
            send(producer, "orders", "wrong", "bad");
            producer.flush();
            producer.abortTransaction();
            producer.beginTransaction();
            send(producer, "orders", "moat");
            producer.flush();
            assertThat(clients.readValues("orders", "read_committed"))
                    .containsExactlyInAnyOrder("plum", "jam", "soup", "bell");
            assertThat(clients.readValues("orders", "read_uncommitted"))
                    .containsExactlyInAnyOrder("plum", "jam", "soup", "bell", "wrong", "bad", "moat");
            producer.commitTransaction();
        }
        assertThat(readAfterMarkers("orders")).containsExactlyInAnyOrder("plum", "jam", "soup", "bell", "moat");
    }

    @ParameterizedTest
    @EnumSource
    void offsetsAreCommittedWithTheirTransaction(Protocol protocol) throws Exception {
        use(protocol);
        clients.createTopic("copied", PARTITIONS, Map.of());
        TopicPartition first = new TopicPartition("copied", 0);
        try (Producer<byte[], byte[]> producer = producer("copier");
                Consumer<byte[], byte[]> consumer = clients.consumer(Map.of("group.id", "copiers"))) {
            producer.beginTransaction();
            send(producer, "copied", "one");
            producer.sendOffsetsToTransaction(Map.of(first, new OffsetAndMetadata(5)), consumer.groupMetadata());
            producer.abortTransaction();
            assertThat(consumer.committed(java.util.Set.of(first)).get(first)).isNull();

            producer.beginTransaction();
            send(producer, "copied", "two");
            producer.sendOffsetsToTransaction(Map.of(first, new OffsetAndMetadata(7)), consumer.groupMetadata());
            producer.commitTransaction();
            assertThat(consumer.committed(java.util.Set.of(first)).get(first).offset())
                    .isEqualTo(7);
        }
        assertThat(readAfterMarkers("copied")).containsExactly("two");
    }

    @ParameterizedTest
    @EnumSource
    void aNewProducerWithTheSameIdFencesTheOldOneAndAbortsItsTransaction(Protocol protocol) throws Exception {
        use(protocol);
        clients.createTopic("fenced", PARTITIONS, Map.of());
        try (Producer<byte[], byte[]> old = producer("castle")) {
            old.beginTransaction();
            send(old, "fenced", "lost");
            old.flush();
            try (Producer<byte[], byte[]> next = producer("castle")) {
                next.beginTransaction();
                send(next, "fenced", "kept");
                next.commitTransaction();
            }
            assertThatThrownBy(old::commitTransaction).isInstanceOf(ProducerFencedException.class);
        }
        assertThat(readAfterMarkers("fenced")).containsExactly("kept");
    }

    @ParameterizedTest
    @EnumSource
    void transactionsGoOnAfterTheBrokerWasKilled(Protocol protocol) throws Exception {
        use(protocol);
        BrokerProcess broker = protocol == Protocol.NEWER ? newer : older;
        clients.createTopic("killed", PARTITIONS, Map.of());
        Map<String, Object> patient = new HashMap<>(Map.of("transactional.id", "survivor"));
        try (Producer<byte[], byte[]> producer = clients.producer(patient)) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, "killed", "before", "kill");
            producer.flush();
            broker.kill();
            broker.start();
            send(producer, "killed", "after");
            producer.commitTransaction();
            producer.beginTransaction();
            send(producer, "killed", "never");
            producer.flush();
            producer.abortTransaction();
        }
        broker.kill();
        broker.start();
        assertThat(readAfterMarkers("killed")).containsExactlyInAnyOrder("before", "kill", "after");
    }
}
