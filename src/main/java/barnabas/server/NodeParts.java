package barnabas.server;

import akka.actor.Scheduler;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.http.javadsl.HttpsConnectionContext;
import barnabas.access.oauth.BearerTokens;
import barnabas.broker.BrokerActors;
import barnabas.broker.BrokerEntity;
import barnabas.broker.ClockResponder;
import barnabas.broker.ClockWatch;
import barnabas.broker.ClusterEvents;
import barnabas.broker.ClusterLeaders;
import barnabas.broker.ClusterTransfers;
import barnabas.broker.CoordinatorStarts;
import barnabas.broker.EventResponder;
import barnabas.broker.HandOver;
import barnabas.broker.InitialVoters;
import barnabas.broker.LeaderBalance;
import barnabas.broker.Leaders;
import barnabas.broker.MetadataCache;
import barnabas.broker.ProduceGate;
import barnabas.broker.ReplicaDirectory;
import barnabas.broker.ReplicaMoves;
import barnabas.broker.ReplicaTargets;
import barnabas.broker.ReplicationQuotas;
import barnabas.broker.Scrubber;
import barnabas.broker.Shards;
import barnabas.broker.SuccessorChoice;
import barnabas.broker.TransactionRepair;
import barnabas.broker.TransferResponder;
import barnabas.broker.Transfers;
import barnabas.cluster.ClusterFormationActor;
import barnabas.cluster.Joining;
import barnabas.cluster.LinkDowning;
import barnabas.cluster.StartStatus;
import barnabas.config.ConfigException;
import barnabas.consensus.Membership;
import barnabas.consensus.ReplicaId;
import barnabas.controller.Controller;
import barnabas.controller.ControllerApi;
import barnabas.controller.ControllerClient;
import barnabas.controller.ControllerSeat;
import barnabas.controller.ControllerSettings;
import barnabas.controller.MetadataReplayer;
import barnabas.controller.ProducerIds;
import barnabas.controller.Registration;
import barnabas.controller.RequestForwarder;
import barnabas.controller.UnsupportedMetadataException;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.gateway.FirstLeaders;
import barnabas.gateway.admin.AdminContext;
import barnabas.gateway.transactions.TransactionContext;
import barnabas.log.producer.ProducerLimits;
import barnabas.log.producer.ProducerMemory;
import barnabas.management.GroupsResponder;
import barnabas.management.LoadResponder;
import barnabas.management.ManagementServer;
import barnabas.management.ManagementServices;
import barnabas.management.MessagesResponder;
import barnabas.management.Tls;
import barnabas.management.TrafficResponder;
import barnabas.management.TransactionsResponder;
import barnabas.management.Visitors;
import barnabas.metadata.BrokerImage;
import barnabas.metadata.InternalTopics;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicDefaults;
import barnabas.metrics.Meters;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.partition.FeedMemory;
import barnabas.partition.FeedThrottle;
import barnabas.partition.PartitionReplica;
import barnabas.partition.ReplicaCommand;
import barnabas.partition.ReplicaContext;
import barnabas.replication.TcpReplicationLinks;
import barnabas.server.NodeConfig.Endpoint;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Creates the parts of a broker and connects them. Only the guardian uses this class. */
final class NodeParts {
    private static final PartitionId METADATA_LOG = PartitionId.METADATA;

    /** The actors' names below the guardian, by which other brokers find them. */
    private static final String CONTROLLER = "controller";

    private static final String TRANSFERS = "transfers";

    private static final String EVENTS = "events";

    private static final String LEADER_BALANCE = "leader-balance";

    /** The part of the heap for batches that followers do not have yet. */
    private static final int FEEDS_HEAP_PART = 32;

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
    private final Transfers transfers;
    private final long incarnation = clock.millis();
    private final Meters meters = new Meters();
    private final NodeCoordinators coordinators;
    private final AtomicLong applied = new AtomicLong();
    private final Executor blocking;
    private final TcpReplicationLinks links;
    private final ReplicaContext replicas;
    private final MemberFeatures features;
    private final ClockWatch clockWatch;
    private final StartStatus start;
    private final ClientAccess access;
    private @Nullable CompletionStage<ManagementServer> management;
    private volatile @Nullable ActorRef<BrokerEntity.Command> broker;
    private volatile @Nullable ControllerApi controllerApi;
    private volatile boolean serving;
    private @Nullable CatchUp catchUp;

