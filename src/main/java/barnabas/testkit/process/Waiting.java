package barnabas.testkit.process;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for a state of another process. */
public final class Waiting {
    private static final Duration INTERVAL = Duration.ofMillis(10);

    private Waiting() {}

    /** Returns the first result that is present, or an empty one when the time is over. */
    public static <T> Optional<T> forResult(Duration limit, Supplier<Optional<T>> attempt) {
        long deadline = System.nanoTime() + limit.toNanos();
        Optional<T> result = attempt.get();
        while (result.isEmpty() && System.nanoTime() - deadline < 0) {
            try {
                Thread.sleep(INTERVAL.toMillis());
            } catch (InterruptedException interrupt) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("The thread was interrupted while it waited for brokers.", interrupt);
            }
            result = attempt.get();
        }
        return result;
    }

    /** Returns whether the condition has become true in time. */
    public static boolean until(Duration limit, BooleanSupplier condition) {
        return forResult(limit, () -> condition.getAsBoolean() ? Optional.of(true) : Optional.empty())
                .isPresent();
    }

    /**
     * Returns whether the process has ended in time. An interrupt does not end the wait, because a test that has timed out
     * must still clean up. {@link Process#onExit} would need a thread of the common pool, which the application may fill.
     */
    public static boolean forExit(Process process, Duration limit) {
        long deadline = System.nanoTime() + limit.toNanos();
        boolean wasInterrupted = false;
        try {
            while (true) {
                try {
                    return process.waitFor(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
                } catch (InterruptedException interrupt) {
                    wasInterrupted = true;
                }
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
