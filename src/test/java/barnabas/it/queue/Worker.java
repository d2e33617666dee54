package barnabas.it.queue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A member of a share group. It uses only kafka-clients, so that it runs with other versions too. */
final class Worker implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(50);

    /**
     * If a poll begins just as records arrive, Kafka's consumer fetches once more, and locks records that it has not
     * returned. Tests that say which member holds which record must get theirs within one poll. Only a member's first
     * records wait this long, because a renewed record does not end a poll.
     */
    private static final Duration FIRST_POLL = Duration.ofSeconds(10);

    private static final Duration WAIT_MAX = Duration.ofMinutes(1);

    private final ShareConsumer<String, String> consumer;
    private final Mode mode;
    private boolean hasHadRecords;

    Worker(String bootstrap, String group, Mode mode, Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(mode.settings());
        all.put("bootstrap.servers", bootstrap);
        all.put("group.id", group);
        all.put("key.deserializer", StringDeserializer.class);
        all.put("value.deserializer", StringDeserializer.class);
        all.put("enable.metrics.push", false);
        // Acknowledgements and closing wait for the fetch that is under way.
        all.put("fetch.max.wait.ms", 50);
        all.put("retry.backoff.ms", 20);
        all.putAll(settings);
        this.consumer = new KafkaShareConsumer<>(all);
        this.mode = mode;
    }

    ShareConsumer<String, String> consumer() {
        return consumer;
    }

    Worker subscribe(String... topics) {
        consumer.subscribe(List.of(topics));
        return this;
    }

    /** Polls once. */
    List<ConsumerRecord<String, String>> poll() {
        return poll(POLL);
    }

    private List<ConsumerRecord<String, String>> poll(Duration atMost) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        consumer.poll(atMost).forEach(records::add);
        hasHadRecords |= !records.isEmpty();
        return records;
    }

    /** Returns the records of the first poll that has some, and does not acknowledge them. */
    List<ConsumerRecord<String, String>> take() {
        long began = System.nanoTime();
        List<ConsumerRecord<String, String>> records = poll(hasHadRecords ? POLL : FIRST_POLL);
        while (records.isEmpty()) {
            requireTimeLeft(began, records);
            records = poll();
        }
        return records;
    }

    /** Accepts records until there were at least so many, and returns them when that is confirmed. */
    List<ConsumerRecord<String, String>> accept(int count) {
        return answer(count, record -> AcknowledgeType.ACCEPT);
    }

    /** The same with an acknowledgement for each record. A worker in an implicit mode can only accept. */
    List<ConsumerRecord<String, String>> answer(
            int count, Function<ConsumerRecord<String, String>, AcknowledgeType> outcome) {
        long began = System.nanoTime();
        List<ConsumerRecord<String, String>> all = new ArrayList<>();
        while (all.size() < count) {
            requireTimeLeft(began, all);
            List<ConsumerRecord<String, String>> records = poll();
            confirm(records, outcome);
            all.addAll(records);
        }
        return all;
    }

    /** Acknowledges the records of the last poll, which must succeed. */
    void confirm(
            List<ConsumerRecord<String, String>> records,
            Function<ConsumerRecord<String, String>, AcknowledgeType> outcome) {
        if (mode.isExplicit()) {
            records.forEach(record -> consumer.acknowledge(record, outcome.apply(record)));
        }
        List<KafkaException> errors = records.isEmpty() ? List.of() : commit();
        if (!errors.isEmpty()) {
            throw new AssertionError("not confirmed: " + deliveries(records), errors.get(0));
        }
    }

    /** Sends the acknowledgements, and returns the errors of their partitions. */
    List<KafkaException> commit() {
        return consumer.commitSync().values().stream().flatMap(Optional::stream).toList();
    }

    /** Each record as its value and its delivery count, such as {@code a#1}. */
    static List<String> deliveries(List<ConsumerRecord<String, String>> records) {
        return records.stream()
                .map(record -> record.value() + "#" + record.deliveryCount().orElseThrow())
                .toList();
    }

    private static void requireTimeLeft(long began, List<ConsumerRecord<String, String>> got) {
        if (System.nanoTime() - began > WAIT_MAX.toNanos()) {
            throw new AssertionError("no more records came after " + deliveries(got));
        }
    }

    @Override
    public void close() {
        consumer.close();
    }
}
