package barnabas.management;

import static akka.http.javadsl.server.PathMatchers.integerSegment;
import static akka.http.javadsl.server.PathMatchers.segment;

import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.AllDirectives;
import akka.http.javadsl.server.Route;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Combines the routes below {@code /api}, which exchange JSON. {@link HealthRoutes} and {@link MessagesRoute} have the
 * others.
 */
final class ApiRoutes extends AllDirectives {
    /** The number of items on a page without {@code ?limit=}, and the largest limit. */
    static final int PAGE_DEFAULT = 1000;

    static final int PAGE_MAX = 10_000;

    private final ClusterReader cluster;
    private final ClusterGroups groups;
    private final LeaderRoute leader;
    private final VotersRoute voters;
    private final TopicChanges changes;
    private final GroupChanges groupChanges;
    private final EventsRoute events;
    private final LoadRoute load;
    private final TransactionsRoute transactions;
    private final OpenApi openApi = new OpenApi();
    private final LogLevels logLevels = new LogLevels();

    ApiRoutes(
            ClusterReader cluster,
            ClusterGroups groups,
            LeaderRoute leader,
            VotersRoute voters,
            TopicChanges changes,
            GroupChanges groupChanges,
            EventsRoute events,
            LoadRoute load,
            TransactionsRoute transactions) {
        this.cluster = cluster;
        this.groups = groups;
        this.leader = leader;
        this.voters = voters;
        this.changes = changes;
        this.groupChanges = groupChanges;
        this.events = events;
        this.load = load;
        this.transactions = transactions;
    }

    Route routes() {
        return pathPrefix(
                "api",
                () -> concat(
                        path("brokers", () -> get(() -> complete(Json.ok(cluster.brokers())))),
                        events.route(),
                        load.route(),
                        transactions.route(),
                        openApi.route(),
                        path("log-levels", logLevels::route),
                        path(segment("cluster").slash("voters"), voters::route),
                        path("groups", () -> get(() -> limited(this::groups))),
                        path(
                                segment("groups").slash(segment()),
                                name -> concat(get(() -> group(name)), groupChanges.delete(name))),
                        path(segment("groups").slash(segment()).slash("offsets"), groupChanges::seek),
                        path("topics", () -> concat(get(() -> limited(this::topics)), changes.create())),
                        path(
                                segment("topics")
                                        .slash(segment())
                                        .slash("partitions")
                                        .slash(integerSegment())
                                        .slash("leader"),
                                leader::route),
                        path(
                                segment("topics")
                                        .slash(segment())
                                        .slash("partitions")
                                        .slash(integerSegment())
                                        .slash("replicas"),
                                changes::move),
                        path(
                                segment("topics")
                                        .slash(segment())
                                        .slash("partitions")
                                        .slash(integerSegment())
                                        .slash("transactions"),
                                transactions::ofPartition),
                        path(
                                segment("topics").slash(segment()),
                                name -> concat(get(() -> limited(n -> topic(name, n))), changes.delete(name)))));
    }

    private Route groups(int limit) {
        return extractRequest(request -> parameterOptional(
                "after",
                after -> completeWithFuture(groupsOf(Visitor.of(request))
                        .page(limit, after.orElse(""))
                        .thenApply(page -> Json.ok(new Views.Groups(page.items(), page.incomplete(), page.next()))))));
    }

    private VisibleList<Views.GroupSummary> groupsOf(Visitor visitor) {
        return new VisibleList<>(
                (limit, after) -> groups.groups(limit, after)
                        .thenApply(page -> new VisibleList.Page<>(page.groups(), page.incomplete(), page.next())),
                Views.GroupSummary::name,
                name -> visitor.mayDescribe(ResourceType.GROUP, name));
    }

    private Route group(String name) {
        return extractRequest(request -> completeWithFuture(group(Visitor.of(request), name)));
    }

    private CompletionStage<HttpResponse> group(Visitor visitor, String name) {
        return groups.group(name).thenApply(found -> {
            if (found.error() != Errors.NONE) {
                return Json.failure(
                        StatusCodes.SERVICE_UNAVAILABLE,
                        "The coordinator of '" + name + "' is not available: "
                                + found.error().message());
            }
            return found.group() == null
                    ? Json.failure(StatusCodes.NOT_FOUND, "There is no group '" + name + "'.")
                    : Json.ok(VisibleGroup.of(visitor, found.group()));
        });
    }

    private Route topics(int limit) {
        return extractRequest(request -> {
            Visitor visitor = Visitor.of(request);
            return parameterMap(given -> complete(Json.ok(cluster.topics(
                    limit,
                    given.getOrDefault("after", ""),
                    name -> name.contains(given.getOrDefault("contains", ""))
                            && visitor.mayDescribe(ResourceType.TOPIC, name)))));
        });
    }

    private Route topic(String name, int limit) {
        return extractRequest(request -> number("after", 0, Integer.MAX_VALUE, -1, after -> {
            Views.Topic topic = cluster.topic(name, limit, after);
            if (topic == null) {
                return complete(Json.failure(StatusCodes.NOT_FOUND, "There is no topic '" + name + "'."));
            }
            boolean withConfigs =
                    Visitor.of(request).may().mayKnowOf(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, name);
            return complete(Json.ok(withConfigs ? topic : topic.withoutConfigs()));
        }));
    }

    private Route limited(IntFunction<Route> inner) {
        return number("limit", 1, PAGE_MAX, PAGE_DEFAULT, inner);
    }

    private Route number(String name, int least, int most, int otherwise, IntFunction<Route> inner) {
        return parameterMap((Map<String, String> parameters) ->
                inner.apply((int) Numbers.of(parameters, name, least, most, otherwise)));
    }
}
