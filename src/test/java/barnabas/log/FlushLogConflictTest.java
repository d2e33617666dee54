package barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.log.file.DurableFiles;
import barnabas.log.file.LogFolder;
import barnabas.log.flush.FlushLog;
import barnabas.log.flush.TokenFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Rule B6: a replay never overwrites an intact batch. Commit d53f39e9 could open a log whose replay had failed. Such a
 * log has newer batches in the place of its entries, and still has its token file.
 */
class FlushLogConflictTest extends FlushLogFixture {
    private static final int LOST = 3;

    private interface Use {
        void of(PartitionLog log) throws IOException;
    }

    /** Log 0 loses its last batches and is used without a replay. Log 1 has one batch in the flush log. */
    private void useWithoutReplay(Use use) throws IOException {
        writeFrames(joined(0), LOST);
        writeFrames(joined(1), 1);
        cutPower();
        TokenFile token = TokenFile.in(folder(0)).get(0);
        token.delete();
        PartitionLog log = openWithoutFlushLog();
        use.of(log);
        log.flush();
        token.create();
        DurableFiles.syncFolder(folder(0));
    }

    private PartitionLog openWithoutFlushLog() throws IOException {
        return PartitionLog.open(
                folder(0), SteppedFlushLog.OPTIONS, new LogStart(0, 0), process.files, InstantSource.system());
    }

    private static void appendNewer(PartitionLog log, int valueBytes) throws IOException {
        log.append(Batches.one(log.endOffset(), 1, 1, valueBytes), log.endOffset());
    }

    private List<Path> copies() throws IOException {
        return LogFolder.files(disk.root()).stream()
                .filter(name -> name.contains(".skipped-"))
                .sorted()
                .map(disk.root()::resolve)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100, 5_000}) // shorter than a lost batch, as long, and longer than all of them
    void newerBatchesStayAndTheFlushLogIsKept(int valueBytes) throws IOException {
        useWithoutReplay(log -> appendNewer(log, valueBytes));
        byte[] newer = Files.readAllBytes(segment(0));
        byte[] older = Files.readAllBytes(first);

        assertThat(open(0).endOffset()).isEqualTo(JOINED + 1);

        assertThat(process.conflicts).containsExactly(new FlushLog.Conflict(folder(0), JOINED, JOINED + LOST - 1));
        cutPower();
        assertThat(segment(0)).hasBinaryContent(newer);
        assertThat(copies())
                .hasSize(2)
                .first()
                .satisfies(copy -> assertThat(copy).hasBinaryContent(older));
        assertThat(open(1).endOffset()).isEqualTo(JOINED + 1);
        writeFrames(joined(2), 1);
        assertThat(process.conflicts).isEmpty();
    }

    @Test
    void aNewerBatchThatBeginsBeforeTheEntriesStays() throws IOException {
        useWithoutReplay(log -> {
            log.truncateTo(1);
            appendNewer(log, 5_000);
        });
        byte[] newer = Files.readAllBytes(segment(0));

        assertThat(open(0).endOffset()).isEqualTo(2);

        assertThat(segment(0)).hasBinaryContent(newer);
        assertThat(process.conflicts).hasSize(1);
    }

    @Test
    void entriesOfASegmentThatRetentionHasDeletedAreNoDamage() throws IOException {
        useWithoutReplay(log -> {
            appendNewer(log, SteppedFlushLog.OPTIONS.segmentBytes());
            log.advanceStart(JOINED);
        });
        assertThat(segment(0)).doesNotExist();

        assertThat(open(0).endOffset()).isEqualTo(JOINED + 1);
    }

    @Test
    void theLogStaysClosedWhileTheFlushLogCannotBeCopied() throws IOException {
        useWithoutReplay(log -> appendNewer(log, 100));
        disk.fail(call -> call.kind() == PageCacheDisk.Kind.FLUSH && call.name().contains(".skipped-"));

        assertThatThrownBy(() -> open(0)).hasMessageContaining("the flush log cannot be copied");
        assertThat(copies()).isEmpty();

        disk.heal();
        assertThat(open(0).endOffset()).isEqualTo(JOINED + 1);
        assertThat(copies()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 70}) // in the base offset, which the CRC does not cover, and in the record
    void aBatchWithAHoleIsWrittenAgain(int holeAt) throws IOException {
        PartitionLog log = joined(0);
        long firstEntry = log.sizeBytes();
        writeFrames(log, LOST);
        byte[] whole = Files.readAllBytes(segment(0));
        kill();
        try (FileChannel file = FileChannel.open(segment(0), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(Long.BYTES), firstEntry + holeAt);
        }

        open(0);

        assertThat(segment(0)).hasBinaryContent(whole);
        assertThat(process.conflicts).isEmpty();
    }

    /** The disk may keep a batch that was cut off without a flush, and a replay would not overwrite it. */
    @Test
    void theBatchInThePlaceOfARefusedOneGetsAnOwnFlush() throws IOException {
        PartitionLog log = joined(0);
        disk.before = call -> {
            disk.heal();
            throw new IOException("No space left on device");
        };
        assertThatThrownBy(() -> append(log, 100)).hasMessageContaining("is on a full disk");

        appendSafely(log, 100);

        assertThat(log.flushedOffset()).isEqualTo(JOINED + 1);
        writeFrames(log, 1);
    }

    @Test
    void aLogWithATokenFileDoesNotOpenWithoutAReplay() throws IOException {
        writeFrames(joined(0), LOST);
        cutPower();

        assertThatThrownBy(this::openWithoutFlushLog).hasMessageContaining("has a token file");
    }
}
