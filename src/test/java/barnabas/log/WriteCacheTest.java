package barnabas.log;

import static barnabas.log.SteppedFlushLog.CACHE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.log.PageCacheDisk.Kind;
import barnabas.log.cache.WriteCache;
import barnabas.log.flush.TokenFile;
import barnabas.model.FeatureLevel;
import barnabas.records.WireBytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rules V1 to V7. */
class WriteCacheTest extends FlushLogFixture {
    /** A log whose next small append is cached. */
    private PartitionLog caching(int partition) throws IOException {
        PartitionLog log = joined(partition);
        appendSafely(log, 100);
        process.writeOuts.runAll();
        log.flush();
        return log;
    }

    private long cachedBytes() {
        return process.flushLog.counters().cachedBytes();
    }

    private void failWritesOf(Path file) {
        disk.fail(call -> call.kind() == Kind.WRITE && call.path().equals(file));
    }

    @Test
    void anAcknowledgedAppendIsOnlyInTheCacheAndTheFlushLogAndSurvivesAKill() throws IOException {
        PartitionLog log = caching(0);
        long before = log.sizeBytes();
        writeFrames(log, 3);
        assertThat(segment(0)).hasSize(before);
        assertThat(cachedBytes()).isEqualTo(log.sizeBytes() - before);
        List<ByteBuffer> batches = Compaction.batches(log.view());
        kill();
        assertThat(Compaction.batches(open(0).view())).hasSize(6).isEqualTo(batches);
    }

    @Test
    void aClientGetsTheSameBatchesWhereverTheFileEnds() throws IOException {
        PartitionLog log = caching(0);
        for (int i = 0; i < 12; i++) {
            appendSafely(log, 700);
            process.writeOuts.runAll();
            LogView view = log.view();
            for (long offset = 0; offset < view.endOffset() - 1; offset++) {
                var expected = (ReadResult.Batches) view.read(offset, 2_500, view.endOffset() - 1, true);
                WireBytes.InFile found =
                        ((ReadResult.InFile) view.readToSend(offset, 2_500, view.endOffset() - 1, true)).batches();
                ByteArrayOutputStream sent = new ByteArrayOutputStream();
                found.transferTo(Channels.newChannel(sent), 0, found.size());
                assertThat(List.of(found.read(0, found.size()), ByteBuffer.wrap(sent.toByteArray())))
                        .containsOnly(expected.bytes());
            }
        }
    }

    @Test
    void aLargeAppendIsWrittenBehindWhatWasCached() throws IOException {
        PartitionLog log = caching(0);
        writeFrames(log, 1);
        append(log, CACHE.appendBytes());
        assertThat(segment(0)).hasSize(log.sizeBytes());
        assertThat(cachedBytes()).isZero();
    }

    @Test
    void theThreadWritesWholeChunksWhenALogHasEnough() throws IOException {
        PartitionLog log = caching(0);
        append(log, CACHE.writeBytes() - 200);
        assertThat(process.writeOuts.runNext()).isFalse();
        append(log, 200);
        process.writeOuts.runAll();
        assertThat(cachedBytes()).isPositive().isEqualTo(log.sizeBytes() % CACHE.chunkBytes());
    }

    @Test
    void aFullCacheLetsAppendsPassAndWritesOutSooner() throws IOException {
        List<PartitionLog> logs = List.of(caching(0), caching(1), caching(2), caching(3));
        for (PartitionLog log : logs) {
            append(log, 2_000);
        }
        assertThat(logs).map(PartitionLog::hasCachedBytes).containsExactly(true, true, true, false);
        long full = cachedBytes();
        process.writeOuts.runAll();
        assertThat(cachedBytes()).isLessThan(full);
    }

    @Test
    void theCacheTakesAnEighthOfTheHeapUpTo128Mebibytes() {
        assertThat(WriteCache.Limits.forHeap(256 << 20).totalBytes()).isEqualTo(32 << 20);
        assertThat(WriteCache.Limits.forHeap(8L << 30).totalBytes()).isEqualTo(128 << 20);
    }

    @Test
    void aQuietLogIsWrittenOutAndThenTheTicksEnd() throws IOException {
        PartitionLog log = caching(0);
        writeFrames(log, 1);
        process.passASecond();
        assertThat(segment(0)).hasSize(log.sizeBytes());
        assertThat(process.ticks.runNext()).isFalse();
    }

    @Test
    void nothingStaysCachedWhileTheDiskIsNearlyFull() throws IOException {
        PartitionLog log = caching(0);
        writeFrames(log, 1);
        process.freeBytes = WriteCache.FREE_BYTES_MIN - 1;
        process.ticks.runNext();
        assertThat(cachedBytes()).isZero();
        writeFrames(log, 1);
        assertThat(segment(0)).hasSize(log.sizeBytes());
    }

    @Test
    void retentionSeesTheFileWithAllRecords() throws IOException {
        PartitionLog log = caching(0);
        writeFrames(log, 1);
        log.prepareRetention(0, log.endOffset());
        assertThat(segment(0)).hasSize(log.sizeBytes());
    }

    /** An own flush has decided to join just before writing out fails on another thread. */
    @Test
    void aTokenFileWithEntriesIsNeverReplaced() throws IOException {
        PartitionLog log = joined(0);
        LogToken token = new LogToken(folder(0));
        token.request();
        token.request();
        assertThat(token.createFile(() -> 1)).isTrue();
        token.joined(log.view());

        token.forget();
        token.request();
        token.request();

        assertThat(token.createFile(() -> 2)).isFalse();
        assertThat(new TokenFile(folder(0), 1).exists()).isTrue();
    }

    @Test
    void belowItsFeatureLevelNothingIsCached() throws IOException {
        process.featureLevel = FeatureLevel.WRITE_CACHE - 1;
        PartitionLog log = joined(0);
        writeFrames(log, 1);
        process.writeOuts.runAll();
        writeFrames(log, 1);
        assertThat(segment(0)).hasSize(log.sizeBytes());
    }

    @Test
    void aLogThatCannotBeWrittenOutStaysReadableAndNeverOpensShorter() throws IOException {
        PartitionLog log = caching(0);
        writeFrames(log, 3);
        List<ByteBuffer> batches = Compaction.batches(log.view());
        PartitionLog other = caching(1);
        failWritesOf(segment(0));
        process.passASecond();
        assertThat(log.hasFailed()).isTrue();

        log.close();
        assertThat(cachedBytes()).isZero();
        append(other, 2_000); // gets the same chunks
        assertThat(other.hasCachedBytes()).isTrue();
        assertThat(Compaction.batches(log.view())).isEqualTo(batches);
        assertThatThrownBy(() -> open(0)).hasMessageContaining("Input/output error");
        assertThat(process.failedReplays).containsExactly(folder(0));

        disk.heal();
        assertThat(Compaction.batches(open(0).view())).isEqualTo(batches);
    }
}
