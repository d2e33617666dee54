package barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.log.directory.ReplicaRecord;
import barnabas.log.file.LogFolder;
import barnabas.model.BrokerId;
import barnabas.model.Position;
import barnabas.model.Starts;
import barnabas.records.BatchFields;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule L8: recovery repairs what a crash can leave behind. Anything else is damage. */
class LogRecoveryTest {
    private static final LogOptions OPTIONS = LogOptions.DEFAULT.withIndexIntervalBytes(100);
    private static final int ONE_SEGMENT = 1 << 20;
    private static final int SEGMENT_FOR_EACH_BATCH = 1;

    @TempDir
    Path folder;

    private final SegmentFiles files = new SegmentFiles(4);
    private Path segment;
    private byte[] whole;
    private int lastAt;

    /** Four batches of two records each: offsets 0 to 7. */
    @BeforeEach
    void writeFourBatches() throws IOException {
        int bytes = 0;
        try (PartitionLog log = open(0)) {
            for (int i = 0; i < 4; i++) {
                lastAt = bytes;
                bytes += log.append(Batches.one(2L * i, 3, 2, 40), 2L * i).bytes();
            }
        }
        segment = folder.resolve(Segment.fileName(0, Segment.LOG));
        whole = Files.readAllBytes(segment);
        assertThat(whole).hasSize(bytes);
    }

    private PartitionLog open(long flushedOffset) throws IOException {
        return PartitionLog.open(folder, OPTIONS, new LogStart(0, flushedOffset), files, InstantSource.system());
    }

    private void write(byte[] content) throws IOException {
        files.openCount();
        Files.write(segment, content);
    }

    @Test
    void aTornTailIsTruncatedToTheLastCompleteBatch() throws IOException {
        for (int length = lastAt; length < whole.length; length++) {
            write(Arrays.copyOf(whole, length));
            try (PartitionLog log = open(6)) {
                assertThat(log.endOffset()).as("torn at %d", length).isEqualTo(6);
            }
            assertThat(Files.size(segment)).isEqualTo(lastAt);
        }
    }

    @Test
    void aTailOfZerosIsTruncated() throws IOException {
        for (int from = lastAt; from < whole.length - 2; from += 7) {
            byte[] zeroed = whole.clone();
            Arrays.fill(zeroed, from, zeroed.length, (byte) 0);
            write(zeroed);
            try (PartitionLog log = open(6)) {
                assertThat(log.endOffset()).isEqualTo(6);
            }
        }
    }

    @Test
    void aFlippedBitInTheLastUnflushedBatchRemovesOnlyThisBatch() throws IOException {
        for (int at = lastAt + 16; at < whole.length; at++) {
            byte[] flipped = whole.clone();
            flipped[at] ^= 0x10;
            write(flipped);
            try (PartitionLog log = open(6)) {
                assertThat(log.endOffset()).as("flipped at %d", at).isEqualTo(6);
            }
        }
    }

    @Test
    void aFlippedBitInAFlushedBatchIsDamage() throws IOException {
        for (int at = lastAt + 16; at < whole.length; at += 3) {
            byte[] flipped = whole.clone();
            flipped[at] ^= 0x10;
            write(flipped);
            assertThatThrownBy(() -> open(8)).as("flipped at %d", at).isInstanceOf(DamagedLogException.class);
            assertThat(Files.readAllBytes(segment)).as("the file is unchanged").isEqualTo(flipped);
        }
    }

    @Test
    void anInvalidBatchBeforeAValidOneIsDamageEvenAboveTheFlushedOffset() throws IOException {
        for (int at = 0; at < lastAt; at++) {
            boolean isEpoch = at % (whole.length / 4) < 16 && at % (whole.length / 4) >= 12;
            if (isEpoch) {
                continue;
            }
            byte[] flipped = whole.clone();
            flipped[at] ^= 0x40;
            write(flipped);
            assertThat(opens(0)).as("opens with a flip at %d", at).isFalse();
        }
    }

    private boolean opens(long flushedOffset) throws IOException {
        try (PartitionLog log = open(flushedOffset)) {
            return log.endOffset() > 0;
        } catch (DamagedLogException damaged) {
            return false;
        }
    }

