package barnabas.log;

import java.util.ArrayList;
import java.util.List;

/**
 * The part of a log that may be compacted now. As in Kafka's LogCleanerManager, it consists of whole closed segments
 * below the last stable offset (rule X33), and ends before the first one that is younger than the minimum lag. It uses
 * no file and no clock, so tests can drive it.
 *
 * @param firstDirtyOffset the log is clean below this offset
 * @param endOffset the log may be cleaned up to here. Never above the last stable offset, and never within the active
 *     segment
 * @param cleanBytes size of the segments that begin below the first dirty offset
 * @param dirtyBytes size of the segments after them
 * @param overdue whether a record that was never cleaned is older than the maximum lag
 */
record Cleanable(long firstDirtyOffset, long endOffset, long cleanBytes, long dirtyBytes, boolean overdue) {
    /**
     * A closed segment.
     *
     * @param endOffset base offset of the next segment
     * @param oldestMs timestamp of its first batch
     * @param newestMs timestamp of its newest record
     */
    record Closed(long baseOffset, long endOffset, int bytes, long oldestMs, long newestMs) {}

    /**
     * Determines which part of a log may be cleaned.
     *
     * @param closed all segments except the active one, in order
     * @param firstDirtyOffset the log was cleaned up to here before
     */
    static Cleanable of(
            List<Closed> closed, long firstDirtyOffset, long lastStableOffset, long nowMs, CompactionOptions options) {
        long end = firstDirtyOffset;
        long clean = 0;
        long dirty = 0;
        boolean overdue = false;
        for (Closed segment : closed) {
            if (segment.endOffset() <= firstDirtyOffset) {
                clean += segment.bytes();
                continue;
            }
            boolean tooYoung = options.minLagMs() > 0 && nowMs - segment.newestMs() < options.minLagMs();
            if (segment.endOffset() > lastStableOffset || tooYoung) {
                break;
            }
            end = segment.endOffset();
            if (segment.baseOffset() < firstDirtyOffset) {
                clean += segment.bytes(); // the map of the last pass had no space for all of its keys
            } else {
                dirty += segment.bytes();
            }
            overdue |= nowMs - segment.oldestMs() > options.maxLagMs();
        }
        return new Cleanable(firstDirtyOffset, end, clean, dirty, overdue);
    }

    /** Whether a pass should run now. */
    boolean isDue(CompactionOptions options) {
        return endOffset > firstDirtyOffset && (overdue || dirtyRatio() > options.minDirtyRatio());
    }

    /** The share of the bytes that were never cleaned, from 0 to 1. */
    double dirtyRatio() {
        long bytes = cleanBytes + dirtyBytes;
        return bytes == 0 ? 0 : (double) dirtyBytes / bytes;
    }

    /**
     * Groups neighbouring segments, so that each group becomes one segment. By their current size, the segments of a
     * group fit into {@code segmentBytes}. Their offsets fit into the 31 bits that an offset has above the base of its
     * segment.
     *
     * @param closed the segments to rewrite, in order
     */
    static List<List<Closed>> groups(List<Closed> closed, int segmentBytes) {
        List<List<Closed>> groups = new ArrayList<>();
        List<Closed> group = new ArrayList<>();
        long bytes = 0;
        for (Closed segment : closed) {
            boolean fits = !group.isEmpty()
                    && bytes + segment.bytes() <= segmentBytes
                    && segment.endOffset() - group.get(0).baseOffset() <= Integer.MAX_VALUE;
            if (!fits) {
                group = new ArrayList<>();
                groups.add(group);
                bytes = 0;
            }
            group.add(segment);
            bytes += segment.bytes();
        }
        return groups;
    }
}
