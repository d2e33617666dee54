package barnabas.cli.remote;

import barnabas.cli.common.ConnectionOptions;
import barnabas.records.Codecs;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * Writes the records of a restore in their order, with one producer for each compression. Each method blocks, and
 * throws a {@link KafkaException} if records were refused. For one thread.
 */
final class RestoreProducers implements AutoCloseable {
    /** How long a restore waits for its new topic, such as while brokers restart. */
    static final Duration WAIT_MAX = Duration.ofMinutes(5);

    /** A producer limits only the compressed size of a batch, and brokers also limit the size of its records. */
    private static final long UNFLUSHED_BYTES_MAX = 16 << 20;

    private static final Map<String, String> ONCE_AND_IN_ORDER =
            Map.of(ProducerConfig.ACKS_CONFIG, "all", ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, "true");

    private final ConnectionOptions connection;
    private final Map<String, Producer<byte[], byte[]>> producers = new HashMap<>();
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
    private String compression = Codecs.NONE;
    private long unflushedBytes;

    RestoreProducers(ConnectionOptions connection) {
        this.connection = connection;
    }

    /** Another producer's records could overtake those that are under way. */
    void compressWith(String next) {
        if (!next.equals(compression)) {
            flush();
            compression = next;
        }
    }

    /** @param onWritten gets the record's offset, on another thread */
    void send(ProducerRecord<byte[], byte[]> record, long bytes, LongConsumer onWritten) {
        requireNoFailure();
        Producer<byte[], byte[]> producer = producers.computeIfAbsent(compression, this::open);
        try {
            producer.send(record, (written, failed) -> {
                if (failed == null) {
                    onWritten.accept(written.offset());
                } else if (failure.compareAndSet(null, failed)) {
                    producer.close(Duration.ZERO); // or later records would leave a hole that --continue cannot fill
                }
            });
        } catch (IllegalStateException | KafkaException closed) {
            requireNoFailure();
            throw closed;
        }
        unflushedBytes += bytes;
        if (unflushedBytes > UNFLUSHED_BYTES_MAX && !compression.equals(Codecs.NONE)) {
            flush();
        }
    }

    private Producer<byte[], byte[]> open(String codec) {
        String recordBytes = Integer.toString(RestoredTopic.RECORD_BYTES_MAX);
        String waitMs = Long.toString(WAIT_MAX.toMillis());
        return connection.producer(
                Map.of(
                        ProducerConfig.COMPRESSION_TYPE_CONFIG, codec,
                        ProducerConfig.MAX_REQUEST_SIZE_CONFIG, recordBytes,
                        ProducerConfig.BUFFER_MEMORY_CONFIG, recordBytes,
                        ProducerConfig.BATCH_SIZE_CONFIG, Integer.toString(256 * 1024),
                        // Full batches compress best.
                        ProducerConfig.LINGER_MS_CONFIG, "100",
                        ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, waitMs,
                        ProducerConfig.MAX_BLOCK_MS_CONFIG, waitMs),
                ONCE_AND_IN_ORDER);
    }

    /** Returns when all records are acknowledged. */
    void flush() {
        producers.values().forEach(Producer::flush);
        unflushedBytes = 0;
        requireNoFailure();
    }

    private void requireNoFailure() {
        Exception failed = failure.get();
        if (failed != null) {
            throw failed instanceof KafkaException known ? known : new KafkaException(failed);
        }
    }

    @Override
    public void close() {
        producers.values().forEach(producer -> producer.close(Duration.ZERO));
    }
}
