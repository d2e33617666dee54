package barnabas.cli.common;

import java.util.concurrent.TimeUnit;

/**
 * How much of the input may be unacknowledged: a fixed amount, and as much as the broker has answered in the last two to
 * four seconds. So a command reads its input at the broker's pace, and little is in doubt if it ends early. No clock,
 * and not thread-safe.
 */
public final class SendWindow {
    static final int LINES_MAX = 10_000;

    /** Two full batches, so that one can fill while the other is in flight. */
    public static final long BYTES_MIN = 256 << 10;

    static final long BYTES_MAX = 32L << 20;

    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(2);

    private int openLines;
    private long openBytes;
    private long periodStartNanos;
    private long answeredInPeriod;
    private long answeredBefore;

    public SendWindow(long nowNanos) {
        this.periodStartNanos = nowNanos;
    }

    public boolean isEmpty() {
        return openLines == 0;
    }

    /** A single line always has room, however long it is. */
    public boolean hasRoomFor(int bytes) {
        long limit = Math.min(BYTES_MAX, BYTES_MIN + answeredBefore + answeredInPeriod);
        return isEmpty() || (openLines < LINES_MAX && openBytes + bytes <= limit);
    }

    public void onSent(int bytes) {
        openLines++;
        openBytes += bytes;
    }

    public void onAnswered(int bytes, long nowNanos) {
        openLines--;
        openBytes -= bytes;
        long periods = (nowNanos - periodStartNanos) / PERIOD_NANOS;
        if (periods > 0) {
            answeredBefore = periods == 1 ? answeredInPeriod : 0;
            answeredInPeriod = 0;
            periodStartNanos += periods * PERIOD_NANOS;
        }
        answeredInPeriod += bytes;
    }
}
