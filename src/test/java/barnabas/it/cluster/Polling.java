package barnabas.it.cluster;

import java.time.Duration;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.KafkaException;

/**
 * With {@code group.protocol=consumer}, Java's consumer 4.3 can throw an IllegalStateException when a leader changes:
 * its background thread begins to validate a position while the poll advances it. That happens on Apache Kafka too.
 */
final class Polling {
    private static final String POSITION_RACE = "Cannot set a new position without a valid current position";

    private Polling() {}

    /**
     * Polls, and reports this race as a failure after which the consumer can continue. The records that the poll had
     * already taken from other partitions are gone, so a consumer of several partitions must then seek.
     */
    static ConsumerRecords<byte[], byte[]> poll(Consumer<byte[], byte[]> consumer, Duration timeout) {
        try {
            return consumer.poll(timeout);
        } catch (IllegalStateException failed) {
            throw POSITION_RACE.equals(failed.getMessage()) ? new KafkaException(failed) : failed;
        }
    }
}
