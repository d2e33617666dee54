package barnabas.management.http;

import static akka.http.javadsl.server.Directives.extractRequest;
import static akka.http.javadsl.server.Directives.handleExceptions;
import static akka.http.javadsl.server.Directives.mapResponse;

import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.MediaTypes;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.Route;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import barnabas.access.Permissions;
import barnabas.access.Permissions.Wanted;
import java.time.Duration;
import java.util.function.Function;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * A route behind its permission, which is that of the Kafka API with the same effect. A stream ends when its user loses
 * the permission, or when its password, token or certificate is no longer valid.
 */
public final class Guarded {

    private static final Duration CHECK_STREAMS_EVERY = Duration.ofMillis(500);

    private final @Nullable Wanted wanted;
    private final Function<HttpRequest, Route> inner;

    private Guarded(@Nullable Wanted wanted, Function<HttpRequest, Route> inner) {
        this.wanted = wanted;
        this.inner = inner;
    }

    /** Calls {@code inner} only if the visitor may perform the operation on the resource. */
    public static Guarded requires(
            AclOperation operation, ResourceType type, String name, Function<HttpRequest, Route> inner) {
        return new Guarded(new Wanted(operation, type, name), inner);
    }

    public static Guarded requiresOnCluster(AclOperation operation, Function<HttpRequest, Route> inner) {
        return requires(operation, ResourceType.CLUSTER, Permissions.CLUSTER, inner);
    }

    /**
     * For a route whose path names no resource. It asks the {@link Visitor} itself: a list leaves out what the visitor
     * may not see, and a change checks the names in its body.
     */
    public static Guarded checksEachResource(Function<HttpRequest, Route> inner) {
        return new Guarded(null, inner);
    }

    /** For a route that everybody who has logged in may use. */
    public static Guarded unrestricted(Function<HttpRequest, Route> inner) {
        return new Guarded(null, inner);
    }

    /** The route must be served behind the access filter, which identifies the visitor. */
    public Route route() {
        return handleExceptions(
                Refusal.HANDLER,
                () -> extractRequest(request -> {
                    if (wanted != null) {
                        Visitor.require(request, wanted.operation(), wanted.type(), wanted.name());
                    }
                    return mapResponse(
                            response -> response.entity().isChunked() ? whileAllowed(request, response) : response,
                            () -> inner.apply(request));
                }));
    }

    /** Ends a stream before the first bytes that are not allowed. Empty bytes cause the check in a silent stream. */
    private HttpResponse whileAllowed(HttpRequest request, HttpResponse stream) {
        // Not transformEntityDataBytes, whose entity stays open until the original one has ended.
        Source<ByteString, ?> checked = stream.entity()
                .getDataBytes()
                .keepAlive(CHECK_STREAMS_EVERY, ByteString::emptyByteString)
                .takeWhile(bytes -> goesOn(request, stream))
                .filterNot(ByteString::isEmpty);
        return stream.withEntity(HttpEntities.createChunked(stream.entity().getContentType(), checked));
    }

    /** A stream of events just ends. A download is broken off, because its file would look complete otherwise. */
    private boolean goesOn(HttpRequest request, HttpResponse stream) {
        boolean allowed = isStillAllowed(request);
        if (!allowed && !stream.entity().getContentType().mediaType().equals(MediaTypes.TEXT_EVENT_STREAM)) {
            throw new Refusal(StatusCodes.FORBIDDEN, "The user has lost the permission during a download.");
        }
        return allowed;
    }

    /** Reports only the refusal that ends a stream. What {@code observe} reports, it has reported at the beginning. */
    private boolean isStillAllowed(HttpRequest request) {
        Visitor visitor = Visitor.of(request);
        return visitor.authenticated().getAsBoolean()
                && (wanted == null
                        || visitor.permissions().mayKnowOf(wanted.operation(), wanted.type(), wanted.name())
                        || Visitor.isAllowed(request, wanted));
    }
}
