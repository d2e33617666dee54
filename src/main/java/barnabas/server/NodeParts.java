package barnabas.server;

import akka.actor.Scheduler;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.http.javadsl.HttpsConnectionContext;
import barnabas.broker.BrokerActors;
import barnabas.broker.BrokerEntity;
import barnabas.broker.ClockResponder;
import barnabas.broker.ClockWatch;
import barnabas.broker.ClusterLeaders;
import barnabas.broker.ClusterView;
import barnabas.broker.CoordinatorStarts;
import barnabas.broker.InitialVoters;
import barnabas.broker.Leaders;
import barnabas.broker.MetadataCache;
import barnabas.broker.ProduceGate;
import barnabas.broker.ReplicaDirectory;
import barnabas.broker.ReplicationQuotas;
import barnabas.broker.Shards;
import barnabas.cluster.ClusterFormationActor;
import barnabas.cluster.Joining;
import barnabas.cluster.LinkDowning;
import barnabas.cluster.StartStatus;
import barnabas.controller.ControllerApi;
import barnabas.controller.ProducerIds;
import barnabas.coordinator.CoordinatorKinds;
import barnabas.coordinator.PartitionCoordinator;
import barnabas.coordinator.RunningCoordinators;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.gateway.LeaderWaits;
import barnabas.gateway.Losses;
import barnabas.gateway.SilentBrokers;
import barnabas.gateway.admin.AdminContext;
import barnabas.gateway.transactions.TransactionContext;
import barnabas.log.producer.ProducerLimits;
import barnabas.log.producer.ProducerMemory;
import barnabas.management.HttpPort;
import barnabas.management.ManagementServer;
import barnabas.management.access.Tls;
import barnabas.management.access.Visitors;
import barnabas.metadata.MetadataImage;
import barnabas.metrics.Meters;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.partition.FeedMemory;
import barnabas.partition.FeedThrottle;
import barnabas.partition.PartitionReplica;
import barnabas.partition.ReplicaCommand;
import barnabas.partition.ReplicaContext;
import barnabas.replication.ReplicationLinks;
import barnabas.replication.TcpReplicationLinks;
import barnabas.server.Capability.CoordinatedTopic;
import barnabas.server.config.NodeConfig;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Creates the parts of a broker, and starts them in their order. Only the guardian uses this class. */
final class NodeParts {
    private static final PartitionId METADATA_LOG = PartitionId.METADATA;

    /** The part of the heap for batches that followers do not have yet. */
    private static final int FEEDS_HEAP_DIVISOR = 32;

    private final ActorSystem<?> system;
    private final NodeConfig config;
    private final NodeStorage storage;
    private final Map<String, String> brokerKeys;
    private final Clock clock = Clock.systemUTC();
    private final ProduceGate produceGate = new ProduceGate();
    private final MetadataCache cache = new MetadataCache();
    private final EffectiveTopicSettings settings;
    private final RunTimeSettings runTimeSettings;
    private final ReplicaDirectory directory = new ReplicaDirectory();
    private final Leaders leaders;
    private final BrokerActors actors;
    private final ClusterView cluster;
    private final long incarnation = clock.millis();
    private final Meters meters = new Meters();
    private final NodeCoordinators coordinators;
    private final NodeQueues queues;
    private final NodeTiering tiering;
    private final NodeBalancing balancing;
    private final List<Capability> capabilities;
    private final CoordinatorKinds coordinatorKinds;
    private final Readiness readiness;
    private final NodeMetadata metadata;
    private final NodeManagement management;
    private final Executor blocking;
    private final Executor coldReads = Pools.coldReads();
    private final TcpReplicationLinks links;
    private final ReplicaContext replicas;
    private final MemberFeatures features;
    private final ClockWatch clockWatch;
    private final StartStatus start;
    private final ClientAccess access;

    private volatile @Nullable ActorRef<BrokerEntity.Command> broker;
    private @Nullable ActorRef<MembershipBridge.Command> membershipBridge;

