package barnabas.log;

import barnabas.log.ReplicaRecord.Vote;
import barnabas.model.Position;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches.EndMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
 */
public final class PartitionLog implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionLog.class);

    private final Path directory;
    private final SegmentFiles files;
    private final InstantSource clock;
    private final LogChanges changes;
    /** Also the flush lock. */
    private final LogFlushes flushes;

    private LogOptions options;
    private volatile LogView view;
    /** When the active segment was begun. -1 if another process began it and {@link #rollIfOld} has not looked yet. */
    private long activeSinceMs = -1;

    private long endAtLastRetention = -1;
    private final AppendBatches appending = new AppendBatches();
    private final CleanerState cleaner;
    private final TransactionIndex transactions;
    private boolean closed;

    private PartitionLog(
            Path directory,
            LogOptions options,
            SegmentFiles files,
            InstantSource clock,
            @Nullable FlushLog flushLog,
            LogRecovery.Recovered recovered) {
        this.directory = directory;
        this.options = options;
        this.files = files;
        this.clock = clock;
        this.cleaner = new CleanerState(directory, recovered.cleaner());
        this.changes = new LogChanges(cleaner, recovered.end());
        this.flushes = new LogFlushes(directory, this::view, files.failedLogs(), changes, flushLog, recovered);
        this.transactions = new TransactionIndex(directory);
        Segment[] segments = recovered.segments().toArray(Segment[]::new);
        long sealedBytes = 0;
        for (int i = 0; i < segments.length - 1; i++) {
            sealedBytes += segments[i].size();
        }
        this.view = new LogView(
                segments, recovered.startOffset(), recovered.end(), recovered.active(), sealedBytes, changes);
    }

    /** Opens a log that does not share its open files with others. */
    public static PartitionLog open(Path directory, LogOptions options, long flushedOffset) throws IOException {
        return open(
                directory,
                options,
                new LogStart(0, flushedOffset),
                new SegmentFiles(SegmentFiles.OPEN_MAX),
                InstantSource.system());
    }

    /** Opens a log that always flushes its own files. */
    public static PartitionLog open(
            Path directory, LogOptions options, LogStart recorded, SegmentFiles files, InstantSource clock)
            throws IOException {
        return open(directory, options, recorded, files, clock, null);
    }

    /**
     * Opens a log. If the folder is empty or missing, the log begins at {@code recorded.startOffset()}. Only what lies
     * above {@code recorded.flushedOffset()} is read. A tail that a crash has torn is cut off, and the rest is flushed
     * (rules L5, L8). If the log has failed before, everything above its flushed offset is written again first (rule
     * L7).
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
            flushLog.beforeOpening(directory);
        }
        if (DamageFile.carryOut(directory)) {
            files.failedLogs().remove(directory); // the flushed offset of the old files does not apply any more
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
            DurableFiles.createFolders(directory);
            TailRewrite.rewrite(view, flushedOffset());
            flushes.folderChanged();
        }
        flush();
        if (failedBefore) {
            files.failedLogs().remove(directory);
        }
        rest();
    }

    /** The first offset that can be read. Thread-safe. */
    public long startOffset() {
        return view.startOffset();
    }

    /** The offset that the next record gets. Thread-safe. */
    public long endOffset() {
        return view.endOffset();
    }

    /** Everything below this offset is on disk, in its segment. Thread-safe. */
    public long flushedOffset() {
        return flushes.flushedOffset();
    }

    /** Everything below this offset is on disk, in its segment or in the flush log (rule B1). Thread-safe. */
    public long safeOffset() {
        return flushes.safeOffset();
    }

    /** Epoch of the last batch and end offset (rule L1). Thread-safe. */
    public Position position() {
        return view.position();
    }

    /** Where the log begins. Blocks on the disk. Thread-safe. */
    public LogOrigin origin() throws IOException {
        LogView now = view;
        Position start = new Position(LogCut.epochBelow(now, now.startOffset(), directory), now.startOffset());
        return new LogOrigin(start, votersAtStart());
    }

    private List<Vote> votersAtStart() throws IOException {
        return DurableFiles.exists(directory.resolve(StartFile.NAME))
                ? StartFile.read(directory).voters()
                : List.of();
    }

    /** The current state of the log, for reading. Thread-safe. */
    public LogView view() {
        return view;
    }

    /** Size of all batches. Thread-safe. */
    public long sizeBytes() {
        return view.sizeBytes();
    }

    /** Changes the options. They apply from the next append or retention on. */
    public void reconfigure(LogOptions newOptions) {
        options = newOptions;
    }

    /**
     * Appends batches that have their offsets and epochs already, with one gathering write. Begins a new segment first
     * if that is due. Views that are taken afterwards contain the batches, but these are not flushed yet.
     *
     * @param batches each buffer has one or more whole batches from its position to its limit. Afterwards its position
     *     is at the limit. After an exception the position is undefined
     * @param expectedEndOffset where the caller expects the log to end (rule L6)
     * @throws UnexpectedEndException if the log ends elsewhere
     * @throws IllegalArgumentException if offsets are not contiguous (but see {@link #allowGapsBelow}), if epochs go
     *     back, or if a buffer has anything but whole batches
     * @throws DiskFullException if there is no room. Nothing was appended, and a later append may succeed
     * @throws LogFailedException if a write failed for another reason, now or before
     */
    public Appended append(ByteBuffer[] batches, long expectedEndOffset) throws IOException {
        flushes.requireUsable();
        LogView now = view;
        if (now.endOffset() != expectedEndOffset) {
            throw new UnexpectedEndException(
                    "log=" + directory + " ends at=" + now.endOffset() + " expected=" + expectedEndOffset);
        }
        appending.prepare(batches, now.position(), cleaner.checkpoint().gapsBelow(), now.sizeBytes() == 0);
        try {
            LogView before = rolledIfDue(now, appending);
            write(before, batches);
            changes.appended(expectedEndOffset, appending.bytes());
            LogView.Active reach = appending.index(before, options.indexIntervalBytes());
            appending.index(before, transactions);
            publish(before.segments(), before.startOffset(), appending.end(), reach, before.sealedBytes());
            return new Appended(expectedEndOffset, appending.end().endOffset(), appending.bytes());
        } finally {
            appending.clear();
        }
    }

    private LogView rolledIfDue(LogView now, AppendBatches next) throws IOException {
        if (now.active().bytes() == 0) {
            create(now.activeSegment());
            return now;
        }
        boolean farOffset = next.end().endOffset() - now.activeSegment().baseOffset() > Integer.MAX_VALUE;
        return farOffset || beginsFile(next.bytes()) ? roll(now) : now;
    }

    /**
     * Whether an append of this size begins a file, and so waits for the disk. Only the thread that appends may call
     * this.
     */
    public boolean beginsFile(long appended) {
        int bytes = view.active().bytes();
        return bytes == 0 || bytes + appended > options.segmentBytes() || isActiveOld(clock.millis());
    }

    /** Whether the segments are being flushed. The file system may let an append wait for that. Thread-safe. */
    public boolean isFlushing() {
        return flushes.isFlushing();
    }

    /** False while the segment's age is unknown, because an append must not wait for the disk to find out. */
    private boolean isActiveOld(long nowMs) {
        return activeSinceMs >= 0 && nowMs - activeSinceMs >= options.segmentAgeMs();
    }

    /** Creates the file of a segment that has no batch yet. */
    private void create(Segment segment) throws IOException {
        try {
            if (view.sizeBytes() == 0 && DurableFiles.exists(directory)) {
                // A failure or a crash may have come between the creation of the folder and this flush (rule L10).
                DurableFiles.syncParent(directory);
            }
            DurableFiles.createFolders(directory);
            files.keepSpareRoom();
            segment.created();
            segment.writing().lease().close();
            flushes.folderChanged();
        } catch (IOException e) {
            throw DiskFullException.isReason(e, directory.toFile(), 0)
                    ? diskFull(e)
                    : flushes.failed("cannot create segment=" + segment.path().getFileName(), e);
        }
        activeSinceMs = clock.millis();
    }

    private LogView roll(LogView now) throws IOException {
        Segment active = now.activeSegment();
        int bytes = now.active().bytes();
        Segment next = new Segment(directory, files, now.endOffset(), 0, options.indexIntervalBytes());
        create(next);
        active.seal(bytes);
        Segment[] longer = Arrays.copyOf(now.segments(), now.segments().length + 1);
        longer[longer.length - 1] = next;
        return publish(longer, now.startOffset(), now.position(), LogView.Active.EMPTY, now.sealedBytes() + bytes);
    }

    private LogView publish(
            Segment[] segments, long startOffset, Position end, LogView.Active active, long sealedBytes) {
        LogView next = new LogView(segments, startOffset, end, active, sealedBytes, changes);
        view = next;
        changes.published(next);
        return next;
    }

    private void write(LogView now, ByteBuffer[] batches) throws IOException {
        long position = now.active().bytes();
        try (OpenFile lease = now.activeSegment().writing().lease()) {
            int first = 0;
            long left = appending.bytes();
            while (left > 0) {
                long written = lease.file().write(batches, first, batches.length - first, position);
                position += written;
                left -= written;
                // If the disk has taken only a part, write the rest. If it has failed, nothing is written again (rule
                // L7).
                while (first < batches.length && !batches[first].hasRemaining()) {
                    first++;
                }
            }
        } catch (IOException e) {
            throw writeFailed(now, e);
        }
    }

    /** A full disk is not a failure of the log. The part that was written is cut off, so the log is as before. */
    private IOException writeFailed(LogView now, IOException cause) {
        if (!DiskFullException.isReason(cause, directory.toFile(), appending.bytes())) {
            return flushes.failed("cannot be written", cause);
        }
        try (OpenFile lease = now.activeSegment().writing().lease()) {
            lease.file().truncate(now.active().bytes());
        } catch (IOException e) {
            cause.addSuppressed(e);
            return flushes.failed("is on a full disk and its last write cannot be undone", cause);
        }
        return diskFull(cause);
    }

    private DiskFullException diskFull(IOException cause) {
        return new DiskFullException("log=" + directory + " is on a full disk", cause);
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
            transactions.restore(view, checkpoint);
        }
    }

    /**
     * Adds a batch that was in the log already.
     *
     * @param marker the end of a transaction that the batch contains; null for all other batches
     */
    public void replay(BatchHeader header, @Nullable EndMarker marker) {
        transactions.add(view, header, marker);
    }

    /**
     * Writes the aborted transactions below an offset to their files. Call this BEFORE a checkpoint with this end
     * offset is stored, because recovery does not look for them below it (rule X30).
     */
    public void flushTransactions(long endOffset) throws IOException {
        synchronized (flushes) {
            flushes.requireUsable();
            transactions.write(view, endOffset);
        }
    }

    /**
     * Truncates the log, so that it ends before the first batch that ends above {@code offset}. Record the lower
     * flushed offset BEFORE, with {@link ReplicaRecord#truncated}, or a crash right after the truncation would look
     * like damage. Nothing may be appended meanwhile (rule L6).
     */
    public void truncateTo(long offset) throws IOException {
        synchronized (flushes) {
            flushes.requireUsable();
            LogView now = view;
            if (offset >= now.endOffset()) {
                return;
            }
            LogCut cut = LogCut.find(now, offset, directory);
            if (cut.end().endOffset() < now.startOffset()) {
                throw new IllegalArgumentException("truncation to=" + offset + " below start=" + now.startOffset());
            }
            flushes.leaveFlushLog();
            try {
                cut(now, cut);
            } catch (IOException e) {
                throw flushes.failed("cannot be truncated to=" + offset, e);
            }
        }
    }

    private void cut(LogView now, LogCut cut) throws IOException {
        flushes.setFlushedOffset(Math.min(flushedOffset(), cut.end().endOffset()));
        changes.cut(cut.end().endOffset());
        Segment[] shorter = Arrays.copyOf(now.segments(), cut.segment() + 1);
        Segment old = shorter[cut.segment()];
        Segment active = old.reopened(cut.bytes());
        shorter[cut.segment()] = active;
        long sealedBytes = 0;
        for (int i = 0; i < cut.segment(); i++) {
            sealedBytes += shorter[i].size();
        }
        // Delete the last segment first, so that an interruption leaves no gap between segments.
        for (int i = now.segments().length - 1; i > cut.segment(); i--) {
            now.segments()[i].delete();
        }
        old.rest();
        transactions.cut(active, cut.end().endOffset());
        try (OpenFile lease = active.writing().lease()) {
            lease.file().truncate(cut.bytes());
            lease.file().force(); // otherwise a replay could put new batches in front of the ones that were cut
        }
        long maxTimestamp = active.indexUpTo(cut.end().endOffset(), cut.bytes());
        publish(shorter, now.startOffset(), cut.end(), new LogView.Active(cut.bytes(), maxTimestamp), sealedBytes);
        activeSinceMs = -1;
        DurableFiles.syncFolder(directory);
    }

    /**
     * Raises the log's start (DeleteRecords, metadata snapshots), and deletes whole segments below it. Returns when the
     * new start is on disk. A lower start than the current one changes nothing.
     */
    public void advanceStart(long newStart) throws IOException {
        advanceStart(newStart, votersAtStart(), () -> {});
    }

    /**
     * Like {@link #advanceStart(long)}.
     *
     * @param voters the voters at the new start: see {@link LogOrigin}
     * @param beforeDeletion runs if segments are to be deleted, when the new start is on disk and the view still has
     *     them
     */
    void advanceStart(long newStart, List<Vote> voters, SpareRoom.Step beforeDeletion) throws IOException {
        flushes.requireUsable();
        LogView now = view;
        if (newStart > now.endOffset()) {
            throw new IllegalArgumentException("start=" + newStart + " above end=" + now.endOffset());
        }
        int drop = 0;
        while (drop < now.segments().length - 1 && now.endOf(drop) <= newStart) {
            drop++;
        }
        if (newStart > now.startOffset() || (newStart == now.startOffset() && drop > 0)) {
            dropOldest(now, drop, newStart, voters, drop > 0 ? beforeDeletion : () -> {});
        }
    }

    /**
     * Whether there are segments below the log's start. If so, a call of {@link #advanceStart} was interrupted and has
     * to be repeated. Thread-safe.
     */
    public boolean reachesBelowStart() {
        LogView now = view;
        return now.segments().length > 1 && now.endOf(0) <= now.startOffset();
    }

    /**
     * Closes the active segment if it is older than the segment age, so that compaction and retention can take it.
     * Nothing may be appended meanwhile.
     */
    public void rollIfOld(long nowMs) throws IOException {
        flushes.requireUsable();
        LogView now = view;
        if (now.active().bytes() == 0) {
            return;
        }
        if (activeSinceMs < 0) {
            activeSinceMs = now.activeSegment().begunMs(now.active().bytes());
        }
        if (isActiveOld(nowMs)) {
            roll(now);
        }
    }

    /**
     * Returns where the log should start by the age and size of its segments, at most at the high watermark. Closes the
     * active segment first if it is older than the segment age, or if it is to be deleted too. Also deletes segments
     * that compaction replaced a while ago, and closes the files of a log that was not appended to since the last call.
     * Call this from time to time, when readers already see the newest view.
     */
    public long dueStart(long nowMs, long highWatermark) throws IOException {
        files.toFreeRoom(() -> rollIfOld(nowMs));
        cleaner.deleteReplaced(nowMs);
        return dueStart(Retention.segmentsToDrop(view, options, nowMs, highWatermark));
    }

    /** The same, but only by size, while the time is unknown. */
    public long dueStartBySize(long highWatermark) throws IOException {
        LogOptions ageless = options.withRetention(options.retentionBytes(), -1);
        return dueStart(Retention.segmentsToDrop(view, ageless, 0, highWatermark));
    }

    private long dueStart(int drop) throws IOException {
        LogView now = view;
        if (drop == now.segments().length) {
            LogView full = now;
            files.toFreeRoom(() -> roll(full));
            now = view;
        }
        if (drop == 0 && endAtLastRetention == now.endOffset()) {
            flushes.leaveFlushLog();
            rest();
        }
        endAtLastRetention = now.endOffset();
        return drop == 0 ? now.startOffset() : Math.max(now.startOffset(), now.segments()[drop].baseOffset());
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
        cleaner.allow(offset, offset);
    }

    LogOptions options() {
        return options;
    }

    SegmentFiles files() {
        return files;
    }

    Path directory() {
        return directory;
    }

    LogFlushes flushes() {
        return flushes;
    }

    CleanerState cleaner() {
        return cleaner;
    }

    /**
     * Replaces segments by the cleaned segment that was made from them. Returns when this is on disk. Readers that have
     * begun continue in the old files, which {@link #dueStart} deletes later. Nothing may be appended meanwhile.
     *
     * @return false if the log has changed since, and nothing was done
     */
    public boolean replace(Replacement replacement) throws IOException {
        synchronized (flushes) {
            flushes.requireUsable();
            LogView now = view;
            List<Segment> old = replacement.replaced();
            int first = Arrays.asList(now.segments()).indexOf(old.get(0));
            int next = first + old.size();
            if (first < 0
                    || next >= now.segments().length
                    || !old.equals(Arrays.asList(now.segments()).subList(first, next))
                    || replacement.pass().isCancelled()) {
                return false;
            }
            flushes.leaveFlushLog();
            try {
                for (SegmentSwap.Step step : SegmentSwap.steps(directory, old, replacement.cleaned())) {
                    step.run();
                }
            } catch (IOException e) {
                throw flushes.failed(
                        "cannot replace segments from=" + old.get(0).baseOffset(), e);
            }
            List<Segment> segments = new ArrayList<>(Arrays.asList(now.segments()));
            segments.subList(first, next).clear();
            segments.add(first, replacement.cleaned());
            long bytes = now.sealedBytes() + replacement.cleaned().size();
            for (Segment segment : old) {
                bytes -= segment.size();
            }
            publish(segments.toArray(Segment[]::new), now.startOffset(), now.position(), now.active(), bytes);
            cleaner.replaced(old);
            try {
                transactions.replaced(view);
            } catch (IOException e) {
                LOG.warn("log={} cannot write its index of aborted transactions yet: {}", directory, e.toString());
            }
            return true;
        }
    }

    /**
     * Resets the log: it discards everything and continues behind a position (rule M6). The leader has deleted the
     * discarded part too. Returns when this is on disk. If it is interrupted, the next opening completes it. Nothing
     * may be appended meanwhile (rule L6).
     */
    public void beginAnew(LogOrigin origin) throws IOException {
        Position start = origin.position();
        cleaner.cancel();
        synchronized (flushes) {
            flushes.requireUsable();
            flushes.leaveFlushLog();
            LogView now = view;
            try {
                changes.cut(start.endOffset());
                DurableFiles.createFolders(directory);
                now.abandonFiles();
                ResetFile.write(directory, origin);
                ResetFile.carryOut(directory);
                cleaner.forget();
                transactions.forget();
            } catch (IOException e) {
                // The next opening may find the old log, the new one, or a part of the old one, so nothing counts as
                // flushed.
                flushes.setFlushedOffset(0);
                throw flushes.failed("cannot be reset to=" + start, e);
            }
            Segment first = new Segment(directory, files, start.endOffset(), 0, options.indexIntervalBytes());
            publish(new Segment[] {first}, start.endOffset(), start, LogView.Active.EMPTY, 0);
            flushes.setFlushedOffset(start.endOffset());
            activeSinceMs = -1;
        }
    }

    private void dropOldest(LogView now, int drop, long newStart, List<Vote> voters, SpareRoom.Step beforeDeletion)
            throws IOException {
        synchronized (flushes) {
            if (drop > 0) {
                flushes.leaveFlushLog();
            }
            try {
                // BEFORE segments are deleted, the remaining one must be safe from a power failure, and the new start
                // must be recorded.
                if (flushes.isFolderUnflushed()) {
                    flush();
                }
                DurableFiles.createFolders(directory);
                LogOrigin start = new LogOrigin(new Position(now.epochBelow(newStart), newStart), voters);
                files.toFreeRoom(() -> StartFile.write(directory, start));
                beforeDeletion.run();
                Segment[] rest = Arrays.copyOfRange(now.segments(), drop, now.segments().length);
                long dropped = 0;
                for (int i = 0; i < drop; i++) {
                    dropped += now.segments()[i].size();
                }
                publish(rest, newStart, now.position(), now.active(), now.sealedBytes() - dropped);
                for (int i = 0; i < drop; i++) {
                    now.segments()[i].delete();
                }
                files.keepSpareRoom();
            } catch (IOException e) {
                throw flushes.failed("cannot move its start to=" + newStart, e);
            }
        }
    }

    /** Writes the index rows in memory to their files, and closes all files until they are needed again. */
    public void rest() {
        for (Segment segment : view.segments()) {
            segment.rest();
        }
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
                view.closeFiles(); // the index rows in memory may name batches that are not on disk
            } else {
                rest();
                flushes.closed();
            }
            cleaner.rest();
        }
    }
}
