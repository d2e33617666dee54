package barnabas.it.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import barnabas.it.KafkaTools;
import barnabas.it.cluster.Cluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;

/** Starts the sources of mirrors, and writes to them. */
final class Sources {
    /** One node is enough for the internal topics, and the cleaner and retention run at once. */
    private static final Map<String, String> ONE_NODE = Map.of(
            "transaction.state.log.replication.factor", "1",
            "transaction.state.log.min.isr", "1",
            "transaction.state.log.num.partitions", "1",
            "offsets.topic.num.partitions", "1",
            "share.coordinator.state.topic.replication.factor", "1",
            "share.coordinator.state.topic.min.isr", "1",
            "group.initial.rebalance.delay.ms", "0",
            "log.cleaner.backoff.ms", "200",
            "log.cleaner.dedupe.buffer.size", "4194304",
            "auto.create.topics.enable", "false");

    private Sources() {}

    /** One node of Apache Kafka, not started yet. */
    static Cluster kafka(Map<String, String> settings) throws Exception {
        KafkaTools.areThere();
        Map<String, String> all = new HashMap<>(ONE_NODE);
        all.putAll(settings);
        return Cluster.kafka(1, all);
    }

    /** Writes one batch of so many records to each partition. */
    static void write(Cluster cluster, String topic, int records, Map<String, Object> settings) throws Exception {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("linger.ms", 10_000);
        try (Producer<byte[], byte[]> producer = cluster.clients().producer(all)) {
            send(producer, topic, "record", records);
        }
    }

    /** Sends so many records to each partition, and waits for their acknowledgements. */
    static void send(Producer<byte[], byte[]> producer, String topic, String value, int records) throws Exception {
        List<Future<RecordMetadata>> results = new ArrayList<>();
        for (PartitionInfo partition : producer.partitionsFor(topic)) {
            for (int i = 0; i < records; i++) {
                results.add(producer.send(new ProducerRecord<>(
                        topic, partition.partition(), ("key" + i).getBytes(UTF_8), value.getBytes(UTF_8))));
            }
        }
        producer.flush();
        for (Future<RecordMetadata> result : results) {
            result.get();
        }
    }

    static Producer<byte[], byte[]> transactionalProducer(Cluster cluster, String id) {
        Producer<byte[], byte[]> producer =
                cluster.clients().producer(Map.of("transactional.id", id, "transaction.timeout.ms", 600_000));
        producer.initTransactions();
        return producer;
    }

    static void deleteRecords(Cluster cluster, TopicPartition partition, long below) throws Exception {
        cluster.admin()
                .deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(below)))
                .all()
                .get();
    }

    /** Keeps writing to each partition of a topic until it is closed. */
    static AutoCloseable keepWriting(Cluster cluster, String topic) {
        AtomicBoolean goesOn = new AtomicBoolean(true);
        FutureTask<Void> writer = new FutureTask<>(() -> {
            try (Producer<byte[], byte[]> producer = cluster.clients().producer(Map.of())) {
                while (goesOn.get()) {
                    send(producer, topic, "busy", 3);
                    Thread.sleep(20);
                }
            }
            return null;
        });
        new Thread(writer, "writes to " + topic).start();
        return () -> {
            goesOn.set(false);
            writer.get();
        };
    }
}
