package barnabas.management.http;

import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCode;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.Directives;
import akka.http.javadsl.server.ExceptionHandler;
import java.util.Map;
import java.util.Objects;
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

    /** Throws a refusal unless the cluster has reached the feature level that a request needs. */
    public static void requireLevel(int ofCluster, int needed) {
        if (ofCluster < needed) {
            throw new Refusal(
                    StatusCodes.CONFLICT,
                    "This needs feature level " + needed + ", and the cluster has " + ofCluster
                            + ". Finish the upgrade with `barnabas cluster finalize`.");
        }
    }

    /** The same error, as {@link Api} would return it. */
    public Api.Answer answer() {
        return new Api.Answer(
                status.intValue(),
                Map.of("error", String.valueOf(getMessage()), "field", Objects.requireNonNullElse(field, "")));
    }

    public HttpResponse response() {
        return Json.response(status, new Json.Failure(String.valueOf(getMessage()), field));
    }
}