    NodeParts(ActorSystem<?> system, NodeConfig config, NodeStorage storage, TcpReplicationLinks links) {
        this.system = system;
        this.config = config;
        this.storage = storage;
        this.brokerKeys = BrokerKeys.of(config);
        this.settings = new EffectiveTopicSettings(cache, config.brokerId(), brokerKeys);
        this.runTimeSettings = new RunTimeSettings(config.brokerId(), brokerKeys, storage.cleaner());
        system.getWhenTerminated().thenRun(runTimeSettings::stop);
        this.links = links;
        this.start = StartStatus.of(system.classicSystem());
        this.features = new MemberFeatures(Cluster.get(system.classicSystem()));
        this.clockWatch = new ClockWatch(clock, links::nowMs, storage.events());
        this.leaders = new ClusterLeaders(links);
        this.actors = new BrokerActors(system, config.brokerId());
        this.cluster = new ClusterView(config.brokerId(), cache, leaders, features, actors::find, system.scheduler());
        this.metadata = new NodeMetadata(config, storage, cluster, directory);
        // BEFORE the registration, the image can lack any user or ACL.
        this.access = ClientAccess.of(
                config.security(),
                () -> metadata.controller() == null ? MetadataImage.EMPTY : cache.image(),
                storage.events());
        BrokerCore core = new BrokerCore(
                system,
                config,
                storage,
                links,
                cluster,
                directory,
                new RunningCoordinators(),
                metadata,
                clockWatch,
                meters);
        this.blocking = core.blocking();
        this.readiness = new Readiness(core);
        this.coordinators = new NodeCoordinators(core);
        this.queues = new NodeQueues(core, coordinators.groups(), coldReads);
        this.tiering = new NodeTiering(core);
        this.balancing = new NodeBalancing(core, this::coordinatedTopics);
        Visitors visitors = access.visitors(config, storage.events());
        NodeSchemas schemas = new NodeSchemas(core, visitors);
        NodeMirrors mirrors = new NodeMirrors(core, coordinators.groups(), schemas.registry());
        this.capabilities = List.of(
                coordinators,
                queues,
                tiering,
                balancing,
                schemas,
                mirrors,
                new NodeTopics(core, balancing, schemas, produceGate),
                new NodeMonitoring(core, readiness, settings, coordinators, queues, tiering, balancing, mirrors));
        this.coordinatorKinds = new CoordinatorKinds(
                coordinatedTopics().stream()
                        .collect(Collectors.toUnmodifiableMap(CoordinatedTopic::name, CoordinatedTopic::stateMachine)),
                core.coordinators(),
                clockWatch,
                System::nanoTime);
        this.management = new NodeManagement(core, visitors, readiness, capabilities);
        this.replicas = replicaContext();
    }

    private List<CoordinatedTopic> coordinatedTopics() {
        return capabilities.stream()
                .flatMap(capability -> capability.coordinatedTopics().stream())
                .toList();
    }

    private ReplicaContext replicaContext() {
        return new ReplicaContext(
                system,
                config.brokerId(),
                storage.directory(),
                storage.stateLog(),
                storage.segmentFiles(),
                storage.flusher(),
                storage.flushLog(),
                new AtomicLong(),
                storage.cleaner(),
                blocking,
                directory,
                links,
                metadata::initialVoters,
                id -> InitialVoters.era(cache.image(), id, storage.self()),
                new FeedThrottle(new ReplicationQuotas(config.brokerId(), cache, directory)),
                new FeedMemory(Runtime.getRuntime().maxMemory() / FEEDS_HEAP_DIVISOR),
                storage.events(),
                clockWatch,
                new ProducerLimits(
                        config.limits().producersPerPartition(),
                        runTimeSettings::producerAge,
                        new ProducerMemory(config.limits().producerBytes())),
                coordinators.forPartitions(),
                tiering.storage());
    }

    /** Sends the last messages on the links, and closes them. */
    CompletionStage<Void> closeLinks() {
        return links.close();
    }

    /** Completes with the broker that has refused this one's link, because this one is no member any more (rule F9). */
    CompletionStage<BrokerId> fencedBy() {
        return links.fencedBy();
    }

    /** Starts the types of shards. {@code awake} receives the broker's entity whenever it starts. */
    Shards startShards(Consumer<ActorRef<BrokerEntity.Command>> awake) {
        OrphanedLogs leftovers = new OrphanedLogs(storage.directory(), storage.stateLog(), blocking);
        return Shards.start(
                system,
                config.brokerId(),
                startPartition -> Behaviors.setup(context -> {
                    broker = context.getSelf();
                    awake.accept(context.getSelf());
                    return BrokerEntity.create(
                            config.brokerId(),
                            incarnation,
                            startPartition,
                            directory,
                            cache,
                            METADATA_LOG,
                            storage::founders,
                            settings::of,
                            leftovers,
                            config.log().retentionCheckInterval(),
                            runTimeSettings::cleanerInterval);
                }),
                entityId -> replica(PartitionId.ofEntity(entityId)),
                entityId -> coordinator(PartitionId.ofEntity(entityId)));
    }

