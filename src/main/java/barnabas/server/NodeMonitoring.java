package barnabas.server;

import akka.actor.typed.DispatcherSelector;
import barnabas.broker.ClusterView;
import barnabas.cluster.StartStatus;
import barnabas.management.clients.ClientsApi;
import barnabas.management.cluster.ClusterApi;
import barnabas.management.events.EventsApi;
import barnabas.management.http.Subject;
import barnabas.management.load.LoadApi;
import barnabas.management.metrics.MetricsApi;
import barnabas.management.metrics.QueueUsage;
import barnabas.server.config.SecurityWarnings;
import java.time.Instant;
import java.util.List;

/** What a broker shows about itself and its cluster: the state of the brokers, their users, events, load and metrics. */
record NodeMonitoring(
        BrokerCore core,
        Readiness readiness,
        EffectiveTopicSettings settings,
        NodeCoordinators coordinators,
        NodeQueues queues,
        NodeTiering tiering,
        NodeBalancing balancing,
        NodeMirrors mirrors)
        implements Capability {
    @Override
    public List<Subject> subjects() {
        ClusterView cluster = core.cluster();
        NodeMetadata metadata = core.metadata();
        return List.of(
                new ClusterApi(
                        cluster,
                        balancing.recentUsage(),
                        metadata::controller,
                        metadata::voters,
                        StartStatus.of(core.system().classicSystem())::waitsFor,
                        () -> SecurityWarnings.of(core.config(), Instant.now()),
                        metadata.auditLog()),
                new ClientsApi(core.cache(), core.config().security().authorization()),
                new EventsApi(cluster, core.events()::find, core.system(), core.blocking()),
                new LoadApi(
                        cluster,
                        coordinators.groups(),
                        core.replicas(),
                        core.meters(),
                        core.clock()::checkForDoubt,
                        core.blocking()),
                metrics());
    }

    private MetricsApi metrics() {
        return new MetricsApi(
                core.cluster(),
                balancing.plans(),
                core.replicas(),
                coordinators.groups(),
                coordinators.transactions(),
                queues.leaders(),
                new QueueUsage(queues.queues()::sessions, queues.queues()::memoryBytes),
                core.meters(),
                core.storage().flushLog().counters(),
                tiering.upkeep()::health,
                mirrors.local()::describe,
                topic -> settings.of(topic).minInsyncReplicas(),
                core.config().transactions().settings().timeoutMax(),
                readiness::isReady,
                core.system().dispatchers().lookup(DispatcherSelector.blocking()));
    }
}
