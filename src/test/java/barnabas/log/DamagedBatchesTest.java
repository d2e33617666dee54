package barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.records.BatchHeader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rule L8: reads never return bytes that changed on the disk after their flush. Each of the three segments has ten
 * batches of three records.
 */
class DamagedBatchesTest {
    private static final int BATCHES = 10;
    private static final int RECORDS = 3;
    private static final long END = 3L * BATCHES * RECORDS;

    @TempDir
    Path folder;

    private int batchBytes;
    private Path middle;
    private byte[] whole;

    @BeforeEach
    void fill() throws IOException {
        batchBytes = Batches.batch(0, 1, RECORDS, 1_500).remaining();
        try (PartitionLog log = open(LogStart.NEW)) {
            while (log.endOffset() < END) {
                log.append(Batches.one(log.endOffset(), 1, RECORDS, 1_500), log.endOffset());
            }
            assertThat(log.view().segments()).hasSize(3);
        }
        middle = folder.resolve(Segment.fileName(END / 3, Segment.LOG));
        whole = Files.readAllBytes(middle);
    }

    private PartitionLog open(LogStart recorded) throws IOException {
        LogOptions options = LogOptions.DEFAULT.withSegmentBytes(BATCHES * batchBytes);
        return PartitionLog.open(folder, options, recorded, new SegmentFiles(4), InstantSource.system());
    }

    private PartitionLog reopen() throws IOException {
        return open(new LogStart(0, END));
    }

