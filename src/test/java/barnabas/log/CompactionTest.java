package barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.log.file.LogFolder;
import barnabas.log.producer.Producers;
import barnabas.model.Position;
import barnabas.records.BatchFields;
import barnabas.records.BatchHeader;
import barnabas.records.OffsetAtTime;
import barnabas.records.RecordBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The effects of compaction passes on a log. */
class CompactionTest {
    private static final long NOW = 1_000_000;

    @TempDir
    Path folder;

    private PartitionLog log;

    @BeforeEach
    void open() throws IOException {
        log = reopened(1);
    }

    /** Opens the log again. With {@code segmentBytes=1}, each batch gets a segment of its own. */
    private PartitionLog reopened(int segmentBytes) throws IOException {
        return PartitionLog.open(
                folder.resolve("p"),
                LogOptions.DEFAULT.withSegmentBytes(segmentBytes),
                new LogStart(0, log == null ? 0 : log.flushedOffset()),
                new SegmentFiles(10),
                () -> Instant.ofEpochMilli(NOW));
    }

    private void append(String... keysAndValues) throws IOException {
        Compaction.append(log, 1, NOW, keysAndValues);
    }

    @Test
    void theNewestRecordOfEachKeyStaysAtItsOffset() throws IOException {
        append("a", "1", "b", "1");
        append("a", "2");
        append("c", "1", "a", "3");
        append("b", "2");
        Compaction.clean(log, log.endOffset(), NOW);
        // The last segment is active, so its record with key b does not replace the older one yet.
        assertThat(Compaction.records(log.view())).containsExactly("1 b=1", "3 c=1", "4 a=3", "5 b=2");
        assertThat(log.position()).isEqualTo(new Position(1, 6));
    }

    @Test
    void compactionFailsIfASegmentIsMissing() throws IOException {
        for (String value : new String[] {"1", "2", "3", "4", "5"}) {
            append("a", value);
        }
        log.flush();
        log.close();
        Files.delete(log.view().segments()[1].path());
        log = reopened(1 << 20);
        assertThatThrownBy(() -> Compaction.clean(log, log.endOffset(), NOW)).isInstanceOf(DamagedLogException.class);
    }

    @Test
    void recordsAtOrAboveTheHighWatermarkAreNotCompacted() throws IOException {
        append("a", "1");
        append("a", "2");
        append("a", "3");
        append("a", "4");
        Compaction.clean(log, 2, NOW);
        assertThat(Compaction.records(log.view())).containsExactly("1 a=2", "2 a=3", "3 a=4");
    }

    @Test
    void compactedSegmentsAreMergedUpToTheSegmentSize() throws IOException {
        for (int i = 0; i < 20; i++) {
            append("k" + i % 3, "v" + i);
        }
        log.reconfigure(LogOptions.DEFAULT.withSegmentBytes(1 << 20));
        assertThat(log.view().segments()).hasSize(20);
        Compaction.clean(log, log.endOffset(), NOW);
        assertThat(log.view().segments()).hasSize(2);
        assertThat(Compaction.records(log.view())).containsExactly("16 k1=v16", "17 k2=v17", "18 k0=v18", "19 k1=v19");
        log.close();
        log = reopened(1 << 20);
        assertThat(Compaction.records(log.view())).containsExactly("16 k1=v16", "17 k2=v17", "18 k0=v18", "19 k1=v19");
        assertThat(LogFolder.files(folder.resolve("p"))).noneMatch(name -> name.endsWith(SegmentSwap.DELETED));
    }

    @Test
    void aTombstoneIsRemovedWhenItsRetentionHasPassedSinceItsFirstCompaction() throws IOException {
        append("a", "1");
        append("a", null);
        append("b", "1");
        append("c", "1");
        Compaction.clean(log, log.endOffset(), NOW);
        assertThat(Compaction.records(log.view())).containsExactly("1 a", "2 b=1", "3 c=1");
        assertThat(log.tombstonesBelow()).isZero();

        append("d", "1");
        Compaction.clean(log, log.endOffset(), NOW + 999);
        assertThat(Compaction.records(log.view())).contains("1 a");

        append("e", "1");
        Compaction.clean(log, log.endOffset(), NOW + 1_000);
        assertThat(Compaction.records(log.view())).containsExactly("2 b=1", "3 c=1", "4 d=1", "5 e=1");
        assertThat(log.tombstonesBelow()).isEqualTo(2);
    }

    @Test
    void aTombstoneDoesNotRemoveANewerRecordOfItsKey() throws IOException {
        append("a", "1");
        append("a", null);
        append("a", "2");
        append("b", "1");
        Compaction.clean(log, log.endOffset(), NOW);
        assertThat(Compaction.records(log.view())).containsExactly("2 a=2", "3 b=1");
    }

