package barnabas.replication;

/**
 * Decides when a broker pings on a link (rule T2, decision 48). Each decision is a <i>cutoff</i>: the broker pings unless
 * its last ping on that link has left after this time.
 *
 * @param intervalMs the time between two rounds of pings
 * @param linksAtFullPace a broker with more links than this pings less often on the quiet ones
 */
record PingPace(long intervalMs, int linksAtFullPace) {
    static final PingPace DEFAULT = new PingPace(200, 16);

    /** A link is quiet when it has carried no message of a replica for this long. */
    private static final long QUIET_MS = 2000;

    /** When one end of a link pings. */
    enum Cadence {
        EACH_ROUND,
        EVERY_SECOND_ROUND,
        /** With its echo, or when overdue. Pings that cross would each need a packet for the echo. */
        AFTER_THE_OTHER_END
    }

    /** Leaders with work to do keep all of their leases' margin. */
    Cadence cadence(int links, boolean dialed, long lastMessageMs, long nowMs) {
        if (links <= linksAtFullPace || nowMs - lastMessageMs < QUIET_MS) {
            return Cadence.EACH_ROUND;
        }
        return dialed ? Cadence.EVERY_SECOND_ROUND : Cadence.AFTER_THE_OTHER_END;
    }

    /** The time until the next round, which begins when the wall clock passes a multiple of the interval. */
    long untilNextRoundMs(long wallClockMs) {
        return intervalMs - Math.floorMod(wallClockMs, intervalMs);
    }

    /** All brokers leave out the same rounds. A ping that is overdue leaves in any round. */
    long cutoffInRoundMs(Cadence cadence, long wallClockMs, long nowMs) {
        int roundsLeftOut = switch (cadence) {
            case EACH_ROUND -> 0;
            case EVERY_SECOND_ROUND -> Math.floorMod(Math.floorDiv(wallClockMs + slackMs(), intervalMs), 2);
            case AFTER_THE_OTHER_END -> 2;
        };
        return nowMs - roundsLeftOut * intervalMs - slackMs();
    }

    /** A ping that is almost due shares the packet of an echo. */
    long cutoffWithEchoMs(Cadence cadence, long nowMs) {
        int rounds = cadence == Cadence.EVERY_SECOND_ROUND ? 2 : 1;
        return nowMs - rounds * intervalMs + slackMs();
    }

    /** How much earlier or later a ping may leave, so that it shares a packet or a thread's waking with others. */
    private long slackMs() {
        return intervalMs / 4;
    }
}
