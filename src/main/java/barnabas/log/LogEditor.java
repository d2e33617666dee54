package barnabas.log;

import barnabas.log.file.DurableFiles;
import barnabas.log.file.SpareSpace;
import barnabas.model.Position;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the changes of a {@link PartitionLog} that remove batches: truncation, a higher start, the swap of compacted
 * segments, and a reset. Each holds the flush lock, and leaves the flush log BEFORE it changes a segment (rule B5).
 * Used by the thread that changes the log.
 */
record LogEditor(
        LogSegments log,
        LogFlushes flushes,
        SegmentAppender appender,
        CleanerState cleaner,
        TransactionIndex transactions) {
    private static final Logger LOG = LoggerFactory.getLogger(LogEditor.class);

    void truncateTo(long offset) throws IOException {
        synchronized (flushes) {
            flushes.requireUsable();
            LogView now = log.view();
            if (offset >= now.endOffset()) {
                return;
            }
            LogCut cut = LogCut.find(now, offset, log.directory());
            if (cut.end().endOffset() < now.startOffset()) {
                throw new IllegalArgumentException("truncation to=" + offset + " below start=" + now.startOffset());
            }
            flushes.leaveFlushLog();
            try {
                cut(now, cut);
            } catch (IOException e) {
                throw flushes.markFailed("cannot be truncated to=" + offset, e);
            }
        }
    }

    private void cut(LogView now, LogCut cut) throws IOException {
        flushes.setFlushedOffset(Math.min(flushes.flushedOffset(), cut.end().endOffset()));
        log.changes().cut(cut.end().endOffset());
        Segment[] shorter = Arrays.copyOf(now.segments(), cut.segment() + 1);
        Segment old = shorter[cut.segment()];
        Segment active = old.reopened(cut.bytes());
        shorter[cut.segment()] = active;
        // Delete the last segment first, so that an interruption leaves no gap between segments.
        for (int i = now.segments().length - 1; i > cut.segment(); i--) {
            now.segments()[i].delete();
        }
        old.releaseFiles();
        transactions.cut(active, cut.end().endOffset());
        try (OpenFile lease = active.writing().lease()) {
            lease.file().truncate(cut.bytes());
            lease.file().force(); // otherwise a replay could put new batches in front of the ones that were cut
        }
        long maxTimestamp = active.truncateIndex(cut.end().endOffset(), cut.bytes());
        log.publish(shorter, now.startOffset(), cut.end(), new LogView.Active(cut.bytes(), maxTimestamp));
        appender.forgetAge();
        DurableFiles.syncFolder(log.directory());
    }

    void advanceStart(LogOrigin origin, SpareSpace.Step beforeDeletion) throws IOException {
        long newStart = origin.position().endOffset();
        flushes.requireUsable();
        LogView now = log.view();
        if (newStart > now.endOffset()) {
            throw new IllegalArgumentException("start=" + newStart + " above end=" + now.endOffset());
        }
        int drop = 0;
        while (drop < now.segments().length - 1 && now.endOf(drop) <= newStart) {
            drop++;
        }
        if (newStart > now.startOffset() || (newStart == now.startOffset() && drop > 0)) {
            dropOldest(now, drop, origin, drop > 0 ? beforeDeletion : () -> {});
        }
    }

    private void dropOldest(LogView now, int drop, LogOrigin start, SpareSpace.Step beforeDeletion) throws IOException {
        long newStart = start.position().endOffset();
        synchronized (flushes) {
            if (drop > 0) {
                flushes.leaveFlushLog();
            }
            try {
                // BEFORE segments are deleted, the remaining one must be safe from a power failure, and the new start
                // must be recorded.
                if (flushes.isFolderUnflushed()) {
                    flushes.flush();
                }
                DurableFiles.createFolders(log.directory());
                log.files().runWithReserve(() -> StartFile.write(log.directory(), start));
                beforeDeletion.run();
                Segment[] rest = Arrays.copyOfRange(now.segments(), drop, now.segments().length);
                log.publish(rest, newStart, now.position(), now.active());
                for (int i = 0; i < drop; i++) {
                    now.segments()[i].delete();
                }
                log.files().reserveSpareSpace();
            } catch (IOException e) {
                throw flushes.markFailed("cannot move its start to=" + newStart, e);
            }
        }
    }

    boolean replace(Replacement replacement) throws IOException {
        synchronized (flushes) {
            flushes.requireUsable();
            LogView now = log.view();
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
                for (SegmentSwap.Step step : SegmentSwap.steps(log.directory(), old, replacement.cleaned())) {
                    step.run();
                }
            } catch (IOException e) {
                throw flushes.markFailed(
                        "cannot replace segments from=" + old.get(0).baseOffset(), e);
            }
            List<Segment> segments = new ArrayList<>(Arrays.asList(now.segments()));
            segments.subList(first, next).clear();
            segments.add(first, replacement.cleaned());
            log.publish(segments.toArray(Segment[]::new), now.startOffset(), now.position(), now.active());
            cleaner.replaced(old);
            try {
                transactions.replaced(log.view());
            } catch (IOException e) {
                LOG.warn(
                        "log={} cannot write its index of aborted transactions yet: {}", log.directory(), e.toString());
            }
            return true;
        }
    }

    void reset(LogOrigin origin) throws IOException {
        Position start = origin.position();
        cleaner.cancel();
        synchronized (flushes) {
            flushes.requireUsable();
            flushes.leaveFlushLog();
            LogView now = log.view();
            try {
                log.changes().cut(start.endOffset());
                DurableFiles.createFolders(log.directory());
                now.abandonFiles();
                ResetFile.write(log.directory(), origin);
                ResetFile.applyIfPresent(log.directory());
                cleaner.forget();
                transactions.forget();
            } catch (IOException e) {
                // The next opening may find the old log, the new one, or a part of the old one, so nothing counts as
                // flushed.
                flushes.setFlushedOffset(0);
                throw flushes.markFailed("cannot be reset to=" + start, e);
            }
            Segment first = log.newSegment(start.endOffset());
            log.publish(new Segment[] {first}, start.endOffset(), start, LogView.Active.EMPTY);
            flushes.setFlushedOffset(start.endOffset());
            appender.forgetAge();
        }
    }
}
