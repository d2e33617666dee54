package barnabas.it.streams.matrix;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import barnabas.it.Clients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.OffsetNotAvailableException;
import org.apache.kafka.common.errors.TimeoutException;

/** Fills the inputs, and reads results and groups, with Kafka's own clients. All cases write to one topic. */
final class Topics implements AutoCloseable {
    /** The result of a record, and its place in the topic of results. */
    record Result(int partition, long offset, Entry entry) {}

    private static final String RESULTS = "results";
    private static final int RESULT_PARTITIONS = 3;
    private static final int RECORDS_OF_A_BATCH = 4;
    private static final int TRIES_MAX = 20;
    private static final long PAUSE_MS = 250;

    private final Clients clients;
    private final Admin admin;

    Topics(Clients clients) {
        this.clients = clients;
        this.admin = clients.admin(
                Map.of("retry.backoff.ms", 50, "request.timeout.ms", 3000, "default.api.timeout.ms", 3000));
    }

    static Entry entry(ConsumerRecord<String, String> record) {
        return new Entry(record.partition(), record.offset(), record.value());
    }

    static ConsumerRecord<String, String> record(Input input, Entry entry) {
        return new ConsumerRecord<>(input.name(), entry.partition(), entry.offset(), null, entry.text());
    }

    static ProducerRecord<String, String> result(Case of, Entry entry) {
        return new ProducerRecord<>(RESULTS, entry.partition() % RESULT_PARTITIONS, of.name(), entry.toString());
    }

    void create(int replicas) throws Exception {
        clients.createTopic(RESULTS, RESULT_PARTITIONS, replicas, Map.of());
        for (Input input : Input.values()) {
            clients.createTopic(input.name(), input.partitions(), replicas, Map.of());
        }
    }

    /** Writes these records of an input, in small batches. */
    void fill(Input input, Predicate<Entry> which) throws Exception {
        List<Future<?>> sent = new ArrayList<>();
        try (var producer = clients.producer(Map.of("linger.ms", 1000))) {
            for (Entry entry : input.entries().stream().filter(which).toList()) {
                sent.add(producer.send(new ProducerRecord<>(
                        input.name(), entry.partition(), null, entry.text().getBytes(UTF_8))));
                if (sent.size() % RECORDS_OF_A_BATCH == 0) {
                    producer.flush();
                }
            }
        }
        for (Future<?> each : sent) {
            each.get();
        }
    }

    Map<Integer, OffsetAndMetadata> committed(Case of) throws Exception {
        Map<Integer, OffsetAndMetadata> offsets = new HashMap<>();
        answer(() -> admin.listConsumerGroupOffsets(of.name()).partitionsToOffsetAndMetadata())
                .forEach((partition, offset) -> offsets.put(partition.partition(), offset));
        return offsets;
    }

    boolean hasMembers(Case of) throws Exception {
        try {
            return !answer(() ->
                            admin.describeConsumerGroups(List.of(of.name())).all())
                    .get(of.name())
                    .members()
                    .isEmpty();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof GroupIdNotFoundException) {
                return false;
            }
            throw e;
        }
    }

    /** The end offsets of the results. They tell later which results had been written by now. */
    Map<Integer, Long> resultEnds() throws Exception {
        return resultEnds(IsolationLevel.READ_UNCOMMITTED);
    }

    private Map<Integer, Long> resultEnds(IsolationLevel level) throws Exception {
        Map<TopicPartition, OffsetSpec> latest = IntStream.range(0, RESULT_PARTITIONS)
                .boxed()
                .collect(
                        Collectors.toMap(number -> new TopicPartition(RESULTS, number), number -> OffsetSpec.latest()));
        return answer(() ->
                        admin.listOffsets(latest, new ListOffsetsOptions(level)).all())
                .entrySet()
                .stream()
                .collect(Collectors.toMap(
                        end -> end.getKey().partition(), end -> end.getValue().offset()));
    }

    /** Waits until no transaction is open, and returns the committed results by the name of their case. */
    Map<String, List<Result>> results() {
        await("all transactions have ended")
                .dontCatchUncaughtExceptions()
                .until(() -> resultEnds(IsolationLevel.READ_COMMITTED).equals(resultEnds()));
        return clients.readAll(RESULTS, Map.of("isolation.level", "read_committed")).values().stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(
                        record -> new String(record.key(), UTF_8),
                        Collectors.mapping(
                                record -> new Result(
                                        record.partition(),
                                        record.offset(),
                                        Entry.parse(new String(record.value(), UTF_8))),
                                Collectors.toList())));
    }

    /**
     * A call of the admin client can stay with a broker that is dead. Only a new call looks for another one. The client
     * that Alpakka Kafka brings also gives up when a new leader does not know the latest offset yet (rule C2).
     */
    private static <T> T answer(Supplier<Future<T>> call) throws Exception {
        for (int tries = 1; ; tries++) {
            try {
                return call.get().get();
            } catch (ExecutionException e) {
                if (tries == TRIES_MAX || !isTemporary(e.getCause())) {
                    throw e;
                }
                Thread.sleep(PAUSE_MS);
            }
        }
    }

    private static boolean isTemporary(Throwable failure) {
        return failure instanceof TimeoutException || failure instanceof OffsetNotAvailableException;
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
