package barnabas.log;

import barnabas.log.ExpectedLog.Batch;
import barnabas.log.file.DiskFullException;
import barnabas.log.file.DurableFiles;
import barnabas.log.file.LogFolder;
import barnabas.model.Position;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * A log of the {@link FlushLogSimulation}. Each method does what a replica would, and tells the {@link ExpectedLog}.
 */
final class SimulatedLog {
    private static final int EPOCH = 1;

    private final PageCacheDisk disk;
    private final Path folder;
    private final Random random;

    private ExpectedLog expected;
    private SteppedFlushLog process;
    /** Null while it is closed. */
    private PartitionLog log;
    /** The flushed offset in {@code state.log}, which lags behind. */
    private long recorded;
    /** No truncation goes below this offset. */
    private long committed;

    /**
     * Deleted before the log was opened, without a flush of the folder. Rule B6 allows that for a token file whose
     * entries are gone, and invariant 2 watches over those.
     */
    private Set<String> deletedEarlier = Set.of();

    private boolean deleting;
    private int cuts;
    private int unanswered;
    /** An answer runs in a future, which would swallow an exception. */
    private Throwable wrongAnswer;

    SimulatedLog(PageCacheDisk disk, int partition, Random random) {
        this.disk = disk;
        this.folder = SteppedFlushLog.folder(disk.root(), partition);
        this.random = random;
        this.expected = new ExpectedLog(folder);
    }

    ExpectedLog expected() {
        return expected;
    }

    boolean isOpen() {
        return log != null;
    }

    boolean isHealthy() {
        return log != null && !log.hasFailed();
    }

    int unanswered() {
        return unanswered;
    }

    /** The former process has ended without closing anything. */
    void belongTo(SteppedFlushLog next) throws IOException {
        process = next;
        log = null;
        unanswered = 0;
        if (!DurableFiles.exists(folder.resolve(FailedLogs.MARK))) {
            // Nothing tells the next process of a failed flush, so rule L7 cannot save pages that only seem flushed.
            disk.dropFailedPages(folder);
        }
    }

    void open() throws IOException {
        if (deleting) {
            delete();
        }
        if (random.nextBoolean()) {
            disk.dropFailedPages(folder);
        }
        expected.keepPrefixOfUnsafeEnd(disk);
        PartitionLog opened = process.open(folder, recorded);
        expected.opened(opened.view());
        log = opened;
        deletedEarlier = new HashSet<>(disk.possibleNames(folder));
        LogFolder.names(folder).forEach(deletedEarlier::remove);
        committed = Math.max(committed, log.startOffset());
    }

    /** Takes note of how far the log calls itself safe. */
    void observe() {
        if (wrongAnswer != null) {
            throw new AssertionError(wrongAnswer.getMessage(), wrongAnswer);
        }
        if (isHealthy()) {
            expected.safeUpTo(log.safeOffset());
        }
    }

    /** Invariant 4: each read returns the bytes that were appended, wherever it begins and ends. */
    void read() throws IOException {
        LogView view = log.view();
        for (Batch batch : expected.between(Math.max(view.startOffset(), view.endOffset() - 4), view.endOffset())) {
            int from = random.nextBoolean() ? 0 : random.nextInt(batch.bytes().length);
            int to = batch.bytes().length - (random.nextBoolean() ? 0 : random.nextInt(batch.bytes().length - from));
            ByteBuffer found = ByteBuffer.allocate(to - from);
            view.segments()[view.segmentOf(batch.offset())].read(found, batch.position() + from);
            expected.require(
                    found.equals(ByteBuffer.wrap(batch.bytes(), from, to - from)),
                    "returns other bytes for offset=" + batch.offset() + " (invariant 4)");
        }
    }

    /** Whether an append of this size would touch no file. */
    boolean wouldCache(int bytes) {
        return !log.beginsFile(bytes) && log.flushes().cached().accepts(bytes);
    }

    /** Rule V3: other programs see the files of a quiet log whole. */
    void requireWholeFiles() throws IOException {
        LogView view = log.view();
        int bytes = view.active().bytes();
        expected.require(bytes == 0 || Files.size(view.activeSegment().path()) == bytes, "is quiet, but not written");
    }

    /** Opens the log, and returns whether it lacks safe batches. */
    boolean opensShorter() throws IOException {
        return process.open(folder, recorded).endOffset() < expected.safe();
    }

    void append(int valueBytes) throws IOException {
        long offset = log.endOffset();
        ByteBuffer batch = Batches.batch(offset, EPOCH, 1, valueBytes, random.nextInt(1_000_000));
        byte[] bytes = new byte[batch.remaining()];
        batch.duplicate().get(bytes);
        expected.appending(offset, bytes);
        try {
            log.append(new ByteBuffer[] {batch}, offset);
        } catch (DiskFullException full) {
            expected.truncated(offset);
            throw full;
        }
        expected.appended(log.view());
    }