    @Test
    void theFirstBatchOfEachEpochStaysEvenIfItIsEmpty() throws IOException {
        Compaction.append(log, 1, NOW, "a", "1");
        Compaction.append(log, 1, NOW, "a", "2");
        Compaction.append(log, 4, NOW, "a", "3");
        Compaction.append(log, 4, NOW, "a", "4");
        Compaction.append(log, 6, NOW, "a", "5");
        Compaction.append(log, 6, NOW, "a", "6");
        log.reconfigure(LogOptions.DEFAULT);
        var before = log.view().epochStarts();
        Compaction.clean(log, log.endOffset(), NOW);
        assertThat(Compaction.records(log.view())).containsExactly("4 a=5", "5 a=6");
        assertThat(log.view().epochStarts()).isEqualTo(before);
        for (int epoch = 0; epoch < 8; epoch++) {
            assertThat(log.view().endOffsetFor(epoch).endOffset())
                    .as("end of epoch=" + epoch)
                    .isEqualTo(epoch == 0 ? 0 : epoch < 4 ? 2 : epoch < 6 ? 4 : epoch == 6 ? 6 : -1);
        }
        assertThat(Batches.headers(Compaction.batches(log.view()).get(0)).get(0).recordCount())
                .isZero();
    }

    @Test
    void aRecordWithoutAKeyIsRemoved() throws IOException {
        append(null, "1");
        append("a", "1");
        append("b", "1");
        log.reconfigure(LogOptions.DEFAULT);
        Compaction.clean(log, log.endOffset(), NOW);
        assertThat(Compaction.records(log.view())).containsExactly("1 a=1", "2 b=1");
    }

    private void appendTransaction(long producer, boolean commit, String... keysAndValues) throws IOException {
        for (int i = 0; i < keysAndValues.length; i += 2) {
            Compaction.append(
                    log,
                    Transactional.batch(
                            log.endOffset(),
                            1,
                            producer,
                            i / 2,
                            List.of(Compaction.record(NOW, keysAndValues[i], keysAndValues[i + 1]))));
        }
        Compaction.append(log, Transactional.marker(log.endOffset(), 1, producer, commit, NOW));
    }

    @Test
    void committedTransactionsAreCompactedAndAbortedOnesLoseTheirRecords() throws IOException {
        appendTransaction(7, true, "a", "1", "b", "1");
        appendTransaction(8, true, "a", "2");
        appendTransaction(9, false, "a", "3", "c", "1");
        append("d", "1");
        Compaction.clean(log, log.endOffset(), NOW);
        assertThat(Compaction.records(log.view())).containsExactly("1 b=1", "3 a=2", "8 d=1");
    }

    /** The group coordinator writes such batches for offsets that belong to a transaction. */
    @Test
    void batchesOfAProducerWithoutASequenceAreCompacted() throws IOException {
        Compaction.append(
                log,
                Transactional.batch(
                        0, 1, 7, -1, List.of(Compaction.record(NOW, "a", "1"), Compaction.record(NOW, "b", "1"))),
                Transactional.marker(2, 1, 7, true, NOW));
        append("a", "2");
        append("c", "1");
        Compaction.clean(log, log.endOffset(), NOW);
        assertThat(Compaction.records(log.view())).containsExactly("1 b=1", "3 a=2", "4 c=1");
        BatchHeader left =
                Batches.headers(Compaction.batches(log.view()).get(0)).get(0);
        assertThat(left.baseSequence()).isEqualTo(-1);
        assertThat(left.producerId()).isEqualTo(7);
    }

    @Test
    void aMarkerIsRemovedWhenItsTransactionHasGoneForSomeTime() throws IOException {
        append("first of its epoch", "1");
        appendTransaction(7, false, "a", "1");
        for (int i = 0; i < 6; i++) {
            appendTransaction(7, true, "b", "" + i);
        }
        cleanAfter("c", NOW);
        assertThat(offsetsOfMarkers())
                .as("the batches were still there")
                .containsExactly(2L, 4L, 6L, 8L, 10L, 12L, 14L);
        assertThat(log.view().abortedTransactions(0, 3)).containsExactly(new AbortedTransaction(7, 1, 2, 3));

        cleanAfter("d", NOW);
        assertThat(offsetsOfMarkers()).startsWith(2L, 4L, 6L);
        assertThat(log.view().abortedTransactions(0, 3)).isEmpty();
        cleanAfter("e", NOW + 999);
        assertThat(offsetsOfMarkers()).startsWith(2L, 4L, 6L);
        assertThat(log.tombstonesBelow()).isZero();

        cleanAfter("f", NOW + 1_000);
        assertThat(offsetsOfMarkers()).startsWith(6L);
        assertThat(log.tombstonesBelow()).isEqualTo(5);
    }

