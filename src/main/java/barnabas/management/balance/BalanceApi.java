package barnabas.management.balance;

import static barnabas.management.http.Endpoint.api;
import static barnabas.management.http.Endpoint.get;
import static barnabas.management.http.Endpoint.post;
import static barnabas.management.http.Guarded.requiresOnCluster;
import static barnabas.management.http.Json.respondLater;
import static org.apache.kafka.common.acl.AclOperation.ALTER;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;

import akka.actor.typed.Behavior;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.Route;
import barnabas.broker.BrokerService;
import barnabas.broker.ClusterView;
import barnabas.broker.balance.Plans;
import barnabas.controller.ControllerApi;
import barnabas.management.balance.BalanceViews.Balance;
import barnabas.management.http.Endpoint;
import barnabas.management.http.Json;
import barnabas.management.http.JsonPost;
import barnabas.management.http.Parameters;
import barnabas.management.http.Refusal;
import barnabas.management.http.RequestLimits;
import barnabas.management.http.Subject;
import barnabas.management.http.Visitor;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.PartitionId;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * {@code GET /api/balance} returns the plan of the controller's broker (rule W17). {@code POST /api/balance/release}
 * with {@code {"topic":"orders"}} lets the balancer move partitions that an operator has placed (rule W3).
 * {@code GET /api/cluster/seeds} finds the seeds that dead brokers have left behind (rule W8).
 */
public final class BalanceApi implements Subject {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final ClusterView cluster;
    private final Supplier<@Nullable ControllerApi> controller;
    private final BrokerService<BalanceResponder.Command> service;
    private final Behavior<?> responder;

    /**
     * @param controller sends requests to the controller; null until this broker has registered
     * @param unansweredSeeds asks this broker's seeds, and returns those that do not answer
     * @param blocking threads on which thousands of moves may be read
     */
    public BalanceApi(
            ClusterView cluster,
            Plans plans,
            Supplier<@Nullable ControllerApi> controller,
            Supplier<CompletionStage<List<String>>> unansweredSeeds,
            Executor blocking) {
        this.cluster = cluster;
        this.controller = controller;
        this.service = new BrokerService<>(cluster, BalanceResponder.NAME, FeatureLevel.BALANCING, TIMEOUT);
        this.responder = BalanceResponder.create(plans, cluster.metadata(), unansweredSeeds, blocking);
    }

    @Override
    public Map<String, Behavior<?>> responders() {
        return Map.of(BalanceResponder.NAME, responder);
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(api("balance"), requiresOnCluster(DESCRIBE, this::plan)),
                post(
                        api("balance").slash("release"),
                        requiresOnCluster(
                                ALTER,
                                request -> new JsonPost("topic").route(request, body -> release(request, body)))),
                get(api("cluster").slash("seeds"), requiresOnCluster(DESCRIBE, request -> seeds())));
    }

    private Route plan(HttpRequest request) {
        Map<String, String> parameters = Parameters.of(request);
        int limit = RequestLimits.pageSize(parameters);
        boolean cached = Parameters.isTrue(parameters, "cached");
        requireBalancing();
        BrokerId planner = cluster.controller();
        if (planner == null || !cluster.leaders().isAlive(planner)) {
            throw unavailable("There is no controller, whose broker makes the plan. Try again, or start a majority of"
                    + " the metadata's voters.");
        }
        return respondLater(service.<BalanceResponder.PlanReport>ask(
                        planner, replyTo -> new BalanceResponder.AskPlan(limit, cached, replyTo))
                .handle((report, silent) -> {
                    Balance balance = report == null ? null : report.balance();
                    if (balance == null) {
                        throw unavailable("The controller, broker " + planner + ", "
                                + (report == null ? "does not answer" : "has no plan yet") + ". Try again.");
                    }
                    return visible(balance, Visitor.of(request));
                }));
    }

    private ControllerApi requireBalancing() {
        // BEFORE the registration, this broker's image may not have the cluster's feature level yet.
        ControllerApi registered = controller.get();
        if (registered == null) {
            throw unavailable("This broker is still starting. Try again.");
        }
        int level = cluster.image().featureLevel();
        if (level < FeatureLevel.BALANCING) {
            throw new Refusal(
                    StatusCodes.CONFLICT,
                    "Balancing needs feature level " + FeatureLevel.BALANCING + ", and the cluster has " + level
                            + ". Finish the upgrade with `barnabas cluster finalize`, which moves no data.");
        }
        return registered;
    }

    private static Refusal unavailable(String sentence) {
        return new Refusal(StatusCodes.SERVICE_UNAVAILABLE, sentence);
    }

    /** Leaves out the partitions of topics that the visitor may not describe. The totals still count them. */
    private static Balance visible(Balance all, Visitor visitor) {
        return new Balance(
                all.mode(),
                all.paused(),
                all.totals(),
                visible(all.moving(), BalanceViews.MoveUnderWay::topic, visitor),
                visible(all.moves(), BalanceViews.PlannedMove::topic, visitor),
                visible(all.stuck(), BalanceViews.Stuck::topic, visitor),
                all.brokers());
    }

    private static <T> List<T> visible(List<T> items, Function<T, @Nullable String> topicOf, Visitor visitor) {
        return items.stream()
                .filter(item -> {
                    String topic = topicOf.apply(item);
                    return topic == null
                            || topic.equals(PartitionId.METADATA.topic())
                            || visitor.mayDescribe(ResourceType.TOPIC, topic);
                })
                .toList();
    }

    private CompletionStage<HttpResponse> release(HttpRequest request, JsonNode body) {
        if (!body.path("topic").isTextual()) {
            throw Refusal.badRequest("The body must name a topic, for example {\"topic\":\"orders\"}.");
        }
        String topic = body.path("topic").asText();
        return requireBalancing()
                .onBehalfOf(Visitor.requester(request))
                .releasePlacements(topic, TIMEOUT)
                .thenApply(outcome -> switch (outcome.error()) {
                    case NONE -> Json.ok(new BalanceViews.Released(topic));
                    case UNKNOWN_TOPIC_OR_PARTITION ->
                        Refusal.unknownTopic(topic).response();
                    default ->
                        Json.failure(
                                StatusCodes.SERVICE_UNAVAILABLE,
                                Objects.requireNonNullElse(
                                        outcome.message(), outcome.error().message()));
                });
    }

    private Route seeds() {
        return respondLater(service.<BalanceResponder.SeedReport>askAll(
                        cluster.registered(), BalanceResponder.AskSeeds::new)
                .thenApply(answers -> new BalanceViews.Seeds(
                        answers.received().entrySet().stream()
                                .map(answer -> new BalanceViews.BrokerSeeds(
                                        answer.getKey().value(),
                                        answer.getValue().unanswered()))
                                .toList(),
                        BrokerId.numbers(answers.silent()))));
    }
}
