package barnabas.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.zip.GZIPOutputStream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordBatchesTest {
    private static final List<LogRecord> RECORDS = List.of(
            new LogRecord(40, 1_000, bytes("k"), bytes("one"), List.of(new RecordHeader("h", new byte[] {7}))),
            new LogRecord(41, 1_500, null, bytes("two"), List.of()),
            new LogRecord(42, 1_200, bytes("k"), null, List.of()));

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    private static MutableRecordBatch kafkas(ByteBuffer batch) {
        return MemoryRecords.readableRecords(batch).batches().iterator().next();
    }

    private static List<Long> baseOffsets(ByteBuffer batches) {
        List<Long> offsets = new ArrayList<>();
        RecordBatches.forEachHeader(batches, (header, position) -> offsets.add(header.baseOffset()));
        return offsets;
    }

    @Test
    void recordsAreReadBackUnchangedInEveryCodec() {
        for (String codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
            ByteBuffer batch = RecordBatches.build(BatchFields.at(40, 3), codec, RECORDS);
            assertThat(RecordBatches.records(batch)).as(codec).isEqualTo(RECORDS);
        }
    }

    @Test
    void iterationBeginsAtAnOffsetAndSkipsControlBatches() {
        ByteBuffer change = RecordBatches.leaderChange(43, 4, 1_000, 1, Set.of(1));
        ByteBuffer data = RecordBatches.build(BatchFields.at(40, 3), RECORDS);
        ByteBuffer both = ByteBuffer.allocate(data.remaining() + change.remaining());
        both.put(data).put(change).flip();
        List<LogRecord> seen = new ArrayList<>();
        assertThat(RecordBatches.forEachRecord(both, 41, seen::add)).isEqualTo(44);
        assertThat(seen).isEqualTo(RECORDS.subList(1, 3));
        assertThat(RecordBatches.forEachRecord(ByteBuffer.allocate(0), 7, seen::add))
                .isEqualTo(7);
    }

    @Test
    void aVisitorGetsTheMarkersOfTransactionsBetweenTheRecords() {
        ByteBuffer data = RecordBatches.build(new BatchFields(40, 3, 9, (short) 2, 0, true, false), RECORDS);
        ByteBuffer marker = ControlBatches.endMarker(1_600, 9, (short) 2, new ControlBatches.EndMarker(true, 5));
        BatchHeader.stampOffset(marker, 0, 43);
        ByteBuffer election = RecordBatches.leaderChange(44, 4, 1_700, 1, Set.of(1));
        ByteBuffer all = ByteBuffer.allocate(data.remaining() + marker.remaining() + election.remaining());
        all.put(data).put(marker.duplicate()).put(election).flip();
        List<String> seen = new ArrayList<>();
        LogVisitor visitor = new LogVisitor() {
            @Override
            public void record(BatchHeader batch, LogRecord record) {
                seen.add("producer=" + batch.producerId() + " offset=" + record.offset());
            }

            @Override
            public void end(BatchHeader batch, ControlBatches.EndMarker end) {
                seen.add("producer=" + batch.producerId() + " " + end);
            }
        };

        assertThat(RecordBatches.visit(all, 42, visitor)).isEqualTo(45);
        assertThat(seen).containsExactly("producer=9 offset=42", "producer=9 " + new ControlBatches.EndMarker(true, 5));
        assertThat(RecordBatches.visit(marker, 44, visitor)).isEqualTo(44);
        assertThat(seen).as("the marker is below the offset").hasSize(2);
    }

    @Test
    void theHeaderHasTheSameFieldsAsInKafkasReader() {
        ByteBuffer batch =
                RecordBatches.build(new BatchFields(40, 3, 9, (short) 2, Integer.MAX_VALUE, false, false), RECORDS);
        BatchHeader header = BatchHeader.read(batch, 0);
        MutableRecordBatch kafka = kafkas(batch);
        assertThat(header.baseOffset()).isEqualTo(kafka.baseOffset());
        assertThat(header.nextOffset()).isEqualTo(kafka.nextOffset());
        assertThat(header.sizeInBytes()).isEqualTo(kafka.sizeInBytes());
        assertThat(header.leaderEpoch()).isEqualTo(kafka.partitionLeaderEpoch());
        assertThat(header.maxTimestamp()).isEqualTo(kafka.maxTimestamp()).isEqualTo(1_500);
        assertThat(header.producerId()).isEqualTo(kafka.producerId());
        assertThat(header.producerEpoch()).isEqualTo(kafka.producerEpoch());
        assertThat(header.baseSequence()).isEqualTo(kafka.baseSequence());
        assertThat(header.lastSequence()).isEqualTo(kafka.lastSequence()).isEqualTo(1);
        assertThat(header.recordCount()).isEqualTo(3);
    }

    @Test
    void aStampedBatchIsValidForKafka() {
        ByteBuffer batch = RecordBatches.build(BatchFields.at(0, -1), RECORDS);
        BatchHeader.stampOffset(batch, 0, 77);
        BatchHeader.stampEpoch(batch, 0, 5);
        BatchHeader.stampLogAppendTime(batch, 0, 123_456);
        MutableRecordBatch kafka = kafkas(batch);
        kafka.ensureValid();
        assertThat(kafka.baseOffset()).isEqualTo(77);
        assertThat(kafka.partitionLeaderEpoch()).isEqualTo(5);
        assertThat(kafka.timestampType()).isEqualTo(TimestampType.LOG_APPEND_TIME);
        assertThat(RecordBatches.records(batch)).allMatch(record -> record.timestamp() == 123_456);
        assertThat(kafka.iterator().next().timestamp()).isEqualTo(123_456);
    }

    @Test
    void aLeaderChangeIsTheControlBatchThatKRaftWrites() {
        ByteBuffer batch = RecordBatches.leaderChange(12, 4, 1_000, 1, Set.of(1, 2, 3));
        BatchHeader header = BatchHeader.read(batch, batch.position());
        assertThat(header.isControl()).isTrue();
        assertThat(header.nextOffset()).isEqualTo(13);
        assertThat(header.leaderEpoch()).isEqualTo(4);
        assertThat(ControlRecordType.parse(kafkas(batch).iterator().next().key()))
                .isEqualTo(ControlRecordType.LEADER_CHANGE);
    }

    @Test
    void theFirstRecordAtATimestampIsFoundInsideABatch() {
        ByteBuffer batch = RecordBatches.build(BatchFields.at(40, 3), "zstd", RECORDS);
        assertThat(RecordBatches.firstAtOrAfter(batch, 1_100, 0)).contains(new OffsetAtTime(41, 1_500));
        assertThat(RecordBatches.firstAtOrAfter(batch, 1_100, 42)).contains(new OffsetAtTime(42, 1_200));
        assertThat(RecordBatches.firstAtOrAfter(batch, 1_501, 0)).isEmpty();
    }

    /** A compressed batch of some kilobytes can have millions of headers, and each takes more than a hundred bytes. */
    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip"})
    void aSearchByTimestampDoesNotReadHeaders(String codec) {
        List<Header> headers = Collections.nCopies(300_000, new RecordHeader("", null));
        ByteBuffer batch = RecordBatches.build(
                BatchFields.at(40, 3), codec, List.of(new LogRecord(0, 1_000, null, null, headers)));
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        assertThat(RecordBatches.firstAtOrAfter(batch, 900, 0)).contains(new OffsetAtTime(40, 1_000));
        assertThat(RecordBatches.newestFrom(batch, 0)).isEqualTo(1_000);
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(1_000_000);
        assertThatThrownBy(() -> RecordBatches.records(batch))
                .isInstanceOf(CorruptBatchException.class)
                .hasMessageContaining("header count=300000");
    }

    @Test
    void aBatchThatIsTooLargeWhenDecompressedIsRefused() {
        ByteBuffer bomb = RecordBatches.build(
                BatchFields.at(0, 0), "gzip", List.of(LogRecord.of(0, null, ByteBuffer.allocate(5_000_000))));
        assertThat(bomb.limit()).isLessThan(10_000);
        assertThatThrownBy(() -> RecordBatches.records(bomb, 1_000_000)).isInstanceOf(CorruptBatchException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "snappy", "lz4", "zstd"})
    void aBatchMayExpandExactlyToTheLimit(String codec) {
        ByteBuffer value = bytes("abc".repeat(100_000));
        List<LogRecord> records = List.of(LogRecord.of(0, null, value));
        int size = RecordBatches.build(BatchFields.at(0, 0), "none", records).limit() - BatchHeader.SIZE;
        ByteBuffer batch = RecordBatches.build(BatchFields.at(0, 0), codec, records);
        assertThat(RecordBatches.records(batch, size)).isEqualTo(records);
        assertThatThrownBy(() -> RecordBatches.records(batch, size - 1)).isInstanceOf(CorruptBatchException.class);
    }

    @Test
    void compactionDoesNotKeepAllRecordsOfABatchInMemory() {
        ByteBuffer batch = RecordBatches.build(
                BatchFields.at(0, 0), "gzip", Collections.nCopies(1_000, LogRecord.of(0, bytes("k"), null)));
        List<WeakReference<LogRecord>> first = new ArrayList<>();
        CompactedBatch.of(
                batch,
                record -> {
                    if (record.offset() == 0) {
                        first.add(new WeakReference<>(record));
                    } else if (record.offset() == 999) {
                        System.gc();
                        assertThat(first.get(0).get()).isNull();
                    }
                    return record.offset() > 500;
                },
                false,
                0);
        assertThat(first).hasSize(1);
    }

    @Test
    void manyEmptyGzipMembersAreCorrupt() throws IOException {
        ByteArrayOutputStream empty = new ByteArrayOutputStream();
        new GZIPOutputStream(empty).close();
        ByteBuffer batch = ByteBuffer.allocate(BatchHeader.SIZE + 100_000 * empty.size());
        batch.put(RecordBatches.build(BatchFields.at(0, 0), "gzip", RECORDS).limit(BatchHeader.SIZE));
        while (batch.hasRemaining()) {
            batch.put(empty.toByteArray());
        }
        batch.flip().putInt(8, batch.limit() - BatchHeader.LENGTH_OVERHEAD);
        assertThatThrownBy(() -> RecordBatches.records(batch)).isInstanceOf(CorruptBatchException.class);
    }

    @Test
    void errorsThrownByACodecBecomeIOExceptions() {
        for (Error thrown : List.of(new StackOverflowError(), new AssertionError())) {
            assertThatThrownBy(() -> throwing(thrown).read(new byte[1]))
                    .isInstanceOf(IOException.class)
                    .hasCause(thrown);
        }
        assertThatThrownBy(() -> throwing(new NoClassDefFoundError()).read(new byte[1]))
                .isInstanceOf(DecompressedRecords.CodecMissingException.class)
                .hasMessageContaining("java.io.tmpdir");
    }

    private static InputStream throwing(Error thrown) {
        return new DecompressedRecords(new InputStream() {
            @Override
            public int read() {
                throw thrown;
            }

            @Override
            public int read(byte[] into, int from, int count) {
                throw thrown;
            }
        });
    }

    @Test
    void unreadableRecordsAreReportedAsCorrupt() {
        for (String codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
            ByteBuffer batch = RecordBatches.build(BatchFields.at(40, 3), codec, RECORDS);
            for (int at = BatchHeader.SIZE; at < batch.limit(); at++) {
                batch.put(at, (byte) 0xff);
            }
            assertThatThrownBy(() -> RecordBatches.records(batch)).as(codec).isInstanceOf(CorruptBatchException.class);
        }
    }

    @Test
    void conversionForTheWireAndBackCopiesNothing() {
        ByteBuffer batch = RecordBatches.build(BatchFields.at(40, 3), RECORDS);
        ByteBuffer back = RecordBatches.buffer(RecordBatches.asRecords(batch));
        assertThat(back).isEqualTo(batch);
        batch.put(70, (byte) 99);
        assertThat(back.get(70)).isEqualTo((byte) 99);
        assertThat(RecordBatches.buffer(null).hasRemaining()).isFalse();
    }

    @Test
    void iterationOverHeadersEndsAtTheLastCompleteBatch() {
        ByteBuffer first = RecordBatches.build(BatchFields.at(0, 1), RECORDS);
        ByteBuffer second = RecordBatches.build(BatchFields.at(3, 1), RECORDS);
        ByteBuffer both =
                ByteBuffer.allocate(first.limit() + second.limit()).put(first).put(second);
        assertThat(baseOffsets(both.flip())).containsExactly(0L, 3L);
        assertThat(baseOffsets(both.limit(both.limit() - 1))).containsExactly(0L);
        both.put(16, (byte) 9);
        assertThatThrownBy(() -> baseOffsets(both)).isInstanceOf(CorruptBatchException.class);
    }
}
