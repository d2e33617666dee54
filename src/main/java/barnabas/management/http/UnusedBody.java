package barnabas.management.http;

import akka.actor.ClassicActorSystemProvider;
import akka.http.javadsl.model.HttpEntity;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.Connection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Refuses requests whose body has not been read, so that the client gets the response instead of a connection error.
 */
public final class UnusedBody {
    private UnusedBody() {}

    /**
     * Sends the response after reading the whole body. If the connection were closed while the client still sends, the
     * client would see an I/O error instead of the response. A body of unknown length may never end, so its connection
     * is closed at once.
     */
    public static CompletionStage<HttpResponse> refuse(
            HttpRequest request, HttpResponse refusal, ClassicActorSystemProvider system) {
        if (request.entity() instanceof HttpEntity.Strict) {
            return CompletableFuture.completedFuture(refusal);
        }
        HttpResponse last = refusal.addHeader(Connection.create("close"));
        return request.entity().getContentLengthOption().isEmpty()
                ? CompletableFuture.completedFuture(last)
                : request.discardEntityBytes(system)
                        .completionStage()
                        .handle((read, failure) -> failure == null ? refusal : last);
    }
}
