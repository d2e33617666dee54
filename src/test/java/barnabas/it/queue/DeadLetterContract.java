package barnabas.it.queue;

import static barnabas.it.queue.Mode.EXPLICIT_BATCHES;
import static barnabas.it.queue.Mode.EXPLICIT_LIMIT;
import static barnabas.it.queue.TestQueue.got;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import barnabas.it.Clients;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.header.Header;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Dead letters (KIP-1191), which Apache Kafka has since 4.4.0. The broker must allow locks of a second. */
abstract class DeadLetterContract extends ShareContract {
    private static final String TOPIC = "errors.deadletterqueue.topic.name";
    private static final String COPY = "errors.deadletterqueue.copy.record.enable";
    private static final String ENABLE = "errors.deadletterqueue.group.enable";
    private static final String HEADER = "__dlq.errors.";

    @Test
    void aRejectedRecordIsNamedByADeadLetterWithoutACopy() throws Exception {
        enableDeadLetters(1, Map.of());
        sendWithKeyAndHeader();

        long offset = reject().offset();

        var letter = awaitLetter();
        assertThat(letter.key()).isNull();
        assertThat(letter.value()).isNull();
        assertThat(headers(letter))
                .containsEntry(HEADER + "topic", queue.name())
                .containsEntry(HEADER + "partition", "0")
                .containsEntry(HEADER + "offset", Long.toString(offset))
                .containsEntry(HEADER + "group", queue.name())
                .containsEntry(HEADER + "delivery.count", "1")
                .containsKey(HEADER + "message")
                .hasSize(isKafka() ? 6 : 7);
        queue.assertNothingIsLeft();
    }

    @Test
    void aCopyHasTheKeyAndTheValueAndOnlyInBarnabasTheHeaders() throws Exception {
        enableDeadLetters(1, Map.of());
        queue.set(COPY, "true");
        sendWithKeyAndHeader();

        reject();

        var letter = awaitLetter();
        assertThat(letter.key()).asString(UTF_8).isEqualTo("key");
        assertThat(letter.value()).asString(UTF_8).isEqualTo("value");
        assertThat(headers(letter).get("own")).isEqualTo(isKafka() ? null : "header");
    }

    @ParameterizedTest
    @ValueSource(strings = {"release", "timeout", "close"})
    void aRecordWithoutAttemptsLeftBecomesADeadLetter(String lastEnd) throws Exception {
        enableDeadLetters(1, Map.of());
        queue.set("share.delivery.count.limit", "2");
        queue.set("share.record.lock.duration.ms", lastEnd.equals("timeout") ? "3000" : "30000");
        queue.send("a");
        Worker worker = queue.worker(EXPLICIT_LIMIT);
        worker.answer(1, record -> RELEASE);

        var last = worker.take();
        if (lastEnd.equals("release")) {
            worker.confirm(last, record -> RELEASE);
        } else if (lastEnd.equals("close")) {
            worker.close();
        }

        assertThat(headers(awaitLetter())).containsEntry(HEADER + "delivery.count", "2");
        queue.assertNothingIsLeft();
    }

    @Test
    void aDeadLetterGoesToThePartitionOfItsRecordModuloTheirNumber() throws Exception {
        enableDeadLetters(2, Map.of());
        got(queue.admin()
                .createPartitions(Map.of(queue.name(), NewPartitions.increaseTo(4)))
                .all());
        queue.send(new TopicPartition(queue.name(), 3), List.of("a"));

        reject();

        assertThat(awaitLetter().partition()).isEqualTo(1);
    }

    @Test
    void aCopyThatIsTooLargeForTheTopicIsLeftOut() throws Exception {
        enableDeadLetters(1, Map.of("max.message.bytes", "2000"));
        queue.set(COPY, "true");
        byte[] incompressible = new byte[5000];
        new Random(1).nextBytes(incompressible);
        queue.send(HexFormat.of().formatHex(incompressible));

        reject();

        var letter = awaitLetter();
        assertThat(letter.value()).isNull();
        assertThat(headers(letter).containsKey("barnabas.copy.omitted")).isEqualTo(!isKafka());
    }

    @Test
    void aCopyThatFitsOnlyCompressedIsKeptOnlyInBarnabas() throws Exception {
        enableDeadLetters(1, Map.of("max.message.bytes", "2000"));
        queue.set(COPY, "true");
        String value = "x".repeat(5000);
        queue.send(value);
        reject();

        assertThat(awaitLetter().value()).isEqualTo(isKafka() ? null : value.getBytes(UTF_8));
    }

    @Test
    void whileTheTopicIsMissingKafkaDropsADeadRecordAndBarnabasKeepsIt() throws Exception {
        queue.set(TOPIC, deadLetters());
        queue.send("a", "b");
        var records = queue.worker(EXPLICIT_BATCHES)
                .answer(2, record -> record.value().equals("a") ? REJECT : ACCEPT);
        long dead = records.get(0).offset();

        if (isKafka()) {
            queue.awaitLag(0);
        } else {
            queue.awaitOffsets(dead, 1);
            enableDeadLetters(1, Map.of());
            assertThat(headers(awaitLetter())).containsEntry(HEADER + "offset", Long.toString(dead));
            queue.awaitOffsets(dead + 2, 0);
        }
    }

    @Test
    void anInternalTopicIsRefused() {
        assertThatThrownBy(() -> queue.set(TOPIC, "__consumer_offsets"))
                .hasCauseInstanceOf(InvalidConfigurationException.class);
    }

    private String deadLetters() {
        return "dlq." + queue.name();
    }

    private void enableDeadLetters(int partitions, Map<String, String> configs) throws Exception {
        Map<String, String> all = new HashMap<>(configs);
        all.put(ENABLE, "true");
        queue.createTopic(deadLetters(), partitions, all);
        queue.set(TOPIC, deadLetters());
    }

    private void sendWithKeyAndHeader() throws Exception {
        var record = new ProducerRecord<>(queue.name(), "key", "value");
        record.headers().add("own", "header".getBytes(UTF_8));
        queue.write(Map.of(), List.of(record));
    }

    private ConsumerRecord<String, String> reject() {
        return queue.worker(EXPLICIT_BATCHES).answer(1, record -> REJECT).get(0);
    }

    private ConsumerRecord<byte[], byte[]> awaitLetter() {
        var letters = await().until(
                        () -> new Clients(bootstrap())
                                .readAll(deadLetters(), Map.of("fetch.max.wait.ms", 50)).values().stream()
                                        .flatMap(List::stream)
                                        .toList(),
                        found -> !found.isEmpty());
        assertThat(letters).hasSize(1);
        return letters.get(0);
    }

    private static Map<String, String> headers(ConsumerRecord<?, ?> letter) {
        return Stream.of(letter.headers().toArray())
                .collect(Collectors.toMap(Header::key, header -> new String(header.value(), UTF_8)));
    }
}
