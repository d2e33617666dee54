package barnabas.bench.load;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Writes the records of a queue. They are numbered from 0 on, go to the partitions in turn, and have 100 bytes. */
public final class Jobs implements AutoCloseable {
    /** Each record has one of these keys, chosen at random among those of its partition. */
    static final int KEYS = 10_000;

    private static final int VALUE_BYTES = 100 - Integer.BYTES;

    /** Holds 100 records without headers. Brokers lock whole batches, so only then does a poll get 100 records. */
    private static final int BATCH_BYTES = 11_100;

    private final String topic;
    private final int partitions;
    private final Producer<byte[], byte[]> producer;
    private final SplittableRandom random = new SplittableRandom(1);
    private final AtomicReference<Exception> failure = new AtomicReference<>();
    private int sent;

    private Jobs(String bootstrap, String topic, int partitions, int lingerMs) {
        this.topic = topic;
        this.partitions = partitions;
        this.producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        bootstrap,
                        "linger.ms",
                        lingerMs,
                        "batch.size",
                        BATCH_BYTES,
                        "enable.metrics.push",
                        false),
                new ByteArraySerializer(),
                new ByteArraySerializer());
        producer.partitionsFor(topic);
    }

    /** Sends only full batches, until it is closed. */
    public static Jobs inBatches(String bootstrap, String topic, int partitions) {
        return new Jobs(bootstrap, topic, partitions, 10_000);
    }

    public static Jobs atOnce(String bootstrap, String topic, int partitions) {
        return new Jobs(bootstrap, topic, partitions, 0);
    }

    public static int number(ConsumerRecord<byte[], byte[]> job) {
        return ByteBuffer.wrap(job.value()).getInt();
    }

    /** The time that {@link #sendDueAt} has given the record; 0 for other records. */
    public static long dueMs(ConsumerRecord<byte[], byte[]> job) {
        return ByteBuffer.wrap(job.value()).getLong(Integer.BYTES);
    }

    static int key(ConsumerRecord<byte[], byte[]> job) {
        return ByteBuffer.wrap(job.key()).getInt();
    }

    public void send() {
        send(next(0));
    }

    /** Sends a record that a group with {@code barnabas.share.delay.headers} gets at this time. */
    public void sendDueAt(long dueMs) {
        ProducerRecord<byte[], byte[]> job = next(dueMs);
        job.headers().add("barnabas.deliver.at", Long.toString(dueMs).getBytes(StandardCharsets.US_ASCII));
        send(job);
    }

    private ProducerRecord<byte[], byte[]> next(long dueMs) {
        int partition = sent % partitions;
        int key = random.nextInt(KEYS / partitions) * partitions + partition;
        return new ProducerRecord<>(
                topic,
                partition,
                ByteBuffer.allocate(Integer.BYTES).putInt(key).array(),
                ByteBuffer.allocate(VALUE_BYTES).putInt(sent++).putLong(dueMs).array());
    }

    private void send(ProducerRecord<byte[], byte[]> job) {
        producer.send(job, (metadata, failed) -> failure.compareAndSet(null, failed));
    }

    /** Waits until all records are acknowledged, and fails if one is not. */
    @Override
    public void close() {
        producer.close();
        if (failure.get() != null) {
            throw new IllegalStateException("a record of topic=" + topic + " was not written", failure.get());
        }
    }
}
