package barnabas.management;

import akka.Done;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.http.javadsl.model.Uri;
import barnabas.management.access.Access;
import barnabas.management.access.Tls;
import barnabas.management.access.Visitors;
import barnabas.management.http.Subject;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The management port. It is bound when the broker starts, so that the start fails if the port is in use. The routes
 * are created at the first request, so that the start does not wait for them.
 */
public final class ManagementServer {
    private final HttpPort port;

    private ManagementServer(HttpPort port) {
        this.port = port;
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
        Executor blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
        HttpPort.Routes routes = bound -> new ManagementRoutes(
                subjects, access.writable(), system, blocking, contactPoint(system, tls != null, bound))::answer;
        return HttpPort.bind(system, new HttpPort.Settings("management", host, port, access, visitors, tls), routes)
                .thenApply(ManagementServer::new);
    }

    /**
     * The address by which the other brokers know this one. Bootstrap uses its scheme for requests to the others as
     * well.
     */
    private static Uri contactPoint(ActorSystem<?> system, boolean encrypted, InetSocketAddress bound) {
        String host = HttpPort.hostname(system);
        return Uri.create((encrypted ? "https://" : "http://") + (host.indexOf(':') < 0 ? host : "[" + host + "]"))
                .port(bound.getPort());
    }

    /** The address that was bound. */
    public InetSocketAddress address() {
        return port.address();
    }

    /**
     * Creates the routes now. If the broker finds its cluster with Akka Cluster Bootstrap, call this BEFORE
     * {@code ClusterBootstrap.start}, which waits at most 10 s for the routes.
     */
    public CompletionStage<Done> loadRoutes() {
        return port.loadRoutes();
    }

    /**
     * Accepts no more connections. Requests that are under way get a short time to end, then all connections are
     * closed.
     */
    public CompletionStage<Done> unbind() {
        return port.unbind();
    }
}
