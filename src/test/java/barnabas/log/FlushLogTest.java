package barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.log.PageCacheDisk.Call;
import barnabas.log.PageCacheDisk.Kind;
import barnabas.log.file.LogFolder;
import barnabas.log.flush.FlushCounters.OwnFlush;
import barnabas.log.flush.FlushLog;
import barnabas.log.flush.TokenFile;
import barnabas.model.FeatureLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The flush log on a healthy disk (rules B1 to B7, B11 and B12). */
class FlushLogTest extends FlushLogFixture {
    @Test
    void oneWriteAndOneFlushMakeAllWaitingLogsSafe() throws IOException {
        List<PartitionLog> logs = List.of(joined(0), joined(1), joined(2));
        List<CompletableFuture<Long>> answers = new ArrayList<>();
        for (PartitionLog log : logs) {
            answers.add(append(log, 100));
        }
        List<Call> calls = new ArrayList<>();
        disk.before = call -> {
            assertThat(answers).noneMatch(CompletableFuture::isDone); // rule B2
            calls.add(call);
        };
        process.answer();
        assertThat(calls)
                .filteredOn(call -> call.kind() != Kind.READ)
                .containsExactly(new Call(Kind.WRITE, first), new Call(Kind.FLUSH, first));
        assertThat(answers).allSatisfy(answer -> assertThat(answer).isCompletedWithValue(JOINED + 1));
        assertThat(process.flushLog.counters().bytes()).isEqualTo(BLOCK);
    }

    @Test
    void aBatchInAFrameIsSafeButNotFlushed() throws IOException {
        PartitionLog log = joined(0);
        writeFrames(log, 1);
        assertThat(log.safeOffset()).isEqualTo(JOINED + 1); // rule B1
        assertThat(log.flushedOffset()).isEqualTo(JOINED);
    }

