package barnabas.queue;

import java.util.List;

/** The offsets from {@code first} to {@code last}, both included. */
public record OffsetRange(long first, long last) {
    public long size() {
        return last - first + 1;
    }

    /** Adds offsets at the end of a list of ascending ranges. Neighbours are joined. */
    public static void append(List<OffsetRange> ranges, long first, long last) {
        int end = ranges.size() - 1;
        if (end >= 0 && ranges.get(end).last + 1 == first) {
            ranges.set(end, new OffsetRange(ranges.get(end).first, last));
        } else {
            ranges.add(new OffsetRange(first, last));
        }
    }
}