    @Test
    void missingFlushedBytesAreDamage() throws IOException {
        write(Arrays.copyOf(whole, lastAt));
        assertThatThrownBy(() -> open(8)).isInstanceOf(DamagedLogException.class);
        Files.delete(segment);
        assertThatThrownBy(() -> open(8)).isInstanceOf(DamagedLogException.class);
    }

    /** Writes nine records into more than three segments, and deletes one of the segments. */
    private Path withoutSegment(int lost) throws IOException {
        Path other = folder.resolve("two");
        try (PartitionLog log = openTiny(other, 0)) {
            for (int i = 0; i < 9; i++) {
                log.append(Batches.one(i, 0, 1, 100), i);
            }
            Segment[] segments = log.view().segments();
            assertThat(segments.length).isGreaterThan(3);
            Files.delete(segments[lost].path());
        }
        return other;
    }

    private PartitionLog openTiny(Path other, long flushedOffset) throws IOException {
        LogOptions tiny = OPTIONS.withSegmentBytes(300);
        return PartitionLog.open(other, tiny, new LogStart(0, flushedOffset), files, InstantSource.system());
    }

    @Test
    void aMissingSegmentIsDamage() throws IOException {
        Path other = withoutSegment(1);
        assertThatThrownBy(() -> openTiny(other, 0)).isInstanceOf(DamagedLogException.class);
    }

    @Test
    void aMissingFirstSegmentIsDamage() throws IOException {
        Path other = withoutSegment(0);
        assertThatThrownBy(() -> openTiny(other, 9))
                .isInstanceOf(DamagedLogException.class)
                .hasMessageContaining("above the log's start=0");
    }

    @Test
    void readsDoNotSkipAMissingSegment() throws IOException {
        try (PartitionLog log = openTiny(withoutSegment(1), 9)) {
            long missing = log.view().read(0, 1000, 9, true) instanceof ReadResult.Batches first
                    ? RecordBatches.recordCount(first.bytes())
                    : 0;
            assertThat(missing).isPositive();
            assertThatThrownBy(() -> log.view().read(missing, 1000, 9, true)).isInstanceOf(DamagedLogException.class);
            assertThatThrownBy(() -> log.view().readToSend(missing, 100_000, 9, true))
                    .isInstanceOf(DamagedLogException.class);
        }
    }

    @Test
    void aLogThatCannotBeOpenedLeavesNoFileOpen() throws IOException {
        write(Arrays.copyOf(whole, lastAt));
        assertThatThrownBy(() -> open(8)).isInstanceOf(DamagedLogException.class);
        assertThat(files.openCount()).isZero();
    }

    /** Appends 20 records, of which 10 are flushed, moves the log start, and simulates a power failure. */
    private static Path loseTenOfTwenty(long deletedUpTo) throws IOException {
        PageCacheDisk disk = new PageCacheDisk();
        Path other = disk.root().resolve("two");
        try (PartitionLog log =
                PartitionLog.open(other, OPTIONS, LogStart.NEW, new SegmentFiles(4), InstantSource.system())) {
            for (int i = 0; i < 20; i++) {
                if (i == 10) {
                    log.flush();
                }
                log.append(Batches.one(i, 3, 1, 40), i);
            }
            log.advanceStart(deletedUpTo);
        }
        disk.powerCut();
        return other;
    }

    @Test
    void aPowerFailureThatRemovedOnlyDeletedRecordsLeavesAnEmptyLog() throws IOException {
        Path other = loseTenOfTwenty(15);
        for (int restarts = 0; restarts < 2; restarts++) {
            try (PartitionLog log =
                    PartitionLog.open(other, OPTIONS, new LogStart(15, 10), files, InstantSource.system())) {
                assertThat(log.startOffset()).isEqualTo(15);
                assertThat(log.position()).isEqualTo(new Position(3, 15 + restarts));
                log.append(Batches.one(log.endOffset(), 3, 1, 40), log.endOffset());
            }
        }
    }

    /** The voter of the batch at this offset of {@link #logWithTwoChangesOfVoters}. */
    private static ReplicaRecord.Vote voterAt(int offset) {
        return new ReplicaRecord.Vote(new BrokerId(offset), new Uuid(offset, offset));
    }

