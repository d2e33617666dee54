package barnabas.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.Clients;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SynchronizedHistogram;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Kafka's producer with its default settings. It sends records with random keys on a schedule that does not wait. */
public final class SteadyProducer implements AutoCloseable {
    private static final int RECORD_BYTES = 1024;

    /** The other clients of the tests reconnect sooner. */
    private static final Map<String, Object> DEFAULT_RECONNECTS = Map.of(
            ProducerConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG,
            ProducerConfig.configDef().defaultValues().get(ProducerConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG));

    private final Producer<byte[], byte[]> producer;
    private final Thread sender;
    private final AtomicReference<Exception> failure = new AtomicReference<>();
    private final AtomicLong sent = new AtomicLong();
    private volatile Histogram latencies = histogram();
    private volatile boolean stopping;

    public SteadyProducer(Clients clients, String topic, int perSecond) {
        this.producer = clients.producer(DEFAULT_RECONNECTS);
        this.sender = new Thread(() -> send(topic, TimeUnit.SECONDS.toNanos(1) / perSecond), "steady-producer");
        sender.setUncaughtExceptionHandler((thread, thrown) -> failure.set(new IllegalStateException(thrown)));
        sender.start();
    }

    private static Histogram histogram() {
        return new SynchronizedHistogram(TimeUnit.MINUTES.toMicros(5), 3);
    }

    /**
     * The microseconds from due to acknowledged, of the records that are sent while {@code work} runs. The result is
     * complete after {@link #close}.
     */
    public Histogram during(Callable<?> work) throws Exception {
        Histogram measured = histogram();
        latencies = measured;
        work.call();
        latencies = histogram();
        return measured;
    }

    /** After {@link #close}, all of these records are acknowledged. */
    public long sent() {
        return sent.get();
    }

    private void send(String topic, long everyNanos) {
        byte[] value = new byte[RECORD_BYTES];
        ThreadLocalRandom.current().nextBytes(value);
        for (long next = System.nanoTime(); !stopping; next += everyNanos) {
            long due = next;
            while (due - System.nanoTime() > 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            byte[] key = new byte[Long.BYTES];
            ThreadLocalRandom.current().nextBytes(key);
            Histogram into = latencies;
            sent.incrementAndGet();
            producer.send(new ProducerRecord<>(topic, key, value), (stored, failed) -> {
                into.recordValue(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - due));
                failure.compareAndSet(null, failed);
            });
        }
    }

    /** Waits for all acknowledgements, and fails if a record has got an error. */
    @Override
    public void close() throws InterruptedException {
        stopping = true;
        sender.join();
        producer.close();
        assertThat(failure.get()).as("the first error of the producer").isNull();
    }
}
