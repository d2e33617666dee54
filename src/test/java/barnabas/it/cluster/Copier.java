package barnabas.it.cluster;

import barnabas.it.Clients;
import barnabas.it.cluster.history.TransactionHistory;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;

/** A member of a group that writes one output for each input, and commits the offsets in the same transaction. */
final class Copier extends TransactionalClient {
    static final String GROUP = "copiers";

    private static final Duration POLL = Duration.ofMillis(100);

    private final String to;
    private final Consumer<byte[], byte[]> consumer;
    private boolean inPosition = true;

    Copier(
            String name,
            Clients clients,
            Map<String, Object> settings,
            String groupProtocol,
            TransactionHistory history,
            String from,
            String to) {
        super(name, clients, settings, history);
        this.to = to;
        this.consumer = clients.consumer(new HashMap<>(Map.of(
                "group.id",
                GROUP,
                "group.protocol",
                groupProtocol,
                "isolation.level",
                "read_committed",
                "client.id",
                name,
                "max.poll.records",
                20)));
        consumer.subscribe(List.of(from));
    }

    @Override
    void next() {
        ConsumerRecords<byte[], byte[]> inputs;
        try {
            rewind();
            inputs = Polling.poll(consumer, POLL);
        } catch (InterruptException hurried) {
            throw hurried;
        } catch (KafkaException failed) {
            say("polls again after " + failed);
            inPosition = false;
            return;
        }
        if (!inputs.isEmpty()) {
            inPosition = transact(End.COMMIT, (producer, transaction) -> {
                Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
                for (ConsumerRecord<byte[], byte[]> input : inputs) {
                    TopicPartition from = new TopicPartition(input.topic(), input.partition());
                    history().readIn(transaction, from, input.offset(), input.value());
                    send(transaction, new TopicPartition(to, input.partition()), from, input.offset());
                    offsets.put(from, new OffsetAndMetadata(input.offset() + 1));
                }
                producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
            });
        }
    }

    /** After a failed poll, or a transaction that was not committed, the inputs are read again. */
    private void rewind() {
        if (!inPosition) {
            Map<TopicPartition, OffsetAndMetadata> committed = consumer.committed(consumer.assignment());
            committed.forEach((partition, offset) -> consumer.seek(partition, offset == null ? 0 : offset.offset()));
            inPosition = true;
        }
    }

    @Override
    void ended() {
        consumer.close(CloseOptions.timeout(Duration.ofSeconds(1)));
    }
}
