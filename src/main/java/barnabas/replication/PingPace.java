package barnabas.replication;

/**
 * Decides when a broker pings on a link (rule T2, decision 48). Each decision is a <i>cutoff</i>: the broker pings unless
 * its last ping on that link has left after this time.
 *
 * @param intervalMs the time between two rounds of pings
 * @param linksWithoutTurns a broker with more links than this takes turns with the other end of each quiet one. Then it
 *     pings in every second round, and echoes in the others
 */
record PingPace(long intervalMs, int linksWithoutTurns) {
    static final PingPace DEFAULT = new PingPace(200, 16);

    /** A link is quiet when it has carried no message of a replica for this long. */
    private static final long QUIET_MS = 2000;

    /** Leaders with work to do keep all of their leases' margin. */
    boolean takesTurns(int links, long lastMessageMs, long nowMs) {
        return links > linksWithoutTurns && nowMs - lastMessageMs >= QUIET_MS;
    }

    /** The time until the next round, which begins when the wall clock passes a multiple of the interval. */
    long untilNextRoundMs(long wallClockMs) {
        return intervalMs - Math.floorMod(wallClockMs, intervalMs);
    }

    /** @param otherPingMs when the last ping of the other end has arrived */
    long cutoffInRoundMs(boolean takesTurns, long otherPingMs, long nowMs) {
        if (!takesTurns) {
            return nowMs - slackMs();
        }
        long beforeLastRoundMs = nowMs - intervalMs - slackMs();
        boolean otherHasPingedInThisRound = nowMs - otherPingMs < intervalMs / 2;
        // If this broker was clearly the last one to ping, it is the other one's turn.
        return otherHasPingedInThisRound ? beforeLastRoundMs : Math.max(beforeLastRoundMs, otherPingMs + slackMs());
    }

    /** A ping that is almost due shares the packet of an echo. */
    long cutoffWithEchoMs(boolean takesTurns, long nowMs) {
        int rounds = takesTurns ? 2 : 1;
        return nowMs - rounds * intervalMs + slackMs();
    }

    /** How much earlier or later a ping may leave, so that it shares a packet or a thread's waking with others. */
    private long slackMs() {
        return intervalMs / 4;
    }
}
