package barnabas.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Topics with everything that a log can contain. Each run on the same data directory adds records. */
final class RecordedDataTopics {
    /**
     * Each of its partitions has one producer, which has sent {@link #SEQUENCES_SENT} batches of one record. So
     * sequence numbers equal offsets.
     */
    static final String SEQUENCES = "sequences";

    static final int SEQUENCES_SENT = 8;

    private static final String EXPIRED = "all-expired";
    private static final int SEQUENCES_OF_A_RUN = 2;
    private static final long TIME = 1_767_225_600_000L;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Segments stay small, because they are closed after a short time. */
    private static final Map<String, String> SMALL_SEGMENTS = Map.of("segment.ms", "50");

    private static final long SEGMENT_PAUSE_MS = 80;

    private final BrokerProcess broker;
    private final Clients clients;
    private final Admin admin;

    RecordedDataTopics(BrokerProcess broker, Admin admin) {
        this.broker = broker;
        this.clients = Clients.of(broker);
        this.admin = admin;
    }

    static <T> T get(KafkaFuture<T> answer) throws Exception {
        return answer.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    void create() throws Exception {
        // The first request for a coordinator creates the topic of the committed offsets. They are compacted, too.
        get(admin.listConsumerGroupOffsets("unknown").partitionsToOffsetAndMetadata());
        set(Topic.GROUP_METADATA_TOPIC_NAME, "segment.ms", "50");
        set(Topic.GROUP_METADATA_TOPIC_NAME, "min.cleanable.dirty.ratio", "0.01");
        create("codecs", 3, Map.of());
        create("append-time", 1, Map.of("message.timestamp.type", "LogAppendTime"));
        create("flushed-by-the-system", 1, Map.of("barnabas.flush", "os"));
        create(SEQUENCES, 2 * SEQUENCES_OF_A_RUN, Map.of());
        create("records-deleted", 1, SMALL_SEGMENTS);
        create("size-retained", 1, Map.of("segment.ms", "50", "retention.bytes", "500"));
        create(EXPIRED, 1, Map.of("segment.ms", "50"));
        create(
                "compacted",
                1,
                Map.of("cleanup.policy", "compact", "segment.ms", "50", "min.cleanable.dirty.ratio", "0.01"));
        create("never-written", 2, Map.of("max.message.bytes", "2000000", "compression.type", "zstd"));
    }

    private void create(String name, int partitions, Map<String, String> settings) throws Exception {
        get(admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1).configs(settings)))
                .all());
    }

    void write(int run) throws Exception {
        writeCodecs(run);
        writeSequences(run);
        writeSegments("records-deleted", 4);
        long middle = end("records-deleted") - 5;
        get(admin.deleteRecords(Map.of(new TopicPartition("records-deleted", 0), RecordsToDelete.beforeOffset(middle)))
                .all());
        writeSegments("size-retained", 10);
        awaitStart("size-retained", end("size-retained") - 30);
        writeSegments(EXPIRED, 2);
        set(EXPIRED, "retention.ms", "1");
        awaitStart(EXPIRED, end(EXPIRED));
        set(EXPIRED, "retention.ms", null);
        compact();
    }

    /** Every kind of record in every codec, each producer with batches of its own. */
    private void writeCodecs(int run) throws Exception {
        for (String codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
            Map<String, Object> settings =
                    Map.of("compression.type", codec, "linger.ms", 1000, "enable.idempotence", !codec.equals("none"));
            try (Producer<byte[], byte[]> producer = clients.producer(settings)) {
                for (int partition = 0; partition < 3; partition++) {
                    writeKinds(producer, "codecs", partition, codec + " " + run);
                }
                writeKinds(producer, "append-time", 0, codec + " " + run);
                writeKinds(producer, "flushed-by-the-system", 0, codec + " " + run);
                producer.flush();
            }
        }
    }

    private static void writeKinds(Producer<byte[], byte[]> producer, String topic, int partition, String text) {
        byte[] value = text.getBytes(UTF_8);
        RecordHeaders headers = new RecordHeaders();
        headers.add("codec", value).add("codec", new byte[0]).add("null", null);
        producer.send(new ProducerRecord<>(topic, partition, TIME, "key".getBytes(UTF_8), value, headers));
        producer.send(new ProducerRecord<>(topic, partition, TIME + 1, null, value));
        producer.send(new ProducerRecord<>(topic, partition, TIME - 1, new byte[0], new byte[0]));
        producer.send(new ProducerRecord<>(topic, partition, TIME + 2, "no value".getBytes(UTF_8), null, List.of()));
        producer.send(new ProducerRecord<>(
                topic, partition, TIME + 3, null, (text + ", ").repeat(300).getBytes(UTF_8)));
    }

    private void writeSequences(int run) {
        try (RecordedDataProducer producer = new RecordedDataProducer(broker)) {
            for (int partition = 0; partition < SEQUENCES_OF_A_RUN; partition++) {
                TopicPartition to = new TopicPartition(SEQUENCES, run * SEQUENCES_OF_A_RUN + partition);
                long id = producer.newProducerId();
                for (int sequence = 0; sequence < SEQUENCES_SENT; sequence++) {
                    var answer = producer.send(to, id, sequence);
                    assertThat(Errors.forCode(answer.errorCode())).isEqualTo(Errors.NONE);
                    assertThat(answer.baseOffset()).isEqualTo(sequence);
                }
            }
        }
    }

    /** Ten records in each segment. */
    private void writeSegments(String topic, int segments) throws Exception {
        // After it was killed, a broker does not know a producer of which no batch is left.
        boolean idempotent = !topic.equals(EXPIRED);
        try (Producer<byte[], byte[]> producer =
                clients.producer(Map.of("linger.ms", 5, "enable.idempotence", idempotent))) {
            for (int segment = 0; segment < segments; segment++) {
                for (int i = 0; i < 10; i++) {
                    byte[] key = ("key " + i % 4).getBytes(UTF_8);
                    boolean deletes = i % 4 == 3;
                    byte[] value = deletes ? null : ("segment " + segment + " record " + i).getBytes(UTF_8);
                    producer.send(new ProducerRecord<>(topic, 0, key, value));
                }
                producer.flush();
                TimeUnit.MILLISECONDS.sleep(SEGMENT_PAUSE_MS);
            }
        }
    }

    /** Some segments are compacted, and some records come after them. */
    private void compact() throws Exception {
        set("compacted", "min.compaction.lag.ms", null);
        long before = end("compacted");
        writeSegments("compacted", 6);
        await("the topic is compacted")
                .atMost(TIMEOUT)
                .until(() -> clients.readAll("compacted").get(0).stream()
                                .filter(record -> record.offset() >= before)
                                .count()
                        < 30);
        // From now on, nothing is compacted.
        set("compacted", "min.compaction.lag.ms", Long.toString(Long.MAX_VALUE));
        writeSegments("compacted", 2);
    }

    private void awaitStart(String topic, long offset) {
        await("records of " + topic + " expire")
                .atMost(TIMEOUT)
                .until(() -> offset(topic, OffsetSpec.earliest()) >= offset);
    }

    private long end(String topic) throws Exception {
        return offset(topic, OffsetSpec.latest());
    }

    private long offset(String topic, OffsetSpec spec) throws Exception {
        TopicPartition partition = new TopicPartition(topic, 0);
        return get(admin.listOffsets(Map.of(partition, spec)).partitionResult(partition))
                .offset();
    }

    /** Changes a setting of a topic, or removes it if {@code value} is null. */
    void set(String topic, String name, @Nullable String value) throws Exception {
        set(new ConfigResource(ConfigResource.Type.TOPIC, topic), name, value);
    }

    void set(ConfigResource resource, String name, @Nullable String value) throws Exception {
        OpType change = value == null ? OpType.DELETE : OpType.SET;
        get(admin.incrementalAlterConfigs(
                        Map.of(resource, List.of(new AlterConfigOp(new ConfigEntry(name, value), change))))
                .all());
    }
}
