package barnabas.it.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import barnabas.it.cluster.history.QueueHistory.Job;
import barnabas.it.cluster.history.QueueHistory.Place;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;

/**
 * Writes records with a few keys to the first partitions of a topic, and delays some. It keeps no history: what is in
 * the topic at the end must have been delivered.
 */
final class JobWriter implements AutoCloseable {
    private static final String DELIVER_AT = "barnabas.deliver.at";

    private static final int BURST = 3;
    private static final int KEYS = 20;
    private static final double DELAYED = 0.2;

    /** Longer than most faults, so that new leaders find delayed records. */
    private static final int DELAY_MS_MAX = 4000;

    private final String topic;
    private final Random random;
    private final Producer<byte[], byte[]> producer;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private int sent;
    private int bursts;

    @SuppressWarnings("FutureReturnValueIgnored") // the test notices if no more records are confirmed
    JobWriter(Cluster cluster, String topic, int busyPartitions, Duration pause, long seed) {
        this.topic = topic;
        this.random = new Random(seed);
        this.producer = cluster.clients().producer(Map.of("request.timeout.ms", 2000));
        // In turn, because a partition that gets nothing by chance looks like a stall.
        timer.scheduleWithFixedDelay(() -> send(bursts++ % busyPartitions), 0, pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Sends a few records, which usually share a batch. */
    synchronized void send(int partition) {
        for (int i = 0; i < BURST; i++) {
            ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(
                    topic,
                    partition,
                    ("k" + random.nextInt(KEYS)).getBytes(UTF_8),
                    Integer.toString(sent++).getBytes(UTF_8));
            if (random.nextDouble() < DELAYED) {
                long dueMs = System.currentTimeMillis() + random.nextInt(DELAY_MS_MAX);
                record.headers().add(DELIVER_AT, Long.toString(dueMs).getBytes(UTF_8));
            }
            producer.send(record);
        }
    }

    static Job job(ConsumerRecord<byte[], byte[]> record) {
        Header due = record.headers().lastHeader(DELIVER_AT);
        return new Job(
                new Place(record.partition(), record.offset()),
                new String(record.key(), UTF_8),
                new String(record.value(), UTF_8),
                due == null ? 0 : Long.parseLong(new String(due.value(), UTF_8)));
    }

    @Override
    public void close() throws InterruptedException {
        timer.shutdown();
        timer.awaitTermination(1, TimeUnit.MINUTES);
        producer.close(Duration.ofMinutes(1));
    }
}
