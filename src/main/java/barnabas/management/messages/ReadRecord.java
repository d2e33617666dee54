package barnabas.management.messages;

import barnabas.format.DecodedRecord;
import barnabas.format.RecordDecoder;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** @param transactionalProducer null unless the record belongs to a transaction */
record ReadRecord(
        ConsumerRecord<byte[], byte[]> record, @Nullable Long transactionalProducer, DecodedRecord decoded) {
    ReadRecord(ConsumerRecord<byte[], byte[]> record, @Nullable Long transactionalProducer) {
        this(record, transactionalProducer, DecodedRecord.NONE);
    }

    /** May block. */
    ReadRecord decodedBy(RecordDecoder decoder) {
        return new ReadRecord(record, transactionalProducer, decoder.decode(record));
    }

    long bytes() {
        return (long) Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize());
    }
}
