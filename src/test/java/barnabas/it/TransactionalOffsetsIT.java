package barnabas.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Apache Kafka's own clients commit the offsets of a consumer group as part of transactions. */
@Tag("cluster")
@Tag("side-by-side")
class TransactionalOffsetsIT {
    @RegisterExtension
    private static final BrokerProcess broker = BrokerProcess.create();

    private static final Duration POLL = Duration.ofMillis(200);
    private static final int RECORDS = 50;

    private final Clients clients = Clients.of(broker);

    private Consumer<byte[], byte[]> member(String group, String protocol) {
        return clients.consumer(Map.of(
                "group.id",
                group,
                "group.protocol",
                protocol,
                "max.poll.records",
                10,
                "isolation.level",
                "read_committed"));
    }

    private Producer<byte[], byte[]> producer(String transactionalId) {
        Producer<byte[], byte[]> producer = clients.producer(Map.of("transactional.id", transactionalId));
        producer.initTransactions();
        return producer;
    }

    /** Reads at least one record, copies what it reads to another topic, and adds the offsets to the transaction. */
    private static int copy(Consumer<byte[], byte[]> from, Producer<byte[], byte[]> producer, String to) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        int[] copied = {0};
        producer.beginTransaction();
        await("records arrive").until(() -> {
            for (ConsumerRecord<byte[], byte[]> record : from.poll(POLL)) {
                producer.send(new ProducerRecord<>(to, record.key(), record.value()));
                offsets.put(
                        new TopicPartition(record.topic(), record.partition()),
                        new OffsetAndMetadata(record.offset() + 1));
                copied[0]++;
            }
            return copied[0] > 0;
        });
        producer.sendOffsetsToTransaction(offsets, from.groupMetadata());
        return copied[0];
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void eachRecordIsCopiedOnceAlthoughTransactionsAbortAndTheBrokerDies(String protocol) throws Exception {
        String in = protocol + "-in";
        String out = protocol + "-out";
        clients.createTopic(in, 1, Map.of());
        clients.createTopic(out, 1, Map.of());
        clients.fill(in, 1, RECORDS);
        int copied = 0;
        for (int round = 0; copied < RECORDS; round++) {
            try (Consumer<byte[], byte[]> consumer = member(protocol, protocol);
                    Producer<byte[], byte[]> producer = producer(protocol)) {
                consumer.subscribe(List.of(in));
                copied += copy(consumer, producer, out);
                producer.commitTransaction();
                if (round % 3 == 0 && copied < RECORDS) {
                    copy(consumer, producer, out);
                    producer.abortTransaction();
                }
            }
            if (round == 2) {
                broker.kill();
                broker.start();
            }
        }
        List<String> copies = new ArrayList<>();
        try (Consumer<byte[], byte[]> consumer = member(protocol + "-reader", protocol)) {
            consumer.subscribe(List.of(out));
            await("all copies arrive").until(() -> {
                consumer.poll(POLL).forEach(record -> copies.add(new String(record.value(), UTF_8)));
                return copies.size() >= RECORDS;
            });
            consumer.poll(POLL).forEach(record -> copies.add(new String(record.value(), UTF_8)));
        }
        assertThat(copies).hasSize(RECORDS).doesNotHaveDuplicates();
    }

    @Test
    void aProducerCannotCommitForAMemberThatHasLeft() throws Exception {
        clients.createTopic("left-in", 1, Map.of());
        clients.createTopic("left-out", 1, Map.of());
        clients.fill("left-in", 1, 10);
        try (Producer<byte[], byte[]> producer = producer("left")) {
            ConsumerGroupMetadata former;
            try (Consumer<byte[], byte[]> consumer = member("left", "classic")) {
                consumer.subscribe(List.of("left-in"));
                copy(consumer, producer, "left-out");
                producer.commitTransaction();
                former = consumer.groupMetadata();
            }
            producer.beginTransaction();
            assertThatThrownBy(() -> {
                        producer.sendOffsetsToTransaction(
                                Map.of(new TopicPartition("left-in", 0), new OffsetAndMetadata(3)), former);
                        producer.commitTransaction();
                    })
                    .isInstanceOf(CommitFailedException.class);
            producer.abortTransaction();
        }
        try (Admin admin = clients.admin()) {
            assertThat(admin.listConsumerGroupOffsets("left")
                            .partitionsToOffsetAndMetadata()
                            .get()
                            .get(new TopicPartition("left-in", 0))
                            .offset())
                    .isEqualTo(10);
        }
    }
}
