package barnabas.cli.remote;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.ConnectionOptions;
import barnabas.cli.common.ErrorMessages;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** The new topic of a restore. Each method blocks, and throws a {@link KafkaException} if records were refused. */
final class RestoredTopic implements AutoCloseable {
    /**
     * The source may have allowed larger records than the default, and no record that can be read is larger than this.
     */
    private static final int RECORD_BYTES_MAX = RecordBatches.DECOMPRESSED_MAX + (1 << 20);

    /** Whatever the brokers' defaults are, the records must stay, and keep their timestamps. */
    private static final Map<String, String> KEEPS_ALL = Map.of(
            TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_DELETE,
            TopicConfig.RETENTION_MS_CONFIG, "-1",
            TopicConfig.RETENTION_BYTES_CONFIG, "-1",
            TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG, "CreateTime");

    /** These are removed when all records are written. */
    private static final Map<String, String> ACCEPTS_ALL = Map.of(
            TopicConfig.MAX_MESSAGE_BYTES_CONFIG, Integer.toString(RECORD_BYTES_MAX),
            TopicConfig.MESSAGE_TIMESTAMP_BEFORE_MAX_MS_CONFIG, Long.toString(Long.MAX_VALUE),
            TopicConfig.MESSAGE_TIMESTAMP_AFTER_MAX_MS_CONFIG, Long.toString(Long.MAX_VALUE));

    private static final Map<String, String> OF_PRODUCER = Map.of(
            ProducerConfig.MAX_REQUEST_SIZE_CONFIG, Integer.toString(RECORD_BYTES_MAX),
            ProducerConfig.BUFFER_MEMORY_CONFIG, Integer.toString(RECORD_BYTES_MAX),
            ProducerConfig.BATCH_SIZE_CONFIG, Integer.toString(256 * 1024));

    private final String name;
    private final Admin admin;
    private final Producer<byte[], byte[]> producer;
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();

    private RestoredTopic(String name, Admin admin, Producer<byte[], byte[]> producer) {
        this.name = name;
        this.admin = admin;
        this.producer = producer;
    }

    static RestoredTopic create(ConnectionOptions connection, String name, int partitions) throws InterruptedException {
        RestoredTopic topic = new RestoredTopic(name, connection.admin(), connection.producer(OF_PRODUCER));
        Map<String, String> configs = new HashMap<>(KEEPS_ALL);
        configs.putAll(ACCEPTS_ALL);
        try {
            topic.admin
                    .createTopics(
                            List.of(new NewTopic(name, Optional.of(partitions), Optional.empty()).configs(configs)))
                    .all()
                    .get();
            return topic;
        } catch (ExecutionException refused) {
            topic.close();
            throw CommandFailure.failed("Nothing was restored: " + ErrorMessages.of(refused) + ".", refused);
        }
    }

    Partition partition(int number) {
        return new Partition(number);
    }

    /** Sends the records of one partition, and counts them. */
    final class Partition {
        private final int number;
        private long records;
        private long lastMs = -1;

        private Partition(int number) {
            this.number = number;
        }

        void send(LogRecord record) {
            requireNoFailure();
            Long timestamp = record.timestamp() < 0 ? null : record.timestamp();
            producer.send(
                    new ProducerRecord<>(
                            name,
                            number,
                            timestamp,
                            Utils.toNullableArray(record.key()),
                            Utils.toNullableArray(record.value()),
                            record.headers()),
                    (written, failed) -> failure.compareAndSet(null, failed));
            records++;
            lastMs = record.timestamp();
        }

        long records() {
            return records;
        }

        long lastMs() {
            return lastMs;
        }
    }

    /** Returns when all records are acknowledged. */
    void finish() throws InterruptedException {
        producer.flush();
        requireNoFailure();
        List<AlterConfigOp> removals = ACCEPTS_ALL.keySet().stream()
                .map(key -> new AlterConfigOp(new ConfigEntry(key, null), AlterConfigOp.OpType.DELETE))
                .toList();
        try {
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, name), removals))
                    .all()
                    .get();
        } catch (ExecutionException refused) {
            // The user may create the topic, and not change it. The records are complete, so the limits stay as they
            // are.
        }
    }

    private void requireNoFailure() {
        Exception failed = failure.get();
        if (failed != null) {
            throw failed instanceof KafkaException known ? known : new KafkaException(failed);
        }
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        admin.close();
    }
}
