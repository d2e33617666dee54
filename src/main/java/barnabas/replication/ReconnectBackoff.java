package barnabas.replication;

/**
 * Decides when to connect again: twice without a pause after a session that has lasted for a while, and after growing
 * pauses when further attempts fail. Soon after a session, the pauses stay so short that a leader does not lose its
 * lease.
 */
final class ReconnectBackoff {
    static final long DELAY_MIN_MS = 50;
    static final long DELAY_MAX_MS = 1000;
    /** The longest pause soon after a session. Connections that are reset again and again must not look like silence. */
    static final long DELAY_AFTER_SESSION_MAX_MS = 200;

    /** A session that ends within this time was closed by its brokers rather than by the network. */
    private static final long SHORT_SESSION_MS = 100;

    private long delayMs;
    private long notBeforeMs = Long.MIN_VALUE;
    private long openedMs = Long.MIN_VALUE / 2;
    private long lostMs = Long.MIN_VALUE / 2;

    /**
     * A killed process loses its sockets one after the other. So its port may still accept the first attempt, and only
     * the refusal of the second one shows that it is dead (rule T4).
     */
    private boolean repeatsAtOnce;

    void onOpened(long nowMs) {
        openedMs = nowMs;
    }

    /** A session has ended. A short one counts as a failed attempt. */
    void onLost(long nowMs) {
        lostMs = nowMs;
        repeatsAtOnce = nowMs - openedMs >= SHORT_SESSION_MS;
        if (repeatsAtOnce) {
            reset();
        } else {
            onFailed(nowMs);
        }
    }

    void onFailed(long nowMs) {
        if (repeatsAtOnce) {
            repeatsAtOnce = false;
            return;
        }
        long maxMs = nowMs - lostMs < DELAY_MAX_MS ? DELAY_AFTER_SESSION_MAX_MS : DELAY_MAX_MS;
        delayMs = delayMs == 0 ? DELAY_MIN_MS : Math.min(maxMs, 2 * delayMs);
        notBeforeMs = nowMs + delayMs;
    }

    /** Allows the next attempt at once. */
    void reset() {
        delayMs = 0;
        notBeforeMs = Long.MIN_VALUE;
    }

    /** How long to wait until the next attempt. */
    long waitMs(long nowMs) {
        return Math.max(0, notBeforeMs == Long.MIN_VALUE ? 0 : notBeforeMs - nowMs);
    }
}
