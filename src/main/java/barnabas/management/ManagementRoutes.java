package barnabas.management;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.Uri;
import akka.http.javadsl.server.AllDirectives;
import akka.http.javadsl.server.Route;
import akka.japi.function.Function;
import akka.management.javadsl.AkkaManagement;
import akka.management.javadsl.ManagementRouteProviderSettings;
import barnabas.management.console.Console;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Combines everything that the management port serves into one route. */
final class ManagementRoutes extends AllDirectives {
    private final ApiRoutes api;
    private final HealthRoutes health;
    private final MessagesRoute messages;
    private final MetricsRoute metrics;
    private final LazyHandler console;

    /**
     * @param writable whether the console shows forms that change something
     * @param rendering threads that may block
     */
    ManagementRoutes(ManagementServices services, boolean writable, ActorSystem<?> system, Executor rendering) {
        GroupsReader groups = new GroupsReader(
                services.coordinators(), services.metadata(), services.replicas(), System::currentTimeMillis);
        this.api = new ApiRoutes(
                new ClusterReader(services),
                new ClusterGroups(services, system.scheduler()),
                new LeaderRoute(services),
                new VotersRoute(services),
                new TopicChanges(services),
                new GroupChanges(services, system.scheduler()),
                new EventsRoute(services.events(), system),
                new LoadRoute(services, system.scheduler()),
                new TransactionsRoute(services, system.scheduler()));
        this.health = new HealthRoutes(
                new ClusterHealth(services),
                new ClusterTraffic(services, system.scheduler()),
                services.securityWarnings());
        this.messages = new MessagesRoute(services, system);
        this.metrics = new MetricsRoute(services, groups, rendering);
        this.console = new LazyHandler(() -> console(writable, system, rendering), rendering);
    }

    /** The console calls the API for its visitor, and therefore shows what this one may see. */
    private Console console(boolean writable, ActorSystem<?> system, Executor threads) {
        Function<HttpRequest, CompletionStage<HttpResponse>> permitted = new RoutePermissions(api().function(system));
        return Console.create(
                (visit, request) -> permitted.apply(Visitor.of(visit).noteOn(request)), writable, system, threads);
    }

    private Route api() {
        return handleExceptions(Refusal.ANSWERED, () -> concat(api.routes(), health.routes(), messages.routes()));
    }

    private Route console() {
        return extractUnmatchedPath(path -> Console.serves(path) ? handle(console) : reject());
    }

    /**
     * This project's routes, and those of every provider under {@code akka.management.http.routes}. Call it only once:
     * the bootstrap provider keeps {@code contactPoint} for ever, as the address by which the other brokers know this
     * one.
     *
     * <p>The route must be served behind a {@link AccessFilter}.
     */
    Route all(ActorSystem<?> system, Uri contactPoint) {
        Route akka = AkkaManagement.get(system)
                .getRoutes(defaults ->
                        ManagementRouteProviderSettings.create(contactPoint).withReadOnly(defaults.readOnly()));
        return concat(api(), metrics.route(), console(), akka);
    }
}