    private Behavior<PartitionCoordinator.Command> coordinator(PartitionId id) {
        return coordinatorKinds.coordinator(id, () -> directory.find(id));
    }

    private Behavior<ReplicaCommand> replica(PartitionId id) {
        return PartitionReplica.create(replicas, id, settings.of(id));
    }

    /**
     * Starts the replayer, the controller, and what follows the metadata image. Completes when the committed image
     * contains this start of the broker.
     */
    CompletionStage<ControllerApi> startMetadata(ActorContext<?> context, Shards shards, CompletionStage<?> verified) {
        ActorRef<MembershipBridge.Command> bridge = Objects.requireNonNull(membershipBridge);
        ActorRef<CoordinatorStarts.Command> coordinatorStarts = context.spawn(
                CoordinatorStarts.create(config.brokerId(), coordinatorKinds, shards::startCoordinator),
                "coordinator-starts");
        ControllerApi client = metadata.start(
                context,
                brokerKeys,
                (controller, applied) -> new ImageFollowers(
                        cache,
                        applied,
                        meters,
                        coordinators.groups(),
                        coordinators.transactions(),
                        () -> broker,
                        controller,
                        coordinatorStarts,
                        new FeatureLevelRecorder(storage.directory(), blocking),
                        runTimeSettings,
                        new OfflineDeletions(config.brokerId(), incarnation, storage.topics()),
                        new RegisteredBrokers(
                                config.brokerId(),
                                incarnation,
                                brokers -> bridge.tell(new MembershipBridge.Registered(brokers))),
                        tiering.upkeep(),
                        links));
        management.startResponders(context);
        startClockChecks(context);
        capabilities.forEach(capability -> capability.startUpkeep(context, client));
        return metadata.register(context, client, incarnation, verified);
    }

    private void startClockChecks(ActorContext<?> context) {
        context.spawn(
                ClockResponder.create(new ClockResponder.Parts(
                        config.brokerId(),
                        clockWatch,
                        () -> features.others(config.brokerId(), ClockResponder.LEVEL),
                        broker -> actors.find(broker, ClockResponder.NAME))),
                ClockResponder.NAME);
    }

    /** Completes with the reason when {@code state.log} cannot be written any more. */
    CompletionStage<String> stateLogLost() {
        return storage.stateLog().lost();
    }

    /** Whether the cluster has no other broker, so that nobody relies on this one or can replace it. */
    boolean isOnlyBroker() {
        return cache.image().brokers().size() == 1;
    }

    /**
     * Whether this broker is in another Akka cluster than the broker that leads the metadata log according to the
     * links. This broker began its cluster when no other one answered, and can do nothing there.
     */
    boolean isInOtherCluster() {
        return ClusterFormationActor.isAdmitted(Cluster.get(system.classicSystem()))
                && cluster.controller() != null
                && metadata.controllerLocation() == null;
    }

    /** Whether this broker has asked to join an Akka cluster, and has a link to another broker. */
    boolean isLinkedToItsCluster() {
        return start.hasAskedToJoin()
                && links.contacts().values().stream().anyMatch(ReplicationLinks.Contact::connected);
    }

    void giveAwayLeaderships() {
        balancing.giveAwayLeaderships();
    }

    /** Updates what a broker waits for that has a cluster, but does not serve clients yet. */
    void updateStartStatus() {
        if (storage.isFormed() && ClusterFormationActor.isAdmitted(Cluster.get(system.classicSystem()))) {
            BrokerId controller = cluster.controller();
            start.waitsFor(
                    controller == null
                            ? "waits for a majority of brokers " + metadata.founders() + " to elect the controller"
                            : "waits for the controller, broker " + controller + ", to register it");
        }
    }

    /** Connects the brokers: Akka's membership and the links learn from each other (rules F2, F4). */
    void startMembershipBridge(ActorContext<?> context) {
        LinkDowning.DowningInputs.of(system.classicSystem()).set(config.brokerId(), this::metadataVoters, links);
        membershipBridge = context.spawn(
                MembershipBridge.create(
                        config.brokerId(),
                        links,
                        storage.peers(),
                        () -> storage.directory().meta().formatVersion(),
                        blocking,
                        storage.events()),
                "neighbours");
    }

    private Set<BrokerId> metadataVoters() {
        return Set.copyOf(metadata.voters());
    }

