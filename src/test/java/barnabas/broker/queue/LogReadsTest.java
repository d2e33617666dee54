package barnabas.broker.queue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.log.AbortedTransaction;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.model.TopicIdPartition;
import barnabas.model.TopicPartition;
import barnabas.partition.FetchResult;
import barnabas.partition.MemoryReplica;
import barnabas.partition.Replica;
import barnabas.queue.LogState;
import barnabas.queue.OffsetRange;
import barnabas.queue.Read;
import barnabas.queue.RecordFacts;
import barnabas.queue.Scan;
import barnabas.queue.Span;
import barnabas.records.BatchFields;
import barnabas.records.BatchHeader;
import barnabas.records.CompactedBatch;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import barnabas.records.WireBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What scans and reads find in a log (rules Q12, Q14, Q15 and Q33). */
class LogReadsTest {
    private static final BatchCache.Log LOG = new BatchCache.Log(new TopicIdPartition(new Uuid(1, 1), 0), 1);

    /** By last offset. */
    private final TreeMap<Long, ByteBuffer> batches = new TreeMap<>();

    private final List<AbortedTransaction> aborted = new ArrayList<>();
    private BatchCache cache = new BatchCache(64 << 20);
    private boolean hot = true;
    private int fetches;

    /** Returns one batch at a time. */
    private final Replica replica = new MemoryReplica(
            new TopicPartition("jobs", 0), LOG.partition().topicId()) {
        @Override
        public FetchResult fetchToSend(long offset, int epoch, int maxBytes, boolean one, IsolationLevel isolation) {
            fetches++;
            Map.Entry<Long, ByteBuffer> next = batches.ceilingEntry(offset);
            WireBytes bytes = next == null
                    ? WireBytes.NOTHING
                    : new WireBytes.InMemory(next.getValue().duplicate());
            return new FetchResult(
                    Errors.NONE, bytes, 0, 0, 0, isolation == IsolationLevel.READ_COMMITTED ? aborted : null);
        }

        @Override
        public void forEachHeader(long fromOffset, Predicate<BatchHeader> wantsMore) {
            for (ByteBuffer batch : batches.tailMap(fromOffset).values()) {
                if (!wantsMore.test(BatchHeader.read(batch, batch.position()))) {
                    return;
                }
            }
        }

        @Override
        public boolean isHot(long offset, IsolationLevel isolation) {
            return hot;
        }
    };

    private static ByteBuffer batch(BatchFields fields, String codec, int records) {
        Random random = new Random(records);
        return RecordBatches.build(
                fields,
                codec,
                IntStream.range(0, records)
                        .mapToObj(n -> LogRecord.of(
                                1000 + n,
                                UTF_8.encode("key " + n),
                                UTF_8.encode(new UUID(random.nextLong(), n).toString())))
                        .toList());
    }

    private ByteBuffer append(ByteBuffer batch) {
        batches.put(BatchHeader.read(batch, batch.position()).lastOffset(), batch);
        return batch;
    }

    private ByteBuffer append(long baseOffset, String codec, int records) {
        return append(batch(BatchFields.at(baseOffset, 1), codec, records));
    }

    private static List<OffsetRange> ranges(long... firstsAndLasts) {
        return IntStream.range(0, firstsAndLasts.length / 2)
                .mapToObj(n -> new OffsetRange(firstsAndLasts[2 * n], firstsAndLasts[2 * n + 1]))
                .toList();
    }

    private BatchSource source() {
        return new BatchSource(replica, LOG, cache, true);
    }

    private Scan.Result scan(long first, long last, boolean readCommitted, boolean opens) {
        return new LogScan(source(), 4096, opens).run(ranges(first, last), readCommitted);
    }

    private static List<OffsetRange> offsets(Scan.Result result) {
        List<OffsetRange> offsets = new ArrayList<>();
        result.spans().forEach(span -> OffsetRange.append(offsets, span.first(), span.last()));
        return offsets;
    }

