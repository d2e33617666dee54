package barnabas.broker.queue;

import barnabas.queue.OffsetRange;
import java.util.ArrayList;
import java.util.List;

/** Goes through ascending ranges of offsets, batch by batch. */
final class RangeCursor {
    private final List<OffsetRange> ranges;
    private int index;
    private long offset;

    RangeCursor(List<OffsetRange> ranges) {
        this.ranges = ranges;
        this.offset = ranges.get(0).first();
    }

    boolean hasNext() {
        return index < ranges.size();
    }

    /** The next offset. At the end, that is the one after the last range. */
    long offset() {
        return offset;
    }

    /** The offsets that follow without a gap. */
    long leftInRange() {
        return ranges.get(index).last() - offset + 1;
    }

    /** Moves on to an offset, and returns the ranges before it. */
    List<OffsetRange> takeBelow(long end) {
        List<OffsetRange> taken = new ArrayList<>(1);
        while (hasNext() && offset < end) {
            long last = Math.min(ranges.get(index).last(), end - 1);
            taken.add(new OffsetRange(offset, last));
            offset = last + 1;
            if (last == ranges.get(index).last() && ++index < ranges.size()) {
                offset = ranges.get(index).first();
            }
        }
        return taken;
    }
}
