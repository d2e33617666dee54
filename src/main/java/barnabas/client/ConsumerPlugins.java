package barnabas.client;

import barnabas.records.LogRecord;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;

/** The user's code that one running source calls. */
final class ConsumerPlugins<K, V> {
    private final Plugins plugins;
    private final Deserializer<K> keyDeserializer;
    private final Deserializer<V> valueDeserializer;
    private final List<ConsumerInterceptor<K, V>> interceptors;

    /** @throws ClientException if a plugin is missing or cannot be created */
    ConsumerPlugins(Properties properties, @Nullable Deserializer<K> key, @Nullable Deserializer<V> value) {
        plugins = new Plugins(properties);
        keyDeserializer = plugins.<Deserializer<K>>passedOrCreate(
                key,
                ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG,
                Deserializer.class,
                (created, given) -> created.configure(given, true));
        valueDeserializer = plugins.<Deserializer<V>>passedOrCreate(
                value,
                ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG,
                Deserializer.class,
                (created, given) -> created.configure(given, false));
        interceptors = plugins.createAll(ConsumerConfig.INTERCEPTOR_CLASSES_CONFIG, ConsumerInterceptor.class);
    }

    Deserializer<K> keyDeserializer() {
        return keyDeserializer;
    }

    Deserializer<V> valueDeserializer() {
        return valueDeserializer;
    }

    /** @throws ClientException if a deserializer fails */
    ConsumerRecord<K, V> deserialize(
            TopicPartition partition,
            LogRecord record,
            boolean logAppendTime,
            int leaderEpoch,
            Optional<Short> deliveryCount) {
        RecordHeaders headers = new RecordHeaders(record.headers());
        try {
            ByteBuffer key = record.key();
            ByteBuffer value = record.value();
            return new ConsumerRecord<>(
                    partition.topic(),
                    partition.partition(),
                    record.offset(),
                    record.timestamp(),
                    logAppendTime ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME,
                    key == null ? ConsumerRecord.NULL_SIZE : key.remaining(),
                    value == null ? ConsumerRecord.NULL_SIZE : value.remaining(),
                    deserializeField(keyDeserializer, partition.topic(), headers, key),
                    deserializeField(valueDeserializer, partition.topic(), headers, value),
                    headers,
                    Optional.of(leaderEpoch),
                    deliveryCount);
        } catch (Exception bad) { // Scala and Kotlin throw checked exceptions without declaring them
            String message =
                    "record partition=" + partition + " offset=" + record.offset() + " cannot be deserialized: " + bad;
            throw ClientException.giveUp(message, partition, record.offset(), new SerializationException(message, bad));
        }
    }

    /** A deserializer may have state, and the streams of several partitions share it. */
    @NullUnmarked
    private static <T> T deserializeField(
            Deserializer<T> deserializer, String topic, RecordHeaders headers, ByteBuffer bytes) {
        if (bytes == null) {
            return null;
        }
        synchronized (deserializer) {
            return deserializer.deserialize(topic, headers, bytes);
        }
    }

    List<ConsumerInterceptor<K, V>> interceptors() {
        return interceptors;
    }

    /** Closes what was created from the properties, and not what the user passed. Never throws. */
    void close() {
        plugins.close();
    }
}
