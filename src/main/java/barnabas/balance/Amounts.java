package barnabas.balance;

import java.time.Duration;
import java.util.Locale;

/** Writes the figures in the details of moves. */
final class Amounts {
    private Amounts() {}

    static String time(long ms) {
        Duration time = Duration.ofMillis(ms);
        return time.toMinutes() < 2 ? time.toSeconds() + " s" : time.toMinutes() + " min";
    }

    static String percent(double share) {
        return Math.round(100 * share) + " %";
    }

    static String rate(double bytesPerSecond) {
        return String.format(Locale.ROOT, "%.1f MiB/s", bytesPerSecond / (1 << 20));
    }

    static String place(String rack) {
        return rack.isEmpty() ? "in no rack" : "in rack " + rack;
    }
}
