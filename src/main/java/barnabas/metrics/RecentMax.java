package barnabas.metrics;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The largest of the values of the last 30 to 60 seconds, as in Kafka's metrics. Thread-safe. */
final class RecentMax {
    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final LongSupplier nanos;
    private long windowBegan;
    private long previousMax;
    private long currentMax;

    RecentMax(LongSupplier nanos) {
        this.nanos = nanos;
        this.windowBegan = nanos.getAsLong();
    }

    synchronized void add(long value) {
        advance();
        currentMax = Math.max(currentMax, value);
    }

    /** 0 if there are no values. */
    synchronized long max() {
        advance();
        return Math.max(previousMax, currentMax);
    }

    private void advance() {
        long age = nanos.getAsLong() - windowBegan;
        if (age >= WINDOW_NANOS) {
            previousMax = age < 2 * WINDOW_NANOS ? currentMax : 0;
            currentMax = 0;
            windowBegan += age / WINDOW_NANOS * WINDOW_NANOS;
        }
    }
}
