package barnabas.broker.mirror;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Combines, repeats and unwraps stages. */
final class Stages {
    private Stages() {}

    /** The results in the order of the stages. Fails if one of them does. */
    static <T> CompletionStage<List<T>> all(List<? extends CompletionStage<T>> stages) {
        List<CompletableFuture<T>> futures =
                stages.stream().map(CompletionStage::toCompletableFuture).toList();
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> futures.stream().map(CompletableFuture::join).toList());
    }

    /** Repeats a step until its result is good, or the deadline has passed. Completes with the last result. */
    static <T> CompletionStage<T> repeat(
            Supplier<CompletionStage<T>> step, Predicate<T> isGood, long deadlineNanos, Executor afterPause) {
        return step.get()
                .thenCompose(result -> isGood.test(result) || System.nanoTime() - deadlineNanos >= 0
                        ? CompletableFuture.completedFuture(result)
                        : CompletableFuture.completedFuture(result)
                                .thenComposeAsync(bad -> repeat(step, isGood, deadlineNanos, afterPause), afterPause));
    }

    /** What has made a stage fail. */
    static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}
