package barnabas.server;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.ActorContext;
import barnabas.access.oauth.BearerTokens;
import barnabas.broker.ClockWatch;
import barnabas.broker.ClusterView;
import barnabas.broker.ProduceGate;
import barnabas.broker.ReplicaDirectory;
import barnabas.broker.balance.Plans;
import barnabas.broker.balance.RecentUsage;
import barnabas.broker.balance.Transfers;
import barnabas.cluster.StartStatus;
import barnabas.management.ManagementServer;
import barnabas.management.access.Visitors;
import barnabas.management.http.Subject;
import barnabas.management.metrics.QueueUsage;
import barnabas.metrics.Meters;
import barnabas.server.config.AkkaSettings;
import barnabas.server.config.NodeConfig;
import barnabas.server.config.NodeConfig.Endpoint;
import barnabas.server.config.SecurityWarnings;
import barnabas.tier.StoreUpkeep;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The management port of a broker, the actors that answer for its subjects, and whether the broker is ready. Thread-safe. */
final class NodeManagement implements ManagementSubjects.Status {

    private final ActorSystem<?> system;
    private final NodeConfig config;
    private final ClusterView cluster;
    private final ClockWatch clockWatch;
    private final Visitors visitors;
    private final List<Subject> subjects;

    private volatile boolean isServing;
    private @Nullable CompletionStage<ManagementServer> server;
    private @Nullable CatchUp catchUp;

    NodeManagement(
            ActorSystem<?> system,
            NodeConfig config,
            NodeStorage storage,
            ClusterView cluster,
            ReplicaDirectory replicas,
            NodeMetadata metadata,
            NodeCoordinators coordinators,
            NodeQueues queues,
            Transfers transfers,
            RecentUsage usage,
            ProduceGate gate,
            Meters meters,
            EffectiveTopicSettings settings,
            ClockWatch clockWatch,
            ClientAccess access,
            Plans plans,
            StoreUpkeep storeUpkeep) {
        this.system = system;
        this.config = config;
        this.cluster = cluster;
        this.clockWatch = clockWatch;
        this.visitors = new Visitors(
                access.users(),
                access.authorizer(),
                config.security().names(),
                config.brokerCertificates(),
                storage.events(),
                config.security().tokens());
        this.subjects = new ManagementSubjects(
                        system,
                        cluster,
                        replicas,
                        coordinators.groups(),
                        coordinators.transactions(),
                        queues.leaders(),
                        new QueueUsage(queues.queues()::sessions, queues.queues()::memoryBytes),
                        metadata::controller,
                        metadata::voters,
                        transfers,
                        plans,
                        usage,
                        gate,
                        meters,
                        storage.flushLog().counters(),
                        storeUpkeep::health,
                        storage.events()::find,
                        topic -> settings.of(topic).minInsyncReplicas(),
                        config.transactions().settings().timeoutMax(),
                        BrokerKeys.of(config),
                        metadata.topicDefaults(),
                        metadata.auditLog(),
                        config.security().authorization(),
                        this,
                        AkkaSettings.blocking(system))
                .create();
    }

    void startResponders(ActorContext<?> context) {
        subjects.forEach(subject -> subject.responders().forEach((name, responder) -> context.spawn(responder, name)));
    }

    /** Binds the port, once. Fails if it is not available. */
    synchronized CompletionStage<ManagementServer> bind() {
        if (server == null) {
            Endpoint http = config.management();
            server = ManagementServer.start(
                    system, subjects, this::isReady, config.access(), visitors, config.tls(), http.host(), http.port());
        }
        return server;
    }

    /** Sets whether the broker serves its clients. */
    void setServing(boolean now) {
        isServing = now;
    }

    @Override
    public boolean isReady() {
        BearerTokens tokens = config.security().tokens();
        return isServing && (tokens == null || tokens.hasKeys()) && catchUp().isDone();
    }

    /** Created at the first call after the broker serves clients, because its time limits begin there. */
    private synchronized CatchUp catchUp() {
        if (catchUp == null) {
            catchUp = new CatchUp(cluster.self(), cluster::image, cluster.leaders(), System::nanoTime);
        }
        return catchUp;
    }

    @Override
    public @Nullable String waitsFor() {
        return StartStatus.of(system.classicSystem()).waitsFor();
    }

    @Override
    public Optional<String> clockDoubt() {
        return clockWatch.checkForDoubt();
    }

    @Override
    public List<String> securityWarnings() {
        return SecurityWarnings.of(config, Instant.now());
    }

    @Override
    public CompletionStage<List<String>> unansweredSeeds() {
        return UnansweredSeeds.find(system, config);
    }
}
