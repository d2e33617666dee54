package barnabas.bench.load;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** One consumer with its default settings, which reads all new records of a topic on a thread of its own. */
public final class DefaultConsumer implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);

    private final AtomicLong read = new AtomicLong();
    private final CompletableFuture<Void> reading;
    private volatile boolean isEnough;

    public DefaultConsumer(String bootstrap, String topic) {
        KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrap), new ByteArrayDeserializer(), new ByteArrayDeserializer());
        List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                .map(info -> new TopicPartition(topic, info.partition()))
                .toList();
        consumer.assign(partitions);
        // The consumer looks up the ends only when it needs them. That must happen BEFORE the first record is sent.
        partitions.forEach(consumer::position);
        reading = CompletableFuture.runAsync(() -> readAll(consumer), task -> new Thread(task, "reads").start());
    }

    private void readAll(KafkaConsumer<byte[], byte[]> consumer) {
        try (consumer) {
            while (!isEnough) {
                read.addAndGet(consumer.poll(POLL).count());
            }
        }
    }

    /** How many records it has read so far. */
    public long records() {
        return read.get();
    }

    public void awaitRecords(long count) {
        await("the consumer reads all records").until(this::records, found -> found == count);
    }

    @Override
    public void close() {
        isEnough = true;
        reading.join();
    }
}
