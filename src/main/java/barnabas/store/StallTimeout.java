package barnabas.store;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * How long one kind of request may be without progress (rule U22). It is short, so that a dead connection costs little.
 * It doubles with each request that exceeds it, so that a store that is always slow gets its time. Thread-safe.
 */
final class StallTimeout {
    static final Duration MAX = Duration.ofSeconds(64);
    private static final Duration RAISED_FOR = Duration.ofMinutes(10);

    private final Duration usual;
    private final LongSupplier nanoTime;
    private Duration raised;
    private long raisedNanos;

    StallTimeout(Duration usual, LongSupplier nanoTime) {
        this.usual = usual;
        this.nanoTime = nanoTime;
        this.raised = usual;
    }

    synchronized Duration current() {
        return nanoTime.getAsLong() - raisedNanos < RAISED_FOR.toNanos() ? raised : usual;
    }

    /** Requests that have stalled together raise the timeout only once. */
    synchronized void onExceeded(Duration exceeded) {
        raised = Duration.ofNanos(Math.max(current().toNanos(), Math.min(MAX.toNanos(), 2 * exceeded.toNanos())));
        raisedNanos = nanoTime.getAsLong();
    }
}
