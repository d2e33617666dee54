package barnabas.cli.common;

/** Writes lengths of time for people. */
public final class Durations {
    private Durations() {}

    /** Such as {@code 40 s}, {@code 12 min} or {@code 3 h}. */
    public static String rounded(long seconds) {
        long minutes = (seconds + 59) / 60;
        if (seconds < 60) {
            return seconds + " s";
        }
        return minutes < 120 ? minutes + " min" : Math.round(minutes / 60.0) + " h";
    }
}
