package barnabas.broker.queue;

import barnabas.log.WallClock;
import barnabas.queue.Now;
import java.util.concurrent.TimeUnit;

/** The time for the decisions of one share group. Used by one actor. */
final class QueueClock {
    /** Asking whether the clock is trusted takes a lock, so the answer holds for this time, unless the clock is set. */
    private static final long TRUST_MS = 500;

    private final WallClock clock;
    private long checkedMs;
    private long checkedWallMs = -TRUST_MS;
    private boolean trusted;

    QueueClock(WallClock clock) {
        this.clock = clock;
        this.checkedMs = monotonicMs();
    }

    private static long monotonicMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    Now now() {
        long ms = monotonicMs();
        long wallMs = clock.millis();
        if (ms - checkedMs >= TRUST_MS || Math.abs(wallMs - checkedWallMs) >= TRUST_MS) {
            checkedMs = ms;
            checkedWallMs = wallMs;
            trusted = clock.trustedMillis().isPresent();
        }
        return new Now(ms, wallMs, trusted);
    }
}
