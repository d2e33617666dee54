package barnabas.coordinator;

import barnabas.log.WallClock;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The time and the timer of a coordinator. The time is that of the broker at the takeover, plus the time on the monotonic
 * clock since then. So nothing becomes due because the clock was set. Used by one actor.
 */
final class CoordinatorTime {
    /**
     * If a timer is this late, the broker itself was paused. Requests that clients have sent meanwhile must be handled
     * BEFORE their time is over.
     */
    private static final long LATE_MS = 500;

    private static final long GRACE_MS = 1000;

    /** If the wall clock differs from the coordinator's time by this much, it was changed after the takeover. */
    private static final long CLOCK_JUMP_MS = 60_000;

    private final WallClock clock;
    private final LongSupplier nanos;
    private long anchorMs;
    private long anchorNanos;
    private long timerMs = Long.MAX_VALUE;
    private boolean inGracePeriod;

    CoordinatorTime(WallClock clock, LongSupplier nanos) {
        this.clock = clock;
        this.nanos = nanos;
    }

    /** Must be called BEFORE all other methods, when the state has been loaded. */
    void takeOver() {
        anchorMs = clock.millis();
        anchorNanos = nanos.getAsLong();
    }

    long nowMs() {
        return anchorMs + (nanos.getAsLong() - anchorNanos) / 1_000_000;
    }

    /** Whether the broker's clock was wrong at the takeover, so that times in the state are wrong. */
    boolean wasWrong() {
        // This runs with each request, so it asks the shared clock watch only if the time looks wrong.
        return Math.abs(clock.millis() - nowMs()) > CLOCK_JUMP_MS
                && clock.trustedMillis().isPresent();
    }

    /** Whether to handle what is due. Right after a pause of the broker, that has to wait for a second. */
    boolean pollDue() {
        long now = nowMs();
        if (timerMs > now) {
            return false;
        }
        boolean late = now - timerMs > LATE_MS && !inGracePeriod;
        timerMs = Long.MAX_VALUE;
        inGracePeriod = late;
        return !late;
    }

    /**
     * The time after which {@link #pollDue} has to be called. Null if the timer need not be set.
     *
     * @param nextMs when something is due next
     * @param holds whether this broker may act as the coordinator now
     */
    @Nullable Duration updateTimer(long nextMs, boolean holds) {
        long now = nowMs();
        long due = inGracePeriod || !holds ? now + GRACE_MS : nextMs;
        if (due >= timerMs || due == Long.MAX_VALUE) {
            return null;
        }
        timerMs = due;
        return Duration.ofMillis(Math.max(1, due - now));
    }
}
