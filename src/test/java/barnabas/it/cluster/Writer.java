package barnabas.it.cluster;

import barnabas.it.Clients;
import barnabas.it.cluster.history.History;
import barnabas.it.cluster.history.Value;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.RecordTooLargeException;

/**
 * A producer that sends numbered values to the partitions in turn, at a constant rate, and reports their outcomes to
 * the history. After an unknown outcome it continues with a new writer number, as the history requires.
 */
final class Writer implements AutoCloseable {
    /** Limits the number of records that a broker gets at once when it is online again. */
    private static final int UNANSWERED_MAX = 500;

    private static final AtomicInteger NUMBERS = new AtomicInteger();

    private final String name;
    private final History history;
    private final String topic;
    private final int[] partitions;
    private final int[] sequences;
    private final Duration requestTimeout;
    private final long everyNanos;
    private final Producer<byte[], byte[]> producer;
    private final AckGaps gaps;
    private final Semaphore unanswered = new Semaphore(UNANSWERED_MAX);
    private final Thread thread;
    private volatile int number = NUMBERS.incrementAndGet();
    private volatile boolean stopped;
    private int numberInUse = number;

    Writer(
            String name,
            Clients clients,
            Map<String, Object> settings,
            History history,
            String topic,
            int[] partitions,
            double perSecond) {
        this.name = name;
        this.history = history;
        this.topic = topic;
        this.partitions = partitions.clone();
        this.sequences = new int[partitions.length];
        this.requestTimeout = Availability.requestTimeout(settings);
        this.everyNanos = Math.round(TimeUnit.SECONDS.toNanos(1) / perSecond);
        this.producer = clients.producer(settings);
        this.gaps = new AckGaps(partitions.length);
        this.thread = new Thread(this::write, "writer " + name);
        thread.start();
    }

    String name() {
        return name;
    }

    int partitionCount() {
        return partitions.length;
    }

    AckGaps gaps() {
        return gaps;
    }

    Availability.Client asClient() {
        return new Availability.Client("writer " + name, requestTimeout, Duration.ZERO, gaps::allAckedSince);
    }

    private void write() {
        long due = System.nanoTime();
        for (int i = 0; !stopped; i++) {
            LockSupport.parkNanos(due - System.nanoTime());
            // After a delay, the writer does not catch up. The rate is an upper limit.
            due = Math.max(due, System.nanoTime() - everyNanos) + everyNanos;
            unanswered.acquireUninterruptibly();
            if (stopped) {
                unanswered.release();
            } else {
                send(i % sequences.length);
            }
        }
    }

    /** @param turn an index of {@link #partitions} */
    private void send(int turn) {
        int partition = partitions[turn];
        if (numberInUse != number) {
            numberInUse = number;
            Arrays.fill(sequences, 0);
        }
        Value value = new Value(numberInUse, sequences[turn]++);
        history.sent(partition, value);
        try {
            producer.send(
                    new ProducerRecord<>(topic, partition, null, value.bytes()),
                    (metadata, failure) -> answered(turn, value, metadata, failure));
        } catch (InterruptException stoppedHere) {
            answered(turn, value, null, stoppedHere);
        } catch (KafkaException refusedByTheClient) {
            answered(turn, value, null, refusedByTheClient);
        }
    }

    private void answered(int turn, Value value, RecordMetadata metadata, Exception failure) {
        int partition = partitions[turn];
        if (failure == null) {
            gaps.acked(turn, System.nanoTime());
            history.acked(partition, value, metadata.offset());
        } else if (failure instanceof RecordTooLargeException) {
            history.refused(partition, value);
        } else {
            history.unknown(partition, value);
            if (value.writer() == number) {
                number = NUMBERS.incrementAndGet();
            }
        }
        unanswered.release();
    }

    /** Stops sending, and waits for the outstanding responses, up to this time. */
    void finish(Duration atMost) throws InterruptedException {
        stopped = true;
        thread.join(atMost.toMillis());
        if (unanswered.tryAcquire(UNANSWERED_MAX, atMost.toMillis(), TimeUnit.MILLISECONDS)) {
            unanswered.release(UNANSWERED_MAX); // so that another call does not wait
        }
    }

    @Override
    public void close() {
        stopped = true;
        unanswered.release(UNANSWERED_MAX);
        thread.interrupt();
        producer.close(Duration.ZERO);
    }
}
