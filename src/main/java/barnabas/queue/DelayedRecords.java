package barnabas.queue;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The records whose headers name a later time (rule Q25), and how a new leader finds them again (rule Q26). */
final class DelayedRecords {
    private final DueHeap heap = new DueHeap();
    private final Intervals intervals;
    /** The mark of rule Q26. */
    private @Nullable DueTime lastDequeued;

    /** The offsets that a new leader has yet to read. Until it has, no record leaves the heap. */
    private long unreadFrom;

    private final long unreadTo;

    /** The stored number of records, less those that were found again. */
    private long unreadRecords;

    /** @param cursor no delayed record is at this offset or a higher one */
    DelayedRecords(SavedDelays saved, long cursor, int intervalsMax) {
        List<OffsetRange> stored = clip(saved.intervals(), 0, cursor);
        this.intervals = new Intervals(intervalsMax, stored);
        this.lastDequeued = saved.mark();
        this.unreadRecords = saved.count();
        this.unreadTo = stored.isEmpty() ? 0 : stored.getLast().last() + 1;
        readUpTo(0);
    }

    private static List<OffsetRange> clip(List<OffsetRange> ranges, long from, long to) {
        return ranges.stream()
                .map(range -> new OffsetRange(Math.max(range.first(), from), Math.min(range.last(), to - 1)))
                .filter(range -> range.size() > 0)
                .toList();
    }

    SavedDelays toSave() {
        return isEmpty() ? SavedDelays.NONE : new SavedDelays(size(), lastDequeued, intervals.ranges());
    }

    long size() {
        return heap.size() + unreadRecords;
    }

    boolean isEmpty() {
        return heap.size() == 0 && !isRebuilding();
    }

    long memoryBytes() {
        return heap.memoryBytes();
    }

    /** No delayed record has a lower offset. */
    long start() {
        return intervals.start();
    }

    /** Whether a record has to pass through the heap. A new leader would take it for delayed. */
    boolean isAfterLastDequeued(DueTime due) {
        return lastDequeued == null || due.compareTo(lastDequeued) > 0;
    }

    void add(DueTime due) {
        heap.add(due);
        intervals.add(due.offset());
    }

    /** The record that leaves the heap next; null if none may. */
    @Nullable DueTime next() {
        return heap.size() == 0 || isRebuilding() ? null : heap.first();
    }

    void removeNext() {
        lastDequeued = heap.first();
        heap.removeFirst();
        intervals.remove(lastDequeued.offset());
        intervals.removeEmpty();
        forgetLastDequeuedIfEmpty();
    }

    /** Removes the records below an offset, and returns their number. */
    long removeBelow(long offset) {
        if (start() >= offset) {
            return 0;
        }
        long before = size();
        heap.removeIf(delayed -> {
            if (delayed < offset) {
                intervals.remove(delayed);
            }
            return delayed < offset;
        });
        intervals.cutBelow(offset);
        readUpTo(offset);
        return before - size();
    }

    /** Those of these offsets that are delayed. Takes time in proportion to the heap if any may be. */
    Set<Long> among(List<Long> offsets) {
        Set<Long> covered = offsets.stream().filter(intervals::covers).collect(Collectors.toSet());
        Set<Long> delayed = new HashSet<>();
        if (!covered.isEmpty()) {
            heap.forEachOffset(offset -> {
                if (covered.contains(offset)) {
                    delayed.add(offset);
                }
            });
        }
        return delayed;
    }

    boolean isRebuilding() {
        return unreadFrom < unreadTo;
    }

    /** The offsets in which the missing records are. */
    List<OffsetRange> unread() {
        return clip(intervals.ranges(), unreadFrom, unreadTo);
    }

    /** Takes what a scan of {@link #unread} has found. */
    void rebuild(Scan.Result found, LongPredicate isOpen) {
        for (Span span : found.spans()) {
            DueTime due = new DueTime(span.dueMs(), span.first());
            boolean unread = span.first() >= unreadFrom;
            if (unread && span.dueMs() != Span.NO_TIME && isAfterLastDequeued(due) && !isOpen.test(span.first())) {
                add(due);
                unreadRecords = Math.max(0, unreadRecords - 1);
            }
        }
        readUpTo(found.end());
    }

    private void readUpTo(long offset) {
        unreadFrom = Math.max(unreadFrom, offset);
        if (unread().isEmpty()) {
            unreadFrom = unreadTo;
            unreadRecords = 0;
            intervals.removeEmpty();
        }
        forgetLastDequeuedIfEmpty();
    }

    private void forgetLastDequeuedIfEmpty() {
        if (isEmpty()) {
            lastDequeued = null;
        }
    }
}
