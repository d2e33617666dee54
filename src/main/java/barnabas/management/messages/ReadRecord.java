package barnabas.management.messages;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** @param transactionalProducer null unless the record belongs to a transaction */
record ReadRecord(ConsumerRecord<byte[], byte[]> record, @Nullable Long transactionalProducer) {
    long bytes() {
        return (long) Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize());
    }
}
