package barnabas.client;

import barnabas.client.ConsumerMessage.CommittableMessage;
import barnabas.client.ConsumerMessage.CommittableOffset;
import barnabas.client.ConsumerMessage.TransactionalMessage;
import barnabas.client.ConsumerMessage.TransactionalOffset;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/**
 * Turns a consumed record into the element that a source emits: the record itself, or the record with an offset to
 * commit.
 */
interface Elements<K, V, M> {
    M of(ConsumerRecord<K, V> record, PartitionFeed feed);

    /** Whether the stream is expected to commit these elements. */
    boolean committable();

    /** Whether the stream commits them in transactions. */
    default boolean transactional() {
        return false;
    }

    static <K, V> Elements<K, V, ConsumerRecord<K, V>> plain() {
        return new Elements<>() {
            @Override
            public ConsumerRecord<K, V> of(ConsumerRecord<K, V> record, PartitionFeed feed) {
                return record;
            }

            @Override
            public boolean committable() {
                return false;
            }
        };
    }

    /**
     * Records with their offsets.
     *
     * @param metadata returns the text that is committed along with a record's offset
     */
    static <K, V> Elements<K, V, CommittableMessage<K, V>> committable(
            Function<ConsumerRecord<K, V>, String> metadata) {
        return new Elements<>() {
            @Override
            public CommittableMessage<K, V> of(ConsumerRecord<K, V> record, PartitionFeed feed) {
                OffsetAndMetadata next =
                        new OffsetAndMetadata(record.offset() + 1, record.leaderEpoch(), metadata.apply(record));
                return new CommittableMessage<>(record, new CommittableOffset(feed.commits(), feed.partition(), next));
            }

            @Override
            public boolean committable() {
                return true;
            }
        };
    }

    /** Records with their offsets, for {@link Transactional}. */
    static <K, V> Elements<K, V, TransactionalMessage<K, V>> inTransactions() {
        return new Elements<>() {
            @Override
            public TransactionalMessage<K, V> of(ConsumerRecord<K, V> record, PartitionFeed feed) {
                TransactionHandle handle = feed.commits().transactions();
                OffsetAndMetadata next = new OffsetAndMetadata(record.offset() + 1, record.leaderEpoch(), "");
                return new TransactionalMessage<>(
                        record, new TransactionalOffset(handle, feed.lease(), feed.partition(), next));
            }

            @Override
            public boolean committable() {
                return true;
            }

            @Override
            public boolean transactional() {
                return true;
            }
        };
    }
}
