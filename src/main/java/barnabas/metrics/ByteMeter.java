package barnabas.metrics;

import java.time.Duration;
import java.util.function.LongSupplier;

/** Counts bytes, and knows their current rate without a timer. Thread-safe. */
public final class ByteMeter {
    private static final Duration PERIOD = Duration.ofSeconds(10);
    private static final long PERIOD_NANOS = PERIOD.toNanos();

    private final LongSupplier nanos;
    private long total;
    private long periodBegan;
    private long inThisPeriod;
    private long inLastPeriod;

    public ByteMeter(LongSupplier nanos) {
        this.nanos = nanos;
        this.periodBegan = nanos.getAsLong();
    }

    public synchronized void add(long bytes) {
        advance();
        total += bytes;
        inThisPeriod += bytes;
    }

    public synchronized long total() {
        return total;
    }

    /** The rate of the last ten seconds. It assumes that the bytes of the last period came evenly. */
    public synchronized long perSecond() {
        double passed = (double) advance() / PERIOD_NANOS;
        return Math.round((inLastPeriod * (1 - passed) + inThisPeriod) / PERIOD.toSeconds());
    }

    /** Begins a new period if it is due, and returns how much of the current one has passed. */
    private long advance() {
        long passed = nanos.getAsLong() - periodBegan;
        if (passed >= PERIOD_NANOS) {
            inLastPeriod = passed < 2 * PERIOD_NANOS ? inThisPeriod : 0;
            inThisPeriod = 0;
            periodBegan += passed - passed % PERIOD_NANOS;
            passed %= PERIOD_NANOS;
        }
        return passed;
    }
}
