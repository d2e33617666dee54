package barnabas.broker;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Gives stages the same timeout. They share one timer, because {@link CompletableFuture#orTimeout} would wake the
 * timer's thread for each of them. Thread-safe.
 */
final class Deadlines {
    private record Waiting(CompletableFuture<?> result, long deadlineNanos) {}

    private final long timeoutNanos;

    /** In the order of their deadlines. */
    private final Queue<Waiting> waiting = new ArrayDeque<>();

    private boolean hasTimer;

    Deadlines(Duration timeout) {
        this.timeoutNanos = timeout.toNanos();
    }

    /** A copy of the stage that fails with a {@link TimeoutException} when the time is over. */
    <R> CompletionStage<R> limit(CompletionStage<R> stage) {
        CompletableFuture<R> result = stage.thenApply(Function.identity()).toCompletableFuture();
        if (!result.isDone()) {
            add(result);
        }
        return result;
    }

    private synchronized void add(CompletableFuture<?> result) {
        while (!waiting.isEmpty() && waiting.element().result().isDone()) {
            waiting.remove();
        }
        waiting.add(new Waiting(result, System.nanoTime() + timeoutNanos));
        if (!hasTimer) {
            startTimer(timeoutNanos);
        }
    }

    private void startTimer(long nanos) {
        hasTimer = true;
        CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, Runnable::run)
                .execute(() -> takeExpired().forEach(late -> late.completeExceptionally(new TimeoutException())));
    }

    private synchronized List<CompletableFuture<?>> takeExpired() {
        List<CompletableFuture<?>> expired = new ArrayList<>();
        long now = System.nanoTime();
        while (!waiting.isEmpty() && waiting.element().deadlineNanos() - now <= 0) {
            expired.add(waiting.remove().result());
        }
        hasTimer = false;
        if (!waiting.isEmpty()) {
            startTimer(waiting.element().deadlineNanos() - now);
        }
        return expired;
    }
}