    /** Closes the active segment with another key, and compacts the log into few segments. */
    private void cleanAfter(String key, long nowMs) throws IOException {
        log.reconfigure(LogOptions.DEFAULT.withSegmentBytes(1));
        append(key, "1");
        log.reconfigure(LogOptions.DEFAULT);
        Compaction.clean(log, log.endOffset(), nowMs);
    }

    private List<Long> offsetsOfMarkers() throws IOException {
        List<Long> offsets = new ArrayList<>();
        log.view().forEachHeader(0, header -> !header.isEndMarker() || offsets.add(header.baseOffset()));
        return offsets;
    }

    @Test
    void anUnreadableBatchIsNotChanged() throws IOException {
        ByteBuffer unreadable =
                RecordBatches.build(BatchFields.at(0, 1), "gzip", List.of(Compaction.record(NOW, "a", "1")));
        for (int at = BatchHeader.SIZE; at < unreadable.limit(); at++) {
            unreadable.put(at, (byte) 3);
        }
        BatchHeader.stampLogAppendTime(unreadable, 0, NOW); // updates the CRC
        Compaction.append(log, unreadable.duplicate());
        append("a", "2");
        append("a", "3");
        Compaction.clean(log, log.endOffset(), NOW);
        assertThat(Compaction.batches(log.view()).get(0)).isEqualTo(unreadable);
    }

    @Test
    void aBatchWithOffsetsThatDoNotRiseIsNotChanged() throws IOException {
        ByteBuffer strange = RecordBatches.build(
                BatchFields.at(0, 1),
                List.of(
                        Compaction.record(NOW, "a", "1"),
                        Compaction.record(NOW, "b", "1"),
                        Compaction.record(NOW, "c", "1")));
        int recordBytes = (strange.limit() - BatchHeader.SIZE) / 3;
        int offsetDeltaOfLast = BatchHeader.SIZE + 2 * recordBytes + 3;
        strange.put(offsetDeltaOfLast, (byte) 2); // 1, as a varint
        BatchHeader.stampMaxTimestamp(strange, 0, NOW); // updates the CRC
        Compaction.append(log, strange.duplicate());
        append("a", "2");
        append("a", "3");
        Compaction.clean(log, log.endOffset(), NOW);
        assertThat(Compaction.batches(log.view()).get(0)).isEqualTo(strange);
    }

    @Test
    void compactionFailsWithoutChangesIfABatchDoesNotMatchItsCrc() throws IOException {
        append("a", "1");
        append("a", "2");
        append("a", "3");
        log.flush();
        Path first = log.view().segments()[0].path();
        byte[] bytes = Files.readAllBytes(first);
        bytes[bytes.length - 1] ^= 1;
        Files.write(first, bytes);
        assertThatThrownBy(() -> Compaction.clean(log, log.endOffset(), NOW)).isInstanceOf(DamagedLogException.class);
        assertThat(log.view().segments()).hasSize(3);
    }

    @Test
    void keysThatDoNotFitIntoTheMapAreCompactedByTheNextPass() throws IOException {
        int keys = new OffsetMap(64 * 1024).keysMax();
        for (int i = 0; i < keys + 10; i++) {
            Compaction.append(log, 1, NOW, "k" + i % (keys + 5), "v" + i);
        }
        LogCleaner.Result first =
                Compaction.clean(log, log.endOffset(), NOW, Compaction.ALWAYS, 64 * 1024, log::replace);
        assertThat(first.more()).isTrue();
        assertThat(first.keys()).isEqualTo(keys);
        assertThat(Compaction.records(log.view())).hasSize(keys + 10);
        LogCleaner.Result second =
                Compaction.clean(log, log.endOffset(), NOW, Compaction.ALWAYS, 64 * 1024, log::replace);
        assertThat(second.more()).isFalse();
        assertThat(Compaction.records(log.view())).hasSize(keys + 6);
    }

