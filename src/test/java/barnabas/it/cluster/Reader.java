package barnabas.it.cluster;

import barnabas.it.Clients;
import barnabas.it.cluster.history.ReadHistory;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;

/** A consumer that reads partitions of a topic, and reports the records to the history. */
final class Reader implements AutoCloseable {
    static final String RESET = "auto.offset.reset";

    private static final Duration ANSWER_MAX = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(100);

    private final String name;
    private final ReadHistory history;
    private final List<TopicPartition> partitions;
    private final Consumer<byte[], byte[]> consumer;
    private final Predicate<Consumer<byte[], byte[]>> enough;
    private final AckGaps gaps;
    private final Thread thread;
    private volatile boolean stopped;

    /**
     * Starts to read.
     *
     * @param enough called after an empty poll; the reader ends when it returns true
     */
    Reader(
            String name,
            Clients clients,
            ReadHistory history,
            String topic,
            int partitions,
            Predicate<Consumer<byte[], byte[]>> enough) {
        this(name, clients, Map.of(), history, topic, partitions, enough);
    }

    /**
     * The same with further settings of the consumer. If they have {@code auto.offset.reset}, the reader begins at the
     * end of each partition, and has found it when this returns.
     */
    Reader(
            String name,
            Clients clients,
            Map<String, Object> settings,
            ReadHistory history,
            String topic,
            int partitions,
            Predicate<Consumer<byte[], byte[]>> enough) {
        this(
                name,
                clients,
                settings,
                history,
                IntStream.range(0, partitions)
                        .mapToObj(partition -> new TopicPartition(topic, partition))
                        .toList(),
                enough);
    }

    /** The same for some partitions of a topic. */
    Reader(
            String name,
            Clients clients,
            Map<String, Object> settings,
            ReadHistory history,
            List<TopicPartition> partitions,
            Predicate<Consumer<byte[], byte[]>> enough) {
        this.name = name;
        this.history = history;
        this.partitions = partitions;
        this.enough = enough;
        this.gaps = new AckGaps(partitions.size());
        Map<String, Object> all = new HashMap<>(settings);
        all.putIfAbsent(RESET, "none");
        all.put("client.id", name);
        this.consumer = clients.consumer(all);
        consumer.assign(this.partitions);
        if (settings.containsKey(RESET)) {
            seekToEnd(clients);
        } else {
            consumer.seekToBeginning(this.partitions);
        }
        this.thread = new Thread(this::read, "reader " + name);
        thread.start();
    }

    /**
     * Keeps the leader epoch with each offset, as librdkafka and franz-go do. Kafka's own {@code seekToEnd} drops it, and
     * the consumer would not check for truncation before its first record.
     */
    private void seekToEnd(Clients clients) {
        try (Admin admin = clients.admin()) {
            admin.listOffsets(partitions.stream().collect(Collectors.toMap(each -> each, each -> OffsetSpec.latest())))
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join()
                    .forEach((partition, end) -> {
                        consumer.seek(partition, new OffsetAndMetadata(end.offset(), end.leaderEpoch(), ""));
                        history.positioned(name, partition.partition(), end.offset());
                    });
        }
    }

    private void read() {
        try (consumer) {
            boolean read = true;
            while (!stopped && (read || !isEnough())) {
                read = poll();
            }
        } catch (WakeupException stoppedHere) {
            return;
        }
    }

    /** Whether a consumer has reached the end of all its partitions. */
    static boolean isAtTheEnd(Consumer<byte[], byte[]> consumer) {
        return consumer.endOffsets(consumer.assignment(), ANSWER_MAX).entrySet().stream()
                .allMatch(end -> consumer.position(end.getKey(), ANSWER_MAX) >= end.getValue());
    }

    private boolean isEnough() {
        try {
            return enough.test(consumer);
        } catch (WakeupException stoppedHere) {
            throw stoppedHere;
        } catch (KafkaException notToldNow) {
            return false;
        }
    }

    /** Polls once. Returns false if there was nothing to read. */
    private boolean poll() {
        try {
            ConsumerRecords<byte[], byte[]> records = Polling.poll(consumer, POLL);
            for (ConsumerRecord<byte[], byte[]> record : records) {
                history.read(
                        name,
                        record.partition(),
                        record.offset(),
                        record.leaderEpoch().orElse(0),
                        record.value());
            }
            records.partitions().forEach(partition -> gaps.acked(partitions.indexOf(partition), System.nanoTime()));
            long now = System.nanoTime() / 1_000_000;
            partitions.forEach(partition -> history.polled(name, partition.partition(), now));
            return !records.isEmpty();
        } catch (OffsetOutOfRangeException lost) {
            // LogTruncationException is one of these.
            lost.offsetOutOfRangePartitions()
                    .forEach((partition, offset) -> history.outOfRange(name, partition.partition(), offset));
            consumer.seekToBeginning(lost.partitions());
        } catch (WakeupException stoppedHere) {
            throw stoppedHere;
        } catch (KafkaException failed) {
            System.err.println("reader=" + name + " continues after: " + failed);
        }
        return true;
    }

    /** For a reader whose partitions all get records all the time. */
    Availability.Client asClient() {
        return new Availability.Client(
                "reader " + name,
                Availability.DEFAULT_TIMEOUT,
                Duration.ZERO,
                gaps::allAckedSince,
                partitions.size() > 1);
    }

    String name() {
        return name;
    }

    /** Waits for the end of the reader. Returns false after the timeout. */
    boolean join(Duration atMost) throws InterruptedException {
        thread.join(atMost.toMillis());
        return !thread.isAlive();
    }

    @Override
    public void close() {
        stopped = true;
        consumer.wakeup();
        try {
            thread.join(10_000);
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }
}
