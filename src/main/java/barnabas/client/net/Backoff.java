package barnabas.client.net;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The growing delays between failed attempts. Each delay doubles and varies by up to 20 %, so that many clients do not
 * retry at the same moment.
 */
public final class Backoff {
    private static final double JITTER = 0.2;
    private static final int DOUBLINGS_MAX = 30;

    private final long firstMs;
    private final long maxMs;
    private int failures;

    public Backoff(long firstMs, long maxMs) {
        this.firstMs = firstMs;
        this.maxMs = maxMs;
    }

    /** Counts a failure, and returns the delay before the next attempt. */
    public Duration next() {
        long ms = Math.min(maxMs, firstMs << Math.min(failures, DOUBLINGS_MAX));
        failures++;
        double factor = 1 + JITTER * (2 * ThreadLocalRandom.current().nextDouble() - 1);
        return Duration.ofMillis(Math.max(1, Math.round(ms * factor)));
    }

    public void reset() {
        failures = 0;
    }
}
