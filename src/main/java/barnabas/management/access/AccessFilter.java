package barnabas.management.access;

import akka.actor.ClassicActorSystemProvider;
import akka.http.javadsl.model.HttpEntity;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.MediaTypes;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.Host;
import akka.http.javadsl.model.headers.RawHeader;
import akka.japi.function.Function;
import akka.pattern.Patterns;
import barnabas.access.Authorizer;
import barnabas.access.Permissions;
import barnabas.access.oauth.KeysUnavailable;
import barnabas.management.console.Console;
import barnabas.management.console.SameOrigin;
import barnabas.management.http.Json;
import barnabas.management.http.UnusedBody;
import barnabas.management.http.Visitor;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/**
 * Checks every request to the management port before any route gets it: the {@code Host} header, the origin of a change,
 * the credentials, and whether changes are allowed. It also turns plain text errors into JSON.
 *
 * <p>This covers the routes of akka-management too. Its own {@code withAuth} is not used, because it lets requests
 * without credentials through.
 */
public final class AccessFilter implements Function<HttpRequest, CompletionStage<HttpResponse>> {
    private static final long serialVersionUID = 1L;

    private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD", "OPTIONS");
    private static final String SEED_NODES = "/bootstrap/seed-nodes";

    /**
     * What a broker may read with its certificate, and everybody on a port that asks for no login. {@code bin/health} uses
     * it too.
     */
    private static final Set<String> BROKER_PATHS = Set.of(SEED_NODES, "/alive", "/ready");

    /** As on the Kafka ports, so that nobody can try many passwords in a short time. */
    static final Duration FAILURE_DELAY = Duration.ofMillis(100);

    private final transient Access access;
    private final transient Visitors visitors;
    private final transient HostHeaderCheck names;
    private final transient Function<HttpRequest, CompletionStage<HttpResponse>> routes;
    private final transient LoginQueue logins;
    private final transient ClassicActorSystemProvider system;

    /**
     * The last credentials of the port's own user that were right. With them, a client that asks every second does not
     * cause the work for a hash each time.
     */
    private volatile @Nullable String lastValidHeader;

    /**
     * @param visitors the users of the cluster, besides the port's own one
     * @param names the host names that the port accepts
     * @param blocking checks passwords and tokens
     */
    public AccessFilter(
            Access access,
            Visitors visitors,
            HostHeaderCheck names,
            Function<HttpRequest, CompletionStage<HttpResponse>> routes,
            Executor blocking,
            ClassicActorSystemProvider system) {
        this.access = access;
        this.visitors = visitors;
        this.names = names;
        this.routes = routes;
        this.logins = new LoginQueue(blocking);
        this.system = system;
    }

    @Override
    public CompletionStage<HttpResponse> apply(HttpRequest request) {
        if (namesForeignHost(request)) {
            return refuse(
                    request,
                    Json.failure(
                            StatusCodes.FORBIDDEN,
                            "This port answers only to localhost, its own address, and management.host. To use any"
                                    + " other host name, set management.password."));
        }
        // The console has a stricter check for its forms, and answers with a page.
        if (isChange(request)
                && SameOrigin.isForeign(request)
                && !Console.serves(request.getUri().path())) {
            return refuse(
                    request,
                    Json.failure(
                            StatusCodes.FORBIDDEN,
                            "A page of another origin has sent this request. Nothing was changed."));
        }
        if (isOpenToAll() || isBroker(request)) {
            return forward(request, Visitors.superUser(request, KafkaPrincipal.ANONYMOUS.getName()));
        }
        String given = request.getHeader("Authorization").map(HttpHeader::value).orElse("");
        if (given.isEmpty()) {
            return withoutPassword(request);
        }
        Visitor recent = cachedVisitor(request, given);
        if (recent != null) {
            return forward(request, recent);
        }
        return login(request, given)
                .handle((visitor, failure) ->
                        failure == null ? forward(request, visitor) : onLoginFailure(request, failure))
                .thenCompose(response -> response);
    }

    /** A port without a password must not give away what ACLs protect on the Kafka ports. */
    private boolean isOpenToAll() {
        return !access.identifiesClients()
                && (access.insecure() || visitors.authorizer().mode() == Authorizer.Mode.OFF);
    }

    private static boolean isChange(HttpRequest request) {
        return !SAFE_METHODS.contains(request.method().name());
    }

    private CompletionStage<HttpResponse> withoutPassword(HttpRequest request) {
        if (!access.identifiesClients()) {
            return asAnonymous(request);
        }
        try {
            Visitor certified = visitors.byCertificate(request);
            return certified == null
                    ? unauthorized(
                            request,
                            "This port requires " + (access.certificates() ? "a certificate, or " : "")
                                    + (visitors.tokens() == null ? "" : "a token, or ")
                                    + "a user name and a password.")
                    : forward(request, certified);
        } catch (WrongCredentials wrong) {
            return onLoginFailure(request, wrong);
        }
    }

