package barnabas.consensus;

/**
 * Detects a disk that hangs without reporting an error: a write or flush is pending, and none has completed for too
 * long. A disk that meanwhile answers many other replicas is only busy (rule T1).
 */
final class DiskWatch {
    /** A disk counts as busy if the other replicas get this many answers while this one waits for {@code hungMs}. */
    private static final long BUSY_ANSWERS_MIN = 100;

    /** A single file can hang too, so a replica does not wait longer than this for a busy disk. */
    private static final long BUSY_WAIT_MAX_MS = 30_000;

    private static final long NOTHING_PENDING = Long.MIN_VALUE;

    private final long hungMs;
    private long sinceMs = NOTHING_PENDING;
    private long hangsAtMs;
    private long progress;
    private long brokerAnswersBefore;
    private boolean hangs;

    DiskWatch(long hungMs) {
        this.hungMs = hungMs;
    }

    /**
     * Checks the disk, and returns whether it has begun or ceased to hang.
     *
     * @param pending whether a write, flush or store has not been answered yet
     * @param completions a number that changes with each answer
     * @param brokerAnswers see {@link StepContext#diskAnswers}
     */
    boolean check(boolean pending, long completions, long brokerAnswers, long nowMs) {
        if (!pending) {
            sinceMs = NOTHING_PENDING;
        } else if (sinceMs == NOTHING_PENDING || completions != progress) {
            sinceMs = nowMs;
            waitFrom(nowMs, brokerAnswers);
        } else if (nowMs >= hangsAtMs && !hangs && brokerAnswers - brokerAnswersBefore >= BUSY_ANSWERS_MIN) {
            waitFrom(nowMs, brokerAnswers);
        }
        progress = completions;
        boolean before = hangs;
        hangs = pending && nowMs >= hangsAtMs;
        return hangs != before;
    }

    private void waitFrom(long nowMs, long brokerAnswers) {
        hangsAtMs = Math.min(nowMs + hungMs, sinceMs + BUSY_WAIT_MAX_MS);
        brokerAnswersBefore = brokerAnswers;
    }

    boolean hangs() {
        return hangs;
    }

    /** The time of the next check. */
    long wakeAtMs() {
        return sinceMs == NOTHING_PENDING || hangs ? Output.NO_WAKE : hangsAtMs;
    }
}
