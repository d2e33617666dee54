package barnabas.log;

import barnabas.log.file.DamageFile;
import barnabas.log.file.DurableFiles;
import barnabas.log.file.SpareSpace;
import barnabas.log.flush.FlushLog;
import barnabas.log.flush.TokenFile;
import barnabas.log.producer.Checkpoint;
import barnabas.model.Position;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches.EndMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A partition's log: a folder with a sequence of segments, which contain only record batches, byte for byte as they
 * were appended.
 *
 * <p>Only one thread at a time may append, truncate and apply retention. {@link #flush} may run on another thread
 * meanwhile, and any number of threads may read through {@link #view}, without locks. All of this blocks on the disk,
 * appends only on the page cache. An empty or idle log has no open files and no index rows in memory. The first append
 * creates the folder and its first file.
 *
 * <p>After a failed write or flush, the log rejects all changes until it is opened again (rule L7). Reads continue.
 *
 * <p>This class opens and closes the log, and is its interface. {@link SegmentAppender} appends, {@link LogEditor}
 * removes batches, {@link Retention} chooses what is due, and {@link LogFlushes} flushes.
 */
public final class PartitionLog implements AutoCloseable {
    private final LogSegments segments;
    /** Also the flush lock. */
    private final LogFlushes flushes;

    private final CleanerState cleaner;
    private final TransactionIndex transactions;
    private final SegmentAppender appender;
    private final LogEditor editor;
    private final Retention retention;
    private boolean closed;

    private PartitionLog(
            Path directory,
            LogOptions options,
            SegmentFiles files,
            InstantSource clock,
            @Nullable FlushLog flushLog,
            LogRecovery.Recovered recovered) {
        this.cleaner = new CleanerState(directory, recovered.cleaner());
        LogChanges changes = new LogChanges(cleaner, recovered.end());
        this.segments = new LogSegments(directory, options, files, changes, recovered);
        this.flushes = new LogFlushes(directory, segments::view, files.failedLogs(), changes, flushLog, recovered);
        this.transactions = new TransactionIndex(directory);
        this.appender = new SegmentAppender(segments, flushes, transactions, clock);
        this.editor = new LogEditor(segments, flushes, appender, cleaner, transactions);
        this.retention = new Retention(segments, flushes, appender, cleaner);
    }

    /** Opens a log that always flushes its own files. */
    public static PartitionLog open(
            Path directory, LogOptions options, LogStart recorded, SegmentFiles files, InstantSource clock)
            throws IOException {
        return open(directory, options, recorded, files, clock, null);
    }

    /**
     * Opens a log. If the folder is empty or missing, the log begins at {@code recorded.startOffset()}. Only what lies
     * above {@code recorded.flushedOffset()} is read, unless a move of the start was interrupted. A tail that a crash
     * has torn is cut off, and the rest is flushed (rules L5, L8). If the log has failed before, everything above its
     * flushed offset is written again first (rule L7).
     *
     * @param files shared by all logs of the broker
     * @param flushLog that of the data directory. Its entries are written back first (rule B6)
     * @throws DamagedLogException if flushed bytes are missing or have changed (rule L8)
     */
    public static PartitionLog open(
            Path directory,
            LogOptions options,
            LogStart recorded,
            SegmentFiles files,
            InstantSource clock,
            @Nullable FlushLog flushLog)
            throws IOException {
        if (flushLog != null) {
            flushLog.beforeOpening(directory, ReplayedLog.factory());
        }
        if (DamageFile.applyIfPresent(directory)) {
            files.failedLogs().remove(directory); // the flushed offset of the old files does not apply any more
        }
        if (!TokenFile.in(directory).isEmpty()) {
            throw new IOException("log=" + directory + " has a token file, so its last records may be only in the flush"
                    + " log: restart the broker to replay it");
        }
        OptionalLong failedAt = files.failedLogs().flushedOffset(directory);
        LogStart known = recorded.flushedTo(failedAt.orElse(0));
        PartitionLog log = new PartitionLog(
                directory,
                options,
                files,
                clock,
                flushLog,
                new LogRecovery(directory, files, options, known).recover());
        try {
            log.flushRecovered(failedAt.isPresent());
            return log;
        } catch (IOException | RuntimeException e) {
            log.close();
            throw e;
        }
    }

    private void flushRecovered(boolean failedBefore) throws IOException {
        if (failedBefore) {
            // The failure may have been in the creation of the folder.
            DurableFiles.createFolders(directory());
            TailRewrite.rewrite(view(), flushedOffset());
            flushes.folderChanged();
        }
        flush();
        if (failedBefore) {
            files().failedLogs().remove(directory());
        }
        releaseFiles();
    }

    /** The first offset that can be read. Thread-safe. */
    public long startOffset() {
        return view().startOffset();
    }

    /** The offset that the next record gets. Thread-safe. */
    public long endOffset() {
        return view().endOffset();
    }

    /** Everything below this offset is on disk, in its segment. Thread-safe. */
    public long flushedOffset() {
        return flushes.flushedOffset();
    }

    /** Everything below this offset is on disk, in its segment or in the flush log (rule B1). Thread-safe. */
    public long safeOffset() {
        return flushes.safeOffset();
    }

    /** What was appended since the last flush began. Thread-safe. */
    public long bytesSinceFlush() {
        return flushes.bytesSinceFlush();
    }

    /** Epoch of the last batch and end offset (rule L1). Thread-safe. */
    public Position position() {
        return view().position();
    }

    /** Where the log begins. Blocks on the disk. Thread-safe. */
    public LogOrigin origin() throws IOException {
        LogView now = view();
        Position start = new Position(LogCut.epochBelow(now, now.startOffset(), directory()), now.startOffset());
        LogOrigin recorded = recordedOrigin();
        return new LogOrigin(start, recorded.voters(), recorded.explicitLogStart());
    }

    private LogOrigin recordedOrigin() throws IOException {
        return DurableFiles.exists(directory().resolve(StartFile.NAME))
                ? StartFile.read(directory())
                : new LogOrigin(Position.START, List.of());
    }

    /** The current state of the log, for reading. Thread-safe. */
    public LogView view() {
        return segments.view();
    }

    /** Size of all batches. Thread-safe. */
    public long sizeBytes() {
        return view().sizeBytes();
    }

    /** Changes the options. They apply from the next append or retention on. */
    public void reconfigure(LogOptions newOptions) {
        segments.reconfigure(newOptions);
    }

    /**
     * Appends batches that have their offsets and epochs already, with one gathering write or into the write cache.
     * Begins a new segment first if that is due. Views that are taken afterwards contain the batches, but these are not
     * flushed yet.
     *
     * @param batches each buffer has one or more whole batches from its position to its limit. Afterwards its position
     *     is at the limit. After an exception the position is undefined
     * @param expectedEndOffset where the caller expects the log to end (rule L6)
     * @throws UnexpectedEndException if the log ends elsewhere
     * @throws IllegalArgumentException if offsets are not contiguous (but see {@link #allowGapsBelow}), if epochs go
     *     back, or if a buffer has anything but whole batches
     * @throws DiskFullException if there is no space. Nothing was appended, and a later append may succeed
     * @throws LogFailedException if a write failed for another reason, now or before
     */
    public Appended append(ByteBuffer[] batches, long expectedEndOffset) throws IOException {
        return appender.append(batches, expectedEndOffset);
    }

    /**
     * Whether an append of this size begins a file, and so waits for the disk. Only the thread that appends may call
     * this.
     */
    public boolean beginsFile(long appended) {
        return appender.beginsFile(appended);
    }

    /**
     * Whether later appends may stay in the write cache, which is the default. A crash of the process takes those that
     * are not safe yet (rule V7). Thread-safe.
     */
    public void allowWriteCache(boolean allowed) {
        flushes.cached().allow(allowed);
    }

    /** Whether the write cache has bytes of this log. Thread-safe. */
    public boolean hasCachedBytes() {
        return !flushes.cached().isEmpty();
    }

    /** Whether an append of this size may have to wait for a flush, or for cached bytes to be written. Thread-safe. */
    public boolean appendMayWait(long appended) {
        return !flushes.cached().accepts(appended) && (flushes.isFlushing() || hasCachedBytes());
    }

    /**
     * Whether an append without control batches, which begins no file, stays in memory. It still writes its segment if other logs
     * fill the write cache at this very moment. For the thread that appends.
     */
    public boolean cachesAppend(long appended, int batches, long endOffset) {
        Segment active = view().activeSegment();
        return flushes.cached().accepts(appended)
                && !SegmentAppender.isFar(endOffset, active)
                && !active.activeIndex().maySpill(batches);
    }

    /** Completes if the write cache cannot be written out, which can happen while nobody calls this log (rule V6). */
    public CompletionStage<IOException> writeOutFailure() {
        return flushes.cached().failure();
    }

    /**
     * Whether the log rejects all changes until it is opened again, because a write or flush has failed or the log was
     * closed. Thread-safe.
     */
    public boolean hasFailed() {
        return flushes.hasFailed();
    }

    /**
     * Flushes everything that was appended before the call. Any thread may call this, also during an append. Concurrent
     * calls wait for each other.
     *
     * @throws LogFailedException if a flush failed, now or before. It is then unknown what is on disk, and nothing is
     *     repeated (rule L7)
     */
    public void flush() throws IOException {
        flushes.flush();
    }

    /**
     * Begins to look for aborted transactions. The caller passes all batches above the checkpoint to {@link #replay}
     * BEFORE the next append, and before anybody calls {@link LogView#abortedTransactions}. After a truncation or a
     * reset, this has to be repeated.
     */
    public void restoreTransactions(Checkpoint checkpoint) throws IOException {
        synchronized (flushes) {
            transactions.restore(view(), checkpoint);
        }
    }

    /**
     * Adds a batch that was in the log already.
     *
     * @param marker the end of a transaction that the batch contains; null for all other batches
     */
    public void replay(BatchHeader header, @Nullable EndMarker marker) {
        transactions.add(view(), header, marker);
    }

    /**
     * Writes the aborted transactions below an offset to their files. Call this BEFORE a checkpoint with this end
     * offset is stored, because recovery does not look for them below it (rule X30).
     */
    public void flushTransactions(long endOffset) throws IOException {
        synchronized (flushes) {
            flushes.requireUsable();
            transactions.write(view(), endOffset);
        }
    }

    /**
     * Truncates the log, so that it ends before the first batch that ends above {@code offset}. Record the lower
     * flushed offset BEFORE, with {@code ReplicaRecord.truncated}, or a crash right after the truncation would look
     * like damage. Nothing may be appended meanwhile (rule L6).
     */
    public void truncateTo(long offset) throws IOException {
        editor.truncateTo(offset);
    }

    /**
     * Raises the log's start (DeleteRecords, metadata snapshots), and deletes whole segments below it. Returns when the
     * new start is on disk. A lower start than the current one changes nothing.
     */
    public void advanceStart(long newStart) throws IOException {
        LogView now = view();
        if (newStart > now.startOffset() || (newStart == now.startOffset() && reachesBelowStart())) {
            Position start = new Position(now.epochBelow(Math.min(newStart, now.endOffset())), newStart);
            advanceStart(new LogOrigin(start, recordedOrigin().voters()), () -> {});
        } else {
            flushes.requireUsable();
        }
    }

    /**
     * Like {@link #advanceStart(long)}.
     *
     * @param origin comes from consensus, which knows the epoch also if the batch before the start is damaged (rule U6)
     * @param beforeDeletion runs if segments are to be deleted, when the new start is on disk and the view still has
     *     them
     */
    void advanceStart(LogOrigin origin, SpareSpace.Step beforeDeletion) throws IOException {
        editor.advanceStart(origin, beforeDeletion);
    }

    /**
     * Whether there are segments below the log's start. If so, a call of {@link #advanceStart} was interrupted and has
     * to be repeated. Thread-safe.
     */
    public boolean reachesBelowStart() {
        LogView now = view();
        return now.segments().length > 1 && now.endOf(0) <= now.startOffset();
    }

    /**
     * Closes the active segment if it is older than the segment age, so that compaction and retention can take it.
     * Nothing may be appended meanwhile.
     */
    public void rollIfOld(long nowMs) throws IOException {
        appender.rollIfOld(nowMs);
    }

    /**
     * Returns where the log should start by the age and size of its segments, at most at the high watermark. Closes the
     * active segment first if it is older than the segment age, or if it is to be deleted too. Also deletes segments
     * that compaction replaced a while ago, and closes the files of a log that was not appended to since the last call.
     * Call this from time to time, when readers already see the newest view.
     */
    public long prepareRetention(long nowMs, long highWatermark) throws IOException {
        return retention.prepare(nowMs, highWatermark);
    }

    /** The same, but only by size, while the time is unknown. */
    public long prepareSizeRetention(long highWatermark) throws IOException {
        return retention.prepareBySize(highWatermark);
    }

    /** The part of the last result of {@link #prepareRetention} that the size alone asks for. */
    public long startDueBySize(long highWatermark) throws IOException {
        return retention.dueBySize(highWatermark);
    }

    /**
     * Returns where a tiered log should start on this disk, and closes the active segment if it is due too (rule U8).
     * Negative limits do not apply. Call this after {@link #prepareRetention}.
     */
    public long prepareLocalRetention(long bytes, long ageMs, long nowMs, long highWatermark) throws IOException {
        return retention.prepareLocal(bytes, ageMs, nowMs, highWatermark);
    }

    /** Offsets may be missing before a batch that begins at or below this offset (rule M7). Thread-safe. */
    public long gapsBelow() {
        return cleaner.checkpoint().gapsBelow();
    }

    /**
     * Tombstones below this offset may be gone, so a follower whose log ends below it cannot continue from there (rule
     * M7). Thread-safe.
     */
    public long tombstonesBelow() {
        return cleaner.checkpoint().tombstonesBelow();
    }

    /**
     * From now on, appends may leave out offsets before a batch that begins at or below this offset. A follower calls
     * this if the leader's log was compacted, and may have lost tombstones (rule M7). Returns when this is on disk.
     */
    public void allowGapsBelow(long offset) throws IOException {
        flushes.requireUsable();
        cleaner.raiseBounds(offset, offset);
    }

    LogOptions options() {
        return segments.options();
    }

    SegmentFiles files() {
        return segments.files();
    }

    Path directory() {
        return segments.directory();
    }

    LogFlushes flushes() {
        return flushes;
    }

    CleanerState cleaner() {
        return cleaner;
    }

    /**
     * Replaces segments by the cleaned segment that was made from them. Returns when this is on disk. Readers that have
     * begun continue in the old files, which {@link #prepareRetention} deletes later. Nothing may be appended
     * meanwhile.
     *
     * @return false if the log has changed since, and nothing was done
     */
    public boolean replace(Replacement replacement) throws IOException {
        return editor.replace(replacement);
    }

    /**
     * Resets the log: it discards everything and continues behind a position (rule M6). The leader has deleted the
     * discarded part too. Returns when this is on disk. If it is interrupted, the next opening completes it. Nothing
     * may be appended meanwhile (rule L6).
     */
    public void reset(LogOrigin origin) throws IOException {
        editor.reset(origin);
    }

    /** Writes the index rows in memory to their files, and closes all files until they are needed again. */
    public void releaseFiles() {
        segments.releaseFiles();
    }

    /**
     * Closes the files, also of a log that has failed. Flushes only to leave the flush log. The log must not be used
     * afterwards.
     */
    @Override
    public void close() {
        cleaner.cancel();
        synchronized (flushes) {
            if (!closed) { // the folder may belong to another log by the time of a second call
                closed = true;
                flushes.leaveToClose();
            }
            if (flushes.hasFailed()) {
                view().closeFiles(); // the index rows in memory may name batches that are not on disk
            } else {
                releaseFiles();
                flushes.markClosed();
            }
            cleaner.closeReplaced();
        }
    }
}
