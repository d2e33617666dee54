package barnabas.management;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.japi.function.Function;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Creates the actual request handler only when it is needed: at the first request, or when {@link #create} is called.
 * This loads many classes, so it does not happen on a thread that runs actors.
 */
final class LazyHandler implements Function<HttpRequest, CompletionStage<HttpResponse>> {
    private static final long serialVersionUID = 1L;

    private final transient Supplier<Function<HttpRequest, CompletionStage<HttpResponse>>> factory;
    private final transient Executor executor;
    private final AtomicBoolean asked = new AtomicBoolean();
    private final transient CompletableFuture<Function<HttpRequest, CompletionStage<HttpResponse>>> created =
            new CompletableFuture<>();

    LazyHandler(Supplier<Function<HttpRequest, CompletionStage<HttpResponse>>> factory, Executor executor) {
        this.factory = factory;
        this.executor = executor;
    }

    /** Completes when the handler exists. If it cannot be created, this fails, and all further requests fail too. */
    CompletionStage<?> create() {
        if (asked.compareAndSet(false, true)) {
            created.completeAsync(factory, executor);
        }
        return created;
    }

    @Override
    public CompletionStage<HttpResponse> apply(HttpRequest request) {
        create();
        return created.thenCompose(handler -> handle(handler, request));
    }

    private static CompletionStage<HttpResponse> handle(
            Function<HttpRequest, CompletionStage<HttpResponse>> handler, HttpRequest request) {
        try {
            return handler.apply(request);
        } catch (Exception e) {
            throw new CompletionException(e);
        }
    }
}
