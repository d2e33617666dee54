package barnabas.management.http;

import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCode;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.Directives;
import akka.http.javadsl.server.ExceptionHandler;

/** Ends a request with an error response. The exception's message becomes the response's error message. */
public final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Sends the response, whether a route throws the exception or a future of the route fails with it. */
    static final ExceptionHandler HANDLER = ExceptionHandler.newBuilder()
            .match(Refusal.class, refusal -> Directives.complete(refusal.response()))
            .build();

    private final transient StatusCode status;

    public Refusal(StatusCode status, String sentence) {
        super(sentence, null, false, false);
        this.status = status;
    }

    public static Refusal badRequest(String sentence) {
        return new Refusal(StatusCodes.BAD_REQUEST, sentence);
    }

    HttpResponse response() {
        return Json.failure(status, String.valueOf(getMessage()));
    }
}
