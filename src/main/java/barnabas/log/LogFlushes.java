package barnabas.log;

import barnabas.log.file.DurableFiles;
import barnabas.log.flush.CopiedLog;
import barnabas.log.flush.FlushLog;
import barnabas.log.flush.UnsafeEnd;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Flushes the files of a {@link PartitionLog}, and knows how far they are on disk and whether the log has failed (rules
 * L7, B1). Thread-safe.
 *
 * <p>Its monitor is the log's <i>flush lock</i>. It is held during a flush, and by everything that lowers the flushed
 * offset or deletes files. Otherwise a flush would create deleted files again, as empty ones.
 */
final class LogFlushes implements CopiedLog {
    private static final Logger LOG = LoggerFactory.getLogger(LogFlushes.class);

    private final Path directory;
    private final Supplier<LogView> newest;
    private final FailedLogs failedLogs;
    private final LogChanges changes;
    /** Null if the log always flushes its own files. */
    private final @Nullable FlushLog flushLog;

    private final LogToken token;
    private final CachedAppends cached;
    private volatile long flushedOffset;
    /** Whether the folder has entries that a power failure can take (rule L10). */
    private volatile boolean folderUnflushed;

    private final AtomicLong bytesSinceFlush = new AtomicLong();
    private final AtomicLong cuts = new AtomicLong();
    private volatile long flushedCuts;
    private volatile boolean flushing;
    private volatile @Nullable LogFailedException failure;

    LogFlushes(
            Path directory,
            Supplier<LogView> newest,
            FailedLogs failedLogs,
            LogChanges changes,
            @Nullable FlushLog flushLog,
            LogRecovery.Recovered recovered) {
        this.directory = directory;
        this.newest = newest;
        this.failedLogs = failedLogs;
        this.changes = changes;
        this.flushLog = flushLog;
        this.token = new LogToken(directory);
        this.cached = new CachedAppends(flushLog, token, cause -> markFailed("cannot be written", cause));
        this.flushedOffset = Math.max(
                recovered.startOffset(),
                Math.min(recovered.flushedOffset(), recovered.end().endOffset()));
        this.folderUnflushed = recovered.unflushed();
    }

    @Override
    public long flushedOffset() {
        return flushedOffset;
    }

    @Override
    public long bytesSinceFlush() {
        return bytesSinceFlush.get();
    }

    void appended(int bytes) {
        bytesSinceFlush.addAndGet(bytes);
    }

    /** For a truncation or a reset. Needs the flush lock. */
    void setFlushedOffset(long offset) {
        flushedOffset = offset;
    }

    long safeOffset() {
        LogToken.End safe = token.safe();
        return safe == null ? flushedOffset : safe.offset();
    }

    boolean isFlushing() {
        return flushing;
    }

    /** Call this AFTER the folder has changed, because a concurrent flush resets it. */
    void folderChanged() {
        folderUnflushed = true;
    }

    boolean isFolderUnflushed() {
        return folderUnflushed;
    }

    /**
     * A write that a full disk had refused was cut off, without a flush. So the disk may still have its batches. A
     * replay would not overwrite them (rule B6), so the batches in their place need an own flush.
     */
    void writeWasCut() {
        cuts.incrementAndGet();
    }

    // flushing

    @Override
    public synchronized void flush() throws IOException {
        flush(newest.get());
    }

    private void flush(LogView now) throws IOException {
        bytesSinceFlush.set(0);
        requireUsable();
        if (now.endOffset() <= flushedOffset && !folderUnflushed) {
            return;
        }
        cached.writeOut();
        flushing = true;
        try {
            force(now);
            token.keepOpen(now.activeSegment());
        } catch (IOException e) {
            throw markFailed("cannot be flushed", e);
        } finally {
            flushing = false;
        }
        flushedOffset = now.endOffset();
        token.flushed(now);
    }

    private void force(LogView now) throws IOException {
        if (now.endOffset() > flushedOffset) {
            long cutsBefore = cuts.get();
            for (int i = now.segmentOf(flushedOffset); i < now.segments().length; i++) {
                if (now.bytes(i) > 0) {
                    now.segments()[i].force();
                }
            }
            flushedCuts = cutsBefore;
        }
        if (folderUnflushed) {
            folderUnflushed = false;
            DurableFiles.syncFolder(directory);
        }
    }

    // the flush log

    @Nullable FlushLog flushLog() {
        return flushLog;
    }

    CachedAppends cached() {
        return cached;
    }

    @Override
    public Path folder() {
        return directory;
    }

    @Override
    public @Nullable UnsafeEnd unsafeEnd() {
        LogToken.End safe = token.safe();
        return safe == null
                ? null
                : new SegmentEnd(token, safe, LogToken.End.of(safe.token(), newest.get()), cuts.get() > flushedCuts);
    }

    @Override
    public void requestToken() {
        token.request();
    }

    @Override
    public boolean hasTokenFile() throws IOException {
        return token.hasFile();
    }

    /** Flushes, and joins the flush log if that was requested (rule B4). */
    synchronized void flushAndJoin() throws IOException {
        requireUsable();
        boolean joins = flushLog != null && token.createFile(flushLog::drawToken);
        if (joins) {
            folderUnflushed = true;
        }
        LogView now = newest.get();
        flush(now);
        if (joins) {
            token.joined(now);
        }
    }

    /**
     * Rule B5: voids the log's entries in the flush log. Call this BEFORE any change of a segment but an append, and
     * hold the flush lock until the change is done.
     */
    synchronized void leaveFlushLog() throws IOException {
        if (token.forget()) {
            flush();
            try {
                token.deleteFile();
            } catch (IOException e) {
                throw markFailed("cannot delete its token file", e);
            }
            token.closeSegment();
        }
    }

    /**
     * Rule B10: a log that has failed keeps its token file, because the flush log may have the only copy of its end.
     */
    synchronized void leaveToClose() {
        try {
            leaveFlushLog();
            cached.close();
        } catch (IOException e) {
            cached.close(); // BEFORE a replay can write to the segment
            LOG.info("log={} is replayed from the flush log when it is opened again: {}", directory, e.toString());
            Objects.requireNonNull(flushLog).closedWithToken(directory);
        } finally {
            token.closeSegment();
        }
    }

    // failures

    /** From now on, the log rejects all changes until it is opened again. Returns the exception to throw. */
    LogFailedException markFailed(String what, IOException cause) {
        LogFailedException failed = new LogFailedException("log=" + directory + " " + what + ": " + cause, cause);
        failure = failed;
        if (token.forget()) {
            changes.distrustPages();
        }
        failedLogs.add(directory, flushedOffset);
        return failed;
    }

    void markClosed() {
        failure = new LogFailedException("log=" + directory + " is closed", null);
    }

    boolean hasFailed() {
        return failure != null;
    }

    void requireUsable() throws LogFailedException {
        LogFailedException before = failure;
        if (before != null) {
            throw new LogFailedException(String.valueOf(before.getMessage()), before);
        }
    }
}
