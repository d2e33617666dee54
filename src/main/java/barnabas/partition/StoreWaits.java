package barnabas.partition;

import barnabas.tier.NotLoadedException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Repeats a read until the store has delivered what it needs. No thread waits meanwhile (rule U21). */
final class StoreWaits {
    /** How long ListOffsets waits for the store (rule U23). */
    static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(10);

    private static final long PAUSE_MS_MAX = 100;

    /** A read of what is in memory. */
    @FunctionalInterface
    interface Attempt<T> {
        T run() throws NotLoadedException;
    }

    private StoreWaits() {}

    /** Completes with {@code tooLate} if the time is over first. The attempts run on {@code executor}. */
    static <T> CompletionStage<T> until(Attempt<T> attempt, Duration atMost, T tooLate, Executor executor) {
        long endNanos = System.nanoTime() + atMost.toNanos();
        return after(0, attempt, endNanos, executor).thenApply(result -> result.orElse(tooLate));
    }

    private static <T> CompletionStage<Optional<T>> after(
            long pauseMs, Attempt<T> attempt, long endNanos, Executor executor) {
        Executor later =
                pauseMs == 0 ? executor : CompletableFuture.delayedExecutor(pauseMs, TimeUnit.MILLISECONDS, executor);
        return CompletableFuture.supplyAsync(() -> run(attempt), later)
                .thenCompose(result -> result.isPresent() || System.nanoTime() - endNanos >= 0
                        ? CompletableFuture.completedFuture(result)
                        : after(Math.min(PAUSE_MS_MAX, 2 * pauseMs + 1), attempt, endNanos, executor));
    }

    private static <T> Optional<T> run(Attempt<T> attempt) {
        try {
            return Optional.of(attempt.run());
        } catch (NotLoadedException later) {
            return Optional.empty();
        }
    }
}
