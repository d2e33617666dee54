package barnabas.consensus;

import java.util.Arrays;

/**
 * How long other brokers may be silent before they count as dead (rule T4). Usually this is one election timeout. A
 * broker that gets too little processor time notices late what the others have sent. Its timer is late too, again and
 * again, and then it waits longer. Otherwise, brokers on overloaded machines would replace living leaders without end,
 * and the elections and the clients' retries would add to the load. Thread-safe.
 */
public final class SilenceTimeout {
    /** A broker gets too little processor time if its timer was late so often within {@link #OVERLOAD_WINDOW_MS}. */
    private static final int PAUSES_OF_OVERLOAD = 3;

    private static final long OVERLOAD_WINDOW_MS = 10_000;
    /** The number of election timeouts for which such a broker waits. */
    private static final int OVERLOAD_FACTOR = 5;

    /** By default, the overload is over when the timer has been on time for this many election timeouts. */
    private static final int RECOVERY_FACTOR = 2;

    private final long electionTimeoutMs;
    private final long recoveryMs;
    /** The last times at which the timer was late, in a ring. */
    private final long[] pausesMs = new long[PAUSES_OF_OVERLOAD];

    private int next;
    private volatile long overloadedUntilMs = Links.NEVER;

    public SilenceTimeout(long electionTimeoutMs) {
        this(electionTimeoutMs, RECOVERY_FACTOR * electionTimeoutMs);
    }

    /** @param recoveryMs the overload is over when the timer has been on time for so long */
    public SilenceTimeout(long electionTimeoutMs, long recoveryMs) {
        this.electionTimeoutMs = electionTimeoutMs;
        this.recoveryMs = recoveryMs;
        Arrays.fill(pausesMs, Links.NEVER);
    }

    /** This broker's timer fired late. */
    public synchronized void onLocalPause(long nowMs) {
        pausesMs[next] = nowMs;
        next = (next + 1) % PAUSES_OF_OVERLOAD;
        if (nowMs - pausesMs[next] < OVERLOAD_WINDOW_MS) { // the oldest of them
            overloadedUntilMs = nowMs + recoveryMs;
        }
    }

    /** The longest silence of a broker that still counts as alive, at this moment. */
    public long ms(long nowMs) {
        return nowMs < overloadedUntilMs ? OVERLOAD_FACTOR * electionTimeoutMs : electionTimeoutMs;
    }
}
