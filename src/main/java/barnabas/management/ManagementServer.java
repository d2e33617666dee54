package barnabas.management;

import akka.Done;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.http.javadsl.Http;
import akka.http.javadsl.ServerBinding;
import akka.http.javadsl.ServerBuilder;
import akka.http.javadsl.model.Uri;
import barnabas.management.access.Access;
import barnabas.management.access.AccessFilter;
import barnabas.management.access.HostHeaderCheck;
import barnabas.management.access.HttpConnections;
import barnabas.management.access.Tls;
import barnabas.management.access.Visitors;
import barnabas.management.http.Subject;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The management port. It is bound when the broker starts, so that the start fails if the port is in use. The routes
 * are created at the first request, so that the start does not wait for them.
 */
public final class ManagementServer {
    /** How long requests may still run when the port closes. Streams of events would never end by themselves. */
    private static final Duration DRAIN_WITHIN = Duration.ofMillis(500);

    private final ServerBinding binding;
    private final LazyHandler handler;

    private ManagementServer(ServerBinding binding, LazyHandler handler) {
        this.binding = binding;
        this.handler = handler;
    }

    /**
     * Binds {@code host} and {@code port}; port 0 selects a free one. Fails with a {@link ManagementBindException} if
     * that is not possible. Call it once for each actor system, and only if the system has joined an Akka cluster or is
     * about to.
     *
     * <p>The other brokers know this one by {@code akka.management.http.hostname} and the port that was bound.
     *
     * @param serving whether this broker serves its clients; {@code /ready} combines this with akka-management's checks
     * @param visitors the users who may use the port besides the one of {@code access}
     * @param tls null for plain HTTP
     */
    public static CompletionStage<ManagementServer> start(
            ActorSystem<?> system,
            List<Subject> subjects,
            BooleanSupplier serving,
            Access access,
            Visitors visitors,
            @Nullable Tls tls,
            String host,
            int port) {
        ServingCheck.Serving.of(system.classicSystem()).answer(serving);
        CompletableFuture<InetSocketAddress> bound = new CompletableFuture<>();
        HttpConnections connections = new HttpConnections(system);
        Executor blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
        LazyHandler handler = new LazyHandler(
                () -> {
                    ManagementRoutes routes = new ManagementRoutes(
                            subjects,
                            access.writable(),
                            system,
                            blocking,
                            contactPoint(system, tls != null, bound.join()));
                    HostHeaderCheck names = access.identifiesClients() || tls != null
                            ? HostHeaderCheck.ANY
                            : hostHeaderCheck(system, host, bound.join());
                    return new AccessFilter(
                            access,
                            visitors,
                            names,
                            connections.onAuthenticatedRequest(routes::answer),
                            blocking,
                            system);
                },
                blocking);
        ServerBuilder server = Http.get(system).newServerAt(host, port).adaptSettings(connections::addTo);
        return (tls == null ? server : server.enableHttps(tls.server()))
                .bind(connections.onAnyRequest(handler))
                .handle((binding, failure) -> {
                    if (failure != null) {
                        throw new CompletionException(new ManagementBindException(host, port, failure));
                    }
                    warnWhenOpen(system, access, binding.localAddress());
                    bound.complete(binding.localAddress());
                    return new ManagementServer(binding, handler);
                });
    }

    /**
     * The host names that a port without authentication accepts. A port on a loopback address accepts its own names
     * only. A port that the network can reach is open to everybody anyway.
     */
    private static HostHeaderCheck hostHeaderCheck(ActorSystem<?> system, String host, InetSocketAddress bound) {
        return bound.getAddress().isLoopbackAddress()
                ? HostHeaderCheck.loopbackAnd(host, hostname(system))
                : HostHeaderCheck.ANY;
    }

    private static String hostname(ActorSystem<?> system) {
        return system.settings().config().getString("akka.management.http.hostname");
    }

    /**
     * The address by which the other brokers know this one. Bootstrap uses its scheme for requests to the others as
     * well.
     */
    private static Uri contactPoint(ActorSystem<?> system, boolean encrypted, InetSocketAddress bound) {
        String host = hostname(system);
        return Uri.create((encrypted ? "https://" : "http://") + (host.indexOf(':') < 0 ? host : "[" + host + "]"))
                .port(bound.getPort());
    }

    private static void warnWhenOpen(ActorSystem<?> system, Access access, InetSocketAddress bound) {
        if (!access.identifiesClients() && !bound.getAddress().isLoopbackAddress()) {
            system.log().warn("management address={} is reachable from the network without authentication", bound);
        }
    }

    /** The address that was bound. */
    public InetSocketAddress address() {
        return binding.localAddress();
    }

    /**
     * Creates the routes now. If the broker finds its cluster with Akka Cluster Bootstrap, call this BEFORE
     * {@code ClusterBootstrap.start}, which waits at most 10 s for the routes.
     */
    public CompletionStage<Done> loadRoutes() {
        return handler.create().thenApply(created -> Done.getInstance());
    }

    /**
     * Accepts no more connections. Requests that are under way get a short time to end, then all connections are
     * closed.
     */
    public CompletionStage<Done> unbind() {
        return binding.terminate(DRAIN_WITHIN).thenApply(terminated -> Done.getInstance());
    }
}
