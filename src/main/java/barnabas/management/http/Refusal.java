package barnabas.management.http;

import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCode;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.Directives;
import akka.http.javadsl.server.ExceptionHandler;
import org.jspecify.annotations.Nullable;

/** Ends a request with an error response. The exception's message becomes the response's error message. */
public final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Sends the response, whether a route throws the exception or a future of the route fails with it. */
    static final ExceptionHandler HANDLER = ExceptionHandler.newBuilder()
            .match(Refusal.class, refusal -> Directives.complete(refusal.response()))
            .build();

    private final transient StatusCode status;
    private final @Nullable String field;

    public Refusal(StatusCode status, String sentence) {
        this(status, sentence, null);
    }

    /** @param field the field, parameter or setting that is wrong, so that a form can mark it */
    public Refusal(StatusCode status, String sentence, @Nullable String field) {
        super(sentence, null, false, false);
        this.status = status;
        this.field = field;
    }

    public static Refusal badRequest(String sentence) {
        return new Refusal(StatusCodes.BAD_REQUEST, sentence);
    }

    public static Refusal badField(String field, String sentence) {
        return new Refusal(StatusCodes.BAD_REQUEST, sentence, field);
    }

    public static Refusal unknownTopic(String name) {
        return new Refusal(StatusCodes.NOT_FOUND, "There is no topic '" + name + "'.");
    }

    public HttpResponse response() {
        return Json.response(status, new Json.Failure(String.valueOf(getMessage()), field));
    }
}