    NodeParts(ActorSystem<?> system, NodeConfig config, NodeStorage storage, TcpReplicationLinks links) {
        this.system = system;
        this.config = config;
        this.storage = storage;
        this.brokerKeys = BrokerKeys.of(config);
        this.settings = new EffectiveTopicSettings(cache, config.brokerId(), brokerKeys);
        this.runTimeSettings = new RunTimeSettings(config.brokerId(), brokerKeys, storage.cleaner());
        this.links = links;
        this.start = StartStatus.of(system.classicSystem());
        // BEFORE the registration, the image can lack any user or ACL.
        this.access = ClientAccess.of(
                config.security(), () -> controllerApi == null ? MetadataImage.EMPTY : cache.image(), storage.events());
        this.features = new MemberFeatures(Cluster.get(system.classicSystem()));
        this.clockWatch = new ClockWatch(clock, links::nowMs, storage.events());
        this.leaders = new ClusterLeaders(links);
        this.actors = new BrokerActors(system, config.brokerId());
        this.transfers = new ClusterTransfers(
                leaders, broker -> actors.find(broker, TRANSFERS), system.scheduler(), system.executionContext());
        this.blocking = system.dispatchers().lookup(DispatcherSelector.fromConfig(AkkaSettings.BLOCKING_DISPATCHER));
        this.coordinators =
                new NodeCoordinators(config, cache, directory, leaders, links, clockWatch, storage.events(), meters);
        this.replicas = new ReplicaContext(
                system,
                config.brokerId(),
                AkkaSettings.JOURNAL,
                storage.directory(),
                storage.stateLog(),
                storage.segmentFiles(),
                storage.flusher(),
                storage.flushLog(),
                storage.cleaner(),
                blocking,
                directory,
                links,
                this::founders,
                new FeedThrottle(new ReplicationQuotas(config.brokerId(), cache)),
                new FeedMemory(Runtime.getRuntime().maxMemory() / FEEDS_HEAP_PART),
                storage.events(),
                clockWatch,
                new ProducerLimits(
                        config.limits().producersPerPartition(),
                        runTimeSettings::producerAge,
                        new ProducerMemory(config.limits().producerBytes())),
                coordinators.forPartitions());
    }

    private List<BrokerId> founders() {
        return storage.founders().voters().stream().map(ReplicaId::broker).toList();
    }

    private Membership founders(PartitionId id) {
        return id.equals(METADATA_LOG) ? storage.founders() : InitialVoters.of(cache.image(), id, storage.self());
    }

