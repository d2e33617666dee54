package barnabas.management.cluster;

import static akka.http.javadsl.server.Directives.onSuccess;
import static akka.http.javadsl.server.PathMatchers.integerSegment;
import static barnabas.management.http.Endpoint.api;
import static barnabas.management.http.Endpoint.get;
import static barnabas.management.http.Endpoint.post;
import static barnabas.management.http.Guarded.requiresOnCluster;
import static barnabas.management.http.Json.respond;
import static org.apache.kafka.common.acl.AclOperation.ALTER;
import static org.apache.kafka.common.acl.AclOperation.ALTER_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;

import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.Route;
import barnabas.broker.ClusterView;
import barnabas.broker.balance.RecentUsage;
import barnabas.controller.ControllerApi;
import barnabas.events.Events;
import barnabas.management.http.Endpoint;
import barnabas.management.http.Parameters;
import barnabas.management.http.Refusal;
import barnabas.management.http.RequestLimits;
import barnabas.management.http.Subject;
import barnabas.model.BrokerId;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The state of the cluster and its brokers, the voters of its metadata, and this broker's log levels and warnings. */
public final class ClusterApi implements Subject {

    private final ClusterView cluster;
    private final RecentUsage usage;
    private final ClusterHealth health;
    private final VotersRoute voters;
    private final LogLevels levels;
    private final Supplier<List<String>> securityWarnings;

    /**
     * @param controller sends requests to the controller; null until this broker has registered
     * @param voters the brokers that are to vote on the metadata (rule M2)
     * @param waitsFor what this broker waits for before it serves; null if that is unknown or if it serves
     * @param securityWarnings what makes this broker less safe than it could be, one sentence each
     */
    public ClusterApi(
            ClusterView cluster,
            RecentUsage usage,
            Supplier<@Nullable ControllerApi> controller,
            Supplier<List<BrokerId>> voters,
            Supplier<@Nullable String> waitsFor,
            Supplier<List<String>> securityWarnings,
            Events auditLog) {
        this.cluster = cluster;
        this.usage = usage;
        this.health = new ClusterHealth(cluster, waitsFor);
        this.voters = new VotersRoute(cluster, controller, voters);
        this.securityWarnings = securityWarnings;
        this.levels = new LogLevels(auditLog);
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(api("cluster"), requiresOnCluster(DESCRIBE, request -> respond(health.cluster()))),
                get(api("brokers"), requiresOnCluster(DESCRIBE, request -> brokers())),
                get(
                        api("brokers").slash(integerSegment()),
                        id -> requiresOnCluster(DESCRIBE, request -> broker(Parameters.of(request), id))),
                get(api("cluster").slash("voters"), requiresOnCluster(DESCRIBE, request -> voters.list())),
                post(api("cluster").slash("voters"), requiresOnCluster(ALTER, voters::change)),
                get(
                        api("security"),
                        requiresOnCluster(
                                DESCRIBE, request -> respond(new ClusterViews.Security(securityWarnings.get())))),
                get(api("log-levels"), requiresOnCluster(DESCRIBE_CONFIGS, request -> levels.list())),
                post(api("log-levels"), requiresOnCluster(ALTER_CONFIGS, levels::change)));
    }

    private Route brokers() {
        return onSuccess(usage.of(cluster.registered()), reports -> respond(health.brokers(reports)));
    }

    private Route broker(Map<String, String> parameters, int number) {
        BrokerId id = new BrokerId(number);
        int limit = RequestLimits.pageSize(parameters);
        return onSuccess(usage.of(cluster.registered().contains(id) ? List.of(id) : List.of()), reports -> {
            ClusterViews.BrokerDetail broker = health.broker(id, limit, parameters.getOrDefault("after", ""), reports);
            if (broker == null) {
                throw new Refusal(StatusCodes.NOT_FOUND, "There is no broker " + id + ".");
            }
            return respond(broker);
        });
    }
}
