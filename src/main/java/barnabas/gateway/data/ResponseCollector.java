package barnabas.gateway.data;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Waits for the results of all partitions of a request. When the last one has arrived, it runs the action that sends
 * the response, on the thread of this last result.
 */
final class ResponseCollector {
    private final AtomicInteger missing = new AtomicInteger(1);
    private final Runnable complete;

    ResponseCollector(Runnable complete) {
        this.complete = complete;
    }

    /**
     * Adds a result to wait for. The final action sees everything that {@code take} writes. Call this before
     * {@link #seal} only.
     */
    <T> void collect(CompletionStage<T> stage, BiConsumer<? super @Nullable T, ? super @Nullable Throwable> take) {
        missing.incrementAndGet();
        stage.whenComplete((answer, failure) -> {
            take.accept(answer, failure);
            onResult();
        });
    }

    /** Ends the adding. The action runs as soon as all results are there. */
    void seal() {
        onResult();
    }

    private void onResult() {
        if (missing.decrementAndGet() == 0) {
            complete.run();
        }
    }
}
