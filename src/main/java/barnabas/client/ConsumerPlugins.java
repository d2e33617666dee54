package barnabas.client;

import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.common.serialization.Deserializer;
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

    List<ConsumerInterceptor<K, V>> interceptors() {
        return interceptors;
    }

    /** Closes what was created from the properties, and not what the user passed. Never throws. */
    void close() {
        plugins.close();
    }
}
