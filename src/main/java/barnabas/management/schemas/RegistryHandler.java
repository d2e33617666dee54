package barnabas.management.schemas;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.MediaType;
import akka.http.javadsl.model.MediaTypes;
import barnabas.broker.schema.RegistryApi;
import barnabas.broker.schema.SchemaCache;
import barnabas.events.Events;
import barnabas.management.http.Refusal;
import barnabas.management.http.UnusedBody;
import barnabas.schema.SchemaError;
import barnabas.schema.SchemaLimits;
import barnabas.schema.SchemaRefusal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the requests that have passed the checks of the port: finds the route, reads the body, and forms the errors. */
final class RegistryHandler {
    private static final Logger LOG = LoggerFactory.getLogger(RegistryHandler.class);

    /** In JSON, the text of the largest schema can take three times its size. */
    private static final int BODY_BYTES_MAX = 4 * SchemaLimits.SCHEMA_BYTES_MAX;

    /** What a request counts as besides its body. That limits the number of requests too. */
    private static final int REQUEST_BYTES = 16 << 10;

    /** All requests without a response together (rule R5). A body takes a multiple of its size while it is parsed. */
    private static final int IN_FLIGHT_BYTES_MAX = (int) Math.max(
            BODY_BYTES_MAX + (1L << 20), Math.min(16 << 20, Runtime.getRuntime().maxMemory() / 32));

    private static final Duration BODY_WITHIN = Duration.ofSeconds(15);

    /** Serializers ask for associations of any resource before anything else. There are none. */
    private static final List<String> ASSOCIATIONS = List.of("associations", "resources");

    private final ActorSystem<?> system;
    private final Executor blocking;
    private final List<Route> routes = new ArrayList<>();
    private final ResponseBudget responses = new ResponseBudget();
    private final Semaphore freeBytes = new Semaphore(IN_FLIGHT_BYTES_MAX);

    RegistryHandler(ActorSystem<?> system, RegistryApi registry, SchemaCache cache, Events auditLog) {
        this.system = system;
        this.blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
        Changes changes = new Changes(registry, auditLog);
        routes.addAll(new SchemaRoutes(registry, cache, system).routes());
        routes.addAll(new SubjectRoutes(registry, cache, changes).routes());
        routes.addAll(new SettingsRoutes(registry, changes).routes());
        routes.add(Route.constant("GET /", Map.of()));
        routes.add(Route.constant("GET /contexts", List.of(".")));
        routes.add(Route.constant("GET /associations/resources", List.of()));
    }

    CompletionStage<HttpResponse> answer(HttpRequest request) {
        try {
            List<String> path = pathOf(request);
            Route route = routeFor(request.method().name(), path);
            int bytes = REQUEST_BYTES + (route.hasBody() ? bodyBytes(request) : 0);
            if (!freeBytes.tryAcquire(bytes)) {
                throw SchemaError.TOO_MANY_REQUESTS.because("Too many requests are under way. Try again.");
            }
            return body(route, request)
                    .thenCompose(body -> route.handler().apply(new Call(request, route.argumentsIn(path), body)))
                    .thenApply(responses::admit)
                    .exceptionally(RegistryHandler::responseTo)
                    .whenComplete((response, failure) -> freeBytes.release(bytes));
        } catch (SchemaRefusal refusal) {
            return UnusedBody.refuse(request, RegistryJson.error(refusal), system);
        }
    }

    private static List<String> pathOf(HttpRequest request) {
        List<String> path = new ArrayList<>();
        request.getUri().pathSegments().forEach(path::add);
        return Collections.indexOfSubList(path, ASSOCIATIONS) == 0 ? ASSOCIATIONS : path;
    }

    private Route routeFor(String method, List<String> path) {
        for (Route route : routes) {
            if (route.method().equals(method) && route.matches(path)) {
                return route;
            }
        }
        List<String> methods = routes.stream()
                .filter(route -> route.matches(path))
                .map(Route::method)
                .toList();
        throw methods.isEmpty()
                ? SchemaError.UNKNOWN_PATH.because("The schema registry has no path /" + String.join("/", path) + ".")
                : SchemaError.WRONG_METHOD.because(
                        "This path takes " + String.join(" or ", methods) + ", and not " + method + ".");
    }

    /** The size that a body can have. Throws if the body is refused unread. */
    private static int bodyBytes(HttpRequest request) {
        MediaType type = request.entity().getContentType().mediaType();
        // Akka reports a request without a type as a stream of octets.
        if (!type.subType().endsWith("json")
                && !type.equals(MediaTypes.APPLICATION_OCTET_STREAM)
                && !request.entity().isKnownEmpty()) {
            throw SchemaError.WRONG_MEDIA_TYPE.because("Send the body with Content-Type: application/json, or "
                    + RegistryJson.CONTENT_TYPE + ", and not " + type + ".");
        }
        long bytes = request.entity().getContentLengthOption().orElse(BODY_BYTES_MAX);
        if (bytes > BODY_BYTES_MAX) {
            throw bodyTooLarge();
        }
        return (int) bytes;
    }

    private static SchemaRefusal bodyTooLarge() {
        return SchemaError.TOO_LARGE.because("A body can have " + BODY_BYTES_MAX + " bytes at most, and a schema "
                + SchemaLimits.SCHEMA_BYTES_MAX + ".");
    }

    private CompletionStage<RequestBody> body(Route route, HttpRequest request) {
        if (!route.hasBody()) {
            if (!request.entity().isKnownEmpty()) {
                request.discardEntityBytes(system);
            }
            return CompletableFuture.completedFuture(RequestBody.NONE);
        }
        return request.entity()
                .toStrict(BODY_WITHIN.toMillis(), BODY_BYTES_MAX, system)
                .handleAsync(
                        (strict, failure) -> {
                            if (strict == null) {
                                throw request.entity().isChunked() && !(failure instanceof TimeoutException)
                                        ? bodyTooLarge()
                                        : SchemaError.BAD_REQUEST.because("The body has not arrived whole.");
                            }
                            return RequestBody.parse(strict.getData().toArrayUnsafe());
                        },
                        blocking);
    }

    private static HttpResponse responseTo(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof SchemaRefusal refusal) {
            return RegistryJson.error(refusal);
        }
        if (cause instanceof Refusal lacksPermission) {
            return lacksPermission.response();
        }
        LOG.error("a request to the schema registry has failed", cause);
        return RegistryJson.error(SchemaError.INTERNAL.because("The request has failed. The broker's log says why."));
    }
}
