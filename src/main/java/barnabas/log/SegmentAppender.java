package barnabas.log;

import barnabas.log.file.DiskFullException;
import barnabas.log.file.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.Arrays;

/**
 * Appends batches to the active segment of a {@link PartitionLog}, and rolls the log when that segment is full or old.
 * It does not take the flush lock, so that a flush does not hold up an append. Used by the thread that changes the log.
 */
final class SegmentAppender {
    private final LogSegments log;
    private final LogFlushes flushes;
    private final TransactionIndex transactions;
    private final InstantSource clock;
    private final AppendBatches appending = new AppendBatches();
    /** When the active segment was begun. -1 if another process began it and {@link #rollIfOld} has not looked yet. */
    private long activeSinceMs = -1;

    SegmentAppender(LogSegments log, LogFlushes flushes, TransactionIndex transactions, InstantSource clock) {
        this.log = log;
        this.flushes = flushes;
        this.transactions = transactions;
        this.clock = clock;
    }

    Appended append(ByteBuffer[] batches, long expectedEndOffset) throws IOException {
        flushes.requireUsable();
        LogView now = log.view();
        if (now.endOffset() != expectedEndOffset) {
            throw new UnexpectedEndException(
                    "log=" + log.directory() + " ends at=" + now.endOffset() + " expected=" + expectedEndOffset);
        }
        appending.prepare(batches, now.position(), log.changes().gapsBelow(), now.sizeBytes() == 0);
        try {
            LogView before = rolledIfDue(now, appending);
            write(before, batches);
            log.changes().appended(expectedEndOffset, appending.bytes());
            LogView.Active reach = appending.index(before, log.options().indexIntervalBytes());
            appending.index(before, transactions);
            log.publishAppend(before, appending.end(), reach);
            flushes.appended(appending.bytes());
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
        return isFar(next.end().endOffset(), now.activeSegment()) || beginsFile(next.bytes()) ? roll(now) : now;
    }

    /** Whether the index of the segment cannot hold this offset. */
    static boolean isFar(long endOffset, Segment segment) {
        return endOffset - segment.baseOffset() > Integer.MAX_VALUE;
    }

    boolean beginsFile(long appended) {
        int bytes = log.view().active().bytes();
        return bytes == 0 || bytes + appended > log.options().segmentBytes() || isActiveOld(clock.millis());
    }

    /** False while the segment's age is unknown, because an append must not wait for the disk to find out. */
    private boolean isActiveOld(long nowMs) {
        return activeSinceMs >= 0 && nowMs - activeSinceMs >= log.options().segmentAgeMs();
    }

    void rollIfOld(long nowMs) throws IOException {
        flushes.requireUsable();
        LogView now = log.view();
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

    /** Creates the file of a segment that has no batch yet. */
    private void create(Segment segment) throws IOException {
        try {
            if (log.view().sizeBytes() == 0 && DurableFiles.exists(log.directory())) {
                // A failure or a crash may have come between the creation of the folder and this flush (rule L10).
                DurableFiles.syncParent(log.directory());
            }
            DurableFiles.createFolders(log.directory());
            log.files().reserveSpareSpace();
            segment.initEmptyIndex();
            segment.writing().lease().close();
            flushes.folderChanged();
        } catch (IOException e) {
            throw DiskFullException.isCauseOf(e, log.directory().toFile(), 0)
                    ? diskFull(e)
                    : flushes.markFailed(
                            "cannot create segment=" + segment.path().getFileName(), e);
        }
        activeSinceMs = clock.millis();
    }

    LogView roll(LogView now) throws IOException {
        flushes.cached().writeOut();
        Segment active = now.activeSegment();
        int bytes = now.active().bytes();
        Segment next = log.newSegment(now.endOffset());
        create(next);
        active.seal(bytes);
        Segment[] longer = Arrays.copyOf(now.segments(), now.segments().length + 1);
        longer[longer.length - 1] = next;
        return log.publish(longer, now.startOffset(), now.position(), LogView.Active.EMPTY);
    }

    private void write(LogView now, ByteBuffer[] batches) throws IOException {
        long position = now.active().bytes();
        if (flushes.cached().append(now.activeSegment(), batches, appending.bytes(), position)) {
            return;
        }
        flushes.cached().writeOut();
        try {
            now.activeSegment().write(batches, position);
        } catch (IOException e) {
            throw writeFailed(now, e);
        }
    }

    /** A full disk is not a failure of the log. The part that was written is cut off, so the log is as before. */
    private IOException writeFailed(LogView now, IOException cause) {
        if (!DiskFullException.isCauseOf(cause, log.directory().toFile(), appending.bytes())) {
            return flushes.markFailed("cannot be written", cause);
        }
        try (OpenFile lease = now.activeSegment().writing().lease()) {
            lease.file().truncate(now.active().bytes());
            flushes.writeWasCut();
        } catch (IOException e) {
            cause.addSuppressed(e);
            return flushes.markFailed("is on a full disk and its last write cannot be undone", cause);
        }
        return diskFull(cause);
    }

    private DiskFullException diskFull(IOException cause) {
        return new DiskFullException("log=" + log.directory() + " is on a full disk", cause);
    }

    /** A truncation or a reset has made another segment the active one. */
    void forgetAge() {
        activeSinceMs = -1;
    }
}