    /** Has records at the offsets 0, 2 and 4, and changes of the voters at 1 and 3. Each batch has its offset as epoch. */
    private Path logWithTwoChangesOfVoters(int segmentBytes) throws IOException {
        Path other = folder.resolve("two");
        LogOptions options = OPTIONS.withSegmentBytes(segmentBytes);
        try (PartitionLog log = PartitionLog.open(other, options, LogStart.NEW, files, InstantSource.system())) {
            for (int offset = 0; offset < 5; offset++) {
                if (offset % 2 == 0) {
                    log.append(Batches.one(offset, offset, 1, 40), offset);
                } else {
                    var voter = new ControlBatches.Voter(offset, voterAt(offset).directoryId());
                    log.append(new ByteBuffer[] {ControlBatches.voters(offset, offset, 1_000, List.of(voter))}, offset);
                }
            }
        }
        return other;
    }

    @ParameterizedTest(name = "with the start {0}, the voters are those of offset {1}")
    @CsvSource({"2, 1, 1", "3, 1, 2", "4, 3, 3", "5, 3, 4", "15, 3, 4"})
    void votersThatAreNotRecordedWithTheLogStartAreFoundBelowIt(long start, int votersOffset, int epoch)
            throws IOException {
        Path other = logWithTwoChangesOfVoters(ONE_SEGMENT);
        LogOrigin expected = new LogOrigin(new Position(epoch, start), List.of(voterAt(votersOffset)));

        try (PartitionLog log =
                PartitionLog.open(other, OPTIONS, new LogStart(start, 5), files, InstantSource.system())) {
            assertThat(log.origin()).isEqualTo(expected);
        }
        assertThat(StartFile.read(other)).isEqualTo(expected);
    }

