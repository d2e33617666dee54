package barnabas.broker.queue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.broker.FakeLeaders;
import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.broker.queue.DeadLetters.Written;
import barnabas.events.Event;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.MetadataRecord.BrokerConfigChanged;
import barnabas.metadata.MetadataRecord.GroupConfigChanged;
import barnabas.metadata.MetadataRecord.TopicConfigChanged;
import barnabas.metadata.MetadataRecord.TopicCreated;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.Outcome;
import barnabas.model.PartitionId;
import barnabas.model.TopicPartition;
import barnabas.partition.FetchResult;
import barnabas.partition.MemoryReplica;
import barnabas.queue.DeadCause;
import barnabas.queue.DeadRecord;
import barnabas.records.BatchFields;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import barnabas.records.WireBytes;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Rules Q28 and Q29. */
class DeadLetterWriterTest {
    private static final BrokerId SELF = new BrokerId(1);
    private static final PartitionId SOURCE = new PartitionId("jobs", 5, new Uuid(2, 2));
    private static final Uuid LETTERS = new Uuid(3, 3);
    private static final PartitionId TARGET = new PartitionId("dlq.jobs", 2, LETTERS);
    private static final String ENABLE = "errors.deadletterqueue.group.enable";

    private final MetadataCache metadata = Clusters.newCache();
    private final FakeLeaders leaders = new FakeLeaders(SELF, new ReplicaDirectory());
    private final List<ByteBuffer> batches = new CopyOnWriteArrayList<>();
    private CompletionStage<Outcome> appended = CompletableFuture.completedFuture(Outcome.DONE);

    /** What the source returns in place of its log; null for the log. */
    private final List<Event> events = new ArrayList<>();

    private FetchResult fetched;

    private final MemoryReplica source = new MemoryReplica(new TopicPartition("jobs", 5), SOURCE.topicId()) {
        @Override
        public synchronized FetchResult fetch(long offset, int epoch, int maxBytes, boolean minOneBatch) {
            return fetched != null ? fetched : super.fetch(offset, epoch, maxBytes, minOneBatch);
        }
    };

    private final DeadLetters writer = new DeadLetterWriter(
            new DeadLetterTopics(SELF, Map.of(), metadata, leaders, () -> null),
            partition -> source,
            (topic, partition, batch) -> {
                assertThat(new PartitionId(topic.name(), partition, topic.id()))
                        .as("5 modulo 3")
                        .isEqualTo(TARGET);
                batches.add(batch);
                return appended;
            },
            Runnable::run,
            Clock.systemUTC(),
            events::add);

    DeadLetterWriterTest() {
        List<PartitionImage> three = IntStream.range(0, 3)
                .mapToObj(number -> new PartitionImage(number, List.of(SELF)))
                .toList();
        apply(new TopicCreated(LETTERS, "dlq.jobs", three, Map.of(ENABLE, "true")));
        setGroup("errors.deadletterqueue.topic.name", "dlq.jobs");
        setGroup("errors.deadletterqueue.copy.record.enable", "true");
        leaders.leads(TARGET, 1, 1, 1);
    }

    private void apply(MetadataRecord record) {
        metadata.publish(metadata.image().replay(record));
    }

    private void setGroup(String key, String value) {
        apply(new GroupConfigChanged("workers", Map.of(key, value)));
    }

    private void setTopic(String key, String value) {
        apply(new TopicConfigChanged(LETTERS, Map.of(key, value)));
    }

    private static ByteBuffer batch(long baseOffset, String codec, String... values) {
        List<Header> own = List.of(new RecordHeader("__dlq.errors.offset", "999".getBytes(UTF_8)));
        return RecordBatches.build(
                BatchFields.at(baseOffset, 0),
                codec,
                Stream.of(values)
                        .map(value -> new LogRecord(0, 1, UTF_8.encode("key"), UTF_8.encode(value), own))
                        .toList());
    }

    private void produce(String codec, String... values) {
        assertThat(source.produce(batch(0, codec, values), (short) -1, 1000)
                        .toCompletableFuture()
                        .join()
                        .error())
                .isEqualTo(Errors.NONE);
    }

    private CompletableFuture<Written> begin(long... offsets) {
        List<DeadRecord> dead = LongStream.of(offsets)
                .mapToObj(offset ->
                        new DeadRecord(offset, 4, offset % 2 == 0 ? DeadCause.REJECTED : DeadCause.OUT_OF_ATTEMPTS))
                .toList();
        return writer.write("workers", SOURCE, dead, new QueueConfigs(Map.of(), 1).of(metadata.image(), "workers"))
                .toCompletableFuture();
    }

