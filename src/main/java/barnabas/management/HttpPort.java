package barnabas.management;

import akka.Done;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.http.javadsl.Http;
import akka.http.javadsl.ServerBinding;
import akka.http.javadsl.ServerBuilder;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.japi.function.Function;
import barnabas.management.access.Access;
import barnabas.management.access.AccessFilter;
import barnabas.management.access.HostHeaderCheck;
import barnabas.management.access.HttpConnections;
import barnabas.management.access.Tls;
import barnabas.management.access.Visitors;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A bound port for HTTP, with the checks of the {@link AccessFilter} and the limits of {@link HttpConnections}. Its routes
 * are created at the first request, so that the broker's start does not wait for them.
 */
public final class HttpPort {
    /** How long requests may still run when the port closes. Streams of events would never end by themselves. */
    private static final Duration DRAIN_WITHIN = Duration.ofMillis(500);

    /**
     * Where a port is bound, and who may use it.
     *
     * @param name the section of the port's settings, for messages
     * @param port 0 selects a free one
     * @param visitors the users who may use the port besides the one of {@code access}
     * @param tls null for plain HTTP
     */
    public record Settings(
            String name,
            String host,
            int port,
            Access access,
            Visitors visitors,
            @Nullable Tls tls) {}

    /** What a port serves. */
    public interface Routes {
        /** Called once, on a thread that may block. The result gets the requests that have passed the checks. */
        Function<HttpRequest, CompletionStage<HttpResponse>> create(InetSocketAddress bound);

        /** Sees each response last, also the refusals of the checks. */
        default HttpResponse beforeSending(HttpResponse response) {
            return response;
        }
    }

    private final ServerBinding binding;
    private final LazyHandler handler;

    private HttpPort(ServerBinding binding, LazyHandler handler) {
        this.binding = binding;
        this.handler = handler;
    }

    /** Fails with a {@link ManagementBindException} if the address is not available. */
    public static CompletionStage<HttpPort> bind(ActorSystem<?> system, Settings settings, Routes routes) {
        CompletableFuture<InetSocketAddress> bound = new CompletableFuture<>();
        HttpConnections connections = new HttpConnections(system, settings.name());
        Executor blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
        LazyHandler handler = new LazyHandler(
                () -> {
                    AccessFilter filter = new AccessFilter(
                            settings.access(),
                            settings.visitors(),
                            hostHeaderCheck(system, settings, bound.join()),
                            connections.onAuthenticatedRequest(routes.create(bound.join())),
                            blocking,
                            system);
                    return request -> filter.apply(request).thenApply(routes::beforeSending);
                },
                blocking);
        ServerBuilder server =
                Http.get(system).newServerAt(settings.host(), settings.port()).adaptSettings(connections::addTo);
        Tls tls = settings.tls();
        return (tls == null ? server : server.enableHttps(tls.server()))
                .bind(connections.onAnyRequest(handler))
                .handle((binding, failure) -> {
                    if (failure != null) {
                        throw new CompletionException(new ManagementBindException(settings, failure));
                    }
                    warnWhenOpen(system, settings, binding.localAddress());
                    bound.complete(binding.localAddress());
                    return new HttpPort(binding, handler);
                });
    }

    /**
     * The host names that the port accepts. Without authentication and TLS, a port on a loopback address accepts its own
     * names only. Such a port that the network can reach is open to everybody anyway.
     */
    private static HostHeaderCheck hostHeaderCheck(ActorSystem<?> system, Settings settings, InetSocketAddress bound) {
        boolean isGuarded = settings.access().identifiesClients() || settings.tls() != null;
        return !isGuarded && bound.getAddress().isLoopbackAddress()
                ? HostHeaderCheck.loopbackAnd(settings.host(), hostname(system))
                : HostHeaderCheck.ANY;
    }

    /** The name by which the other brokers know this one. */
    static String hostname(ActorSystem<?> system) {
        return system.settings().config().getString("akka.management.http.hostname");
    }

    private static void warnWhenOpen(ActorSystem<?> system, Settings settings, InetSocketAddress bound) {
        if (!settings.access().identifiesClients() && !bound.getAddress().isLoopbackAddress()) {
            system.log()
                    .warn("{} address={} is reachable from the network without authentication", settings.name(), bound);
        }
    }

    /** The address that was bound. */
    public InetSocketAddress address() {
        return binding.localAddress();
    }

    /** Creates the routes now. */
    CompletionStage<Done> loadRoutes() {
        return handler.create().thenApply(created -> Done.getInstance());
    }

    /** Accepts no more connections. Requests that are under way get a short time to end, then all connections are closed. */
    public CompletionStage<Done> unbind() {
        return binding.terminate(DRAIN_WITHIN).thenApply(terminated -> Done.getInstance());
    }
}
