package barnabas.server;

/** Decides when timers end, so that many share one wake-up. All times are nanoseconds since the scheduler's start. */
final class TimerGrid {
    /** The tick of Akka's own scheduler. */
    static final long FINE_NANOS = 10_000_000;

    /** Each one divides those before it. */
    private static final long[] COARSE_NANOS = {1_000_000_000, 200_000_000, 100_000_000, 50_000_000};

    /** A century, so that no sum overflows. */
    private static final long DELAY_MAX_NANOS = Long.MAX_VALUE / 3;

    private TimerGrid() {}

    /** Never early, and less than a tick late. */
    static long single(long now, long delay) {
        return Math.ceilDiv(now + Math.min(delay, DELAY_MAX_NANOS), FINE_NANOS) * FINE_NANOS;
    }

    /** The nearest point of the coarsest grid that fits the period. Once a timer is on that grid, it keeps its period. */
    static long repeated(long now, long period) {
        for (long grid : COARSE_NANOS) {
            if (period % grid == 0) {
                return (now + Math.min(period, DELAY_MAX_NANOS) + grid / 2) / grid * grid;
            }
        }
        return single(now, Math.max(1, period - FINE_NANOS / 2));
    }
}
