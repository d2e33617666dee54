package barnabas.queue;

import java.util.ArrayList;
import java.util.List;

/** A few intervals of offsets that cover all delayed records (rule Q26). */
final class Intervals {
    private static final class Interval {
        long first;
        long last;
        int records;

        Interval(long first, long last) {
            this.first = first;
            this.last = last;
        }
    }

    private final int max;

    /** Ascending. */
    private final List<Interval> intervals = new ArrayList<>();

    /** No two intervals are closer than this. It spares most searches for the closest ones. */
    private long closestGap = 1;

    /** @param stored their records are not counted yet */
    Intervals(int max, List<OffsetRange> stored) {
        this.max = max;
        stored.forEach(range -> intervals.add(new Interval(range.first(), range.last())));
    }

    List<OffsetRange> ranges() {
        return intervals.stream()
                .map(interval -> new OffsetRange(interval.first, interval.last))
                .toList();
    }

    /** No delayed record has a lower offset. */
    long start() {
        return intervals.isEmpty() ? Long.MAX_VALUE : intervals.get(0).first;
    }

    boolean covers(long offset) {
        return indexOf(offset) >= 0;
    }

    /** Counts a record that is covered already, or that follows all intervals. */
    void add(long offset) {
        Interval last = intervals.isEmpty() ? null : intervals.getLast();
        if (last == null || offset - last.last > (intervals.size() < max ? 1 : closestGap)) {
            closestGap = last == null ? 1 : Math.min(closestGap, offset - last.last);
            intervals.add(new Interval(offset, offset));
        } else {
            last.last = Math.max(last.last, offset);
        }
        intervals.get(indexOf(offset)).records++;
        if (intervals.size() > max) {
            joinClosest();
        }
    }

    void remove(long offset) {
        Interval interval = intervals.get(indexOf(offset));
        interval.records--;
        if (offset == interval.first) {
            interval.first++;
        }
    }

    /** Call this only when all records are counted. */
    void removeEmpty() {
        intervals.removeIf(interval -> interval.records == 0);
    }

    /** Call this AFTER the records below the offset were removed. */
    void cutBelow(long offset) {
        intervals.removeIf(interval -> interval.last < offset);
        if (start() < offset) {
            intervals.get(0).first = offset;
        }
    }

    private void joinClosest() {
        int closest = 1;
        for (int index = 2; index < intervals.size(); index++) {
            closest = gapBefore(index) < gapBefore(closest) ? index : closest;
        }
        closestGap = gapBefore(closest);
        Interval joined = intervals.remove(closest);
        intervals.get(closest - 1).last = joined.last;
        intervals.get(closest - 1).records += joined.records;
    }

    private long gapBefore(int index) {
        return intervals.get(index).first - intervals.get(index - 1).last;
    }

    private int indexOf(long offset) {
        int low = 0;
        int high = intervals.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (intervals.get(middle).last < offset) {
                low = middle + 1;
            } else if (intervals.get(middle).first > offset) {
                high = middle - 1;
            } else {
                return middle;
            }
        }
        return -1;
    }
}
