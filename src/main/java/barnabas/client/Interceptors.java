package barnabas.client;

import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the classes that {@code interceptor.classes} names, each of them in one thread at a time. As in kafka-clients,
 * the failure of an interceptor is only logged.
 */
final class Interceptors {
    private static final Logger LOG = LoggerFactory.getLogger("barnabas.client");

    private Interceptors() {}

    static <K, V> Iterator<ConsumerRecord<K, V>> onConsume(
            List<ConsumerInterceptor<K, V>> interceptors, ConsumerRecord<K, V> record) {
        TopicPartition partition = new TopicPartition(record.topic(), record.partition());
        ConsumerRecords<K, V> one = new ConsumerRecords<>(
                Map.of(partition, List.of(record)),
                Map.of(partition, new OffsetAndMetadata(record.offset() + 1, record.leaderEpoch(), "")));
        return applyInTurn(interceptors, one, ConsumerInterceptor::onConsume).iterator();
    }

    static <K, V> void onCommit(
            List<ConsumerInterceptor<K, V>> interceptors, Map<TopicPartition, OffsetAndMetadata> offsets) {
        notifyEach(interceptors, interceptor -> interceptor.onCommit(offsets));
    }

    static <K, V> ProducerRecord<K, V> onSend(
            List<ProducerInterceptor<K, V>> interceptors, ProducerRecord<K, V> record) {
        return applyInTurn(interceptors, record, ProducerInterceptor::onSend);
    }

    static <K, V> void onAcknowledgement(
            List<ProducerInterceptor<K, V>> interceptors,
            @Nullable RecordMetadata metadata,
            @Nullable Exception failure,
            Headers headers) {
        notifyEach(interceptors, interceptor -> interceptor.onAcknowledgement(metadata, failure, headers));
    }

    private static <I> void notifyEach(List<I> interceptors, Consumer<I> call) {
        applyInTurn(interceptors, call, (interceptor, same) -> {
            same.accept(interceptor);
            return same;
        });
    }

    private static <I, T> T applyInTurn(List<I> interceptors, T first, BiFunction<I, T, T> call) {
        T passed = first;
        for (I interceptor : interceptors) {
            try {
                synchronized (interceptor) {
                    passed = call.apply(interceptor, passed);
                }
            } catch (RuntimeException failure) {
                LOG.warn("interceptor={} has failed", interceptor.getClass().getName(), failure);
            }
        }
        return passed;
    }
}
