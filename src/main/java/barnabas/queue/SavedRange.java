package barnabas.queue;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive offsets that are saved in the same state (rule Q6).
 *
 * @param untilMs the end of the back-off on the wall clock; 0 in other states
 */
public record SavedRange(long first, long last, State state, int attempts, long untilMs) {
    /** The order of the constants is stored. */
    public enum State {
        /** Only in a head, for offsets that its base lists. */
        FINISHED,
        AVAILABLE,
        WAITING,
        REJECTED,
        OUT_OF_ATTEMPTS
    }

    /** Locks are not stored (rule Q19). */
    static List<SavedRange> of(Collection<Run> runs) {
        List<SavedRange> ranges = new ArrayList<>();
        for (Run run : runs) {
            State state = switch (run.state) {
                case AVAILABLE, LOCKED -> State.AVAILABLE;
                case BACKING_OFF -> State.WAITING;
                case DEAD -> run.cause == DeadCause.REJECTED ? State.REJECTED : State.OUT_OF_ATTEMPTS;
            };
            long untilMs = state == State.WAITING ? run.untilWallMs : 0;
            append(ranges, new SavedRange(run.first, run.last, state, run.failedAttempts, untilMs));
        }
        return ranges;
    }

    /** The run that a new leader begins with. Its clock may differ, so it shortens a back-off (rule Q24). */
    Run toRun(long cursor, Now now, long backoffMaxMs) {
        long end = Math.min(last, cursor - 1);
        return switch (state) {
            case AVAILABLE -> Run.available(first, end, attempts);
            case WAITING -> Run.backingOff(first, end, attempts, Math.min(untilMs, now.wallMs() + backoffMaxMs), now);
            case REJECTED -> Run.dead(first, end, attempts, DeadCause.REJECTED);
            case OUT_OF_ATTEMPTS -> Run.dead(first, end, attempts, DeadCause.OUT_OF_ATTEMPTS);
            case FINISHED -> throw new IllegalStateException("range=" + this + " is not open");
        };
    }

    /** The ranges of a head: where {@code open} differs from the base, from the start offset on. */
    static List<SavedRange> difference(List<SavedRange> base, List<SavedRange> open, long startOffset) {
        return merge(base, open, startOffset, (before, after) -> before.hasStateOf(after) ? null : after);
    }

    /** The reverse of {@link #difference}. */
    static List<SavedRange> overlay(List<SavedRange> base, List<SavedRange> head, long startOffset) {
        return merge(base, head, startOffset, (before, after) -> {
            SavedRange newest = after.equals(UNLISTED) ? before : after;
            return newest.state == State.FINISHED ? null : newest;
        });
    }

    /** Stands for the offsets that a list does not have. */
    private static final SavedRange UNLISTED = new SavedRange(-1, -1, State.FINISHED, 0, 0);

    /** Walks over two lists, and lets {@code choose} pick the state of each stretch that either one has. */
    private static List<SavedRange> merge(
            List<SavedRange> as,
            List<SavedRange> bs,
            long from,
            BiFunction<SavedRange, SavedRange, @Nullable SavedRange> choose) {
        List<SavedRange> merged = new ArrayList<>();
        int inA = 0;
        int inB = 0;
        long at = from;
        while (true) {
            inA = skipBelow(as, inA, at);
            inB = skipBelow(bs, inB, at);
            if (inA == as.size() && inB == bs.size()) {
                return merged;
            }
            long next = Math.min(nextBorder(as, inA, at), nextBorder(bs, inB, at));
            SavedRange chosen = choose.apply(covering(as, inA, at), covering(bs, inB, at));
            if (chosen != null) {
                append(merged, chosen.at(at, next - 1));
            }
            at = next;
        }
    }

    private static int skipBelow(List<SavedRange> ranges, int from, long offset) {
        int index = from;
        while (index < ranges.size() && ranges.get(index).last < offset) {
            index++;
        }
        return index;
    }

    private static long nextBorder(List<SavedRange> ranges, int index, long offset) {
        if (index == ranges.size()) {
            return Long.MAX_VALUE;
        }
        SavedRange range = ranges.get(index);
        return range.first > offset ? range.first : range.last + 1;
    }

    private static SavedRange covering(List<SavedRange> ranges, int index, long offset) {
        return index < ranges.size() && ranges.get(index).first <= offset ? ranges.get(index) : UNLISTED;
    }

    private static void append(List<SavedRange> ranges, SavedRange next) {
        int end = ranges.size() - 1;
        SavedRange previous = end < 0 ? null : ranges.get(end);
        if (previous != null && previous.last + 1 == next.first && previous.hasStateOf(next)) {
            ranges.set(end, previous.at(previous.first, next.last));
        } else {
            ranges.add(next);
        }
    }

    private boolean hasStateOf(SavedRange other) {
        return state == other.state && attempts == other.attempts && untilMs == other.untilMs;
    }

    private SavedRange at(long newFirst, long newLast) {
        return new SavedRange(newFirst, newLast, state, attempts, untilMs);
    }
}