    /** Sends the last messages on the links, and closes them. */
    CompletionStage<Void> closeLinks() {
        return links.close();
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
                entityId -> coordinators.coordinator(PartitionId.ofEntity(entityId)));
    }

    private Behavior<ReplicaCommand> replica(PartitionId id) {
        return PartitionReplica.create(replicas, id, settings.of(id));
    }

    /**
     * Starts the replayer, the controller, and what follows the metadata image. Completes when the committed image
     * contains this start of the broker.
     */
    CompletionStage<ControllerApi> startMetadata(ActorContext<?> context, Shards shards, CompletionStage<?> verified) {
        BrokerImage self = new BrokerImage(
                config.brokerId(),
                incarnation,
                storage.directory().meta().directoryId(),
                config.advertised().host(),
                config.advertised().port(),
                config.rack(),
                places());
        ActorRef<Controller.Command> controller = context.spawn(
                Controller.create(
                        new ControllerSettings(
                                config.brokerId(),
                                new TopicDefaults(
                                        config.topics().defaultPartitions(),
                                        config.topics().defaultReplicationFactor(),
                                        Math.max(1, config.voters().size())),
                                new InternalTopics(
                                        config.groups().offsetsPartitions(),
                                        config.groups().offsetsReplicationFactor()),
                                founders(),
                                brokerKeys,
                                features,
                                storage.events()),
                        () -> directory.find(METADATA_LOG.topicPartition()),
                        leaders::isAlive,
                        clock,
                        System::nanoTime),
                CONTROLLER);
        ControllerApi client = new ControllerClient(
                context.spawn(RequestForwarder.create(this::controllerSeat, applied::get), "controller-requests"),
                system.scheduler());
        ActorRef<CoordinatorStarts.Command> coordinatorStarts = context.spawn(
                CoordinatorStarts.create(config.brokerId(), coordinators.kinds(), shards::startCoordinator),
                "coordinator-starts");
        context.spawn(
                MetadataReplayer.create(
                        () -> directory.find(METADATA_LOG.topicPartition()),
                        config.metadataSnapshotBytes(),
                        new ImageFollowers(
                                cache,
                                applied::set,
                                meters,
                                coordinators.groups(),
                                coordinators.transactions(),
                                () -> broker,
                                controller,
                                coordinatorStarts,
                                new FeatureLevelRecorder(storage.directory(), blocking),
                                runTimeSettings,
                                new OfflineDeletions(config.brokerId(), incarnation, storage.topics()),
                                links)),
                "metadata-replayer");
        Scrubber scrubber = Scrubber.start(config.log().scrubber(), directory::all, meters::scrubbed);
        system.getWhenTerminated().thenRun(scrubber::close);
        context.spawn(TransferResponder.create(directory), TRANSFERS);
        context.spawn(GroupsResponder.create(coordinators.groups(), cache, directory, blocking), GroupsResponder.NAME);
        context.spawn(
                LoadResponder.create(
                        new LoadResponder.Parts(
                                config.brokerId(),
                                leaders,
                                cache,
                                directory,
                                coordinators.groups(),
                                meters,
                                clockWatch::doubt),
                        blocking),
                LoadResponder.NAME);
        context.spawn(TrafficResponder.create(config.brokerId(), meters, clock), TrafficResponder.NAME);
        context.spawn(
                MessagesResponder.create(new MessagesResponder.Parts(cache, directory, produceGate, meters, blocking)),
                MessagesResponder.NAME);
        context.spawn(
                TransactionsResponder.create(config.brokerId(), coordinators.transactions(), cache, directory),
                TransactionsResponder.NAME);
        context.spawn(EventResponder.create(storage.events(), blocking), EVENTS);
        context.spawn(
                ClockResponder.create(new ClockResponder.Parts(
                        config.brokerId(),
                        clockWatch,
                        () -> features.others(config.brokerId(), ClockResponder.LEVEL),
                        broker -> actors.find(broker, ClockResponder.NAME))),
                ClockResponder.NAME);
        context.spawn(LeaderBalance.create(config.brokerId(), cache, directory, leaders, transfers), LEADER_BALANCE);
        context.spawn(ReplicaMoves.create(cache, directory, client), "replica-moves");
        context.spawn(
                TransactionRepair.create(
                        config.transactions().repair(),
                        new TransactionRepair.Parts(
                                directory,
                                coordinators.requests()::findHanging,
                                coordinators.markers()::end,
                                storage.events(),
                                clock,
                                System::nanoTime)),
                "transaction-repair");
        CompletableFuture<Void> registered = new CompletableFuture<>();
        context.spawn(Registration.create(client, storage.clusterId(), self, verified, registered), "registration");
        return registered
                .exceptionally(refused -> {
                    throw refused instanceof UnsupportedMetadataException newer
                            ? new ConfigException(String.valueOf(newer.getMessage()), newer)
                            : ofAnotherCluster(refused);
                })
                .thenApply(done -> {
                    controllerApi = client;
                    return client;
                });
    }

    /** The addresses where the clients of further listeners reach this broker, and the one for other brokers. */
    private Map<String, BrokerImage.Place> places() {
        Map<String, BrokerImage.Place> places = new HashMap<>();
        config.listeners()
                .forEach((name, listener) -> places.put(
                        name,
                        new BrokerImage.Place(
                                listener.advertised().host(),
                                listener.advertised().port())));
        places.put(BrokerImage.AMONG_BROKERS, kafkaPlace(config.cluster().host()));
        return places;
    }

    /** @param host the address of this machine, for a Kafka port that listens on all addresses */
    private BrokerImage.Place kafkaPlace(String host) {
        Endpoint kafka = config.kafka();
        return new BrokerImage.Place(Hosts.isEvery(kafka.host()) ? host : kafka.host(), kafka.port());
    }

    private @Nullable ControllerSeat controllerSeat() {
        Leaders.Leader leader = leaders.leader(METADATA_LOG);
        ActorRef<Controller.Command> there = leader == null ? null : actors.find(leader.broker(), CONTROLLER);
        return leader == null || there == null ? null : new ControllerSeat(leader.broker(), leader.epoch(), there);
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
    boolean isAstray() {
        return ClusterFormationActor.isAdmitted(Cluster.get(system.classicSystem()))
                && leaders.leader(METADATA_LOG) != null
                && controllerSeat() == null;
    }

    /** Updates what a broker waits for that has a cluster, but does not serve clients yet. */
    void tellWaiting() {
        if (storage.isFormed() && ClusterFormationActor.isAdmitted(Cluster.get(system.classicSystem()))) {
            Leaders.Leader leader = leaders.leader(METADATA_LOG);
            start.waitsFor(
                    leader == null
                            ? "waits for a majority of brokers " + founders() + " to elect the controller"
                            : "waits for the controller, broker " + leader.broker() + ", to register it");
        }
    }

    private ConfigException ofAnotherCluster(Throwable refused) {
        return new ConfigException(
                "data-dir=" + config.dataDir() + " cannot be used in this cluster (" + refused.getMessage()
                        + "): set barnabas.data-dir to this broker's own directory",
                refused);
    }

    /** Connects the brokers: Akka's membership and the links learn from each other (rules F2, F4). */
    void startNeighbours(ActorContext<?> context) {
        LinkDowning.DowningInputs.of(system.classicSystem()).is(config.brokerId(), this::metadataVoters, links);
        context.spawn(
                MembershipBridge.create(config.brokerId(), links, storage.peers(), blocking, storage.events()),
                "neighbours");
    }

    private Set<BrokerId> metadataVoters() {
        return Set.copyOf(ReplicaTargets.metadataVoters(cache.image(), storage.founders()));
    }

    /** Begins to join the Akka cluster. Fails if the management port is not available. */
    CompletionStage<?> join() {
        return Joining.begin(system, config.isAlone(), storage.peers(), this::clientTls, () -> startManagement()
                .thenCompose(ManagementServer::loadRoutes));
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

    /** Binds the management port, once. Fails if it is not available. */
    synchronized CompletionStage<ManagementServer> startManagement() {
        CompletionStage<ManagementServer> started = management;
        if (started == null) {
            Endpoint http = config.management();
            ManagementServices services = new ManagementServices(
                    config.brokerId(),
                    cache,
                    directory,
                    leaders,
                    transfers,
                    coordinators.groups(),
                    coordinators.transactions(),
                    broker -> actors.find(broker, GroupsResponder.NAME),
                    broker -> actors.find(broker, LoadResponder.NAME),
                    broker -> actors.find(broker, TrafficResponder.NAME),
                    broker -> door(broker, MessagesResponder.LEVEL, MessagesResponder.NAME),
                    broker -> door(broker, TransactionsResponder.LEVEL, TransactionsResponder.NAME),
                    () -> ReplicaTargets.metadataVoters(cache.image(), storage.founders()),
                    () -> controllerApi,
                    meters,
                    storage.flushLog().counters(),
                    new ClusterEvents(this::brokers, this::eventDoor, system.scheduler()),
                    topic -> settings.of(topic).minInsyncReplicas(),
                    config.transactions().settings().timeoutMax(),
                    () -> serving && canCheckTokens() && catchUp().isDone(),
                    start::waitsFor,
                    () -> SecurityWarnings.of(config, clock.instant()));
            started = ManagementServer.start(
                    system,
                    services,
                    config.access(),
                    new Visitors(
                            access.users(),
                            access.authorizer(),
                            config.security().names(),
                            config.brokerCertificates(),
                            storage.events(),
                            config.security().tokens()),
                    config.tls(),
                    http.host(),
                    http.port());
            management = started;
        }
        return started;
    }

    private boolean canCheckTokens() {
        BearerTokens tokens = config.security().tokens();
        return tokens == null || tokens.hasKeys();
    }

    /** Created at the first call after the broker serves clients, because its time limits begin there. */
    private synchronized CatchUp catchUp() {
        CatchUp begun = catchUp;
        if (begun == null) {
            begun = new CatchUp(config.brokerId(), cache::image, leaders, System::nanoTime);
            catchUp = begun;
        }
        return begun;
    }

    /**
     * Null if the broker cannot be reached. People ask for events right after a broker has died, and the request must
     * not wait for its timeout.
     */
    private @Nullable ActorRef<EventResponder.Command> eventDoor(BrokerId broker) {
        return leaders.isAlive(broker) ? actors.find(broker, EVENTS) : null;
    }

    /** An actor on another broker. Null if the broker is gone, or if its version does not have that actor. */
    private <C> @Nullable ActorRef<C> door(BrokerId broker, int level, String name) {
        return features.highestLevel(broker).orElse(level) < level ? null : actors.find(broker, name);
    }

    /** The brokers that have ever registered, and this one. A cluster that is being created has no others. */
    private Set<BrokerId> brokers() {
        Set<BrokerId> all = new TreeSet<>(cache.image().brokers().keySet());
        all.add(config.brokerId());
        return all;
    }

    /** Binds the ports for clients. Fails if one of them is not available. */
    CompletionStage<BoundListeners> startServers(ControllerApi controller) {
        // The first block of ids is requested now, so that the first producer need not wait for it.
        ProducerIds ids = new ProducerIds(config.brokerId(), controller);
        ids.prepare();
        coordinators.takeProducerIdsFrom(ids);
        coordinators.use(controller);
        // Kafka first, because HTTP takes longer to start.
        return new KafkaListeners(system, config, produceGate, meters, storage.events(), access)
                .start(
                        adminRoom(controller),
                        coordinators.groups(),
                        new TransactionContext(cache, coordinators.transactions(), ids, coordinators.markers()))
                .thenCompose(gateways -> {
                    runTimeSettings.listening(gateways);
                    return startManagement().thenApply(management -> new BoundListeners(gateways, management, config));
                })
                .whenComplete((servers, failed) -> serving = failed == null);
    }

    void tellStarted() {
        start.serves();
        storage.events()
                .tell(Event.of(EventKind.BROKER_STARTED, clock.millis(), "it has found its cluster and serves")
                        .took(clock.millis() - incarnation)
                        .with("address", config.advertised()));
    }

    void tellStopping(String why) {
        storage.events().tell(Event.of(EventKind.BROKER_STOPPING, clock.millis(), why));
    }

    /**
     * Hands over all leaderships of this broker, and takes none of them back. Completes with their number, after
     * {@code most} at the latest.
     */
    CompletionStage<Long> handOver(ActorContext<?> context, Duration most) {
        serving = false;
        context.getChild(LEADER_BALANCE).ifPresent(context::stop);
        SuccessorChoice heirs = new SuccessorChoice(config.brokerId(), cache.image(), leaders, clock.millis());
        return new HandOver(
                        produceGate,
                        replica -> heirs.of(
                                replica.topicId(), replica.topicPartition().partition()))
                .all(directory.all(), clock.millis(), most);
    }

    /**
     * Accepts no more requests, and reports that the broker is not ready. Completes when the accepted requests are
     * answered, after {@code most} at the latest.
     */
    CompletionStage<Void> drain(BoundListeners servers, Duration most) {
        serving = false;
        return servers.drain(most);
    }

    private AdminContext adminRoom(ControllerApi controller) {
        Scheduler scheduler = system.classicSystem().scheduler();
        FirstLeaders firstLeaders = new FirstLeaders(
                leaders, (after, step) -> scheduler.scheduleOnce(after, step, system.executionContext()));
        return new AdminContext(
                config.brokerId(),
                cache,
                directory,
                leaders,
                firstLeaders,
                transfers,
                controller,
                config.security().authorization(),
                access.usage(),
                this::metadataVoters,
                features,
                brokerKeys,
                config.dataDir(),
                blocking);
    }
}