    private static List<BatchHeader> headers(ReadResult result) throws IOException {
        if (result instanceof ReadResult.InFile inFile) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            inFile.batches()
                    .transferTo(Channels.newChannel(out), 0, inFile.batches().size());
            return Batches.headers(ByteBuffer.wrap(out.toByteArray()));
        }
        return Batches.headers(((ReadResult.Batches) result).bytes());
    }

    /** Reads from an offset to the end, as a consumer does. Returns the end, or the offset where a read failed. */
    private static long readOn(LogView view, long from, boolean toSend) throws IOException {
        long next = from;
        while (next < END) {
            try {
                List<BatchHeader> found =
                        headers(toSend ? view.readToSend(next, 40_000, END, true) : view.read(next, 10_000, END, true));
                for (BatchHeader header : found) {
                    assertThat(header.baseOffset()).isEqualTo(next);
                    assertThat(header.leaderEpoch()).isEqualTo(1);
                    next = header.nextOffset();
                }
            } catch (DamagedLogException damaged) {
                return next;
            }
        }
        return next;
    }

    @Test
    void aBatchWithAFlippedBitIsNotReadButTheOthersAre() throws IOException {
        int damaged = 4 * batchBytes;
        int[] bytes = {0, 5, 6, 7, 10, 11, 12, 14, 15, 16, 18, 21, 26, 30, 59, 61, 1_000, batchBytes - 1};
        for (int at : bytes) {
            byte[] flipped = whole.clone();
            flipped[damaged + at] ^= 4;
            Files.write(middle, flipped);
            try (PartitionLog log = reopen()) {
                for (boolean toSend : new boolean[] {false, true}) {
                    long reached = readOn(log.view(), 0, toSend);
                    assertThat(reached)
                            .as("byte=%d toSend=%s", at, toSend)
                            .isBetween(END / 3 + 3 * RECORDS, END / 3 + 4 * RECORDS);
                }
                assertThat(readOn(log.view(), END / 3 + 7 * RECORDS, true)).isEqualTo(END);
                assertThat(Scrubbed.damagedSegments(log.view())).isEqualTo(1);
            }
        }
    }

    @Test
    void aTruncatedSegmentIsReadToItsEnd() throws IOException {
        for (int batches = 0; batches < BATCHES; batches++) {
            Files.write(middle, Arrays.copyOf(whole, batches * batchBytes));
            try (PartitionLog log = reopen()) {
                assertThat(readOn(log.view(), 0, true)).isEqualTo(END / 3 + (long) batches * RECORDS);
                assertThat(readOn(log.view(), 2 * END / 3, false)).isEqualTo(END);
                assertThat(Scrubbed.damagedSegments(log.view())).isEqualTo(1);
            }
        }
    }

    @Test
    void aMissingSegmentIsReportedWithItsOffsetsUnlessTheyWereDeleted() throws IOException {
        try (PartitionLog log = reopen()) {
            LogView before = log.view();
            Files.delete(middle);
            assertThatThrownBy(() -> before.readToSend(35, 100_000, END, true))
                    .isInstanceOf(DamagedLogException.class)
                    .hasMessageContaining("from=30 to=59");
            assertThat(Scrubbed.damagedSegments(before)).isEqualTo(1);
            log.advanceStart(2 * END / 3);
            assertThat(Scrubbed.damagedSegments(before)).isZero();
            assertThat(before.read(35, 100_000, END, true)).isInstanceOf(ReadResult.OutOfRange.class);
        }
    }

    @Test
    void searchesReportWhatIsMissing() throws IOException {
        try (PartitionLog log = reopen()) {
            Files.delete(middle);
            assertThatThrownBy(() -> log.view().offsetForTimestamp(1_000 + END / 2, END))
                    .isInstanceOf(DamagedLogException.class)
                    .hasMessageContaining("from=30 to=59");
        }
        Files.createFile(middle);
        try (PartitionLog log = reopen()) {
            assertThatThrownBy(() -> log.view().epochStarts())
                    .isInstanceOf(DamagedLogException.class)
                    .hasMessageContaining("next segment begins at=60");
        }
        byte[] laterEpoch = whole.clone();
        laterEpoch[12] = 1;
        Files.write(middle, laterEpoch);
        try (PartitionLog log = reopen()) {
            assertThatThrownBy(() -> log.view().epochStarts())
                    .isInstanceOf(DamagedLogException.class)
                    .hasMessageContaining("epoch=16777217");
        }
    }

    /** A leader that is deposed truncates its log while clients still search it. */
    @Test
    void aSearchDuringATruncationReportsNoDamage() throws IOException {
        try (PartitionLog log = reopen()) {
            LogView before = log.view();
            log.truncateTo(3 * RECORDS);
            assertThatThrownBy(() -> before.offsetForTimestamp(1_000 + 6 * RECORDS, END))
                    .isInstanceOf(NoSuchFileException.class);
        }
    }

    @Test
    void retentionContinuesPastAMissingSegment() throws IOException {
        LogOptions days = LogOptions.DEFAULT.withRetention(-1, 10_000);
        try (PartitionLog log =
                PartitionLog.open(folder, days, new LogStart(0, END), new SegmentFiles(4), InstantSource.system())) {
            Files.delete(middle);
            long tooOldButForTheLast = 1_000 + 10_000 + 2 * END / 3;
            assertThat(Retained.apply(log, tooOldButForTheLast, END)).isEqualTo(END / 3);
            assertThat(Retained.apply(log, tooOldButForTheLast + END, END)).isEqualTo(END);
        }
    }

    /** Rule M7: offsets that are missing because of compaction are not damage. */
    @Test
    void readsSkipTheGapsOfACompactedLog() throws IOException {
        Path compacted = folder.resolve("compacted");
        LogOptions options = LogOptions.DEFAULT.withSegmentBytes(2_000).withIndexIntervalBytes(200);
        List<String> records;
        long end;
        try (PartitionLog log = Logs.open(compacted, options, 0)) {
            for (int i = 0; i < 300; i++) {
                Compaction.append(log, 1 + i / 100, 1_000, "k" + i * i % 37, "v" + i, "only " + i % 50, "w" + i);
            }
            end = log.endOffset();
            long before = log.sizeBytes();
            Compaction.clean(log, end, 2_000);
            assertThat(log.sizeBytes()).isLessThan(before / 2);
            records = Compaction.records(log.view());
        }
        try (PartitionLog log = Logs.open(compacted, options, end)) {
            assertThat(log.view().isHot(0)).isFalse();
            assertThat(Compaction.records(log.view())).isEqualTo(records);
            for (long offset = 0; offset < end; offset++) {
                List<BatchHeader> found = headers(log.view().readToSend(offset, 500, end, true));
                assertThat(found.get(0).nextOffset()).isGreaterThan(offset);
            }
            assertThat(Scrubbed.damagedSegments(log.view())).isZero();
        }
    }

    /** Clients may have deleted up to the middle of a batch. */
    @Test
    void damageBelowTheLogStartIsIgnored() throws IOException {
        whole[4 * batchBytes + 1_000] ^= 4;
        Files.write(middle, whole);
        try (PartitionLog log = reopen()) {
            log.advanceStart(END / 3 + 4 * RECORDS + 1);
            assertThat(Scrubbed.damagedSegments(log.view())).isEqualTo(1);
            log.advanceStart(END / 3 + 5 * RECORDS + 1);
            assertThat(Scrubbed.damagedSegments(log.view())).isZero();
        }
    }

    @Test
    void uncommittedBatchesAreNotChecked() throws IOException {
        whole[4 * batchBytes + 1_000] ^= 4;
        Files.write(middle, whole);
        try (PartitionLog log = reopen()) {
            LogScrub.segment(log.view(), END / 3, END / 3 + 4 * RECORDS, bytes -> true);
            assertThatThrownBy(() -> LogScrub.segment(log.view(), END / 3, END, bytes -> true))
                    .isInstanceOf(DamagedLogException.class)
                    .hasMessageContaining("offsets=42-44");
        }
    }

    @Test
    void batchesAppendedSinceTheOpeningAreExpectedInThePageCache() throws IOException {
        try (PartitionLog log = reopen()) {
            assertThat(log.view().isHot(END)).isTrue();
            assertThat(log.view().isHot(END - 1)).isFalse();
            log.append(Batches.one(END, 1, RECORDS, 100), END);
            assertThat(log.view().isHot(END)).isTrue();
            assertThat(log.view().isHot(END - 1)).isFalse();
        }
    }
}
