package barnabas.it.queue;

import static barnabas.it.Jobs.numbers;
import static barnabas.it.queue.Mode.EXPLICIT_BATCHES;
import static barnabas.it.queue.Mode.EXPLICIT_LIMIT;
import static barnabas.it.queue.Mode.IMPLICIT_BATCHES;
import static barnabas.it.queue.Mode.IMPLICIT_LIMIT;
import static barnabas.it.queue.TestQueue.got;
import static barnabas.it.queue.Worker.deliveries;
import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.Clients;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Which records the members of a share group get. */
abstract class DeliveryContract extends ShareContract {
    @ParameterizedTest
    @EnumSource
    void aRecordArrivesOnceAsItWasSent(Mode mode) throws Exception {
        long now = System.currentTimeMillis();
        var sent = new ProducerRecord<>(queue.name(), 0, now, "key", "value");
        sent.headers().add("header", "text".getBytes(StandardCharsets.UTF_8));
        queue.write(Map.of(), List.of(sent, new ProducerRecord<>(queue.name(), "empty", null)));

        var records = queue.worker(mode).accept(2);

        assertThat(deliveries(records)).containsExactly("value#1", "null#1");
        assertThat(records.get(0).key()).isEqualTo("key");
        assertThat(records.get(0).timestamp()).isEqualTo(now);
        assertThat(records.get(0).headers()).containsExactlyElementsOf(sent.headers());
        assertThat(records.get(0).leaderEpoch()).isPresent();
        queue.assertNothingIsLeft();
    }

    /** Barnabas sends copies for the small polls, and whole batches for the large ones (rule Q15). */
    @Test
    void batchesOfEachCodecArriveInPartsAndWhole() throws Exception {
        Worker inParts = queue.worker(EXPLICIT_LIMIT, Map.of("max.poll.records", 10));
        Worker whole = queue.worker(EXPLICIT_BATCHES);
        List<String> values = numbers(0, 100);
        String other = queue.name() + "-whole";
        queue.createTopic(other, 1, Map.of());
        whole.subscribe(other);

        for (String codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
            List<ProducerRecord<String, String>> records = Stream.of(queue.name(), other)
                    .flatMap(topic -> values.stream().map(value -> new ProducerRecord<>(topic, codec, value)))
                    .toList();
            queue.write(Map.of("compression.type", codec), records);
            for (Worker worker : List.of(inParts, whole)) {
                assertThat(worker.accept(values.size()))
                        .allSatisfy(record -> assertThat(record.key()).isEqualTo(codec))
                        .extracting(ConsumerRecord::value)
                        .isEqualTo(values);
            }
        }
    }

    @Test
    void aGroupBeginsAtTheEndByDefault() throws Exception {
        queue.set("share.auto.offset.reset", null);
        queue.send("old");
        Worker worker = queue.worker(IMPLICIT_BATCHES);

        // Kafka does not show when it has chosen the start.
        var first = await().pollInSameThread()
                .until(
                        () -> {
                            queue.send("new");
                            return worker.poll();
                        },
                        records -> !records.isEmpty());

        assertThat(deliveries(first)).containsOnly("new#1");
    }

    @Test
    void aGroupCanBeginWithTheRecordsOfTheLastHours() throws Exception {
        queue.set("share.auto.offset.reset", "by_duration:PT2H");
        Instant now = Instant.now();
        queue.write(
                Map.of(),
                Stream.of(3, 1, 0)
                        .map(hours -> new ProducerRecord<>(
                                queue.name(),
                                0,
                                now.minus(Duration.ofHours(hours)).toEpochMilli(),
                                "",
                                hours + "h"))
                        .toList());

        assertThat(deliveries(queue.worker(IMPLICIT_BATCHES).accept(2))).containsExactly("1h#1", "0h#1");
    }

    @Test
    void eachGroupGetsAllRecords() throws Exception {
        queue.send("a", "b");
        try (TestQueue other = new TestQueue(bootstrap())) {
            assertThat(deliveries(queue.worker(IMPLICIT_BATCHES).accept(2))).containsExactly("a#1", "b#1");
            assertThat(deliveries(other.worker(IMPLICIT_BATCHES)
                            .subscribe(queue.name())
                            .accept(2)))
                    .containsExactly("a#1", "b#1");
        }
    }

