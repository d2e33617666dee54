package barnabas.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs the function of {@code withEnrichCompletionStage}. */
final class Enrichment {
    private Enrichment() {}

    /** Never throws: whatever goes wrong in the function fails the result. */
    static <S> CompletionStage<S> of(S settings, Function<S, CompletionStage<S>> function) {
        return CompletableFuture.completedFuture(settings)
                .thenCompose(given -> required(function.apply(given)))
                .thenApply(Enrichment::required);
    }

    private static <T> T required(@Nullable T result) {
        if (result == null) {
            throw ClientException.giveUp("the function of withEnrichCompletionStage returned null", null);
        }
        return result;
    }
}