    private PartitionRead read(int maxBytes, long... firstsAndLasts) {
        PartitionRead read = new PartitionRead(source());
        read.run(ranges(firstsAndLasts), maxBytes, true);
        return read;
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip", "snappy", "lz4", "zstd"})
    void aFewRecordsOfALargeBatchAreCopiedAndManyComeWithTheBatch(String codec) {
        ByteBuffer whole = append(100, codec, 1000);
        List<LogRecord> all = RecordBatches.records(whole);
        ByteBuffer copy = read(1 << 20, 105, 106, 900, 900).takeBytes();

        assertThat(RecordBatches.records(copy)).containsExactly(all.get(5), all.get(6), all.get(800));
        assertThat(BatchHeader.hasValidCrc(copy, 0)).isTrue();
        assertThat(read(1 << 20, 100, 349).takeBytes()).isEqualTo(whole);
        assertThat(fetches).isOne();
    }

    @Test
    void aReadEndsAtItsLimitOfBytesButHasOneBatch() {
        int size = append(0, "none", 3).remaining();
        append(3, "none", 3);
        append(6, "none", 3);

        assertThat(read(1, 1, 8).found()).isEqualTo(new Read.Found(false, ranges(1, 2), List.of()));
        assertThat(read(3 * size - 1, 1, 8).found()).isEqualTo(new Read.Found(false, ranges(1, 5), List.of()));
    }

    @Test
    void offsetsThatCompactionHasEmptiedAreNeitherTakenInNorNamed() {
        append(CompactedBatch.of(
                batch(BatchFields.at(10, 1), "lz4", 10), record -> record.offset() % 4 == 0, false, 0));
        Read.Found found = read(1 << 20, 8, 19).found();

        assertThat(offsets(scan(0, 19, false, false))).isEqualTo(ranges(12, 12, 16, 16));
        assertThat(found.inResponse()).isEqualTo(ranges(12, 12, 16, 16));
        assertThat(found.gone()).isEqualTo(ranges(8, 11, 13, 15, 17, 19));
    }

    @Test
    void offsetsThatALogDoesNotReturnAreNotTakenForGone() {
        append(0, "none", 3);

        assertThat(scan(0, 9, false, false).end()).isEqualTo(3);
        assertThat(read(1 << 20, 0, 9).found()).isEqualTo(new Read.Found(false, ranges(0, 2), List.of()));
    }

    @Test
    void anAbortedBatchIsSkippedAlsoIfAnotherGroupHasCachedIt() {
        append(batch(new BatchFields(0, 1, 7, (short) 0, 0, true, false), "none", 2));
        append(3, "none", 2);
        aborted.add(new AbortedTransaction(7, 0, 2, 3));

        assertThat(offsets(scan(0, 4, false, false))).isEqualTo(ranges(0, 1, 3, 4));
        assertThat(offsets(scan(0, 4, true, false))).isEqualTo(ranges(3, 4));
    }

    @Test
    void aBatchThatCannotBeOpenedHasRecordsWithoutKeys() {
        ByteBuffer broken = append(0, "gzip", 1000);
        broken.putLong(BatchHeader.SIZE, 0);

        assertThat(scan(0, 999, false, true).spans())
                .containsExactly(new Span(0, 999, true, 1999, Span.NO_KEY, Span.NO_TIME));
        assertThat(read(1 << 20, 5, 5).takeBytes()).isEqualTo(broken);
    }

    @Test
    void aScanStopsInsideABatchWithVeryManyRecords() {
        append(0, "zstd", 10_000);
        Scan.Result first = scan(0, 9999, false, true);

        assertThat(first.spans()).hasSize(4096);
        assertThat(first.end()).isEqualTo(4096);
        assertThat(scan(4096, 9999, false, true).spans().get(0).keyHash())
                .isEqualTo(RecordFacts.hash(UTF_8.encode("key 4096")));
    }

    @Test
    void anActorsThreadNeitherReadsOldBatchesNorOpensAny() {
        append(0, "lz4", 10);
        hot = false;
        BatchSource cold = new BatchSource(replica, LOG, cache, false);
        new LogScan(cold, 10, false).run(ranges(0, 9), false);
        assertThat(cold.wouldBlock()).isTrue();
        assertThat(fetches).isZero();

        hot = true;
        BatchSource closed = new BatchSource(replica, LOG, cache, false);
        new LogScan(closed, 10, true).run(ranges(0, 9), false);
        assertThat(closed.wouldBlock()).isTrue();
    }

    @Test
    void theCacheGivesWayToRecordsAndReadsStillSucceed() {
        cache = new BatchCache(100_000);
        LongStream.range(0, 100).forEach(n -> append(100 * n, "none", 100));
        scan(0, 9999, false, false);
        assertThat(cache.memoryBytes()).isBetween(90_000L, 100_000L);

        cache.addMemoryOfRecords(90_000);
        assertThat(read(1 << 20, 0, 999).found().inResponse()).isEqualTo(ranges(0, 999));
        assertThat(cache.memoryBytes()).isLessThanOrEqualTo(100_000L);
    }

    private ByteBuffer appendZeros(long baseOffset, String codec, int bytes) {
        return append(RecordBatches.build(
                BatchFields.at(baseOffset, 1), codec, List.of(LogRecord.of(1000, null, ByteBuffer.allocate(bytes)))));
    }

    private static List<LogReads.Part> firstRecordOf(int partitions) {
        return IntStream.range(0, partitions)
                .mapToObj(n -> new LogReads.Part(
                        new BatchCache.Log(new TopicIdPartition(LOG.partition().topicId(), n), 1), ranges(0, 0)))
                .toList();
    }

    @Test
    void aFullResponseLoadsNoBatchesOfFurtherPartitions() {
        appendZeros(0, "none", 100_000);

        LogReads.Batches read = new LogReads(partition -> replica, Runnable::run, cache)
                .read(firstRecordOf(300), 250_000, true)
                .join();

        assertThat(read.found())
                .hasSize(300)
                .allMatch(part -> part.gone().isEmpty())
                .filteredOn(part -> !part.inResponse().isEmpty())
                .hasSize(2);
        assertThat(fetches).isEqualTo(3);
    }

    @Test
    void aReadKeepsNoBatchOfWhichItHasCopies() {
        append(0, "lz4", 1000);
        BatchSource source = source();
        new PartitionRead(source).run(ranges(5, 5), 1 << 20, true);

        cache.remove(LOG, BatchHeader.read(batches.firstEntry().getValue(), 0));
        source.at(5, 1, IsolationLevel.READ_UNCOMMITTED);

        assertThat(fetches).isEqualTo(2);
    }

    @Test
    void aBatchThatIsTooLargeToBeOpenedBesideOthersIsOpenedAllTheSame() {
        appendZeros(0, "zstd", 20 << 20);

        assertThat(source().open(source().at(0, 1, IsolationLevel.READ_UNCOMMITTED)))
                .isNotNull();
    }

    @Test
    void aScanCountsWhatItDecompresses() {
        LongStream.range(0, 20).forEach(n -> appendZeros(n, "zstd", 2 << 20));

        assertThat(scan(0, 19, false, true).end()).isOne();
    }

    @Test
    void aReadThatFindsOnlyDamageTakesItsTime() {
        Replica damaged =
                new MemoryReplica(new TopicPartition("jobs", 0), LOG.partition().topicId()) {
                    @Override
                    public FetchResult fetchToSend(
                            long offset, int epoch, int maxBytes, boolean one, IsolationLevel isolation) {
                        return FetchResult.refused(Errors.KAFKA_STORAGE_ERROR);
                    }
                };
        LogReads reads = new LogReads(partition -> damaged, Runnable::run, cache);
        long beganNanos = System.nanoTime();

        for (int fetch = 0; fetch < 4; fetch++) {
            assertThat(reads.read(firstRecordOf(1), 1 << 20, true).join().found())
                    .containsExactly(new Read.Found(true, List.of(), List.of()));
        }

        assertThat(Duration.ofNanos(System.nanoTime() - beganNanos)).isGreaterThanOrEqualTo(Duration.ofMillis(100));
    }

    private long oldestDueMs(RecordAges.Cache known, String delayHeaders) throws IOException {
        MetadataImage image = Clusters.EMPTY.replay(
                new MetadataRecord.GroupConfigChanged("workers", Map.of("barnabas.share.delay.headers", delayHeaders)));
        LogReads reads = new LogReads(partition -> replica, Runnable::run, new BatchCache(1 << 20));
        return new RecordAges(reads, known, new QueueConfigs(Map.of(), 1).of(image, "workers"), 5000)
                .oldestDueMs(LOG.partition(), replica, new LogState(Errors.NONE, "jobs", 1, true, 0, 10, 10), 0);
    }

    /** Rule Q37. */
    @Test
    void anAgeNeedsOnlyTheHeaderOfABatchOrWithDelaysOneRead() throws IOException {
        append(0, "none", 10);
        RecordAges.Cache known = new RecordAges.Cache();

        assertThat(oldestDueMs(known, "false")).isEqualTo(1009);
        assertThat(fetches).isZero();
        assertThat(List.of(oldestDueMs(known, "true"), oldestDueMs(known, "true")))
                .containsOnly(1009L);
        assertThat(fetches).isOne();
    }

    @Test
    void aReadThatTheFullPoolRejectsReachesNothingAndLosesNothing() {
        append(0, "none", 10);
        hot = false;
        LogReads reads = new LogReads(
                partition -> replica,
                work -> {
                    throw new RejectedExecutionException();
                },
                cache);

        assertThat(reads.scan(LOG, ranges(3, 9), 10, false, false).join().end()).isEqualTo(3);
        assertThat(reads.read(List.of(new LogReads.Part(LOG, ranges(3, 9))), 1000, true)
                        .join()
                        .found())
                .containsExactly(new Read.Found(false, List.of(), List.of()));
    }
}
