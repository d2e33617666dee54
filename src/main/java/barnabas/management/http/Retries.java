package barnabas.management.http;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The pauses and deadlines of those who ask leaders for offsets and records. */
public record Retries(Executor executor) {
    /** The pause before a leader is asked again that had no answer or nothing new. */
    private static final Duration BACKOFF = Duration.ofMillis(100);

    public static long deadlineAfter(Duration time) {
        return System.nanoTime() + time.toNanos();
    }

    public static boolean isOver(long untilNanos) {
        return System.nanoTime() - untilNanos >= 0;
    }

    public <T> CompletionStage<T> again(Supplier<CompletionStage<T>> step) {
        return after(BACKOFF, step);
    }

    public <T> CompletionStage<T> after(Duration pause, Supplier<CompletionStage<T>> step) {
        return CompletableFuture.supplyAsync(
                        step, CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS, executor))
                .thenCompose(later -> later);
    }
}
