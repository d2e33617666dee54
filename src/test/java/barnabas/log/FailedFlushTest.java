package barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.log.file.LogFolder;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rule L7: after a failed flush, its batches count as flushed only when they were written again. */
class FailedFlushTest {
    private static final LogOptions OPTIONS = LogOptions.DEFAULT.withSegmentBytes(1_000);

    private final PageCacheDisk disk = new PageCacheDisk();
    private final Path folder = disk.root();
    private SegmentFiles files = new SegmentFiles(16);

    private PartitionLog open(LogStart recorded) throws IOException {
        return PartitionLog.open(folder.resolve("t-0"), OPTIONS, recorded, files, InstantSource.system());
    }

    private static void append(PartitionLog log, long upTo) throws IOException {
        while (log.endOffset() < upTo) {
            log.append(Batches.one(log.endOffset(), 0, 2, 100), log.endOffset());
        }
    }

    /** Flushes 20 records. The flush of 20 more, in several segments, fails. */
    @BeforeEach
    void failAFlush() throws IOException {
        try (PartitionLog log = open(LogStart.NEW)) {
            append(log, 20);
            log.flush();
            append(log, 40);
            disk.fail(call -> call.kind() == PageCacheDisk.Kind.FLUSH);
            assertThatThrownBy(log::flush).isInstanceOf(LogFailedException.class);
            assertThat(log.flushedOffset()).isEqualTo(20);
        }
        disk.heal();
    }

    private void startProcessAnew() {
        files = new SegmentFiles(16);
    }

    private void assertThatAllIsOnDisk(long end) throws IOException {
        disk.powerCut();
        startProcessAnew();
        try (PartitionLog log = open(new LogStart(0, end))) {
            assertThat(log.endOffset()).isEqualTo(end);
            List<Long> offsets = new ArrayList<>();
            log.view().forEachHeader(0, header -> offsets.add(header.baseOffset()));
            assertThat(offsets).hasSize((int) end / 2);
        }
    }

    @Test
    void aReopenedLogHasItsFlushedBatchesOnDisk() throws IOException {
        try (PartitionLog log = open(LogStart.NEW)) {
            assertThat(log.flushedOffset()).isEqualTo(40);
            append(log, 60);
            log.flush();
        }
        assertThatAllIsOnDisk(60);
    }

    @Test
    void aLogOpenedByTheNextProcessHasItsFlushedBatchesOnDisk() throws IOException {
        startProcessAnew();
        try (PartitionLog log = open(LogStart.NEW)) {
            assertThat(log.flushedOffset()).isEqualTo(40);
        }
        assertThatAllIsOnDisk(40);
    }

    @Test
    void aLogCannotBeOpenedWhileFlushesFail() throws IOException {
        disk.fail(call -> call.kind() == PageCacheDisk.Kind.FLUSH);
        assertThatThrownBy(() -> open(LogStart.NEW)).isInstanceOf(LogFailedException.class);
        assertThatThrownBy(() -> open(LogStart.NEW)).isInstanceOf(LogFailedException.class);
        disk.heal();
        open(LogStart.NEW).close();
        assertThatAllIsOnDisk(40);
    }

    @Test
    void batchesAreWrittenAgainOnlyAtTheFirstOpening() throws IOException {
        open(LogStart.NEW).close();
        assertThat(folder.resolve("t-0").resolve(FailedLogs.MARK)).doesNotExist();
        FaultyDisk counting = new FaultyDisk();
        files = new SegmentFiles(16, counting);
        open(new LogStart(0, 40)).close();
        assertThat(counting.writes).hasValue(0);
    }

    @Test
    void missingBatchesThatWereFlushedBeforeTheFailureAreDamage() throws IOException {
        // The recorded flushed offset is 0, so this would be a torn tail. But the failed log had flushed up to 20.
        try (FileChannel first = FileChannel.open(
                folder.resolve("t-0").resolve(Segment.fileName(0, Segment.LOG)), StandardOpenOption.WRITE)) {
            first.truncate(200);
        }
        for (String name : LogFolder.names(folder.resolve("t-0"))) {
            if (name.endsWith(Segment.LOG) && !name.equals(Segment.fileName(0, Segment.LOG))) {
                Files.delete(folder.resolve("t-0").resolve(name));
            }
        }
        assertThatThrownBy(() -> open(LogStart.NEW)).isInstanceOf(DamagedLogException.class);
    }
}
