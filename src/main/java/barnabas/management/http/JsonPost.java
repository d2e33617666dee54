package barnabas.management.http;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.MediaTypes;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.AllDirectives;
import akka.http.javadsl.server.Route;
import akka.http.javadsl.unmarshalling.Unmarshaller;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Reads the small JSON body of a POST request. It accepts no other content type. The response names the fields that had
 * no effect, in {@code ignored}.
 */
public final class JsonPost extends AllDirectives {
    private static final long BODY_BYTES_MAX = 64 * 1024;
    private static final HttpResponse TOO_LARGE = Json.failure(
            StatusCodes.CONTENT_TOO_LARGE, "The body is too large. The limit is " + BODY_BYTES_MAX / 1024 + " KiB.");

    private final Set<String> fields;

    /** @param fields those that the route reads */
    public JsonPost(Set<String> fields) {
        this.fields = fields;
    }

    public JsonPost(String... fields) {
        this(Set.of(fields));
    }

    /** Calls {@code answer}, which gets a missing node if the body is empty, and responds with a JSON object */
    public Route route(HttpRequest request, Function<JsonNode, CompletionStage<HttpResponse>> answer) {
        if (request.entity().getContentLengthOption().orElse(0) > BODY_BYTES_MAX) {
            return extractActorSystem(system -> completeWithFuture(UnusedBody.refuse(request, TOO_LARGE, system)));
        }
        return withSizeLimit(
                BODY_BYTES_MAX,
                () -> entity(
                        Unmarshaller.forMediaType(MediaTypes.APPLICATION_JSON, Unmarshaller.entityToByteString()),
                        body -> completeWithFuture(answer(JsonBody.parse(body.toArrayUnsafe(), fields), json -> {
                            refuseQueryOfRouteWithDryRun(request);
                            return answer.apply(json);
                        }))));
    }

    /** A query is not read. So {@code ?dryRun=true} or {@code ?partition=3} would delete what the user meant to keep. */
    private void refuseQueryOfRouteWithDryRun(HttpRequest request) {
        String query = request.getUri().rawQueryString().orElse("");
        boolean isRead = fields.contains(Confirmation.FIELD) && query.equals(Confirmation.QUERY);
        if (fields.contains("dryRun") && !query.isEmpty() && !isRead) {
            throw Refusal.badRequest(
                    "This route reads no query. Put its fields into the JSON body. Nothing was changed.");
        }
    }

    private static CompletionStage<HttpResponse> answer(
            JsonBody body, Function<JsonNode, CompletionStage<HttpResponse>> answer) {
        return CompletableFuture.completedFuture(body.value())
                .thenCompose(answer)
                // A misspelt field may be the reason for a refusal.
                .exceptionallyCompose(failure -> failure.getCause() instanceof Refusal refusal
                        ? CompletableFuture.completedFuture(refusal.response())
                        : CompletableFuture.failedFuture(failure))
                .thenApply(response ->
                        body.ignored().isEmpty() ? response : Json.with(response, "ignored", body.ignored()));
    }
}
