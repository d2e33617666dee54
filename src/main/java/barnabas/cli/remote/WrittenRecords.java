package barnabas.cli.remote;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.ConnectionOptions;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Reads what an interrupted restore has written, one partition after the other (rule U38). Each method blocks. */
final class WrittenRecords implements AutoCloseable {
    /** The last requests of a restore that was killed reach the log within this time. */
    private static final Duration QUIET_FOR = Duration.ofSeconds(2);

    private static final Duration POLL_MAX = Duration.ofMillis(200);

    private final String topic;
    private final Consumer<byte[], byte[]> consumer;
    private final Map<TopicPartition, Long> ends;

    private WrittenRecords(String topic, Consumer<byte[], byte[]> consumer, Map<TopicPartition, Long> ends) {
        this.topic = topic;
        this.consumer = consumer;
        this.ends = ends;
    }

    static WrittenRecords open(ConnectionOptions connection, String topic, int partitions) throws InterruptedException {
        List<TopicPartition> all = IntStream.range(0, partitions)
                .mapToObj(number -> new TopicPartition(topic, number))
                .toList();
        Consumer<byte[], byte[]> consumer = connection.consumer(Map.of(
                ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_uncommitted",
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none"));
        try {
            Map<TopicPartition, Long> ends = consumer.endOffsets(all);
            Thread.sleep(QUIET_FOR.toMillis());
            if (!consumer.endOffsets(all).equals(ends)) {
                throw CommandFailure.failed(
                        "Something still writes to the topic '" + topic + "'. Stop it, and continue then.");
            }
            return new WrittenRecords(topic, consumer, ends);
        } catch (InterruptedException | RuntimeException failed) {
            consumer.close();
            throw failed;
        }
    }

    /** Where a partition ended before the restore was continued. */
    long endOf(int partition) {
        return ends.getOrDefault(new TopicPartition(topic, partition), 0L);
    }

    /** The records of a partition from an offset on. Those of the partition before can no longer be read. */
    Tail from(int partition, long offset) {
        return new Tail(new TopicPartition(topic, partition), offset);
    }

    /** The last records of a partition. */
    final class Tail {
        private final TopicPartition partition;
        private Iterator<ConsumerRecord<byte[], byte[]>> polled = Collections.emptyIterator();
        private long end;
        private boolean isAtEnd;

        private Tail(TopicPartition partition, long offset) {
            this.partition = partition;
            this.end = endOf(partition.partition());
            consumer.assign(List.of(partition));
            consumer.seek(partition, offset);
        }

        /** Null at the end. */
        @Nullable ConsumerRecord<byte[], byte[]> next() {
            return isUsedUp() ? null : polled.next();
        }

        /** Whether records have arrived after the tail was used up, and lie below this offset. */
        boolean hasGrownBelow(long offset) {
            end = offset;
            isAtEnd = false;
            ConsumerRecord<byte[], byte[]> late = next();
            polled = Collections.emptyIterator();
            isAtEnd = true;
            return late != null && late.offset() < offset;
        }

        boolean isUsedUp() {
            long deadline = System.nanoTime() + RestoreProducers.WAIT_MAX.toNanos();
            while (!polled.hasNext() && !isAtEnd) {
                if (System.nanoTime() - deadline > 0) {
                    throw new TimeoutException("the records that " + partition + " has already cannot be read");
                }
                isAtEnd = consumer.position(partition) >= end;
                polled = isAtEnd ? polled : consumer.poll(POLL_MAX).iterator();
            }
            return !polled.hasNext();
        }
    }

    @Override
    public void close() {
        consumer.close();
    }
}