    @Test
    void searchesByTimeFindOnlyRemainingRecords() throws IOException {
        Compaction.append(log, 1, 100, "a", "1");
        Compaction.append(log, 2, 900, "a", "2");
        Compaction.append(log, 2, 200, "a", "3", "b", "1");
        Compaction.append(log, 2, 300, "c", "1");
        log.reconfigure(LogOptions.DEFAULT);
        Compaction.clean(log, log.endOffset(), NOW);
        assertThat(Compaction.records(log.view())).containsExactly("2 a=3", "3 b=1", "4 c=1");
        assertThat(log.view().offsetForTimestamp(50, 5)).isEqualTo(Optional.of(new OffsetAtTime(2, 200)));
        assertThat(log.view().offsetForTimestamp(250, 5)).isEqualTo(Optional.of(new OffsetAtTime(4, 300)));
        assertThat(log.view().offsetForTimestamp(800, 5)).isEmpty();
        assertThat(log.view().offsetOfMaxTimestamp(5)).isEqualTo(Optional.of(new OffsetAtTime(4, 300)));
    }

    @Test
    void aReadThatBeganBeforeTheCompactionContinuesInTheOldSegments() throws IOException {
        append("a", "1");
        append("a", "2");
        append("b", "1");
        LogView before = log.view();
        List<String> records = Compaction.records(before);
        Compaction.clean(log, log.endOffset(), NOW);
        log.releaseFiles(); // closes the old files, so that the read opens them again
        assertThat(Compaction.records(before)).isEqualTo(records).hasSize(3);
        assertThat(before.offsetForTimestamp(0, 3)).isEqualTo(Optional.of(new OffsetAtTime(0, NOW)));

        log.prepareRetention(NOW, 3);
        log.prepareRetention(NOW + CleanerState.DELETE_DELAY.toMillis() - 1, 3);
        assertThat(Compaction.records(before)).hasSize(3);
        log.prepareRetention(NOW + CleanerState.DELETE_DELAY.toMillis(), 3);
        assertThat(LogFolder.files(folder.resolve("p"))).noneMatch(name -> name.endsWith(SegmentSwap.DELETED));
        assertThat(Compaction.records(log.view())).containsExactly("1 a=2", "2 b=1");
    }

    @Test
    void aPassStopsAndLeavesNoFilesIfTheLogIsReset() throws IOException {
        append("a", "1");
        append("a", "2");
        append("b", "1");
        LogCleaner.Task task = new LogCleaner.Task(
                log,
                3,
                Compaction.ALWAYS,
                Producers.limits(10, Compaction.PRODUCER_AGE),
                () -> Instant.ofEpochMilli(NOW));
        CleaningPass pass = log.cleaner().begin().orElseThrow();
        long[] moved = {0};
        Cleaning cleaning = new Cleaning(
                task,
                pass,
                bytes -> {
                    if (moved[0]++ == 3) {
                        log.reset(new LogOrigin(new Position(1, 50), List.of()));
                    }
                },
                log::replace);
        assertThatThrownBy(() -> cleaning.run(NOW, 1 << 20, false)).isInstanceOf(IOException.class);
        assertThat(LogFolder.files(folder.resolve("p"))).containsExactly(StartFile.NAME);
        assertThat(log.gapsBelow()).isZero();
        assertThat(log.position()).isEqualTo(new Position(1, 50));
    }

    @Test
    void aReplacementIsRefusedIfOneOfItsSegmentsWasDeleted() throws IOException {
        append("a", "1");
        append("a", "2");
        append("b", "1");
        Cleaning.Swap late = replacement -> {
            log.advanceStart(1);
            return log.replace(replacement);
        };
        log.reconfigure(LogOptions.DEFAULT);
        assertThatThrownBy(() -> Compaction.clean(log, 3, NOW, Compaction.ALWAYS, 1 << 20, late))
                .isInstanceOf(CleaningEndedException.class);
        assertThat(Compaction.records(log.view())).containsExactly("1 a=2", "2 b=1");
        assertThat(LogFolder.files(folder.resolve("p"))).noneMatch(name -> name.endsWith(SegmentSwap.CLEANED));
    }

    @Test
    void theCleanerUsesItsOwnThreadsAndReturnsAResult() throws Exception {
        append("a", "1");
        append("a", "2");
        append("b", "1");
        Set<String> threads = ConcurrentHashMap.newKeySet();
        try (LogCleaner cleaner = new LogCleaner(CleanerSettings.DEFAULT)) {
            LogCleaner.Result result = cleaner.clean(
                            new LogCleaner.Task(
                                    log,
                                    3,
                                    Compaction.ALWAYS,
                                    Producers.limits(10, Compaction.PRODUCER_AGE),
                                    () -> Instant.ofEpochMilli(NOW)),
                            replacement -> {
                                threads.add(Thread.currentThread().getName());
                                try {
                                    return CompletableFuture.completedFuture(log.replace(replacement));
                                } catch (IOException e) {
                                    return CompletableFuture.failedFuture(e);
                                }
                            })
                    .toCompletableFuture()
                    .get(20, TimeUnit.SECONDS);
            assertThat(result.bytesAfter()).isLessThan(result.bytesBefore());
            assertThat(threads)
                    .allMatch(name -> name.startsWith("barnabas-cleaner-"))
                    .isNotEmpty();
        }
    }

