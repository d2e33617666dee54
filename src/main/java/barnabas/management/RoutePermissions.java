package barnabas.management;

import static org.apache.kafka.common.acl.AclOperation.ALTER;
import static org.apache.kafka.common.acl.AclOperation.ALTER_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.DELETE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;

import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.japi.function.Function;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import barnabas.access.Permissions;
import barnabas.access.Permissions.Wanted;
import barnabas.management.console.Console;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * Requires for each route what the Kafka API with the same effect requires. Lists leave out what the user may not see.
 * A stream ends when its user loses the permission, or when its password, token or certificate is no longer valid.
 */
final class RoutePermissions implements Function<HttpRequest, CompletionStage<HttpResponse>> {
    private static final long serialVersionUID = 1L;

    /** Whole paths, because a topic or a group can have any of these names. */
    private static final Set<List<String>> OPEN =
            Set.of(List.of("alive"), List.of("ready"), List.of("api", "openapi.json"));

    private static final Duration CHECK_STREAMS_EVERY = Duration.ofMillis(500);

    private final transient Function<HttpRequest, CompletionStage<HttpResponse>> routes;

    RoutePermissions(Function<HttpRequest, CompletionStage<HttpResponse>> routes) {
        this.routes = routes;
    }

    @Override
    public CompletionStage<HttpResponse> apply(HttpRequest request) throws Exception {
        Visitor visitor = Visitor.of(request);
        Wanted wanted = visitor.may().areUnlimited() ? null : wanted(request);
        if (wanted != null && !Visitor.isAllowed(request, wanted)) {
            return CompletableFuture.completedFuture(Json.failure(StatusCodes.FORBIDDEN, visitor.lacks(wanted)));
        }
        return routes.apply(request)
                .thenApply(response -> response.entity().isChunked()
                        ? asLongAs(() -> isStillAllowed(request, wanted), response)
                        : response);
    }

    /** Reports only the refusal that ends a stream. What {@code observe} reports, it has reported at the beginning. */
    private static boolean isStillAllowed(HttpRequest request, @Nullable Wanted wanted) {
        Visitor visitor = Visitor.of(request);
        return visitor.authenticated().getAsBoolean()
                && (wanted == null
                        || visitor.may().mayKnowOf(wanted.operation(), wanted.type(), wanted.name())
                        || Visitor.isAllowed(request, wanted));
    }

    /** Ends a stream before the first bytes that are not allowed. Empty bytes cause the check in a silent stream. */
    private static HttpResponse asLongAs(BooleanSupplier allowed, HttpResponse stream) {
        // Not transformEntityDataBytes, whose entity stays open until the original one has ended.
        Source<ByteString, ?> checked = stream.entity()
                .getDataBytes()
                .keepAlive(CHECK_STREAMS_EVERY, ByteString::emptyByteString)
                .takeWhile(bytes -> allowed.getAsBoolean())
                .filterNot(ByteString::isEmpty);
        return stream.withEntity(HttpEntities.createChunked(stream.entity().getContentType(), checked));
    }

    /** Null if the route needs no permission, or looks for permissions itself. */
    private static @Nullable Wanted wanted(HttpRequest request) {
        String method = request.method().name();
        boolean reads = method.equals("GET") || method.equals("HEAD");
        boolean deletes = method.equals("DELETE");
        List<String> path = new ArrayList<>();
        request.getUri().pathSegments().forEach(path::add);
        String first = path.isEmpty() ? "" : path.get(0);
        if (OPEN.contains(path) || Console.serves(request.getUri().path())) {
            return null;
        }
        if (!first.equals("api") || path.size() < 2) {
            return onCluster(reads ? DESCRIBE : ALTER);
        }
        return switch (path.get(1)) {
            case "topics" -> ofTopics(reads, deletes, path);
            case "groups" -> ofGroups(reads, deletes, path);
            case "transactions" -> ofTransactions(reads, path);
            case "log-levels" -> onCluster(reads ? DESCRIBE_CONFIGS : ALTER_CONFIGS);
            default -> onCluster(reads ? DESCRIBE : ALTER);
        };
    }

    private static Wanted onCluster(AclOperation operation) {
        return new Wanted(operation, ResourceType.CLUSTER, Permissions.CLUSTER);
    }

    private static @Nullable Wanted ofTopics(boolean reads, boolean deletes, List<String> path) {
        if (path.size() == 2) {
            return null; // the name of a new topic is in the body
        }
        String topic = path.get(2);
        if (path.size() == 3) {
            return new Wanted(deletes ? DELETE : reads ? DESCRIBE : ALTER, ResourceType.TOPIC, topic);
        }
        if (path.get(path.size() - 1).equals("transactions")) {
            return new Wanted(READ, ResourceType.TOPIC, topic);
        }
        return path.get(3).equals("messages")
                ? new Wanted(reads ? READ : WRITE, ResourceType.TOPIC, topic)
                : onCluster(ALTER); // the leader and the replicas of a partition
    }

    private static @Nullable Wanted ofGroups(boolean reads, boolean deletes, List<String> path) {
        if (path.size() == 2) {
            return null;
        }
        return new Wanted(deletes ? DELETE : reads ? DESCRIBE : READ, ResourceType.GROUP, path.get(2));
    }

    private static @Nullable Wanted ofTransactions(boolean reads, List<String> path) {
        return path.size() == 2
                ? null
                : new Wanted(reads ? DESCRIBE : WRITE, ResourceType.TRANSACTIONAL_ID, path.get(2));
    }
}
