package barnabas.quota;

/**
 * What those have used who share a quota, in seconds of it. An idle client saves up a part of its quota. Whoever uses
 * more than that has to wait until the quota has made up for it, so that its rate never exceeds the quota for long.
 */
final class TokenBucket {
    /** An idle client may use the quota of so many seconds at once, as in Kafka. */
    static final int BURST_SECONDS = 10;

    private static final double NANOS_PER_SECOND = 1e9;

    private double usedSeconds;
    private long lastNanos;
    private double lastPerSecond;

    TokenBucket(long nowNanos) {
        this.lastNanos = nowNanos;
    }

    /**
     * Counts what was used, and returns for how many seconds nothing more should be.
     *
     * @param amount negative to take back what was counted
     * @param perSecond the quota
     */
    synchronized double add(double amount, double perSecond, long nowNanos) {
        advance(nowNanos);
        // A higher quota makes up sooner for what was used. A lower one does not punish what was allowed at its time.
        if (perSecond > lastPerSecond) {
            usedSeconds *= lastPerSecond / perSecond;
        }
        lastPerSecond = perSecond;
        usedSeconds = Math.max(0, usedSeconds + amount / perSecond);
        return Math.max(0, usedSeconds - BURST_SECONDS);
    }

    /** The same for something that is refused if it exceeds the quota. Then it does not count. */
    synchronized double addIfWithin(double amount, double perSecond, long nowNanos) {
        double seconds = add(amount, perSecond, nowNanos);
        if (seconds > 0) {
            add(-amount, perSecond, nowNanos);
        }
        return seconds;
    }

    /** Whether a new bucket would be as good as this one. */
    synchronized boolean isIdle(long nowNanos) {
        advance(nowNanos);
        return usedSeconds == 0;
    }

    private void advance(long nowNanos) {
        // Threads may read the clock in one order and arrive in another.
        if (nowNanos - lastNanos > 0) {
            usedSeconds = Math.max(0, usedSeconds - (nowNanos - lastNanos) / NANOS_PER_SECOND);
            lastNanos = nowNanos;
        }
    }
}