    private Written write(long... offsets) {
        return begin(offsets).join();
    }

    private List<LogRecord> letters() {
        return batches.stream()
                .flatMap(batch -> RecordBatches.records(batch).stream())
                .toList();
    }

    private static List<String> headers(LogRecord letter) {
        return letter.headers().stream()
                .map(header -> header.key() + "=" + new String(header.value(), UTF_8))
                .toList();
    }

    /** The value of each letter, or else its last header. */
    private List<String> copies() {
        return letters().stream()
                .map(letter -> letter.value() != null
                        ? UTF_8.decode(letter.value()).toString()
                        : headers(letter).get(letter.headers().size() - 1))
                .toList();
    }

    @Test
    void withoutCopiesALetterHasOnlyHeadersAndNothingIsRead() {
        setGroup("errors.deadletterqueue.copy.record.enable", "false");

        assertThat(write(6, 7)).isEqualTo(new Written(2, null));

        assertThat(headers(letters().get(0)))
                .containsExactly(
                        "__dlq.errors.topic=jobs",
                        "__dlq.errors.partition=5",
                        "__dlq.errors.offset=6",
                        "__dlq.errors.group=workers",
                        "__dlq.errors.delivery.count=4",
                        "__dlq.errors.message=Offset rejected by client.",
                        "barnabas.topic.id=" + SOURCE.topicId());
        assertThat(headers(letters().get(1)))
                .contains("__dlq.errors.message=Offset delivery count exceeded the threshold.");
        assertThat(letters()).allMatch(letter -> letter.key() == null && letter.value() == null);
        assertThat(source.fetches()).isZero();
    }

    @Test
    void copiesComeFromTheirBatchesInAnyOrderAndNeighboursShareARead() {
        produce("zstd", "a", "b", "c", "d");
        produce("none", "e", "f");

        assertThat(write(1, 3, 4, 5, 0)).isEqualTo(new Written(5, null));

        assertThat(copies()).containsExactly("b", "d", "e", "f", "a");
        assertThat(letters()).allMatch(letter -> UTF_8.encode("key").equals(letter.key()));
        assertThat(source.fetches()).isEqualTo(3);
    }

    @Test
    void theRecordsOwnHeadersAreKeptButCannotPoseAsThoseOfTheLetter() {
        produce("none", "a");
        write(0);

        LogRecord letter = letters().get(0);
        assertThat(headers(letter)).startsWith("__dlq.errors.offset=999");
        assertThat(DeadLetterHeaders.source(new RecordHeaders(letter.headers())))
                .isEqualTo(new DeadLetterHeaders.Source("workers", SOURCE, 0));
    }

    @Test
    void aRecordThatWasDeletedOrCompactedAwayGetsALetterWithoutACopy() {
        fetched = FetchResult.refused(Errors.OFFSET_OUT_OF_RANGE);
        write(1);
        fetched = found(batch(10, "none", "k"));
        write(8, 10);

        assertThat(copies()).containsExactly("barnabas.copy.omitted=gone", "barnabas.copy.omitted=gone", "k");
    }

    private static FetchResult found(ByteBuffer batch) {
        return new FetchResult(Errors.NONE, new WireBytes.InMemory(batch), 99, 99, 0, null);
    }

    @Test
    void theRecordsOfADamagedBatchGetLettersWithoutCopies() {
        ByteBuffer damaged = batch(0, "gzip", "a", "b");
        fetched = found(damaged.put(damaged.limit() - 1, (byte) 77));

        assertThat(write(0, 1)).isEqualTo(new Written(2, null));
        assertThat(copies()).containsOnly("barnabas.copy.omitted=unreadable");
    }

    @Test
    void aCopyIsNotLeftOutBecauseTheReplicaIsClosedForAMoment() {
        fetched = FetchResult.refused(Errors.NOT_LEADER_OR_FOLLOWER);

        assertThat(write(0)).isEqualTo(new Written(0, "the copy cannot be read from 'jobs-5': NOT_LEADER_OR_FOLLOWER"));
        assertThat(batches).isEmpty();
    }

    @Test
    void aBatchEndsAtTheTopicsLimitAndALargerCopyIsLeftOut() {
        setTopic("max.message.bytes", "2000");
        produce("none", "a".repeat(1000), incompressible(4000), "c".repeat(1000));

        assertThat(write(0, 1, 2)).isEqualTo(new Written(1, null));
        assertThat(write(1, 2)).isEqualTo(new Written(2, null));

        assertThat(copies()).containsExactly("a".repeat(1000), "barnabas.copy.omitted=too large", "c".repeat(1000));
        assertThat(batches).allMatch(batch -> batch.remaining() <= 2000);
        assertThat(events).extracting(Event::cause).containsExactly("the record at offset 1 is too large");
    }

