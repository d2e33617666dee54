package barnabas.gateway.transactions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.gateway.transactions.RunningBroker.Topic;
import barnabas.gateway.transactions.TransactionalClient.Answer;
import barnabas.gateway.transactions.TransactionalClient.Identity;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/** Transactions with the requests that each Kafka client sends, in the versions that it uses. */
class ClientVersionsTest {
    @RegisterExtension
    private static final RunningBroker broker = new RunningBroker();

    /**
     * The versions of a client's requests.
     *
     * @param addPartitions null if Produce adds its partitions to the transaction (rule X3)
     * @param addOffsets null if TxnOffsetCommit adds the group's offsets
     */
    private record Versions(
            int initProducerId, Integer addPartitions, Integer addOffsets, int produce, int offsetCommit, int endTxn) {}

    /** A producer that does what the client does. */
    private record Producer(TransactionalClient client, Versions versions, Topic topic, String group) {
        /** Writes a record, and the group's offset in the same transaction. */
        void write(Identity by, int sequence, String value, long offset) {
            if (versions.addPartitions() != null) {
                assertThat(client.addPartition(versions.addPartitions(), by, topic))
                        .isEqualTo(Errors.NONE);
            }
            assertThat(client.produce(versions.produce(), by, sequence, topic, value))
                    .isEqualTo(Errors.NONE);
            if (versions.addOffsets() != null) {
                assertThat(client.addOffsets(versions.addOffsets(), by, group)).isEqualTo(Errors.NONE);
            }
            assertThat(client.commitOffset(versions.offsetCommit(), by, group, topic, offset))
                    .isEqualTo(Errors.NONE);
        }

        /** Returns the identity for the next transaction. */
        Identity end(Identity by, boolean commit) {
            Answer ended = client.end(versions.endTxn(), by, commit);
            assertThat(ended.error()).isEqualTo(Errors.NONE);
            return ended.identity().equals(Identity.NONE) ? by : ended.identity();
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # client                  | InitProducerId | AddPartitionsToTxn | AddOffsetsToTxn | Produce | TxnOffsetCommit | EndTxn
            Java 2.8                  | 4              | 3                  | 3               | 9       | 3               | 3
            Java 3.9                  | 5              | 3                  | 4               | 11      | 4               | 4
            Java 4                    | 5              |                    |                 | 13      | 5               | 5
            franz-go                  | 5              |                    |                 | 13      | 5               | 5
            franz-go without topic id | 5              |                    |                 | 12      | 5               | 5
            franz-go without KIP-890  | 5              | 3                  | 4               | 11      | 4               | 4
            librdkafka                | 4              | 0                  | 0               | 10      | 3               | 1
            sarama                    | 4              | 3                  | 3               | 10      | 3               | 3
            kafka-python              | 4              | 3                  | 3               | 9       | 3               | 3
            kafkajs                   | 1              | 1                  | 1               | 7       | 1               | 1
            """)
    void onlyCommittedRecordsAndOffsetsAreVisible(ArgumentsAccessor row) throws Exception {
        String name = row.getString(0).replace(' ', '-');
        Versions versions = new Versions(
                row.getInteger(1),
                row.getInteger(2),
                row.getInteger(3),
                row.getInteger(4),
                row.getInteger(5),
                row.getInteger(6));
        try (TransactionalClient client = broker.connect(name)) {
            Producer producer = new Producer(client, versions, broker.createTopic(name), name + "-group");
            Identity first =
                    client.init(versions.initProducerId(), Identity.NONE).identity();
            producer.write(first, 0, "committed", 5);
            Identity second = producer.end(first, true);
            // The sequence begins again with each new epoch.
            producer.write(second, second.equals(first) ? 1 : 0, "aborted", 7);
            Identity third = producer.end(second, false);
            producer.write(third, third.equals(first) ? 2 : 0, "open", 9);

            assertThat(read(name, "read_committed")).containsExactly("committed");
            assertThat(read(name, "read_uncommitted")).containsExactly("committed", "aborted", "open");
            assertThat(offset(producer, false)).isEqualTo(5);
            producer.end(third, true);
            assertThat(offset(producer, true)).isEqualTo(9);
        }
    }

    private static List<String> read(String topic, String isolation) {
        return broker
                .clients()
                .readAll(topic, Map.of("isolation.level", isolation, "fetch.max.wait.ms", 10))
                .get(0)
                .stream()
                .map(record -> new String(record.value(), UTF_8))
                .toList();
    }

    /** @param stable whether to wait for the end of a transaction that also commits the offset */
    private static long offset(Producer producer, boolean stable) throws Exception {
        try (Admin admin = broker.clients().admin()) {
            return admin.listConsumerGroupOffsets(
                            producer.group(), new ListConsumerGroupOffsetsOptions().requireStable(stable))
                    .partitionsToOffsetAndMetadata()
                    .get(30, TimeUnit.SECONDS)
                    .get(new TopicPartition(producer.topic().name(), 0))
                    .offset();
        }
    }
}