    @Test
    void membersHoldDifferentRecordsOfOneBatchAtTheSameTime() throws Exception {
        queue.send("a", "b", "c", "d", "e");
        Map<String, Object> two = Map.of("max.poll.records", 2);

        assertThat(deliveries(queue.worker(EXPLICIT_LIMIT, two).take())).containsExactly("a#1", "b#1");
        assertThat(deliveries(queue.worker(IMPLICIT_LIMIT, two).take())).containsExactly("c#1", "d#1");
        assertThat(deliveries(queue.worker(EXPLICIT_LIMIT, two).take())).containsExactly("e#1");
    }

    @Test
    void withoutARecordLimitAMemberGetsTheRestOfItsLastBatch() throws Exception {
        queue.send("a", "b", "c");
        queue.send("d");

        assertThat(deliveries(queue.worker(EXPLICIT_BATCHES, Map.of("max.poll.records", 2))
                        .take()))
                .containsExactly("a#1", "b#1", "c#1");
    }

    @Test
    void aBatchAboveTheLimitOfBytesArrivesAlone() throws Exception {
        String large = "x".repeat(10_000);
        queue.send(large);
        queue.send("small");
        Worker worker = queue.worker(IMPLICIT_BATCHES, Map.of("fetch.max.bytes", 1000));

        assertThat(worker.take()).extracting(ConsumerRecord::value).containsExactly(large);
        assertThat(deliveries(worker.take())).containsExactly("small#1");
    }

    @Test
    void membersOfAllModesShareTwoTopicsWhileTheyAreWritten() throws Exception {
        String wide = queue.name() + "-wide";
        queue.createTopic(wide, 3, Map.of());
        List<String> values = numbers(0, 4000);
        Queue<String> done = new ConcurrentLinkedQueue<>();
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<?>> running = new ArrayList<>();
        for (Mode mode : Mode.values()) {
            Worker worker = queue.worker(mode, Map.of("max.poll.records", 50)).subscribe(queue.name(), wide);
            running.add(threads.submit(() -> {
                while (done.size() < values.size() && !threads.isShutdown()) {
                    var records = worker.poll();
                    worker.confirm(records, record -> ACCEPT);
                    done.addAll(deliveries(records));
                }
            }));
        }

        try {
            // Java's consumer can fail an acknowledgement by itself if it has just lost the partition to a new member.
            queue.awaitAssignments(running.size(), 4);
            queue.write(
                    Map.of("batch.size", 500),
                    values.stream()
                            .map(value -> new ProducerRecord<>(value.endsWith("0") ? queue.name() : wide, value, value))
                            .toList());
            for (Future<?> worker : running) {
                got(worker);
            }
        } finally {
            threads.shutdown();
            threads.awaitTermination(1, TimeUnit.MINUTES);
        }

        assertThat(done.stream().sorted())
                .isEqualTo(values.stream().map(value -> value + "#1").sorted().toList());
    }

    @Test
    void aMemberChangesItsTopicsAndComesBackAfterUnsubscribing() throws Exception {
        TopicPartition other = new TopicPartition(queue.name() + "-other", 0);
        queue.createTopic(other.topic(), 1, Map.of());
        queue.send("a");
        queue.send(other, List.of("b"));
        Worker worker = queue.worker(IMPLICIT_BATCHES);
        assertThat(deliveries(worker.accept(1))).containsExactly("a#1");

        assertThat(deliveries(worker.subscribe(other.topic()).accept(1))).containsExactly("b#1");

        worker.consumer().unsubscribe();
        queue.send("c");
        assertThat(worker.subscribe(queue.name()).accept(1))
                .extracting(ConsumerRecord::value)
                .containsExactly("c");
    }

    @Test
    void aMemberGetsTopicsAndPartitionsThatAreCreatedLater() throws Exception {
        String later = queue.name() + "-later";
        Worker worker = queue.worker(IMPLICIT_BATCHES).subscribe(queue.name(), later);
        queue.send("a");
        worker.accept(1);

        queue.createTopic(later, 1, Map.of());
        got(queue.admin()
                .createPartitions(Map.of(queue.name(), NewPartitions.increaseTo(2)))
                .all());
        queue.send(new TopicPartition(later, 0), List.of("topic"));
        queue.send(new TopicPartition(queue.name(), 1), List.of("partition"));

        assertThat(deliveries(worker.accept(2))).containsExactlyInAnyOrder("topic#1", "partition#1");
    }