    @Test
    void logsThatDoNotFitIntoOneFrameGetTheNextOneInTheOtherFile() throws IOException {
        List<PartitionLog> logs = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            logs.add(joined(i));
        }
        for (PartitionLog log : logs) {
            append(log, 7_000);
        }
        process.frames.runAll();
        assertThat(List.of(entriesIn(first), entriesIn(second))).containsExactly(8, 2);
        assertThat(logs).allMatch(log -> log.safeOffset() == JOINED + 1);
    }

    @Test
    void aLogFlushesItsOwnFilesUntilItHasJoined() throws IOException {
        PartitionLog log = open(0);
        appendSafely(log, 100);
        assertThat(hasTokenFile(0)).as("after the one batch of an election").isFalse();
        appendSafely(log, 100);
        assertThat(disk.stored(folder(0)).keySet()).anyMatch(name -> name.startsWith("shared-")); // rule B4
        writeFrames(log, 1);
        assertThat(ownFlushes(OwnFlush.NO_TOKEN)).isEqualTo(2);
    }

    @Test
    void aLargeEndIsNotWrittenTwice() throws IOException {
        PartitionLog log = joined(0);
        appendSafely(log, SteppedFlushLog.LIMITS.copyBytes());
        assertThat(ownFlushes(OwnFlush.LARGE)).isOne(); // rule B3
        assertThat(frames()).isZero();
        writeFrames(log, 1);
    }

    @Test
    void theFirstBatchOfASegmentGetsAnOwnFlush() throws IOException {
        PartitionLog log = joined(0);
        log.rollIfOld(Long.MAX_VALUE);
        log.flush();
        appendSafely(log, 100);
        assertThat(ownFlushes(OwnFlush.NEW_SEGMENT)).isOne(); // rule B3
        assertThat(frames()).isZero();
        writeFrames(log, 1);
    }

    @Test
    void logsFlushTheirOwnFilesWhileBothFilesAreFull() throws IOException {
        PartitionLog log = joined(0);
        fillFile(log);
        writeFrames(log, (int) frames());
        appendSafely(log, 100);
        assertThat(ownFlushes(OwnFlush.UNAVAILABLE)).isOne(); // rule B3
        process.lateFlushes.runAll();
        writeFrames(log, 1);
    }

    @Test
    void aFullFileIsEmptiedAfterTheLateFlushAndThenOverwritten() throws IOException {
        PartitionLog log = joined(0);
        fillFile(log);
        long size = Files.size(first);
        assertThat(process.pauses).containsExactly(Duration.ZERO);
        process.lateFlushes.runAll(); // rule B7
        assertThat(log.flushedOffset()).isEqualTo(log.endOffset());
        assertThat(entriesIn(first)).isZero();
        fillFile(log);
        writeFrames(log, 1);
        assertThat(entriesIn(first)).isOne();
        assertThat(Files.size(first)).isEqualTo(size);
    }

    @Test
    void aLogThatJoinsAgainHasAnotherToken() throws IOException {
        PartitionLog log = joined(0);
        List<TokenFile> before = TokenFile.in(folder(0));
        log.truncateTo(0);
        assertThat(hasTokenFile(0)).isFalse(); // rule B5
        appendSafely(log, 100);
        appendSafely(log, 100);
        assertThat(TokenFile.in(folder(0))).hasSize(1).isNotEqualTo(before);
    }

    @Test
    void aCopyDoesNotCountForTheNextTokenOfItsLog() throws IOException {
        PartitionLog log = joined(0);
        writeFrames(log, 3);
        append(log, 100);
        disk.before = call -> {
            if (call.equals(new Call(Kind.FLUSH, first))) {
                log.truncateTo(0);
                while (!hasTokenFile(0)) {
                    append(log, 50);
                    process.ownFlushes.runAll();
                }
            }
        };
        process.frames.runAll();
        assertThat(log.safeOffset()).isEqualTo(JOINED); // rule B5
    }

    @Test
    void aLogThatNobodySecuresNeverJoins() throws IOException {
        PartitionLog log = open(0);
        for (int i = 0; i < 5; i++) { // rule B11: checkpoints are the only flushes with flush = os
            log.append(Batches.one(i, 0, 1, 100), i);
            log.flushes().flushAndJoin();
        }
        assertThat(hasTokenFile(0)).isFalse();
    }

    @Test
    void aLogThatWasOpenedWithoutAFlushLogIsSecuredByOwnFlushes() throws IOException {
        PartitionLog log =
                PartitionLog.open(folder(0), LogOptions.DEFAULT, LogStart.NEW, process.files, InstantSource.system());
        for (int i = 0; i < 5; i++) {
            appendSafely(log, 100);
        }
        assertThat(log.flushedOffset()).isEqualTo(5); // rule B11
        assertThat(first).doesNotExist();
    }

    @Test
    void belowItsFeatureLevelTheFlushLogCreatesNoFile() throws IOException {
        process.featureLevel = FeatureLevel.FLUSH_LOG - 1;
        PartitionLog log = open(0);
        for (int i = 0; i < 5; i++) {
            appendSafely(log, 100);
            process.lateFlushes.runAll();
        }
        assertThat(ownFlushes(OwnFlush.FEATURE_LEVEL)).isEqualTo(5); // rule B12
        assertThat(hasTokenFile(0)).isFalse();
        log.close();
        process.flushLog.close();
        assertThat(LogFolder.files(disk.root())).isEmpty();
    }

    @Test
    void anOpenLogJoinsWhenTheFeatureLevelRisesAndBothFilesExist() throws IOException {
        process.featureLevel = FeatureLevel.FLUSH_LOG - 1;
        PartitionLog log = open(0);
        process.featureLevel = FeatureLevel.FLUSH_LOG;
        for (int i = 0; i < 5; i++) {
            appendSafely(log, 100);
        }
        assertThat(hasTokenFile(0)).isFalse(); // rule B8 would take a missing file for damage
        process.lateFlushes.runAll();
        appendSafely(log, 100);
        appendSafely(log, 100);
        writeFrames(log, 1);
    }

    @Test
    void aCleanStopLeavesNoTokenFileAndNoFrame() throws IOException {
        PartitionLog log = joined(0);
        fillFile(log);
        writeFrames(log, 1);
        log.close();
        process.flushLog.close();
        cutPower();
        assertThat(hasTokenFile(0)).isFalse(); // rule B12
        for (Path file : List.of(first, second)) {
            assertThat(entriesIn(file)).isZero();
        }
        assertThat(open(0).endOffset()).isEqualTo(log.endOffset());
        assertThat(process.replays).isEmpty();
    }

    @Test
    void aStopThatCouldNotCloseALogLeavesItsFramesToTheNextStart() throws IOException {
        writeFrames(joined(0), 3);
        process.flushLog.close();
        cutPower();
        assertThat(open(0).endOffset()).isEqualTo(JOINED + 3); // rule B12
    }

    /** Rule B7. */
    @Test
    void aLateFlushTakesOneOfTwentyLogsAtATimeWhileTheOtherFileHasRoom() throws IOException {
        List<PartitionLog> logs = twentyLogsInAFullFile();
        process.lateFlushes.runAll();
        assertThat(process.rounds).hasSizeGreaterThan(15).endsWith(1);
        assertThat(logs).allMatch(log -> log.flushedOffset() > JOINED);
    }

    /** Rule B7. */
    @Test
    void aLateFlushTakesAllLogsAtOnceWhenBothFilesAreFull() throws IOException {
        List<PartitionLog> logs = twentyLogsInAFullFile();
        while (process.flushLog.counters().ownFlushes(OwnFlush.UNAVAILABLE) == 0) {
            appendSafely(logs.get(0), 10);
        }
        process.lateFlushes.runAll();
        assertThat(process.rounds).startsWith(20);
        assertThat(logs).allMatch(log -> log.flushedOffset() > JOINED);
    }

    /** Rule V8. */
    @Test
    void aLateFlushLeavesOutALogWhoseEntriesAreFlushedAlready() throws IOException {
        PartitionLog log = joined(0);
        fillFile(log);
        log.flush();
        writeFrames(log, 1);
        process.lateFlushes.runAll();
        assertThat(entriesIn(first)).isZero();
        assertThat(log.flushedOffset()).isEqualTo(log.endOffset() - 1);
    }

    /** Rule V8. */
    @Test
    void aLogIsFlushedInTheBackgroundAfterOneMebibyte() throws IOException {
        limits = FlushLog.Limits.DEFAULT;
        kill();
        PartitionLog log = joined(0);
        log.reconfigure(LogOptions.DEFAULT);
        for (int i = 0; i < 15; i++) {
            appendSafely(log, 100_000);
            process.lateFlushes.runAll();
        }
        assertThat(log.flushedOffset()).isEqualTo(JOINED + 11);
    }

    private List<PartitionLog> twentyLogsInAFullFile() throws IOException {
        List<PartitionLog> logs = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            logs.add(joined(i));
        }
        for (PartitionLog log : logs) {
            log.append(Batches.one(JOINED, 0, 1, 10), JOINED);
            process.secure(log);
        }
        process.answer();
        while (entriesIn(second) == 0) {
            appendSafely(logs.get(0), 10);
        }
        return logs;
    }
}
