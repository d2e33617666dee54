package barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.log.directory.PartitionFolder;
import barnabas.log.directory.ReplicaRecord.AckedFrom;
import barnabas.log.directory.StateLog;
import barnabas.log.directory.StateLogs;
import barnabas.log.file.DamageFile;
import barnabas.log.file.DurableFiles;
import barnabas.log.file.LogFolder;
import barnabas.log.flush.FlushCounters.OwnFlush;
import barnabas.log.flush.FlushLog;
import barnabas.log.flush.FlushLogs;
import barnabas.log.flush.Frames;
import barnabas.log.flush.TokenFile;
import barnabas.model.FeatureLevel;
import barnabas.model.TopicIdPartition;
import barnabas.records.BatchFields;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the first opening of a log finds after a crash (rules B6 and B8). */
class FlushLogReplayTest extends FlushLogFixture {
    /** A position in the first frame, in the copy of a batch. */
    private static final int IN_FIRST_FRAME = BLOCK + 100;

    /** Log 0 has the first frame, and log 1 the next two. */
    private void writeThreeFramesAndCutPower() throws IOException {
        writeFrames(joined(0), 1);
        writeFrames(joined(1), 2);
        cutPower();
    }

    @Test
    void theFirstOpeningRestoresAllLogsAndEmptiesTheFiles() throws IOException {
        writeThreeFramesAndCutPower();
        open(7);
        assertThat(process.replays).singleElement().satisfies(replay -> {
            assertThat(replay.logs()).isEqualTo(2);
            assertThat(replay.entries()).isEqualTo(3);
            assertThat(replay.restoredBytes()).isPositive().isEqualTo(replay.bytes());
        });
        cutPower();
        assertThat(hasTokenFile(0) || hasTokenFile(1)).isFalse();
        assertThat(entriesIn(first)).isZero();
        assertThat(open(0).endOffset()).isEqualTo(JOINED + 1);
        assertThat(open(1).endOffset()).isEqualTo(JOINED + 2);
    }

