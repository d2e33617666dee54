package barnabas.consensus;

/**
 * The times and limits of the replication protocol. Times are milliseconds of the monotonic clock.
 *
 * @param electionTimeoutMs a broker that is silent for this long counts as dead (rule T4)
 * @param leaseMs how long a lease lasts after the leader sent a ping that was echoed: 0.8 election timeouts (rule T2)
 * @param staggerMs how much later than the voter before it a live voter becomes a candidate (rule T5)
 * @param firstTurnMs how long the first election of a new partition is left to its first live voter (rule T5)
 * @param retryMinMs shortest pause before another attempt (rule T5)
 * @param retryMaxMs longest pause before another attempt. It is doubled after attempts that were not answered
 * @param voteHoldMs how much longer a voter waits after it has voted for another candidate, because votes have to be
 *     flushed on busy disks (rule T5)
 * @param resendMs a probe that was not answered for this long is repeated. Each repetition waits longer (rule A7)
 * @param commitMs how long a new high watermark waits for an append that carries it (rule A6)
 * @param transferMs how long a leader waits for the replica that it hands over to (rule C6)
 * @param hungDiskMs a disk that completes no pending write for this long hangs, and the leader steps down if others can
 *     lead (rule T1)
 * @param windowBytes how much may be under way to one follower (rule A7)
 * @param appendBytes how much one append reads from the log
 */
public record Settings(
        long electionTimeoutMs,
        long leaseMs,
        long staggerMs,
        long firstTurnMs,
        long retryMinMs,
        long retryMaxMs,
        long voteHoldMs,
        long resendMs,
        long commitMs,
        long transferMs,
        long hungDiskMs,
        int windowBytes,
        int appendBytes) {
    public static final Settings DEFAULT = new Settings(
            /* electionTimeoutMs= */ 1000,
            /* leaseMs= */ 800,
            /* staggerMs= */ 100,
            /* firstTurnMs= */ 2000,
            /* retryMinMs= */ 50,
            /* retryMaxMs= */ 150,
            /* voteHoldMs= */ 400,
            /* resendMs= */ 500,
            /* commitMs= */ 5,
            /* transferMs= */ 2000,
            /* hungDiskMs= */ 5000,
            /* windowBytes= */ 4 << 20,
            /* appendBytes= */ 1 << 20);

    /** After three doublings, the average pause of 100 ms is still below the election timeout. */
    private static final int DOUBLINGS_MAX = 3;

    /** Split votes can cost an epoch even on idle brokers. */
    private static final int EPOCHS_WITHOUT_STRETCH = 2;

    private static final int STRETCH_DOUBLINGS_MAX = 4;

    /** The factor for the times of an election. It doubles with each further epoch without a leader, up to 16. */
    static long stretchAfter(int epochsWithoutLeader) {
        return 1L << Math.min(Math.max(0, epochsWithoutLeader - EPOCHS_WITHOUT_STRETCH), STRETCH_DOUBLINGS_MAX);
    }

    /** How long a leader waits for a follower's answer after so many repetitions without one (rule A7). */
    long resendAfterMs(int repetitions) {
        return resendMs << Math.min(repetitions, DOUBLINGS_MAX);
    }

    /** The longest of those waits. */
    long resendMaxMs() {
        return resendAfterMs(DOUBLINGS_MAX);
    }

    /** A hand-over that fails has held back the writes for {@link #transferMs}. Clients get twice as long to work. */
    long pauseAfterFailedTransferMs() {
        return 2 * transferMs;
    }

    long retryAfter(long random) {
        return retryMinMs + Math.floorMod(random, retryMaxMs - retryMinMs + 1);
    }

    /** The same, but doubled for each attempt before that was not answered in time: eight times as long at most. */
    long retryAfter(long random, int timedOutElections) {
        return retryAfter(random) << Math.min(timedOutElections, DOUBLINGS_MAX);
    }
}
