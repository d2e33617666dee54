package barnabas.log;

import barnabas.records.BatchHeader;
import java.io.IOException;
import java.nio.file.NoSuchFileException;

/**
 * Chooses the segments to delete, as in Kafka: the oldest ones, as a whole, and none that reaches above the high
 * watermark. The active segment is deleted too when its turn comes. Used by the thread that changes the log.
 */
final class Retention {
    /**
     * Negative values stand for no limit.
     *
     * @param local whether these are the limits of a tiered log on this disk. Nothing is lost by them, so timestamps
     *     in the future do not keep a segment: its age counts from the last write at the latest (rule U8)
     */
    private record Limits(long bytes, long ageMs, boolean local) {}

    private final LogSegments log;
    private final LogFlushes flushes;
    private final SegmentAppender appender;
    private final CleanerState cleaner;
    private long endAtLastRetention = -1;

    Retention(LogSegments log, LogFlushes flushes, SegmentAppender appender, CleanerState cleaner) {
        this.log = log;
        this.flushes = flushes;
        this.appender = appender;
        this.cleaner = cleaner;
    }

    long prepare(long nowMs, long highWatermark) throws IOException {
        log.files().runWithReserve(() -> appender.rollIfOld(nowMs));
        cleaner.deleteReplaced(nowMs);
        flushes.cached().writeOut(); // records without a timestamp are as old as the last write to their file

        return prepare(segmentsToDrop(
                log.view(),
                new Limits(log.options().retentionBytes(), log.options().retentionAgeMs(), false),
                nowMs,
                highWatermark));
    }

    long prepareBySize(long highWatermark) throws IOException {
        return prepare(segmentsToDrop(log.view(), bySize(), 0, highWatermark));
    }

    long dueBySize(long highWatermark) throws IOException {
        return startAfter(segmentsToDrop(log.view(), bySize(), 0, highWatermark));
    }

    private Limits bySize() {
        return new Limits(log.options().retentionBytes(), -1, false);
    }

    long prepareLocal(long bytes, long ageMs, long nowMs, long highWatermark) throws IOException {
        return startAfter(segmentsToDrop(log.view(), new Limits(bytes, ageMs, true), nowMs, highWatermark));
    }

    private long prepare(int drop) throws IOException {
        long start = startAfter(drop);
        long end = log.view().endOffset();
        if (drop == 0 && endAtLastRetention == end) {
            flushes.leaveFlushLog();
            log.releaseFiles();
        }
        endAtLastRetention = end;
        return start;
    }

    /** Where the log begins without its oldest segments. Closes the active one if it is among them. */
    private long startAfter(int drop) throws IOException {
        LogView now = log.view();
        if (drop == now.segments().length) {
            LogView full = now;
            log.files().runWithReserve(() -> appender.roll(full));
            now = log.view();
        }
        return drop == 0 ? now.startOffset() : Math.max(now.startOffset(), now.segments()[drop].baseOffset());
    }

    /** The number of segments to delete, from the oldest on. */
    private static int segmentsToDrop(LogView view, Limits limits, long nowMs, long highWatermark) throws IOException {
        int closed = view.segments().length - 1;
        int count = view.active().bytes() > 0 ? closed + 1 : closed;
        long left = view.sizeBytes();
        int drop = 0;
        while (drop < count && view.endOf(drop) <= highWatermark) {
            left -= view.bytes(drop);
            boolean tooMany = limits.bytes() >= 0 && left >= limits.bytes();
            if (!tooMany && !isTooOld(view, drop, limits, nowMs)) {
                break;
            }
            drop++;
        }
        return drop;
    }

    private static boolean isTooOld(LogView view, int index, Limits limits, long nowMs) throws IOException {
        if (limits.ageMs() < 0) {
            return false;
        }
        Segment segment = view.segments()[index];
        boolean active = index == view.segments().length - 1;
        try {
            long newest = active ? view.active().maxTimestamp() : segment.maxTimestamp();
            // Records without a timestamp are as old as their file.
            long time = newest == BatchHeader.NO_TIMESTAMP ? segment.lastModifiedMs() : newest;
            return nowMs - (limits.local() ? Math.min(time, segment.lastModifiedMs()) : time) > limits.ageMs();
        } catch (NoSuchFileException | DamagedLogException lost) {
            // The age of a damaged segment is unknown. It goes with the next segment, so that damaged ones do not fill
            // the disk.
            return !active && isTooOld(view, index + 1, limits, nowMs);
        }
    }
}
