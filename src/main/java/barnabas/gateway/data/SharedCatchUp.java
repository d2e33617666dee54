package barnabas.gateway.data;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Lets any number of requests wait until this broker has caught up with the controller, with one question to the
 * controller at a time. Otherwise clients that ask for a missing topic in a loop could fill the controller's queue.
 * Thread-safe.
 */
final class SharedCatchUp {
    private final Supplier<CompletionStage<?>> askController;
    private CompletableFuture<?> newest = CompletableFuture.completedFuture(null);
    private boolean newestHasBegun = true;

    SharedCatchUp(Supplier<CompletionStage<?>> askController) {
        this.askController = askController;
    }

    /** A question that is under way can miss what was committed since it was asked, so the caller shares the next one. */
    synchronized CompletionStage<?> await() {
        if (newestHasBegun) {
            newestHasBegun = false;
            newest = newest.handle((answer, failure) -> true).thenCompose(previousHasEnded -> begin());
        }
        return newest;
    }

    private synchronized CompletionStage<?> begin() {
        newestHasBegun = true;
        return askController.get();
    }
}
