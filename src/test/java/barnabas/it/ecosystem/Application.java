package barnabas.it.ecosystem;

import barnabas.it.Clients;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * An application that writes the numbers from 0 on to the partitions of a topic in turn, and reads them as a consumer
 * group. Its producer and its consumer can move to other brokers.
 */
public final class Application implements AutoCloseable {
    private static final Duration BETWEEN_RECORDS = Duration.ofMillis(10);
    private static final Duration POLL = Duration.ofMillis(100);

    private final String topic;
    private final int partitions;
    private final String group;
    private final List<List<Integer>> read = Collections.synchronizedList(new ArrayList<>());
    private final Pauses writePauses = new Pauses();
    private final Pauses readPauses = new Pauses();
    private final AtomicInteger written = new AtomicInteger();
    private Loop writer;
    private Loop reader;

    /** Starts the application with these brokers. */
    public Application(String topic, int partitions, String group, Clients clients) {
        this.topic = topic;
        this.partitions = partitions;
        this.group = group;
        startWriting(clients);
        startReading(clients);
    }

    public final void startWriting(Clients clients) {
        Producer<byte[], byte[]> producer = clients.producer(Map.of());
        writer = new Loop(producer, () -> {
            int number = written.get();
            byte[] value = Integer.toString(number).getBytes(StandardCharsets.UTF_8);
            producer.send(new ProducerRecord<>(topic, number % partitions, null, value))
                    .get();
            written.incrementAndGet();
            writePauses.endNow();
            Thread.sleep(BETWEEN_RECORDS.toMillis());
        });
    }

    public void stopWriting() {
        writer.close();
    }

    public final void startReading(Clients clients) {
        List<Integer> numbers = Collections.synchronizedList(new ArrayList<>());
        read.add(numbers);
        Consumer<byte[], byte[]> consumer =
                clients.consumer(Map.of("group.id", group, "isolation.level", "read_committed"));
        consumer.subscribe(List.of(topic));
        reader = new Loop(consumer, () -> {
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                numbers.add(number(record));
                readPauses.endNow();
            }
            consumer.commitSync();
        });
    }

    public void stopReading() {
        reader.close();
    }

    static int number(ConsumerRecord<byte[], byte[]> record) {
        return Integer.parseInt(new String(record.value(), StandardCharsets.UTF_8));
    }

    /** How many numbers the brokers have acknowledged. */
    public int written() {
        return written.get();
    }

    /** Whether the group has read all numbers up to this one. */
    public boolean hasRead(int number) {
        return read().stream()
                .flatMap(List::stream)
                .collect(Collectors.toSet())
                .containsAll(IntStream.rangeClosed(number - partitions + 1, number)
                        .boxed()
                        .toList());
    }

    /** The numbers that the group has read, in order, with a list for each time that it was started. */
    public List<List<Integer>> read() {
        synchronized (read) {
            return read.stream().map(List::copyOf).toList();
        }
    }

    /** The longest time without an acknowledgement since the last call. */
    public Duration longestWritePause() {
        return writePauses.takeLongest();
    }

    /** The longest time without a record for the group since the last call. */
    public Duration longestReadPause() {
        return readPauses.takeLongest();
    }

    @Override
    public void close() {
        try {
            stopWriting();
        } finally {
            stopReading();
        }
    }

    private interface Step {
        void run() throws Exception;
    }

    /** Repeats a step in a thread of its own, and closes the client after the last one. */
    private static final class Loop implements AutoCloseable {
        private final CompletableFuture<Void> end = new CompletableFuture<>();
        private volatile boolean stopped;

        Loop(AutoCloseable client, Step step) {
            new Thread(() -> run(client, step)).start();
        }

        private void run(AutoCloseable client, Step step) {
            try (client) {
                while (!stopped) {
                    step.run();
                }
            } catch (Exception e) {
                end.completeExceptionally(e);
            }
            end.complete(null);
        }

        /** Waits for the end of the current step. Fails if a step has failed. */
        @Override
        public void close() {
            stopped = true;
            end.join();
        }
    }

    private static final class Pauses {
        private long begin = System.nanoTime();
        private long longest;

        synchronized void endNow() {
            long now = System.nanoTime();
            longest = Math.max(longest, now - begin);
            begin = now;
        }

        synchronized Duration takeLongest() {
            Duration taken = Duration.ofNanos(longest);
            longest = 0;
            return taken;
        }
    }
}
