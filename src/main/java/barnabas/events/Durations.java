package barnabas.events;

/** Writes times for people. */
public final class Durations {
    private static final long SECOND_MS = 1000;
    private static final long MINUTE_MS = 60 * SECOND_MS;

    private Durations() {}

    /** {@code 12 ms}, {@code 3.4 s} or {@code 5 min}. */
    public static String rounded(long ms) {
        if (ms < SECOND_MS) {
            return ms + " ms";
        }
        return ms < 10 * MINUTE_MS ? ms / SECOND_MS + "." + ms % SECOND_MS / 100 + " s" : ms / MINUTE_MS + " min";
    }
}
