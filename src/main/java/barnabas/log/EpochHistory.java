package barnabas.log;

import barnabas.model.Position;
import barnabas.records.BatchHeader;
import java.io.IOException;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds where epochs begin and end in a log. Epochs only rise along the log, so a binary search over the first batches
 * of the segments and a walk through one segment find the place. So the log needs no memory for this, and no file like
 * Kafka's {@code leader-epoch-checkpoint}, which could contradict it (rule L1).
 */
final class EpochHistory {
    private EpochHistory() {}

    /** Rule C3. An epoch earlier than all remaining ones ends where the first of those begins, as in Kafka. */
    static EpochEnd endOffsetFor(LogView view, int epoch) throws IOException {
        int latest = view.latestEpoch();
        if (epoch > latest || latest == Position.NO_EPOCH) {
            return EpochEnd.UNKNOWN;
        }
        if (epoch == latest) {
            return new EpochEnd(latest, view.endOffset());
        }
        BatchHeader above = firstAbove(view, epoch);
        if (above == null) {
            // Retention has emptied the log, so only the epoch of its last batch is known.
            return new EpochEnd(epoch, view.startOffset());
        }
        BatchHeader before = above.baseOffset() <= view.startOffset() ? null : view.headerBelow(above.baseOffset());
        int known = before == null ? epoch : before.leaderEpoch();
        return new EpochEnd(known, Math.max(above.baseOffset(), view.startOffset()));
    }

    /** For each epoch, its first offset at or above the log's start. */
    static NavigableMap<Long, Integer> starts(LogView view) throws IOException {
        NavigableMap<Long, Integer> starts = new TreeMap<>();
        BatchHeader next = firstAbove(view, Position.NO_EPOCH);
        while (next != null) {
            // If several epochs begin below the log's start, the last one replaces the others.
            starts.put(Math.max(next.baseOffset(), view.startOffset()), next.leaderEpoch());
            next = firstAbove(view, next.leaderEpoch());
        }
        return starts;
    }

    private static @Nullable BatchHeader firstAbove(LogView view, int epoch) throws IOException {
        Segment[] segments = view.segments();
        // Find the first segment that begins in a later epoch. The place is in the segment before it, or at its
        // beginning.
        int low = 0;
        int high = segments.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            BatchHeader first = firstOf(view, middle);
            // If the active segment is empty, the place is before it.
            if (first == null || first.leaderEpoch() > epoch) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        BatchHeader inside = low == 0 ? null : firstAboveIn(segments[low - 1], view.bytes(low - 1), epoch);
        if (inside != null || low == segments.length) {
            return inside;
        }
        return firstOf(view, low);
    }

    /**
     * The first batch of a segment. Null if the active segment is empty. The CRC of a batch does not cover its epoch,
     * so this compares it with the log's latest one (rule L8).
     */
    private static @Nullable BatchHeader firstOf(LogView view, int index) throws IOException {
        Segment segment = view.segments()[index];
        BatchHeader first = segment.firstHeader(view.bytes(index));
        if (first == null && index < view.segments().length - 1) {
            throw view.missing(index, segment.baseOffset());
        }
        if (first != null && first.leaderEpoch() > view.latestEpoch()) {
            throw view.chain(index).damaged(first, 0);
        }
        return first;
    }

    private static @Nullable BatchHeader firstAboveIn(Segment segment, int limit, int epoch) throws IOException {
        BatchCursor batches = segment.cursor(segment.floorPositionOfEpoch(epoch, limit), limit);
        while (batches.next()) {
            if (batches.header().leaderEpoch() > epoch) {
                return batches.header();
            }
        }
        segment.requireEnd(batches, limit);
        return null;
    }
}