    void secure() {
        PartitionLog asked = log;
        long upTo = log.endOffset();
        int cutsBefore = cuts;
        unanswered++;
        process.secure(log)
                .handle((offset, failure) -> {
                    unanswered--;
                    if (failure != null) {
                        expected.require(asked.hasFailed(), "is healthy, but got the answer " + failure);
                    } else if (asked.equals(log)) {
                        expected.require(offset >= upTo || cuts != cutsBefore, "got too low an answer=" + offset);
                        expected.safeUpTo(offset);
                    }
                    return null;
                })
                .exceptionally(wrong -> wrongAnswer = wrong);
    }

    /** As a checkpoint does. */
    void flush() throws IOException {
        log.flush();
        recorded = log.flushedOffset();
    }

    void roll() throws IOException {
        log.rollIfOld(Long.MAX_VALUE / 2);
    }

    void truncate() throws IOException {
        long to = Math.max(committed, log.endOffset() - 1 - random.nextInt(6));
        cuts++;
        recorded = Math.min(recorded, to);
        expected.truncating(to);
        log.truncateTo(to);
        expected.truncated(to);
    }

    void reset() throws IOException {
        long to = log.endOffset() + 1 + random.nextInt(3);
        cuts++;
        recorded = 0;
        expected.movingStart(to);
        log.reset(new LogOrigin(new Position(EPOCH, to), List.of()));
        expected.deletedBelow(to);
        committed = to;
    }

    /** By retention or by DeleteRecords. */
    void deleteOldest() throws IOException {
        long safe = log.safeOffset();
        log.reconfigure(SteppedFlushLog.OPTIONS.withRetention(random.nextInt(4_000), -1));
        long to = random.nextBoolean()
                ? log.prepareSizeRetention(safe)
                : Math.max(log.startOffset(), safe - random.nextInt(4));
        log.reconfigure(SteppedFlushLog.OPTIONS);
        committed = Math.max(committed, to);
        expected.movingStart(to);
        log.advanceStart(to);
        expected.deletedBelow(log.view().segments()[0].baseOffset());
    }

    /** Replaces the last one or two closed segments by one with some of their batches. */
    void compact() throws IOException {
        LogView view = log.view();
        int next = view.segmentOf(log.safeOffset());
        int first = Math.max(view.segmentOf(log.startOffset()), next - 1 - random.nextInt(2));
        if (first >= next) {
            return;
        }
        List<Segment> old = Arrays.asList(view.segments()).subList(first, next);
        long base = old.get(0).baseOffset();
        long end = view.segments()[next].baseOffset();
        List<Batch> kept = new ArrayList<>();
        List<Long> removed = new ArrayList<>();
        for (Batch batch : expected.between(base, end)) {
            if (batch.offset() == end - 1 || random.nextBoolean()) {
                kept.add(batch);
            } else {
                removed.add(batch.offset());
            }
        }
        committed = Math.max(committed, end);
        // Otherwise a failed compaction could leave batches that count as unsafe, and seem torn at their old place.
        expected.safeUpTo(end);
        CleaningPass pass = log.cleaner().begin().orElseThrow();
        try {
            CleanedWriter writer = new CleanedWriter(pass, log, base);
            for (Batch batch : kept) {
                writer.append(ByteBuffer.wrap(batch.bytes()), null);
            }
            Replacement replacement = new Replacement(pass, old, writer.finish(0));
            log.cleaner().raiseBounds(end, 0);
            expected.compacting(end, removed);
            expected.require(log.replace(replacement), "refuses a compaction");
            expected.compacted(base, kept);
        } finally {
            log.cleaner().end(pass);
        }
    }

    /** Two rounds of retention without an append between them. */
    void rest() throws IOException {
        log.prepareRetention(0, log.safeOffset());
        log.prepareRetention(0, log.safeOffset());
        requireNoTokenFile("rests");
    }

    void close() {
        PartitionLog closing = log;
        log = null;
        closing.close();
    }

    void requireNoTokenFile(String although) {
        expected.require(
                disk.possibleNames(folder).stream()
                        .noneMatch(name -> name.startsWith("shared-") && !deletedEarlier.contains(name)),
                "has a token file although it " + although);
    }

    /** Deletes the closed log as {@code DataDirectory.delete} does. The next opening creates another in its folder. */
    void delete() throws IOException {
        deleting = true;
        expected = new ExpectedLog(folder);
        recorded = 0;
        committed = 0;
        Path doomed = folder.resolveSibling(folder.getFileName() + ".deleted");
        if (DurableFiles.exists(folder)) {
            DurableFiles.deleteTree(doomed);
            DurableFiles.rename(folder, doomed);
        }
        DurableFiles.syncFolder(folder.getParent());
        DurableFiles.deleteTree(doomed);
        process.files.deleted(folder);
        deleting = false;
    }

    boolean isBeingDeleted() {
        return deleting;
    }
}
