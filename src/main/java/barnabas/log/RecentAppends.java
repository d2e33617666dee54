package barnabas.log;

import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/**
 * Knows where the last appends to a segment have ended. A consumer that keeps up asks for the batches between two such ends, which
 * then need no search. One thread appends, and any thread may read.
 */
final class RecentAppends {
    /** A power of two. */
    private static final int ENDS = 16;

    /** The bytes of whole batches in the segment. */
    record Range(int from, int to) {}

    /** Each has the offset above the segment's base, and the position. So a reader never gets the halves of two ends. */
    private final AtomicLongArray ends = new AtomicLongArray(ENDS);

    /** Only says where to begin the search. */
    private int count;

    /** Clients do not get Raft's own batches. */
    private volatile int controlEnd;

    /** Call this BEFORE the append is published. */
    void add(long relativeEndOffset, int endPosition, boolean hasRaftControl) {
        if (hasRaftControl) {
            controlEnd = endPosition;
        }
        ends.setRelease(count++ & (ENDS - 1), relativeEndOffset << Integer.SIZE | endPosition);
    }

    /** Null unless recent appends have ended at both relative offsets, and all batches between them are for clients. */
    @Nullable Range between(long fromOffset, long toOffset) {
        int to = 0;
        for (int age = 1, newest = count; age <= ENDS; age++) {
            long end = ends.getAcquire((newest - age) & (ENDS - 1));
            int position = (int) end;
            if (end >>> Integer.SIZE == toOffset) {
                to = position;
            } else if (end >>> Integer.SIZE == fromOffset) {
                return position > 0 && position >= controlEnd && to > position ? new Range(position, to) : null;
            }
        }
        return null;
    }
}