    @Test
    void aChangeOfTheVotersAtTheLogStartIsNotPartOfTheOrigin() throws IOException {
        try (PartitionLog log = PartitionLog.open(
                logWithTwoChangesOfVoters(ONE_SEGMENT), OPTIONS, new LogStart(1, 5), files, InstantSource.system())) {
            assertThat(log.origin()).isEqualTo(new LogOrigin(new Position(0, 1), List.of()));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {ONE_SEGMENT, SEGMENT_FOR_EACH_BATCH})
    void newerVotersReplaceTheRecordedOnesAndTheExplicitLogStartStays(int segmentBytes) throws IOException {
        Path other = logWithTwoChangesOfVoters(segmentBytes);
        StartFile.write(other, new LogOrigin(new Position(1, 2), List.of(voterAt(1)), 1));

        try (PartitionLog log =
                PartitionLog.open(other, OPTIONS, new LogStart(new Starts(4, 1), 5), files, InstantSource.system())) {
            assertThat(log.origin()).isEqualTo(new LogOrigin(new Position(3, 4), List.of(voterAt(3)), 1));
        }
    }

    @Test
    void aDamagedBatchBelowTheStartNeitherClosesTheLogNorHidesLaterVoters() throws IOException {
        Path other = logWithTwoChangesOfVoters(SEGMENT_FOR_EACH_BATCH);
        Path withFirstChange = other.resolve(Segment.fileName(1, Segment.LOG));
        byte[] damaged = Files.readAllBytes(withFirstChange);
        Arrays.fill(damaged, BatchHeader.SIZE, damaged.length, (byte) -1);
        Files.write(withFirstChange, damaged);

        try (PartitionLog log = PartitionLog.open(other, OPTIONS, new LogStart(4, 5), files, InstantSource.system())) {
            assertThat(log.origin().voters()).containsExactly(voterAt(3));
        }
    }

    @Test
    void aNewSegmentIsDeletedIfAPowerFailureRemovedTheEndOfThePreviousOne() throws IOException {
        write(Arrays.copyOf(whole, lastAt + 30));
        Files.createFile(folder.resolve(Segment.fileName(8, Segment.LOG)));
        try (PartitionLog log = open(4)) {
            assertThat(log.endOffset()).isEqualTo(6);
            log.append(Batches.one(6, 4, 1, 1), 6);
        }
        try (PartitionLog log = open(7)) {
            assertThat(log.endOffset()).isEqualTo(7);
        }
    }

    @Test
    void aBatchInsideARecordOfATornBatchIsNotTakenForTheNextBatch() throws IOException {
        ByteBuffer embedded = Batches.batch(1, 0, 1, 10);
        byte[] outer = Arrays.copyOf(whole, whole.length + 61 + embedded.limit());
        embedded.get(outer, whole.length + 61, embedded.limit());
        write(outer);
        try (PartitionLog log = open(8)) {
            assertThat(log.endOffset()).isEqualTo(8);
        }
    }

    /** For example, a topic can contain copies of log segments. */
    @Test
    void aTornRecordThatContainsBatchesIsTruncated() throws IOException {
        ByteBuffer first = Batches.batch(1_000, 9, 1, 40);
        ByteBuffer second = Batches.batch(1_001, 9, 1, 40);
        byte[] value = new byte[500];
        first.get(value, 100, first.limit());
        second.get(value, 100 + first.limit(), second.limit());
        ByteBuffer outer =
                RecordBatches.build(BatchFields.at(8, 3), List.of(LogRecord.of(1, null, ByteBuffer.wrap(value))));
        byte[] longer = Arrays.copyOf(whole, whole.length + outer.limit());
        outer.get(longer, whole.length, outer.limit());
        for (int length = whole.length; length < longer.length; length += 7) {
            write(Arrays.copyOf(longer, length));
            try (PartitionLog log = open(8)) {
                assertThat(log.endOffset()).as("torn at %d", length).isEqualTo(8);
            }
        }
    }

    /** Only an operator can tell whether the batches are part of a record. docs/operating/recover.md says how. */
    @Test
    void batchesBehindAnUnreadableHeaderAreDamageUntilAnOperatorCutsThemOff() throws IOException {
        ByteBuffer embedded = Batches.batch(1_000, 9, 1, 40);
        int headerSize = 61;
        byte[] torn = Arrays.copyOf(whole, whole.length + headerSize + embedded.limit());
        embedded.get(torn, whole.length + headerSize, embedded.limit());
        write(torn);
        assertThatThrownBy(() -> open(8))
                .isInstanceOf(DamagedLogException.class)
                .hasMessageContaining("segment=" + segment.getFileName() + " has no valid batch at position="
                        + whole.length + " offset=8 but one after it at position=" + (whole.length + headerSize));
        assertThat(Files.readAllBytes(segment)).isEqualTo(torn);

        write(Arrays.copyOf(torn, whole.length));
        try (PartitionLog log = open(8)) {
            assertThat(log.endOffset()).isEqualTo(8);
        }
    }

    @Test
    void recoveryReadsOnlyTheUnflushedTail() throws IOException {
        // Recovery does not see a flipped bit far below the flushed offset, because it begins at the last index row.
        byte[] flipped = whole.clone();
        flipped[100] ^= 0x10;
        write(flipped);
        try (PartitionLog log = open(8)) {
            assertThat(log.endOffset()).isEqualTo(8);
        }
    }

    @Test
    void anUnreadableFolderOrSegmentIsNotTakenForAnEmptyLog() throws IOException {
        Path notAFolder = Files.createFile(folder.resolve("file"));
        assertThatThrownBy(() -> LogFolder.names(notAFolder)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> openTiny(notAFolder, 0)).isInstanceOf(IOException.class);

        // A link to itself exists, but it cannot be opened, and its size cannot be read.
        Files.delete(segment);
        Files.createSymbolicLink(segment, segment);
        for (long flushed : new long[] {0, 8}) {
            assertThatThrownBy(() -> open(flushed))
                    .isInstanceOf(IOException.class)
                    .isNotInstanceOf(DamagedLogException.class);
        }
    }

    @Test
    void aDamagedStartFileMakesTheLogDamaged() throws IOException {
        try (PartitionLog log = open(8)) {
            log.advanceStart(3);
        }
        Path start = folder.resolve(StartFile.NAME);
        byte[] content = Files.readAllBytes(start);
        content[9] ^= 1;
        Files.write(start, content);
        assertThatThrownBy(() -> open(8)).isInstanceOf(DamagedLogException.class);
    }
}