    /** A browser offers a login only after a challenge. So the console's first page gives one if it has nothing to show. */
    private CompletionStage<HttpResponse> asAnonymous(HttpRequest request) {
        Visitor anonymous = visitors.anonymous(request);
        String refusal = request.getUri().path().equals("/")
                ? anonymous.refusal(AclOperation.DESCRIBE, ResourceType.CLUSTER, Permissions.CLUSTER)
                : null;
        return refusal == null ? forward(request, anonymous) : unauthorized(request, refusal);
    }

    private CompletionStage<Visitor> login(HttpRequest request, String given) {
        InetAddress from = Visitors.address(request);
        String token = visitors.token(given);
        if (token == null) {
            return logins.submit(from, () -> byPassword(request, given));
        }
        // A token that waits for the provider's keys does so outside of the queue.
        return logins.submit(from, () -> visitors.prepare(token))
                .thenCompose(keys -> keys)
                .thenCompose(ready -> logins.submit(from, () -> visitors.byToken(request, token)));
    }

    private Visitor byPassword(HttpRequest request, String given) {
        // Another request may have proved the same password while this one has waited.
        Visitor recent = cachedVisitor(request, given);
        if (recent != null) {
            return recent;
        }
        if (access.admits(given)) {
            lastValidHeader = given;
            return Visitors.superUser(request, access.user());
        }
        return visitors.byPassword(request, given);
    }

    /** Null if the credentials have to be checked. */
    private @Nullable Visitor cachedVisitor(HttpRequest request, String given) {
        String right = lastValidHeader;
        return right != null && Access.isSameSecret(given, right)
                ? Visitors.superUser(request, access.user())
                : visitors.cachedVisitor(request, given);
    }

    private CompletionStage<HttpResponse> onLoginFailure(HttpRequest request, Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof WrongCredentials wrong) {
            visitors.reportFailedLogin(request, wrong);
            return Patterns.after(
                    FAILURE_DELAY, system, () -> unauthorized(request, String.valueOf(wrong.getMessage())));
        }
        if (cause instanceof KeysUnavailable) {
            return refuse(
                    request,
                    Json.failure(
                            StatusCodes.SERVICE_UNAVAILABLE,
                            "The token cannot be checked: " + cause.getMessage() + ". Try again."));
        }
        return cause instanceof TimeoutException
                ? refuse(
                        request, Json.failure(StatusCodes.TOO_MANY_REQUESTS, "Too many logins are waiting. Try again."))
                : CompletableFuture.failedFuture(failure);
    }

    /**
     * Whether the request names a foreign host, see {@link HostHeaderCheck}. A request without a host (HTTP/1.0) does
     * not come from a browser, so it is not affected.
     */
    private boolean namesForeignHost(HttpRequest request) {
        return request.getHeader(Host.class)
                .filter(host -> !names.accepts(host.host()))
                .isPresent();
    }

    /** Whether a broker requests something that brokers may read. Without logins, anybody may be a broker. */
    private boolean isBroker(HttpRequest request) {
        String path = request.getUri().path();
        return request.method().name().equals("GET")
                && BROKER_PATHS.contains(path)
                && (!access.identifiesClients()
                        || (path.equals(SEED_NODES) && knowsPassword(request))
                        || visitors.isBroker(request));
    }

    /** Whether another broker is looking for its cluster, see {@link Access#brokersUserAgent}. */
    private boolean knowsPassword(HttpRequest request) {
        return access.asksForPassword()
                && request.getHeader("User-Agent")
                        .map(HttpHeader::value)
                        .filter(agent -> Access.isSameSecret(agent, access.brokersUserAgent()))
                        .isPresent();
    }

    private CompletionStage<HttpResponse> forward(HttpRequest request, Visitor visitor) {
        if (!access.writable() && isChange(request)) {
            return refuse(request, Json.failure(StatusCodes.FORBIDDEN, Visitor.CHANGES_DISABLED));
        }
        try {
            return routes.apply(visitor.attachTo(request)).thenApply(AccessFilter::inJson);
        } catch (Exception e) {
            throw new CompletionException(e);
        }
    }

    private CompletionStage<HttpResponse> unauthorized(HttpRequest request, String sentence) {
        HttpResponse refusal = Json.failure(StatusCodes.UNAUTHORIZED, sentence);
        if (visitors.tokens() != null) {
            refusal = refusal.addHeader(RawHeader.create("WWW-Authenticate", "Bearer realm=\"barnabas\""));
        }
        return refuse(
                request,
                refusal.addHeader(RawHeader.create("WWW-Authenticate", "Basic realm=\"barnabas\", charset=\"UTF-8\"")));
    }

    private CompletionStage<HttpResponse> refuse(HttpRequest request, HttpResponse refusal) {
        return UnusedBody.refuse(request, refusal, system);
    }

    /** Turns the plain text errors of akka-http (unknown path, wrong method, type or size) into JSON. */
    private static HttpResponse inJson(HttpResponse response) {
        boolean refused = response.status().intValue() / 100 == 4;
        if (refused
                && response.entity() instanceof HttpEntity.Strict text
                && text.getContentType().mediaType().equals(MediaTypes.TEXT_PLAIN)) {
            HttpResponse json = Json.failure(response.status(), text.getData().utf8String());
            return response.withEntity(json.entity());
        }
        return response;
    }
}
