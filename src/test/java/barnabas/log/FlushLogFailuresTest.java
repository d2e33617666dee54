package barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.log.PageCacheDisk.Kind;
import barnabas.log.file.DurableFiles;
import barnabas.log.flush.FlushCounters.OwnFlush;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The flush log fails (rule B9), or the late flush of a log does (rule B10). */
class FlushLogFailuresTest extends FlushLogFixture {
    @ParameterizedTest
    @EnumSource(
            value = Kind.class,
            names = {"WRITE", "FLUSH"})
    void theLogsOfAFailedFrameAreAnsweredByOwnFlushes(Kind failing) throws IOException {
        PartitionLog log = joined(0);
        writeFrames(log, 1);
        disk.fail(call -> call.kind() == failing && call.path().equals(first));
        appendSafely(log, 100);
        assertThat(log.flushedOffset()).isEqualTo(JOINED + 2);
        disk.heal();
        appendSafely(log, 100);
        assertThat(ownFlushes(OwnFlush.UNAVAILABLE)).isEqualTo(2);
        assertThat(process.failures).hasSize(1);
        process.lateFlushes.runAll();
        writeFrames(log, 1);
    }

    @Test
    void thePauseBeforeTheNextAttemptDoublesUpToSixteenSecondsUntilAFrameIsWritten() throws IOException {
        PartitionLog log = joined(0);
        disk.fail(call -> call.name().startsWith("flush-"));
        for (int i = 0; i < 5; i++) {
            appendSafely(log, 100);
            process.lateFlushes.runNext();
        }
        disk.heal();
        process.lateFlushes.runAll();
        writeFrames(log, 1);
        disk.fail(call -> call.name().startsWith("flush-"));
        appendSafely(log, 100);
        assertThat(process.pauses).map(Duration::toSeconds).containsExactly(1L, 2L, 4L, 8L, 16L, 16L, 1L);
    }

    @Test
    void aFileThatCannotBeCreatedAtTheStartIsCreatedLater() throws IOException {
        disk.fail(call -> call.path().equals(second));
        appendSafely(open(0), 100);
        disk.heal();
        process.lateFlushes.runAll();
        writeFrames(joined(1), 1);
    }

    @Test
    void aLogThatCannotCreateItsTokenFileGoesOnWithOwnFlushes() throws IOException {
        PartitionLog log = open(0);
        disk.fail(call -> call.name().startsWith("shared-"));
        for (int i = 0; i < 5; i++) {
            appendSafely(log, 100);
        }
        assertThat(ownFlushes(OwnFlush.NO_TOKEN)).isEqualTo(5);
    }

    @Test
    void aLogThatCannotBeCopiedFlushesItsOwnFilesWhileTheOthersGetTheirFrame() throws IOException {
        PartitionLog unreadable = joined(0);
        PartitionLog other = joined(1);
        disk.fail(call -> call.kind() == Kind.READ && call.path().equals(segment(0)));
        append(unreadable, 100);
        writeFrames(other, 1);
        assertThat(unreadable.flushedOffset()).isEqualTo(JOINED + 1);
        assertThat(entriesIn(first)).isOne();
    }

    @Test
    void anUncheckedFailureOfTheFlushThreadLeavesNoLogWaiting() throws IOException {
        PartitionLog log = joined(0);
        disk.before = call -> {
            if (call.path().equals(first)) {
                throw new OutOfMemoryError("Cannot reserve direct buffer memory");
            }
        };
        appendSafely(log, 100);
        disk.heal();
        process.lateFlushes.runAll();
        writeFrames(log, 1);
    }

    /** Afterwards, the first file has the only copy of the log's end. */
    private PartitionLog failLateFlush() throws IOException {
        PartitionLog log = joined(0);
        fillFile(log);
        disk.dropsFailedPages = true;
        failFlushesOf(segment(0));
        process.lateFlushes.runNext();
        disk.heal();
        assertThat(log.hasFailed()).isTrue();
        return log;
    }

    @Test
    void aFailedLateFlushKeepsTheTokenFileAndTheEntriesThroughAPowerCut() throws IOException {
        PartitionLog log = failLateFlush();
        process.lateFlushes.runNext();
        writeFrames(joined(1), 1);
        log.close();
        process.frames.runAll();
        process.lateFlushes.runNext();
        process.flushLog.close();
        cutPower();
        assertThat(open(0).endOffset()).isEqualTo(log.endOffset());
    }

    @Test
    void aFailedLogIsReplayedWhenItIsOpenedAgainAndThenFramesGoOn() throws IOException {
        PartitionLog other = joined(1);
        PartitionLog log = failLateFlush();
        log.close();
        appendSafely(other, 100);
        assertThat(ownFlushes(OwnFlush.UNAVAILABLE)).isOne(); // rule B6
        assertThat(Compaction.batches(open(0).view())).hasSize((int) log.endOffset());
        process.lateFlushes.runAll();
        writeFrames(other, 1);
        assertThat(entriesIn(first)).isOne();
        cutPower();
        assertThat(open(0).endOffset()).isEqualTo(log.endOffset());
    }

    @Test
    void theDeletionOfAFailedLogFreesItsFile() throws IOException {
        failLateFlush().close();
        process.frames.runAll();
        DurableFiles.deleteTree(folder(0));
        process.lateFlushes.runNext();
        assertThat(entriesIn(first)).isZero();
        writeFrames(joined(1), 1);
    }

    @Test
    void aFailedLogComparesCrcsBecauseItsPagesMayBeGone() throws IOException {
        PartitionLog log = joined(0);
        for (int i = 0; i < 3; i++) {
            appendSafely(log, 7_000);
        }
        failFlushesOf(segment(0));
        assertThatThrownBy(log::flush).isInstanceOf(LogFailedException.class);
        disk.heal();
        LogView view = log.view();
        assertThat(Compaction.batches(view)).hasSize(5);
        flipBit(segment(0), 1_000); // in the first large batch, whose header stays
        assertThatThrownBy(() -> view.read(JOINED, 1 << 20, 5, true)).isInstanceOf(DamagedLogException.class);
        assertThatThrownBy(() -> view.readToSend(JOINED, 1 << 20, 5, true)).isInstanceOf(DamagedLogException.class);
    }
}