    /** Begins to join the Akka cluster. Fails if the management port is not available. */
    CompletionStage<?> join() {
        return Joining.begin(
                system,
                config.isAlone(),
                storage.peers(),
                this::clientTls,
                () -> management.bind().thenCompose(ManagementServer::loadRoutes));
    }

    /** Starts to look for this broker's cluster, see {@link ClusterFormationActor}. */
    void startForming(ActorContext<?> context, ClusterFormationActor.Listener listener) {
        var settings = new ClusterFormationActor.Settings(config.voters(), config.isFounder(), config.isAlone());
        context.spawn(
                ClusterFormationActor.create(settings, storage.directory(), blocking, listener),
                ClusterFormationActor.NAME);
    }

    private @Nullable HttpsConnectionContext clientTls() {
        Tls tls = config.tls();
        return tls == null ? null : tls.client();
    }

    /** Binds the ports for clients. Fails if one of them is not available. */
    CompletionStage<BoundListeners> startServers(ControllerApi controller) {
        // The first block of ids is requested now, so that the first producer need not wait for it.
        ProducerIds ids = new ProducerIds(config.brokerId(), controller);
        ids.prefetch();
        coordinators.takeProducerIdsFrom(ids);
        coordinators.setController(controller);
        AdminContext context = adminContext(controller);
        Losses losses = new Losses(System::nanoTime);
        links.addSilenceListener(new SilentBrokers(cache::image, leaders, context.leaderWaits(), losses)::onSilent);
        // Kafka first, because HTTP takes longer to start.
        return new KafkaListeners(system, config, produceGate, meters, storage.events(), access, coldReads)
                .start(
                        context,
                        coordinators.groups(),
                        queues,
                        new TransactionContext(cache, coordinators.transactions(), ids, coordinators.markers()),
                        losses)
                .thenCompose(gateways -> {
                    runTimeSettings.setListeners(gateways);
                    return management
                            .bind()
                            .thenCompose(server -> bindPortsOfCapabilities()
                                    .thenApply(others -> new BoundListeners(gateways, server, others, config)));
                })
                .whenComplete((servers, failed) -> readiness.setServing(failed == null));
    }

    private CompletionStage<List<HttpPort>> bindPortsOfCapabilities() {
        List<CompletableFuture<HttpPort>> ports = capabilities.stream()
                .flatMap(capability -> capability.bindPorts().stream())
                .map(CompletionStage::toCompletableFuture)
                .toList();
        return CompletableFuture.allOf(ports.toArray(CompletableFuture[]::new))
                .thenApply(bound -> ports.stream().map(CompletableFuture::join).toList());
    }

    void reportStarted() {
        start.markServing();
        capabilities.forEach(Capability::onServing);
        storage.events()
                .emit(Event.of(EventKind.BROKER_STARTED, clock.millis(), "it has found its cluster and serves")
                        .took(clock.millis() - incarnation)
                        .with("address", config.advertised()));
    }

    void reportStopping(String reason) {
        storage.events().emit(Event.of(EventKind.BROKER_STOPPING, clock.millis(), reason));
    }

    StopTimes stopTimes() {
        return storage.stopTimes();
    }

    /**
     * Hands over all leaderships of this broker, and takes none of them back. Completes with their number, after
     * {@code most} at the latest.
     */
    CompletionStage<Long> handOver(ActorContext<?> context, Duration most) {
        readiness.setServing(false);
        return balancing.handOver(context, produceGate, most);
    }

    /**
     * Accepts no more requests, and reports that the broker is not ready. Completes when the accepted requests are
     * answered, after {@code most} at the latest.
     */
    CompletionStage<Void> drain(BoundListeners servers, Duration most) {
        readiness.setServing(false);
        return servers.drain(most);
    }

    private AdminContext adminContext(ControllerApi controller) {
        Scheduler scheduler = system.classicSystem().scheduler();
        LeaderWaits leaderWaits = new LeaderWaits(
                leaders,
                (after, step) -> scheduler.scheduleOnce(after, step, system.executionContext()),
                System::nanoTime);
        return new AdminContext(
                config.brokerId(),
                cache,
                directory,
                leaders,
                leaderWaits,
                balancing.transfers(),
                controller,
                config.security().authorization(),
                access.usage(),
                this::metadataVoters,
                features,
                brokerKeys,
                metadata.topicDefaults(),
                metadata.auditLog(),
                storage.directory().root(),
                blocking);
    }
}
