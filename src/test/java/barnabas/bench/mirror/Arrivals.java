package barnabas.bench.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.cluster.Cluster;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.BitSet;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Reads the copy of a topic with numbered records from its start, and notes when each number arrives first. */
final class Arrivals implements AutoCloseable {
    private final long[] nanoTimes;
    private final CompletableFuture<Void> reading;
    private volatile boolean isClosed;

    Arrivals(Cluster brokers, int records) {
        nanoTimes = new long[records];
        Consumer<byte[], byte[]> consumer = brokers.clients()
                .consumer(Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest"));
        consumer.assign(consumer.partitionsFor(Copy.TOPIC).stream()
                .map(partition -> new TopicPartition(Copy.TOPIC, partition.partition()))
                .toList());
        reading = CompletableFuture.runAsync(() -> readAll(consumer), task -> new Thread(task, "reads").start());
    }

    /** Half of the bytes are random, so that lz4 halves a batch. */
    static byte[] value(int number, int bytes) {
        byte[] random = new byte[bytes / 2];
        ThreadLocalRandom.current().nextBytes(random);
        return ByteBuffer.allocate(bytes).putInt(number).put(random).array();
    }

    private void readAll(Consumer<byte[], byte[]> consumer) {
        BitSet arrived = new BitSet();
        int missing = nanoTimes.length;
        try (consumer) {
            while (missing > 0 && !isClosed) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(100))) {
                    int number = ByteBuffer.wrap(record.value()).getInt();
                    if (!arrived.get(number)) {
                        arrived.set(number);
                        nanoTimes[number] = System.nanoTime();
                        missing--;
                    }
                }
            }
        }
    }

    void awaitAll() {
        assertThat(reading).as("every record arrives").succeedsWithin(Copy.WAIT_MAX);
    }

    /** Valid after {@link #awaitAll}. */
    long nanoTime(int number) {
        return nanoTimes[number];
    }

    @Override
    public void close() {
        isClosed = true;
        reading.join();
    }
}
