package barnabas.log.flush;

import java.time.Duration;

/**
 * Decides how fast the {@link FlushQueue} works (rule V8). If it is fast, frames wait long at the disk, and every
 * acknowledgement with them. If it is slow, both files fill up, and all logs have to flush their own files.
 */
final class FlushPace {
    /** A log is flushed in the background after this much was appended. */
    static final long BACKGROUND_BYTES = 1 << 20;

    private static final Duration PAUSE_MAX = Duration.ofMillis(20);
    /** A round of a late flush has one in so many logs at least, which is about 1 MiB of a full file. */
    private static final int SMALLEST_SHARE = 128;
    /** The late flush is to be over when the other file is this full. */
    private static final double DUE_AT_FILL = 0.8;

    private FlushPace() {}

    static Duration pauseAfter(Duration flush) {
        return flush.compareTo(PAUSE_MAX) < 0 ? flush : PAUSE_MAX;
    }

    /** Whether a log with so many unflushed bytes has waited too long for its background flush. */
    static boolean isOverdue(long bytes) {
        return bytes >= 2 * BACKGROUND_BYTES;
    }

    /**
     * How far a late flush is.
     *
     * @param othersFill how full the file is that gets the frames meanwhile, from 0 to 1
     */
    record Progress(int logs, int done, double othersFill) {
        private int due() {
            return (int) (logs * othersFill / DUE_AT_FILL);
        }

        private int smallestRound() {
            return Math.max(1, logs / SMALLEST_SHARE);
        }

        boolean isAhead() {
            return done > due();
        }

        boolean isBehind() {
            return done < due();
        }

        /** How many logs are flushed after the next round. */
        int endOfRound() {
            return Math.min(logs, Math.max(due(), done + smallestRound()));
        }
    }
}
