package barnabas.management.load;

import static barnabas.management.http.Endpoint.api;
import static barnabas.management.http.Endpoint.get;
import static barnabas.management.http.Guarded.requiresOnCluster;
import static barnabas.management.http.Json.respondLater;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;

import akka.actor.typed.Behavior;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.server.Route;
import barnabas.broker.BrokerService;
import barnabas.broker.ClusterView;
import barnabas.broker.ReplicaDirectory;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.management.http.Endpoint;
import barnabas.management.http.Parameters;
import barnabas.management.http.Subject;
import barnabas.metrics.Meters;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * {@code GET /api/load} returns the current load of each broker, and the differences between their clocks.
 * {@code GET /api/traffic} returns the traffic of the last minutes.
 */
public final class LoadApi implements Subject {

    /** A broker that has not answered after these times is left out. */
    private static final Duration LOAD_WITHIN = Duration.ofSeconds(3);

    private static final Duration TRAFFIC_WITHIN = Duration.ofSeconds(2);
    private static final double NANOS_PER_MS = 1e6;

    private final ClusterView cluster;
    private final BrokerService<LoadResponder.Command> load;
    private final BrokerService<TrafficResponder.Ask> traffic;
    private final Map<String, Behavior<?>> responders;

    /**
     * @param clockDoubt why nothing is deleted by age at the moment; empty while the broker trusts its clock
     * @param blocking threads on which thousands of partitions may be checked
     */
    public LoadApi(
            ClusterView cluster,
            GroupCoordinators coordinators,
            ReplicaDirectory replicas,
            Meters meters,
            Supplier<Optional<String>> clockDoubt,
            Executor blocking) {
        this.cluster = cluster;
        this.load = new BrokerService<>(cluster, LoadResponder.NAME, FeatureLevel.FIRST, LOAD_WITHIN);
        this.traffic = new BrokerService<>(cluster, TrafficResponder.NAME, FeatureLevel.FIRST, TRAFFIC_WITHIN);
        this.responders = Map.of(
                LoadResponder.NAME,
                LoadResponder.create(
                        () -> new LoadReader(cluster, coordinators, replicas, meters, clockDoubt), blocking),
                TrafficResponder.NAME,
                TrafficResponder.create(cluster.self(), meters, InstantSource.system()));
    }

    @Override
    public Map<String, Behavior<?>> responders() {
        return responders;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(api("load"), requiresOnCluster(DESCRIBE, request -> load())),
                get(api("traffic"), requiresOnCluster(DESCRIBE, this::traffic)));
    }

    /** The samples that the brokers have taken after {@code ?since=}, by their own clocks. */
    private Route traffic(HttpRequest request) {
        long sinceMs = Parameters.number(Parameters.of(request), "since", 0, Long.MAX_VALUE, 0);
        return respondLater(traffic.<TrafficResponder.Answer>askAll(
                        cluster.registered(), replyTo -> new TrafficResponder.Ask(sinceMs, replyTo))
                .thenApply(answers -> new LoadViews.Traffic(
                        answers.received().values().stream()
                                .map(TrafficResponder.Answer::traffic)
                                .toList(),
                        BrokerId.numbers(answers.silent()))));
    }

    private Route load() {
        return respondLater(load.askEach(cluster.registered(), this::loadOf)
                .thenApply(answers -> new LoadViews.Load(
                        System.currentTimeMillis(),
                        List.copyOf(answers.received().values()),
                        BrokerId.numbers(answers.silent()))));
    }

    private CompletionStage<LoadViews.BrokerLoad> loadOf(BrokerId broker) {
        long askedNanos = System.nanoTime();
        return load.ask(broker, LoadResponder.Ask::new)
                .thenApply(report -> withClockSkew(broker, report, System.nanoTime() - askedNanos));
    }

    /**
     * The other broker read its clock at some moment between the question and the answer. The middle is assumed, so the
     * error is at most half of that time.
     */
    private LoadViews.BrokerLoad withClockSkew(BrokerId broker, LoadResponder.Report report, long tookNanos) {
        if (broker.equals(cluster.self())) {
            return report.load();
        }
        double half = tookNanos / (2 * NANOS_PER_MS);
        return report.load().withClockSkew(report.timeMs() + half - System.currentTimeMillis(), half);
    }
}
