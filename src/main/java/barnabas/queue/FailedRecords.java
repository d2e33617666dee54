package barnabas.queue;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The records of one share partition that have used up their attempts and have no dead letter (rule Q40). To all other
 * parts of the share partition, they look like finished records.
 */
final class FailedRecords {
    private static final int RANGE_BYTES = 88;

    /** The last offset of each range, by its first. No two ranges touch. */
    private final NavigableMap<Long, Long> ranges = new TreeMap<>();

    private final Saves saves;

    /** Where {@link #nextToSendBack} goes on, so that records which fail again do not keep the others waiting. */
    private long sendBackFrom;

    /** @param cursor stored offsets from here on will be taken in anew (rule Q11) */
    FailedRecords(List<OffsetRange> stored, long cursor, Saves saves) {
        this.saves = saves;
        stored.forEach(range -> ranges.put(range.first(), range.last()));
        remove(new OffsetRange(cursor, Long.MAX_VALUE));
    }

    int rangeCount() {
        return ranges.size();
    }

    long memoryBytes() {
        return (long) RANGE_BYTES * ranges.size();
    }

    List<OffsetRange> toSave() {
        return ranges.entrySet().stream().map(FailedRecords::toRange).toList();
    }

    /** The offset must not be among them yet. */
    void add(long offset) {
        Map.Entry<Long, Long> before = ranges.lowerEntry(offset);
        Long lastOfNext = ranges.remove(offset + 1);
        ranges.put(
                before != null && before.getValue() + 1 == offset ? before.getKey() : offset,
                lastOfNext == null ? offset : lastOfNext);
        saves.markBaseChanged();
    }

    /** Removes those that lie in the range, and returns their number. */
    long remove(OffsetRange within) {
        long count = 0;
        for (OffsetRange part = firstFrom(within.first());
                part != null && part.first() <= within.last();
                part = firstFrom(within.first())) {
            Map.Entry<Long, Long> before = ranges.lowerEntry(part.first());
            if (ranges.remove(part.first()) == null && before != null) {
                ranges.put(before.getKey(), part.first() - 1);
            }
            if (part.last() > within.last()) {
                ranges.put(within.last() + 1, part.last());
            }
            count += Math.min(part.last(), within.last()) - part.first() + 1;
            saves.markBaseChanged();
        }
        return count;
    }

    /** Forgets at most so many records, the lowest offsets first, and returns their number. */
    int discard(int max) {
        int count = 0;
        for (OffsetRange next = firstFrom(0); next != null && count < max; next = firstFrom(0)) {
            count += (int) remove(shortened(next, max - count));
        }
        return count;
    }

    /** Removes and returns at most so many neighbours. Null if there are no failed records. */
    @Nullable OffsetRange nextToSendBack(long max) {
        OffsetRange next = firstFrom(sendBackFrom);
        next = next == null ? firstFrom(0) : next;
        if (next == null) {
            return null;
        }
        OffsetRange taken = shortened(next, max);
        remove(taken);
        sendBackFrom = taken.last() + 1;
        return taken;
    }

    /** The first range that reaches this offset, without what lies before the offset. */
    private @Nullable OffsetRange firstFrom(long offset) {
        Map.Entry<Long, Long> around = ranges.floorEntry(offset);
        if (around != null && around.getValue() >= offset) {
            return new OffsetRange(offset, around.getValue());
        }
        Map.Entry<Long, Long> later = ranges.higherEntry(offset);
        return later == null ? null : toRange(later);
    }

    private static OffsetRange shortened(OffsetRange range, long max) {
        return new OffsetRange(range.first(), range.first() + Math.min(range.size(), max) - 1);
    }

    private static OffsetRange toRange(Map.Entry<Long, Long> entry) {
        return new OffsetRange(entry.getKey(), entry.getValue());
    }
}
