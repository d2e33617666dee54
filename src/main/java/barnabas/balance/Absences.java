package barnabas.balance;

import barnabas.config.BalanceSettings;

/** Adds up the time that one broker is out of reach, and notices if it keeps coming and going (rule W8). */
final class Absences {
    /** A broker flaps when it has returned this often without staying for {@code balance.settle}. */
    private static final int FLAPPING_RETURNS = 3;

    private final long replaceAfterMs;
    private final long settleMs;
    private boolean wasReachable = true;

    /** Counts up while the broker is out of reach, and down while it is not. */
    private long awayMs;

    private long onlineMs;
    private int returns;
    private boolean isGone;

    Absences(BalanceSettings settings) {
        this.replaceAfterMs = settings.replaceAfter().toMillis();
        this.settleMs = settings.settle().toMillis();
    }

    /** @param passedMs the time since the last call, in which the broker was as that call had found it */
    void observe(boolean isReachable, long passedMs) {
        awayMs = wasReachable ? Math.max(0, awayMs - passedMs) : Math.min(replaceAfterMs, awayMs + passedMs);
        onlineMs = wasReachable ? onlineMs + passedMs : 0;
        if (isReachable && !wasReachable) {
            returns++;
        }
        if (onlineMs >= settleMs) {
            returns = 0;
        }
        // A broker that flaps stays gone, or each of its returns would interrupt its replacement.
        isGone = (isGone || awayMs >= replaceAfterMs) && (!isReachable || isFlapping());
        wasReachable = isReachable;
    }

    boolean isGone() {
        return isGone;
    }

    boolean isFlapping() {
        return returns >= FLAPPING_RETURNS;
    }
}
