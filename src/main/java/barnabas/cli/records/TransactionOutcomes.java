package barnabas.cli.records;

import barnabas.cli.common.ClientConfigs;
import barnabas.cli.common.ConnectionOptions;
import barnabas.management.messages.TransactionOutcome;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds out which records a consumer of committed records would not get. Kafka's protocol tells that only to such a consumer,
 * so one reads along. Blocks, and is used by one thread at a time.
 */
final class TransactionOutcomes implements AutoCloseable {
    private static final Duration POLL_MAX = Duration.ofMillis(200);

    /** The offsets from {@code from} on and below {@code end} were read, and these were committed. */
    private record Read(long from, long end, Set<Long> committed) {}

    private final Consumer<byte[], byte[]> consumer;
    private final Map<TopicPartition, Read> read = new HashMap<>();
    private final Map<TopicPartition, Long> stable = new HashMap<>();
    private final Set<TopicPartition> askedForStable = new HashSet<>();

    TransactionOutcomes(ConnectionOptions connection) {
        consumer = connection.consumer(Map.of(
                ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed",
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none",
                ConsumerConfig.MAX_POLL_RECORDS_CONFIG, Integer.toString(Integer.MAX_VALUE),
                // A fetch that waits at the end of one partition would hold up that of the next.
                ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, "0"));
    }

    /** The next records may have been fetched after the last question for the stable offsets. */
    void beforeNextRecords() {
        askedForStable.clear();
    }

    TransactionOutcome of(ConsumerRecord<?, ?> record) {
        TopicPartition partition = new TopicPartition(record.topic(), record.partition());
        long offset = record.offset();
        if (offset >= stable.getOrDefault(partition, 0L) && askedForStable.add(partition)) {
            stable.putAll(consumer.endOffsets(List.of(partition)));
        }
        if (offset >= stable.getOrDefault(partition, 0L)) {
            return TransactionOutcome.PENDING;
        }
        Read known = read.get(partition);
        if (known == null || offset < known.from() || offset >= known.end()) {
            known = readFrom(partition, offset);
            read.put(partition, known);
        }
        if (offset >= known.end()) {
            return TransactionOutcome.UNKNOWN;
        }
        return known.committed().contains(offset) ? TransactionOutcome.COMMITTED : TransactionOutcome.ABORTED;
    }

    private Read readFrom(TopicPartition partition, long offset) {
        Set<Long> committed = new HashSet<>();
        long deadline =
                System.nanoTime() + Duration.ofMillis(ClientConfigs.TIMEOUT_MS).toNanos();
        consumer.assign(List.of(partition));
        consumer.seek(partition, offset);
        try {
            while (consumer.position(partition) == offset && System.nanoTime() - deadline < 0) {
                consumer.poll(POLL_MAX).forEach(each -> committed.add(each.offset()));
            }
            return new Read(offset, consumer.position(partition), committed);
        } catch (OffsetOutOfRangeException deletedMeanwhile) {
            return new Read(offset, offset, committed);
        }
    }

    @Override
    public void close() {
        consumer.close();
    }
}