    @Test
    void aSecondThreadCompactsAnotherLogMeanwhile() throws Exception {
        append("a", "1");
        append("a", "2");
        append("b", "1");
        CountDownLatch begun = new CountDownLatch(1);
        CompletableFuture<Boolean> held = new CompletableFuture<>();
        LogCleaner.Task task = new LogCleaner.Task(
                log,
                3,
                Compaction.ALWAYS,
                Producers.limits(10, Compaction.PRODUCER_AGE),
                () -> Instant.ofEpochMilli(NOW));
        try (LogCleaner cleaner = new LogCleaner(CleanerSettings.DEFAULT)) {
            CompletionStage<LogCleaner.Result> first = cleaner.clean(task, replacement -> {
                begun.countDown();
                return held;
            });
            assertThat(begun.await(20, TimeUnit.SECONDS)).isTrue();
            // One pass a log: a second thread finds nothing to do, and says so.
            CompletableFuture<LogCleaner.Result> second =
                    cleaner.clean(task, replacement -> held).toCompletableFuture();
            assertThat(second).isNotDone();

            cleaner.reconfigure(new CleanerSettings(2, 1 << 20, 1 << 20));

            assertThat(second).succeedsWithin(Duration.ofSeconds(20)).isEqualTo(LogCleaner.Result.NOTHING);
            assertThat(first.toCompletableFuture()).isNotDone();
            cleaner.reconfigure(CleanerSettings.DEFAULT);
            held.complete(false);
            assertThat(first.toCompletableFuture()).succeedsWithin(Duration.ofSeconds(20));
        }
    }

    @Test
    void theCleanerReportsAnErrorThatIsThrown() throws Exception {
        append("a", "1");
        append("a", "2");
        append("b", "1");
        try (LogCleaner cleaner = new LogCleaner(CleanerSettings.DEFAULT)) {
            CompletableFuture<LogCleaner.Result> answer = cleaner.clean(
                            new LogCleaner.Task(
                                    log,
                                    3,
                                    Compaction.ALWAYS,
                                    Producers.limits(10, Compaction.PRODUCER_AGE),
                                    () -> Instant.ofEpochMilli(NOW)),
                            replacement -> {
                                throw new UnsatisfiedLinkError("libzstd");
                            })
                    .toCompletableFuture();
            assertThat(answer)
                    .failsWithin(Duration.ofSeconds(20))
                    .withThrowableThat()
                    .withCauseInstanceOf(UnsatisfiedLinkError.class);
        }
    }

    @Test
    void offsetsMayBeMissingOnlyBelowTheAllowedOffset() throws IOException {
        append("a", "1");
        ByteBuffer ahead = RecordBatches.build(BatchFields.at(5, 1), List.of(Compaction.record(NOW, "b", "1")));
        assertThatThrownBy(() -> log.append(new ByteBuffer[] {ahead.duplicate()}, 1))
                .isInstanceOf(IllegalArgumentException.class);
        log.allowGapsBelow(4);
        assertThatThrownBy(() -> log.append(new ByteBuffer[] {ahead.duplicate()}, 1))
                .isInstanceOf(IllegalArgumentException.class);
        log.allowGapsBelow(5);
        log.append(new ByteBuffer[] {ahead.duplicate()}, 1);
        assertThat(log.endOffset()).isEqualTo(6);
    }

    @Test
    void recoveryAcceptsGapsOnlyWhereTheyAreAllowed() throws IOException {
        append("a", "1");
        log.allowGapsBelow(5);
        log.append(
                new ByteBuffer[] {
                    RecordBatches.build(BatchFields.at(5, 1), List.of(Compaction.record(NOW, "b", "1"))),
                    RecordBatches.build(BatchFields.at(6, 1), List.of(Compaction.record(NOW, "c", "1")))
                },
                1);
        log.close();
        log = Logs.open(folder.resolve("p"), LogOptions.DEFAULT, 0);
        assertThat(Compaction.records(log.view())).containsExactly("0 a=1", "5 b=1", "6 c=1");
        log.close();
        Files.delete(folder.resolve("p").resolve(CleanerCheckpointFile.NAME));
        assertThatThrownBy(() -> Logs.open(folder.resolve("p"), LogOptions.DEFAULT, 0))
                .isInstanceOf(DamagedLogException.class);
    }
}
