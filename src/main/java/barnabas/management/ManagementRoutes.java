package barnabas.management;

import akka.actor.typed.ActorSystem;
import akka.cluster.Cluster;
import akka.dispatch.ExecutionContexts;
import akka.http.javadsl.model.HttpMethod;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.Uri;
import akka.http.javadsl.server.AllDirectives;
import akka.http.javadsl.server.Route;
import akka.japi.function.Function;
import akka.management.cluster.javadsl.ClusterHttpManagementRoutes;
import akka.management.javadsl.AkkaManagement;
import akka.management.javadsl.ManagementRouteProviderSettings;
import barnabas.management.console.Console;
import barnabas.management.doctor.DoctorApi;
import barnabas.management.http.Api;
import barnabas.management.http.Endpoint;
import barnabas.management.http.Guarded;
import barnabas.management.http.Subject;
import barnabas.management.http.Visitor;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;

/** Combines everything that the management port serves into one route. */
final class ManagementRoutes extends AllDirectives {
    /** The health checks among Akka's routes. */
    private static final Set<String> UNRESTRICTED = Set.of("/alive", "/ready");

    private static final Pattern MEMBER = Pattern.compile("/cluster/members/.+");

    private final ActorSystem<?> system;
    private final Executor blocking;
    private final LazyHandler console;
    private final Function<HttpRequest, CompletionStage<HttpResponse>> routes;

    /**
     * This project's routes, and those of every provider under {@code akka.management.http.routes}. Create them only
     * once: the bootstrap provider keeps {@code contactPoint} for ever, as the address by which the other brokers know
     * this one.
     *
     * @param writable whether the console shows forms that change something
     * @param blocking threads that may block
     */
    ManagementRoutes(
            List<Subject> subjects, boolean writable, ActorSystem<?> system, Executor blocking, Uri contactPoint) {
        this.system = system;
        this.blocking = blocking;
        this.console = new LazyHandler(() -> new Console(this::apiOfVisitor, writable, system, blocking), blocking);
        Route any = Endpoint.anyOf(
                Stream.concat(subjects.stream(), Stream.of(new OpenApi(), new DoctorApi(this::apiOfVisitor)))
                        .flatMap(subject -> subject.endpoints().stream())
                        .toList());
        Route akka = AkkaManagement.get(system)
                .getRoutes(defaults ->
                        ManagementRouteProviderSettings.create(contactPoint).withReadOnly(defaults.readOnly()));
        this.routes = concat(
                        // A route that has waited for other brokers would otherwise continue on a thread that serves
                        // sockets.
                        withExecutionContext(ExecutionContexts.fromExecutor(blocking), () -> any),
                        extractMethod(method -> extractUnmatchedPath(
                                path -> others(method, path, akka).route())))
                .function(system);
    }

    /**
     * Answers a request that has passed the {@code AccessFilter}. A route of {@code /api} runs on threads that may
     * block. Many of them look at all partitions of the cluster, which would take too long for the threads that serve
     * sockets. The health checks do not wait for those threads.
     */
    CompletionStage<HttpResponse> answer(HttpRequest request) throws Exception {
        if (!request.getUri().path().startsWith("/api")) {
            return routes.apply(request);
        }
        return CompletableFuture.completedFuture(request)
                .thenComposeAsync(
                        same -> {
                            try {
                                return routes.apply(same);
                            } catch (Exception failure) {
                                return CompletableFuture.failedFuture(failure);
                            }
                        },
                        blocking);
    }

    /** The console and the doctor call the routes for their visitor, and therefore show what this one may see. */
    private Api apiOfVisitor(HttpRequest visit) {
        return new Api(request -> answer(Visitor.of(visit).attachTo(request)), system);
    }

    /** Akka's routes cannot name their permissions. So whatever matches no endpoint needs that of the cluster. */
    private Guarded others(HttpMethod method, String path, Route akka) {
        if (Console.serves(path)) {
            return Guarded.checksEachResource(request -> handle(console));
        }
        if (UNRESTRICTED.contains(path)) {
            return Guarded.unrestricted(request -> akka);
        }
        if ((method.equals(HttpMethods.PUT) || method.equals(HttpMethods.DELETE))
                && MEMBER.matcher(path).matches()) {
            // Leave and Down (rules F8, F9). No other request reaches Akka's routes that change the cluster.
            return Guarded.requiresOnCluster(
                    AclOperation.ALTER, request -> ClusterHttpManagementRoutes.all(Cluster.get(system)));
        }
        boolean reads = method.equals(HttpMethods.GET) || method.equals(HttpMethods.HEAD);
        return Guarded.requiresOnCluster(reads ? AclOperation.DESCRIBE : AclOperation.ALTER, request -> akka);
    }
}