    @Test
    void framesOfTheLargestSizeAreReplayedFromAFileThatTakesSeveralReads() throws IOException {
        limits = FlushLog.Limits.DEFAULT;
        kill();
        List<PartitionLog> logs = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            logs.add(joined(i));
            logs.get(i).reconfigure(LogOptions.DEFAULT);
        }
        for (int round = 0; round < 3; round++) {
            for (PartitionLog log : logs) {
                append(log, 120_000 + logs.indexOf(log));
            }
            process.frames.runAll();
        }
        assertThat(frames()).isEqualTo(6); // a round is more than a frame takes
        cutPower();
        for (int i = 0; i < logs.size(); i++) {
            assertThat(open(i).sizeBytes()).isEqualTo(logs.get(i).sizeBytes());
        }
    }

    @Test
    void aLogThatIsCreatedAgainGetsNoEntryOfTheFormerOne() throws IOException {
        PartitionLog former = joined(0);
        writeFrames(former, 3);
        former.close();
        DurableFiles.deleteTree(folder(0));
        joined(0);
        cutPower();
        assertThat(open(0).endOffset()).isEqualTo(JOINED); // rule B4
    }

    @Test
    void aTornLastFrameEndsItsFile() throws IOException {
        writeThreeFramesAndCutPower();
        disk.shorten(first, IN_FIRST_FRAME + 2 * BLOCK);
        assertThat(open(1).endOffset()).isEqualTo(JOINED + 1);
        assertThat(process.damage).isEmpty();
        assertThat(doubted).isEmpty();
    }

    @Test
    void anInvalidFrameBeforeAValidOneIsDamageAndTheValidOnesAreReplayed() throws IOException {
        writeThreeFramesAndCutPower();
        flipBit(first, IN_FIRST_FRAME);
        byte[] damaged = Files.readAllBytes(first);
        assertThat(open(0).endOffset()).isEqualTo(JOINED);
        assertThat(open(1).endOffset()).isEqualTo(JOINED + 2);
        assertThat(process.damage).singleElement().asString().contains("flush-0.log", "position=4096");
        assertThat(doubted).containsExactly(Map.of(folder(0), true, folder(1), true));
        assertThat(LogFolder.files(disk.root()))
                .filteredOn(name -> name.startsWith("flush-0.log.damaged-"))
                .singleElement()
                .satisfies(kept -> assertThat(disk.root().resolve(kept)).hasBinaryContent(damaged));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 4, 12}) // in the magic number, the salt and the CRC
    void aBadHeaderIsDamage(int position) throws IOException {
        writeThreeFramesAndCutPower();
        flipBit(first, position);
        open(0);
        assertThat(process.damage).containsExactly("flush-0.log: its header is not valid");
        assertThat(doubted).hasSize(1);
    }

    @Test
    void aMissingFileIsDamageAndIsCreatedAgain() throws IOException {
        writeThreeFramesAndCutPower();
        Files.delete(second);
        assertThat(open(1).endOffset()).isEqualTo(JOINED + 2);
        assertThat(process.damage).containsExactly("flush-1.log: it is missing");
        assertThat(doubted).hasSize(1);
        assertThat(second).exists();
    }

    @Test
    void withoutATokenFileNothingIsDamage() throws IOException {
        joined(0).close();
        cutPower();
        flipBit(first, 0);
        Files.delete(second);
        open(0);
        assertThat(process.damage).isEmpty();
        writeFrames(joined(1), 1);
    }

    @Test
    void aRecordThatImitatesAFrameIsNeitherReplayedNorDamage() throws IOException {
        PartitionLog log = joined(0);
        ByteBuffer imitation = Frames.imitation(TokenFile.in(folder(0)).get(0).token());
        int valueBytes = 5_000;
        // Behind the value, a record has only the number of its headers.
        int valueAt = Frames.COPY_AT + batchWith(new byte[valueBytes]).remaining() - 1 - valueBytes;
        byte[] value = new byte[valueBytes];
        imitation.get(0, value, BLOCK - valueAt, 100);
        log.append(new ByteBuffer[] {batchWith(value)}, JOINED);
        process.secure(log);
        process.answer();
        assertThat(ByteBuffer.wrap(Files.readAllBytes(first), 2 * BLOCK, 100)).isEqualTo(imitation.slice(0, 100));
        cutPower();
        flipBit(first, IN_FIRST_FRAME); // torn, so the replay looks at each later block
        assertThat(open(0).endOffset()).isEqualTo(JOINED);
        assertThat(process.damage).isEmpty();
    }

    private static ByteBuffer batchWith(byte[] value) {
        return RecordBatches.build(BatchFields.at(JOINED, 0), List.of(LogRecord.of(0, null, ByteBuffer.wrap(value))));
    }

    @Test
    void theTokenFilesStayUntilTheDoubtIsRecorded() throws IOException {
        writeThreeFramesAndCutPower();
        flipBit(first, IN_FIRST_FRAME);
        doubts = logs -> {
            assertThat(hasTokenFile(0) && hasTokenFile(1)).isTrue();
            throw new IOException("state.log has failed");
        };
        assertThatThrownBy(() -> open(0)).hasMessage("state.log has failed");
        cutPower();
        doubts = doubted::add;
        open(0);
        assertThat(doubted).containsExactly(Map.of(folder(0), true, folder(1), true));
    }

    @ParameterizedTest
    @CsvSource({
        "true,  false, false, true",
        "false, false, false, false",
        "false, true,  false, true",
        "true,  false, true,  false"
    })
    void damagePutsAReplicaInDoubtIfThePageCacheMayHaveLostItsBytes(
            boolean restarted, boolean failed, boolean clean, boolean inDoubt, @TempDir Path root) throws IOException {
        process.featureLevel = FeatureLevel.WRITE_CACHE - 1; // with the write cache, a kill can lose the bytes too
        Uuid before = Uuid.randomUuid();
        Uuid now = restarted ? Uuid.randomUuid() : before;
        TopicIdPartition partition = PartitionFolder.parse(
                        folder(0).getFileName().toString())
                .orElseThrow()
                .key();
        writeFrames(joined(0), 2);
        if (failed) {
            process.files.failedLogs().add(folder(0), 0);
        }
        kill();
        process.featureLevel = FeatureLevel.WRITE_CACHE - 1;
        flipBit(first, IN_FIRST_FRAME);

        try (StateLog stateLog = StateLogs.open(root)) {
            stateLog.update(partition, state -> state.opened(before, AckedFrom.DISK));
            stateLog.update(partition, state -> clean ? state.closed(0, 0) : state);
            doubts = FlushLogs.doubtsIn(stateLog, now);
            open(0);
        }
        try (StateLog stateLog = StateLogs.open(root)) {
            assertThat(stateLog.state(partition).mayHaveLost(now, false)).isEqualTo(inDoubt); // rule M5
        }
    }

    @Test
    void aMissingSegmentIsDamageOfItsLogAlone() throws IOException {
        writeThreeFramesAndCutPower();
        Files.delete(segment(0));
        assertThatThrownBy(() -> open(0)).isInstanceOf(DamagedLogException.class);
        assertThat(segment(0)).doesNotExist();
        assertThat(open(1).endOffset()).isEqualTo(JOINED + 2);
        DamageFile.write(folder(0), true, 1);
        assertThat(open(0).endOffset()).isZero();
        process.lateFlushes.runAll();
        appendSafely(open(2), 100);
        process.lateFlushes.runAll();
        writeFrames(joined(3), 1);
    }

    @Test
    void theFilesOfADamagedLogAreSetAsideAsTheyAre() throws IOException {
        writeThreeFramesAndCutPower();
        byte[] found = Files.readAllBytes(segment(0));
        DamageFile.write(folder(0), true, 1);
        assertThat(open(0).endOffset()).isZero();
        assertThat(folder(0).resolve("damaged-1").resolve(segment(0).getFileName()))
                .hasBinaryContent(found);
        assertThat(hasTokenFile(0)).isFalse();
    }

    @Test
    void aLogWhoseReplayFailsKeepsItsEntriesAndHoldsUpNoOther() throws IOException {
        writeThreeFramesAndCutPower();
        disk.fail(call -> call.path().startsWith(folder(0)));
        PartitionLog other = open(1);
        assertThatThrownBy(() -> open(0)).hasMessageContaining("Input/output error");
        for (int i = 0; i < 3; i++) {
            appendSafely(other, 100);
            process.lateFlushes.runNext();
        }
        assertThat(ownFlushes(OwnFlush.UNAVAILABLE)).isEqualTo(3);
        assertThat(process.failedReplays).containsExactly(folder(0));
        disk.heal();
        cutPower();
        assertThat(open(0).endOffset()).isEqualTo(JOINED + 1);
        assertThat(open(1).endOffset()).isEqualTo(JOINED + 5);
    }
}
