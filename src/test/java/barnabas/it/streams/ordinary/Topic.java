package barnabas.it.streams.ordinary;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.Clients;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** A topic, as Kafka's own clients write and read it. The values are numbers. */
record Topic(String name, Clients clients) {
    /** Each read opens connections, which would keep the broker busy. */
    private static final Duration BETWEEN_READS = Duration.ofMillis(300);

    static List<String> numbers(int from, int until) {
        return IntStream.range(from, until).mapToObj(Integer::toString).toList();
    }

    Topic create(int partitions) throws Exception {
        clients.createTopic(name, partitions, 1, Map.of());
        return this;
    }

    TopicPartition partition(int index) {
        return new TopicPartition(name, index);
    }

    ProducerRecord<String, String> record(Object value) {
        return new ProducerRecord<>(name, value.toString());
    }

    Topic write(int partition, int from, int until) {
        return write(partition, numbers(from, until));
    }

    Topic write(int partition, List<String> values) {
        try (var producer = clients.producer(Map.of())) {
            values.forEach(value -> producer.send(new ProducerRecord<>(name, partition, null, value.getBytes(UTF_8))));
        }
        return this;
    }

    /** A consumer that begins at the end does not announce when it has found the end. */
    void writeUntil(String value, Callable<Boolean> received) {
        try (var producer = clients.producer(Map.of())) {
            await("the consumer receives " + value).until(() -> {
                producer.send(new ProducerRecord<>(name, 0, null, value.getBytes(UTF_8)))
                        .get();
                return received.call();
            });
        }
    }

    /** By partition, without the records of open or aborted transactions. */
    List<String> values() {
        return clients
                .readAll(name, Map.of("isolation.level", "read_committed", "fetch.max.wait.ms", 10))
                .values()
                .stream()
                .flatMap(List::stream)
                .map(record -> new String(record.value(), UTF_8))
                .toList();
    }

    void awaitValues(List<String> expected) {
        await().pollInterval(BETWEEN_READS)
                .untilAsserted(() -> assertThat(values()).isEqualTo(expected));
    }

    /** Returns the values of the first read that finds any. */
    List<String> awaitAnyValue() {
        return await("a record is written").pollInterval(BETWEEN_READS).until(this::values, read -> !read.isEmpty());
    }
}
