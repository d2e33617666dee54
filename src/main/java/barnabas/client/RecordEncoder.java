package barnabas.client;

import barnabas.client.ProducerMessage.Envelope;
import barnabas.client.produce.OutgoingRecord;
import barnabas.client.produce.ProduceOptions;
import barnabas.records.BatchBuilder;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;

/** Serializes the records of envelopes. This runs the application's code, so it never happens in a client's actor. */
final class RecordEncoder<K, V> {
    private final ProducerPlugins<K, V> plugins;
    private final ProduceOptions options;

    RecordEncoder(ProducerPlugins<K, V> plugins, ProduceOptions options) {
        this.plugins = plugins;
        this.options = options;
    }

    /** If a record cannot be serialized or is too large, the slot has a failure, and none of its records is sent. */
    <P> Slot<K, V, P> encode(Envelope<K, V, P> envelope) {
        Slot<K, V, P> slot = new Slot<>(envelope);
        for (ProducerRecord<K, V> record : slot.records()) {
            encode(slot, Interceptors.onSend(plugins.interceptors(), record));
        }
        return slot;
    }

    private <P> void encode(Slot<K, V, P> slot, ProducerRecord<K, V> record) {
        byte[] key;
        byte[] value;
        try {
            key = serialize(plugins.keySerializer(), record, record.key());
            value = serialize(plugins.valueSerializer(), record, record.value());
        } catch (Exception bad) { // Scala and Kotlin throw checked exceptions without declaring them
            String message = "record of topic=" + record.topic() + " cannot be serialized: " + bad;
            slot.add(record, null, null, 0);
            slot.refuse(ClientException.giveUp(message, new SerializationException(message, bad)));
            return;
        }
        Header[] headers = record.headers().toArray();
        for (int i = 0; i < headers.length; i++) {
            headers[i] = new RecordHeader(headers[i].key(), copy(headers[i].value()));
        }
        int size = BatchBuilder.sizeAtMost(key, value, headers);
        Slot<K, V, P>.Part part = slot.add(record, key, value, size);
        if (size > options.requestBytesMax()) {
            String message = "record bytes=" + size + " topic=" + record.topic() + " is larger than max.request.size="
                    + options.requestBytesMax();
            slot.refuse(ClientException.giveUp(message, new RecordTooLargeException(message)));
        }
        Long timestamp = record.timestamp();
        long millis = timestamp == null ? System.currentTimeMillis() : timestamp;
        part.outgoing(new OutgoingRecord(record.topic(), record.partition(), millis, key, value, headers, part));
    }

    /** A serializer may have state, several streams may share it, and it may return the same array each time. */
    @NullUnmarked
    private static <K, V, T> byte[] serialize(Serializer<T> serializer, ProducerRecord<K, V> record, T data) {
        synchronized (serializer) {
            return copy(serializer.serialize(record.topic(), record.headers(), data));
        }
    }

    private static byte @Nullable [] copy(byte @Nullable [] bytes) {
        return bytes == null ? null : bytes.clone();
    }
}
