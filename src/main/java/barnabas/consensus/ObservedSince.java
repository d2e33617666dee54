package barnabas.consensus;

/**
 * The time at which a broker began to observe its links. For one election timeout from then on, its replicas refuse to
 * vote (rule T3): before its restart, the broker may have been in touch with a leader whose lease still runs. If the
 * broker's timer fires late within that time, its clock may have jumped, and the time begins again. Thread-safe.
 */
public final class ObservedSince {
    /** Even a broker whose timer is late again and again has to vote at some point. */
    private static final int STARTS_MAX = 4;

    private final long electionTimeoutMs;
    private volatile long sinceMs;
    private int starts = 1;

    /** @param nowMs when it begins to observe. Like all times here, this is a time of the monotonic clock */
    public ObservedSince(long electionTimeoutMs, long nowMs) {
        this.electionTimeoutMs = electionTimeoutMs;
        this.sinceMs = nowMs;
    }

    /**
     * This broker's timer fired late. Its clock may have jumped, so less time may have passed than it shows (rule T4).
     *
     * @param awakeMs when this broker was last awake
     */
    public synchronized void onLocalPause(long awakeMs, long nowMs) {
        if (awakeMs - sinceMs < electionTimeoutMs && starts < STARTS_MAX) {
            starts++;
            sinceMs = nowMs;
        }
    }

    public long sinceMs() {
        return sinceMs;
    }
}