    @Test
    void aTopicThatIsDeletedAndCreatedAgainIsReadFromItsNewStart() throws Exception {
        queue.send("a", "b", "c");
        Worker worker = queue.worker(EXPLICIT_BATCHES);
        worker.accept(3);
        queue.send("held");
        var held = worker.take();

        got(queue.admin().deleteTopics(List.of(queue.name())).all());
        await().until(() -> !got(queue.admin().listTopics().names()).contains(queue.name()));
        worker.consumer().acknowledge(held.get(0));
        assertThat(worker.commit()).hasSize(1);
        queue.createTopic(queue.name(), 1, Map.of());
        queue.send("new");

        assertThat(deliveries(worker.accept(1))).containsExactly("new#1");
        queue.assertNothingIsLeft();
    }

    @Test
    void deletedRecordsAreSkipped() throws Exception {
        queue.send("a", "b", "c", "d", "e");
        Worker first = queue.worker(EXPLICIT_LIMIT, Map.of("max.poll.records", 1));
        var held = first.take();

        got(queue.admin()
                .deleteRecords(Map.of(
                        queue.partition(),
                        RecordsToDelete.beforeOffset(held.get(0).offset() + 3)))
                .all());

        assertThat(deliveries(queue.worker(EXPLICIT_LIMIT).accept(2))).containsExactly("d#1", "e#1");
        first.confirm(held, record -> ACCEPT);
        queue.assertNothingIsLeft();
    }

    @ParameterizedTest
    @EnumSource(names = {"IMPLICIT_BATCHES", "EXPLICIT_LIMIT"})
    void ofACompactedTopicTheRemainingRecordsArrive(Mode mode) throws Exception {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, queue.name());
        queue.set(topic, "cleanup.policy", "compact");
        queue.set(topic, "min.cleanable.dirty.ratio", "0.0");
        queue.set(topic, "segment.ms", "1");
        // Compaction leaves holes at both ends of the first batch and inside it, and nothing of the second.
        writeKeys("x", "a", "x", "b", "x");
        writeKeys("x", "x");
        writeKeys("c", "x");
        writeKeys("end");
        await().until(() ->
                new Clients(bootstrap()).readAll(queue.name()).get(0).size() == 5);
        queue.set(topic, "cleanup.policy", "delete");

        assertThat(deliveries(queue.worker(mode, Map.of("max.poll.records", 1)).accept(5)))
                .containsExactly("a#1", "b#1", "c#1", "x#1", "end#1");
        queue.assertNothingIsLeft();
    }

    private void writeKeys(String... keys) throws Exception {
        queue.write(
                Map.of(),
                Stream.of(keys)
                        .map(key -> new ProducerRecord<>(queue.name(), key, key))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "read_uncommitted, IMPLICIT_BATCHES, a#1 aborted#1 b#1 aborted#1",
        "read_committed, IMPLICIT_BATCHES, a#1 b#1",
        "read_committed, EXPLICIT_LIMIT, a#1 b#1"
    })
    void theIsolationLevelDecidesOnAbortedRecords(String level, Mode mode, String expected) throws Exception {
        queue.set("share.isolation.level", level);
        try (Producer<String, String> producer = transactional()) {
            for (String value : List.of("a", "b")) {
                begin(producer, value);
                producer.commitTransaction();
                begin(producer, "aborted");
                producer.abortTransaction();
            }
        }
        String[] deliveries = expected.split(" ");

        assertThat(deliveries(queue.worker(mode).accept(deliveries.length))).containsExactly(deliveries);
        queue.assertNothingIsLeft();
    }

    @Test
    void withReadCommittedRecordsWaitBehindAnOpenTransaction() throws Exception {
        queue.set("share.isolation.level", "read_committed");
        Worker worker = queue.worker(IMPLICIT_BATCHES);
        try (Producer<String, String> producer = transactional()) {
            queue.send("before");
            begin(producer, "open");
            queue.send("behind");
            assertThat(deliveries(worker.accept(1))).containsExactly("before#1");
            assertThat(worker.consumer().poll(Duration.ofMillis(300))).isEmpty();

            producer.commitTransaction();
        }

        assertThat(deliveries(worker.accept(2))).containsExactly("open#1", "behind#1");
    }

    private Producer<String, String> transactional() {
        Producer<String, String> producer = queue.producer(Map.of("transactional.id", queue.name()));
        producer.initTransactions();
        return producer;
    }

    private void begin(Producer<String, String> producer, String value) {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(queue.name(), value));
        producer.flush();
    }
}