    @Test
    void aCopyWhoseHeadersWouldExceedTheirLimitIsLeftOut() {
        List<Header> most = Collections.nCopies(100_000, new RecordHeader("", null));
        ByteBuffer batch =
                RecordBatches.build(BatchFields.at(0, 0), "none", List.of(new LogRecord(0, 1, null, null, most)));
        assertThat(source.produce(batch, (short) -1, 1000)
                        .toCompletableFuture()
                        .join()
                        .error())
                .isEqualTo(Errors.NONE);
        setTopic("max.message.bytes", "10000000");

        write(0);

        assertThat(copies()).containsExactly("barnabas.copy.omitted=too large");
    }

    @Test
    void noCopyIsLargerThanAMessageBetweenBrokers() {
        setTopic("max.message.bytes", "10000000");
        produce("lz4", incompressible(2 * DeadLetterBatch.BYTES_MAX), "b".repeat(DeadLetterBatch.BYTES_MAX - 1000));

        write(0, 1);

        assertThat(copies().get(0)).isEqualTo("barnabas.copy.omitted=too large");
        assertThat(copies().get(1).length()).isEqualTo(DeadLetterBatch.BYTES_MAX - 1000);
    }

    @Test
    void eachFailureSaysWhatToSet() {
        setGroup("errors.deadletterqueue.copy.record.enable", "false");
        appended = CompletableFuture.completedFuture(new Outcome(Errors.MESSAGE_TOO_LARGE, null));
        assertThat(write(0).failure()).contains("'dlq.jobs-2'", "raise the topic's max.message.bytes");
        setTopic("cleanup.policy", "compact");
        appended = CompletableFuture.completedFuture(new Outcome(Errors.INVALID_RECORD, "no key"));
        assertThat(write(0).failure()).contains("no key", "cleanup.policy=delete");
        batches.clear();

        setTopic(ENABLE, "false");
        assertThat(write(0))
                .isEqualTo(new Written(0, "topic 'dlq.jobs' takes no dead letters: set its " + ENABLE + "=true"));
        setGroup("errors.deadletterqueue.topic.name", "dlq.other");
        assertThat(write(0).failure())
                .contains("'dlq.other' does not exist", ENABLE, "errors.deadletterqueue.auto.create.topics.enable");
        apply(new BrokerConfigChanged(null, Map.of("errors.deadletterqueue.topic.name.prefix", "dead-")));
        assertThat(write(0).failure()).contains("must begin with 'dead-'");
        assertThat(batches).isEmpty();
    }

    @Test
    void anElectionDelaysTheWriteAndIsNoFailure() {
        produce("none", "a");
        leaders.leaderless(TARGET);

        CompletableFuture<Written> written = begin(0);
        assertThat(batches).isEmpty();
        leaders.leads(TARGET, 1, 2, 1);

        assertThat(written.join()).isEqualTo(new Written(1, null));
    }

    @Test
    void onlySoManyBatchesAreInMemoryAndFailuresFreeTheirPlaces() {
        produce("none", "a");
        CompletableFuture<Outcome> slow = new CompletableFuture<>();
        appended = slow;
        var all = Stream.generate(() -> begin(0))
                .limit(DeadLetterWriter.WRITES_MAX + 3)
                .toList();
        assertThat(batches).hasSize(DeadLetterWriter.WRITES_MAX);

        appended = CompletableFuture.completedFuture(Outcome.DONE);
        slow.complete(new Outcome(Errors.REQUEST_TIMED_OUT, null));

        assertThat(all.stream().mapToInt(written -> written.join().count()).sum())
                .isEqualTo(3);
        assertThat(write(0)).isEqualTo(new Written(1, null));
    }

    private static String incompressible(int length) {
        byte[] bytes = new byte[length / 4 * 3];
        new Random(1).nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    @Test
    void aCopyThatFitsOnlyCompressedIsCompressedUnlessItsTopicWouldExpandIt() {
        String json = "{\"job\":\"large\"}".repeat(140_000);
        produce("zstd", json, "next");

        assertThat(write(0, 1)).isEqualTo(new Written(1, null));
        assertThat(events).isEmpty();
        setTopic("compression.type", "uncompressed");
        write(0);

        assertThat(copies().get(0).equals(json)).as("the copy is whole").isTrue();
        assertThat(copies().get(1)).isEqualTo("barnabas.copy.omitted=too large");
    }
}
