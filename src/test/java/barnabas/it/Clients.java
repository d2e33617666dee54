package barnabas.it;

import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Apache Kafka's own clients, with the broker's address and short pauses before retries.
 *
 * @param access the settings for encryption and authentication
 */
public record Clients(String bootstrap, Map<String, Object> access) {
    private static final Duration READ_MAX = Duration.ofMinutes(1);

    /** Clients that neither encrypt nor authenticate, unless they get settings for that. */
    public Clients(String bootstrap) {
        this(bootstrap, Map.of());
    }

    public static Clients of(BrokerProcess broker) {
        return new Clients(broker.bootstrap());
    }

    public Producer<byte[], byte[]> producer(Map<String, Object> settings) {
        Map<String, Object> all = common();
        all.putAll(settings);
        return new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer());
    }

    public Consumer<byte[], byte[]> consumer(Map<String, Object> settings) {
        Map<String, Object> all = common();
        all.put("auto.offset.reset", "earliest");
        all.put("enable.auto.commit", false);
        all.putAll(settings);
        return new KafkaConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    // With the interface as its type, Java could not load this class beside Alpakka's Kafka 3, which lacks it.
    public KafkaShareConsumer<byte[], byte[]> shareConsumer(Map<String, Object> settings) {
        Map<String, Object> all = common();
        all.putAll(settings);
        return new KafkaShareConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    public Admin admin() {
        return admin(Map.of());
    }

    public Admin admin(Map<String, Object> settings) {
        Map<String, Object> all = common();
        all.putAll(settings);
        return Admin.create(all);
    }

    private Map<String, Object> common() {
        Map<String, Object> settings = new HashMap<>(access);
        settings.put("bootstrap.servers", bootstrap);
        settings.put("reconnect.backoff.max.ms", 200);
        settings.put("enable.metrics.push", false);
        return settings;
    }

    /** Creates a topic with one replica of each partition. */
    void createTopic(String name, int partitions, Map<String, String> configs) throws Exception {
        createTopic(name, partitions, 1, configs);
    }

    public void createTopic(String name, int partitions, int replicas, Map<String, String> configs) throws Exception {
        try (Admin admin = admin()) {
            admin.createTopics(List.of(new NewTopic(name, partitions, (short) replicas).configs(configs)))
                    .all()
                    .get(30, TimeUnit.SECONDS);
        }
    }

    public static ConsumerGroupDescription describeGroup(Admin admin, String group) throws Exception {
        return admin.describeConsumerGroups(List.of(group))
                .all()
                .get(20, TimeUnit.SECONDS)
                .get(group);
    }

    /** Writes m0, m1 and so on to each partition. */
    public void fill(String topic, int partitions, int perPartition) {
        try (Producer<byte[], byte[]> producer = producer(Map.of())) {
            for (int partition = 0; partition < partitions; partition++) {
                for (int i = 0; i < perPartition; i++) {
                    producer.send(
                            new ProducerRecord<>(topic, partition, null, ("m" + i).getBytes(StandardCharsets.UTF_8)));
                }
            }
            producer.flush();
        }
    }

    /** All records that a topic has now, by partition and in order. */
    public Map<Integer, List<ConsumerRecord<byte[], byte[]>>> readAll(String topic) {
        return readAll(topic, Map.of());
    }

    /** The same with further settings of the consumer. */
    public Map<Integer, List<ConsumerRecord<byte[], byte[]>>> readAll(String topic, Map<String, Object> settings) {
        try (Consumer<byte[], byte[]> consumer = consumer(settings)) {
            List<TopicPartition> partitions = partitions(consumer, topic);
            Map<Integer, List<ConsumerRecord<byte[], byte[]>>> records = new HashMap<>();
            partitions.forEach(partition -> records.put(partition.partition(), new ArrayList<>()));
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions, READ_MAX);
            long deadline = System.nanoTime() + READ_MAX.toNanos();
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                if (System.nanoTime() > deadline) {
                    throw new AssertionError("topic=" + topic + " was not read to its ends=" + ends);
                }
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record -> records.get(record.partition()).add(record));
            }
            return records;
        }
    }

    /** The values of {@link #readAll} as text. */
    public List<String> readValues(String topic, String isolationLevel) {
        return readAll(topic, Map.of("isolation.level", isolationLevel)).values().stream()
                .flatMap(List::stream)
                .map(record -> new String(record.value(), StandardCharsets.UTF_8))
                .toList();
    }

    /**
     * Waits until a topic has no open transaction. A commit returns before its markers are written (rule X6), and until
     * then the topic ends before that transaction for {@code read_committed}.
     */
    public void awaitMarkers(String topic) {
        try (Consumer<byte[], byte[]> committed = consumer(Map.of("isolation.level", "read_committed"));
                Consumer<byte[], byte[]> uncommitted = consumer(Map.of("isolation.level", "read_uncommitted"))) {
            List<TopicPartition> partitions = partitions(committed, topic);
            await("all transactions in " + topic + " have ended")
                    .dontCatchUncaughtExceptions()
                    .pollInSameThread()
                    .until(() -> committed.endOffsets(partitions).equals(uncommitted.endOffsets(partitions)));
        }
    }

    private static List<TopicPartition> partitions(Consumer<?, ?> consumer, String topic) {
        return consumer.partitionsFor(topic, READ_MAX).stream()
                .map(info -> new TopicPartition(topic, info.partition()))
                .toList();
    }
}
