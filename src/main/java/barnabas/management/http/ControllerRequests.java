package barnabas.management.http;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.StatusCodes;
import barnabas.controller.ControllerApi;
import barnabas.model.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks the controller for changes, and turns its refusals into those of the management port.
 *
 * @param controller null until this broker has registered
 */
public record ControllerRequests(Supplier<@Nullable ControllerApi> controller) {
    public static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** Sends a request with one item for the visitor of {@code visit}, and returns its result. */
    public <T> CompletionStage<T> ask(HttpRequest visit, Function<ControllerApi, CompletionStage<List<T>>> request) {
        return request.apply(onBehalfOf(visit)).thenApply(results -> results.get(0));
    }

    /** The way to the controller, for the changes that the visitor of {@code visit} asks for. */
    public ControllerApi onBehalfOf(HttpRequest visit) {
        ControllerApi api = controller.get();
        if (api == null) {
            throw new Refusal(StatusCodes.SERVICE_UNAVAILABLE, "This broker is still starting. Try again.");
        }
        return api.onBehalfOf(Visitor.requester(visit));
    }

    /** Throws a {@link Refusal} unless the change was made. */
    public static void requireDone(Outcome outcome) {
        requireDone(outcome, null);
    }

    /** The same. The refusal names {@code field} as wrong, unless the controller was merely unavailable. */
    public static void requireDone(Outcome outcome, @Nullable String field) {
        if (outcome.succeeded()) {
            return;
        }
        String message = outcome.message() == null ? outcome.error().message() : outcome.message();
        throw switch (outcome.error()) {
            case UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID, RESOURCE_NOT_FOUND ->
                new Refusal(StatusCodes.NOT_FOUND, message);
            case TOPIC_ALREADY_EXISTS, REASSIGNMENT_IN_PROGRESS, DUPLICATE_RESOURCE ->
                new Refusal(StatusCodes.CONFLICT, message, field);
            case REQUEST_TIMED_OUT, NOT_CONTROLLER, UNKNOWN_SERVER_ERROR, KAFKA_STORAGE_ERROR ->
                new Refusal(StatusCodes.SERVICE_UNAVAILABLE, message);
            default -> new Refusal(StatusCodes.BAD_REQUEST, message, field);
        };
    }
}
