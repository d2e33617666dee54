package barnabas.it.cluster.history;

import java.util.ArrayList;
import java.util.List;

/** The history of one reader of one partition. */
final class ReaderHistory {
    /** Offsets that the reader did not get, both ends included. */
    record Gap(long from, long to) {}

    private final List<Gap> gaps = new ArrayList<>();
    private long next;
    private boolean atLogStart = true;
    private int epoch;
    private long behindSinceMs = -1;
    private long behindAt;
    private long longestStallMs;
    private long longestStallOfLapMs;

    /** The next expected offset. */
    long next() {
        return next;
    }

    /** The epoch of the last record, 0 before the first one. */
    int epoch() {
        return epoch;
    }

    void seek(long offset) {
        next = offset;
        atLogStart = false;
        epoch = 0;
        behindSinceMs = -1;
    }

    /** Whether the reader begins at the start of the log, which only its next record shows. */
    boolean isAtLogStart() {
        return atLogStart;
    }

    void seekToLogStart() {
        seek(0);
        atLogStart = true;
    }

    void read(long offset, int itsEpoch) {
        reached(offset);
        next = Math.max(next, offset + 1);
        epoch = itsEpoch;
    }

    /** The reader has passed all offsets below this one. */
    void reached(long offset) {
        if (offset > next) {
            gaps.add(new Gap(next, offset - 1));
            next = offset;
        }
    }

    /** The reader has polled. {@code known} is one above the highest offset that any client knows. */
    void polled(long known, long nowMs) {
        if (next >= known) {
            behindSinceMs = -1;
        } else if (behindSinceMs < 0 || behindAt != next) {
            behindSinceMs = nowMs;
            behindAt = next;
        } else {
            longestStallMs = Math.max(longestStallMs, nowMs - behindSinceMs);
            longestStallOfLapMs = Math.max(longestStallOfLapMs, nowMs - behindSinceMs);
        }
    }

    long longestStallMs() {
        return longestStallMs;
    }

    /** The longest stall since the last call. */
    long lapStallMs() {
        long lap = longestStallOfLapMs;
        longestStallOfLapMs = 0;
        return lap;
    }

    List<Gap> gaps() {
        return gaps;
    }
}
