package barnabas.consensus;

/**
 * Detects a disk that hangs without reporting an error: a write or flush is pending, and none has completed for too
 * long (rule T1).
 */
final class DiskWatch {
    private static final long NOTHING_PENDING = Long.MIN_VALUE;

    private final long hungMs;
    private long sinceMs = NOTHING_PENDING;
    private long progress;
    private boolean hangs;

    DiskWatch(long hungMs) {
        this.hungMs = hungMs;
    }

    /**
     * Checks the disk, and returns whether it has begun or ceased to hang.
     *
     * @param pending whether a write, flush or store has not been answered yet
     * @param completions a number that changes with each answer
     */
    boolean check(boolean pending, long completions, long nowMs) {
        if (!pending) {
            sinceMs = NOTHING_PENDING;
        } else if (sinceMs == NOTHING_PENDING || completions != progress) {
            sinceMs = nowMs;
        }
        progress = completions;
        boolean before = hangs;
        hangs = pending && nowMs - sinceMs >= hungMs;
        return hangs != before;
    }

    boolean hangs() {
        return hangs;
    }

    /** The time of the next check. */
    long wakeAtMs() {
        return sinceMs == NOTHING_PENDING || hangs ? Output.NO_WAKE : sinceMs + hungMs;
    }
}
