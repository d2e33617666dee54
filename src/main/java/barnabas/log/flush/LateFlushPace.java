package barnabas.log.flush;

/**
 * Decides how many logs a late flush takes at a time (rule B7, decision 43). With many, a frame waits long at the disk,
 * and every acknowledgement with it. With few, the other file is full first, and all logs have to flush their own files.
 */
final class LateFlushPace {
    /** A round has one in so many logs at least, which is about 2 MiB of a full file. */
    private static final int SMALLEST_SHARE = 64;

    /** The late flush is to be over when the other file is this full. */
    private static final double DUE_AT_FILL = 0.8;

    private LateFlushPace() {}

    /**
     * How many logs are flushed after the next round.
     *
     * @param othersFill how full the file is that gets the frames meanwhile, from 0 to 1
     */
    static int endOfRound(int logs, int done, double othersFill) {
        int due = (int) (logs * othersFill / DUE_AT_FILL);
        return Math.min(logs, Math.max(due, done + Math.max(1, logs / SMALLEST_SHARE)));
    }
}
