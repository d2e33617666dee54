package barnabas.cli.group;

import barnabas.cli.common.ConnectionOptions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;

/** Finds the age of the first record that a group has not read. Markers and aborted records do not count. */
final class FirstUnread {
    /** For each way of reading. The age stays unknown for partitions whose record has not arrived by then. */
    private static final Duration READ_MAX = Duration.ofSeconds(5);

    private static final Duration POLL = Duration.ofMillis(50);

    private FirstUnread() {}

    /** In seconds, and 0 if there is no such record. */
    static Map<TopicPartition, Double> ages(
            ConnectionOptions connection, Map<TopicPartition, Long> next, Map<TopicPartition, Long> ends) {
        Map<TopicPartition, Double> ages = new HashMap<>();
        Map<TopicPartition, Long> positions = new HashMap<>(next);
        // Records of open transactions count too, and only the second way shows them.
        for (String isolation : List.of("read_committed", "read_uncommitted")) {
            dropFinished(positions, ends, ages);
            if (!positions.isEmpty()) {
                try (Consumer<byte[], byte[]> consumer = connection.consumer(Map.of(
                        "isolation.level",
                        isolation,
                        "max.partition.fetch.bytes",
                        "65536",
                        "fetch.max.wait.ms",
                        "50"))) {
                    read(consumer, positions, ages);
                }
            }
        }
        dropFinished(positions, ends, ages);
        return ages;
    }

    private static void dropFinished(
            Map<TopicPartition, Long> positions, Map<TopicPartition, Long> ends, Map<TopicPartition, Double> ages) {
        positions.forEach((partition, position) -> {
            if (position >= ends.getOrDefault(partition, position)) {
                ages.putIfAbsent(partition, 0.0);
            }
        });
        positions.keySet().removeAll(ages.keySet());
    }

    /** Moves each position to its first record, or as far as this consumer can see. */
    private static void read(
            Consumer<byte[], byte[]> consumer, Map<TopicPartition, Long> positions, Map<TopicPartition, Double> ages) {
        consumer.assign(positions.keySet());
        positions.forEach(consumer::seek);
        Map<TopicPartition, Long> visible = new HashMap<>(consumer.endOffsets(positions.keySet()));
        long until = System.nanoTime() + READ_MAX.toNanos();
        while (!visible.isEmpty() && System.nanoTime() - until < 0) {
            ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
            for (TopicPartition partition : records.partitions()) {
                long writtenMs = records.records(partition).get(0).timestamp();
                ages.put(partition, Math.max(0, System.currentTimeMillis() - writtenMs) / 1000.0);
            }
            consumer.pause(records.partitions());
            visible.keySet().removeAll(records.partitions());
            visible.keySet().forEach(partition -> positions.put(partition, consumer.position(partition)));
            visible.entrySet().removeIf(end -> positions.getOrDefault(end.getKey(), 0L) >= end.getValue());
        }
    }
}
