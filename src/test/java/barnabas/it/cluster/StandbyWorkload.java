package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.mirror.TestMirror;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Writes numbered records to a source, reads them there as a group, and notes each record that the standby shows. The quiet
 * topic gets a record only after each fault, so it is idle during the faults.
 */
final class StandbyWorkload implements AutoCloseable {
    static final String BUSY = "busy";
    static final String QUIET = "quiet";
    static final List<String> TOPICS = List.of(BUSY, QUIET);
    static final int PARTITIONS = 3;

    private static final String GROUP = "billing";

    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration WAIT_MAX = Duration.ofSeconds(90);

    /** The clients must not outwait the faults. */
    private static final Map<String, Object> IMPATIENT = Map.of("request.timeout.ms", 5000);

    private record Place(String topic, int partition, long offset) {
        static Place of(ConsumerRecord<?, ?> record) {
            return new Place(record.topic(), record.partition(), record.offset());
        }
    }

    private final Cluster source;
    private final Cluster standby;
    private final TestMirror mirror;
    private final Producer<byte[], byte[]> producer;
    private final AtomicInteger numbers = new AtomicInteger();
    private final Map<Place, Integer> acknowledged = new ConcurrentHashMap<>();
    private final Map<Place, Integer> readByGroup = new ConcurrentHashMap<>();
    private final Map<Place, Integer> shownByStandby = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> running = new ArrayList<>();
    private volatile boolean isStopped;

    /**
     * Creates the topics and their mirror.
     *
     * @param pause the time between two records of the busy topic
     */
    StandbyWorkload(Cluster source, Cluster standby, Duration pause) throws Exception {
        this.source = source;
        this.standby = standby;
        for (String topic : TOPICS) {
            source.createTopic(topic, PARTITIONS, Map.of());
        }
        this.mirror = TestMirror.create(standby, "main", source.bootstrap(), ".*");
        mirror.awaitLevel(source, TOPICS.toArray(String[]::new));
        this.producer = source.clients().producer(IMPATIENT);
        Consumer<byte[], byte[]> member = source.clients()
                .consumer(Map.of("group.id", GROUP, "enable.auto.commit", true, "request.timeout.ms", 5000));
        member.subscribe(TOPICS);
        Consumer<byte[], byte[]> watcher = standby.clients().consumer(IMPATIENT);
        watcher.assign(allPartitions());
        running.add(threads.submit(() -> read(member, readByGroup)));
        running.add(threads.submit(() -> read(watcher, shownByStandby)));
        running.add(threads.submit(() -> keepWriting(pause)));
    }

    private List<TopicPartition> allPartitions() {
        return TOPICS.stream()
                .flatMap(topic -> IntStream.range(0, PARTITIONS).mapToObj(number -> new TopicPartition(topic, number)))
                .toList();
    }

    private Void keepWriting(Duration pause) throws InterruptedException {
        for (int turn = 0; !isStopped; turn++) {
            send(new TopicPartition(BUSY, turn % PARTITIONS));
            Thread.sleep(pause.toMillis());
        }
        return null;
    }

    private Future<RecordMetadata> send(TopicPartition partition) {
        int number = numbers.incrementAndGet();
        byte[] value = ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
        return producer.send(
                new ProducerRecord<>(partition.topic(), partition.partition(), null, value), (at, failure) -> {
                    if (failure == null && at.hasOffset()) {
                        acknowledged.put(new Place(at.topic(), at.partition(), at.offset()), number);
                    }
                });
    }

    private static int number(ConsumerRecord<byte[], byte[]> record) {
        return ByteBuffer.wrap(record.value()).getInt();
    }

    private void read(Consumer<byte[], byte[]> consumer, Map<Place, Integer> into) {
        try {
            while (!isStopped) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                    assertThat(into.put(Place.of(record), number(record))).isIn(null, number(record));
                }
            }
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }

    /** Writes a record to each partition, and waits until the standby shows it. */
    void awaitCopied() throws Exception {
        for (TopicPartition partition : allPartitions()) {
            Place place = new Place(
                    partition.topic(),
                    partition.partition(),
                    send(partition).get().offset());
            await("the standby shows " + place).atMost(WAIT_MAX).until(() -> shownByStandby.containsKey(place));
        }
    }

    TestMirror mirror() {
        return mirror;
    }

    /** Kills the source while its clients work, and promotes the standby by force. */
    void loseSourceAndCheck() throws Exception {
        for (Node node : source.nodes()) {
            node.kill();
        }
        System.out.println(mirror.promote());
        close();
        checkStandby();
    }

    private void checkStandby() throws Exception {
        Map<Place, Integer> kept = new HashMap<>();
        TOPICS.forEach(topic -> standby.clients().readAll(topic).values().stream()
                .flatMap(List::stream)
                .forEach(record -> kept.put(Place.of(record), number(record))));
        Map<TopicPartition, OffsetAndMetadata> committed = standby.admin()
                .listConsumerGroupOffsets(GROUP)
                .partitionsToOffsetAndMetadata()
                .get();
        Map<TopicPartition, Long> ends = new HashMap<>();
        kept.keySet().forEach(place -> ends.merge(partitionOf(place), place.offset() + 1, Math::max));
        System.out.printf(
                "acknowledged=%d shown=%d kept=%d%n", acknowledged.size(), shownByStandby.size(), kept.size());

        assertThat(shownByStandby.entrySet().stream()
                        .filter(shown -> !shown.getValue().equals(kept.get(shown.getKey()))))
                .as("records that the standby has shown, and no longer has")
                .isEmpty();
        assertThat(acknowledged.entrySet().stream()
                        .filter(written -> written.getKey().offset() < ends.get(partitionOf(written.getKey())))
                        .filter(written -> !written.getValue().equals(kept.get(written.getKey()))))
                .as("records of the source that are missing below the standby's ends")
                .isEmpty();
        assertThat(committed.keySet()).containsExactlyInAnyOrderElementsOf(allPartitions());
        assertThat(kept.keySet().stream()
                        .filter(place -> place.offset()
                                < committed.get(partitionOf(place)).offset())
                        .filter(place -> !readByGroup.containsKey(place)))
                .as("records that the group would skip")
                .isEmpty();
        assertGroupReadsNewRecords();
    }

    private static TopicPartition partitionOf(Place place) {
        return new TopicPartition(place.topic(), place.partition());
    }

    private void assertGroupReadsNewRecords() throws Exception {
        Set<Place> unread = new HashSet<>();
        try (Producer<byte[], byte[]> moved = standby.clients().producer(Map.of());
                Consumer<byte[], byte[]> member = standby.clients().consumer(Map.of("group.id", GROUP))) {
            for (TopicPartition partition : allPartitions()) {
                long offset = moved.send(
                                new ProducerRecord<>(partition.topic(), partition.partition(), null, new byte[1]))
                        .get()
                        .offset();
                unread.add(new Place(partition.topic(), partition.partition(), offset));
            }
            member.subscribe(TOPICS);
            await("the group reads on").pollInSameThread().until(() -> {
                member.poll(POLL).forEach(record -> unread.remove(Place.of(record)));
                return unread.isEmpty();
            });
        }
    }

    @Override
    public void close() throws ExecutionException, InterruptedException {
        isStopped = true;
        threads.shutdown();
        try {
            for (Future<?> each : running) {
                each.get();
            }
        } finally {
            producer.close(Duration.ZERO);
        }
    }
}
