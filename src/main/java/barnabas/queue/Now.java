package barnabas.queue;

/**
 * The present time.
 *
 * @param ms on the monotonic clock, for all timeouts
 * @param wallMs on the wall clock, for times that are stored or that producers name
 * @param trusted whether the wall clock can be trusted (rule Q25)
 */
public record Now(long ms, long wallMs, boolean trusted) {
    /** A time that never comes. */
    public static final long NEVER = Long.MAX_VALUE;

    /** A doubted clock is looked at again after this time. The wall clock may also be set meanwhile. */
    private static final long RECHECK_MS = 1000;

    boolean hasReached(long wallTimeMs) {
        return trusted && wallMs >= wallTimeMs;
    }

    /** When to look again for a time of the wall clock that has not been reached. */
    long recheckFor(long wallTimeMs) {
        return ms + (trusted && wallTimeMs < wallMs + RECHECK_MS ? wallTimeMs - wallMs : RECHECK_MS);
    }
}
