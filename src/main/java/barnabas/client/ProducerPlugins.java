package barnabas.client;

import java.util.List;
import org.apache.kafka.clients.producer.Partitioner;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/** The user's code that one running producer calls. */
final class ProducerPlugins<K, V> {
    private final Plugins plugins;
    private final Serializer<K> keySerializer;
    private final Serializer<V> valueSerializer;
    private final List<ProducerInterceptor<K, V>> interceptors;
    private final @Nullable Partitioner partitioner;

    /** @throws ClientException if a plugin is missing or cannot be created */
    ProducerPlugins(Properties properties, @Nullable Serializer<K> key, @Nullable Serializer<V> value) {
        plugins = new Plugins(properties);
        keySerializer = plugins.<Serializer<K>>passedOrCreate(
                key,
                ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG,
                Serializer.class,
                (created, given) -> created.configure(given, true));
        valueSerializer = plugins.<Serializer<V>>passedOrCreate(
                value,
                ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG,
                Serializer.class,
                (created, given) -> created.configure(given, false));
        interceptors = plugins.createAll(ProducerConfig.INTERCEPTOR_CLASSES_CONFIG, ProducerInterceptor.class);
        partitioner = plugins.createIfSet(ProducerConfig.PARTITIONER_CLASS_CONFIG, Partitioner.class);
    }

    Serializer<K> keySerializer() {
        return keySerializer;
    }

    Serializer<V> valueSerializer() {
        return valueSerializer;
    }

    List<ProducerInterceptor<K, V>> interceptors() {
        return interceptors;
    }

    /** Null if the client chooses the partitions. */
    @Nullable Partitioner partitioner() {
        return partitioner;
    }

    /** Closes what was created from the properties, and not what the user passed. Never throws. */
    void close() {
        plugins.close();
    }
}
