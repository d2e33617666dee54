package barnabas.gateway.admin;

import akka.actor.ActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import barnabas.access.Authorizer;
import barnabas.broker.ClusterView;
import barnabas.broker.FakeLeaders;
import barnabas.broker.MetadataCache;
import barnabas.broker.ProduceGate;
import barnabas.broker.ReplicaDirectory;
import barnabas.broker.balance.ClusterTransfers;
import barnabas.broker.balance.TransferResponder;
import barnabas.broker.transaction.LocalMarkers;
import barnabas.config.BalanceMode;
import barnabas.controller.Controller;
import barnabas.controller.ControllerClient;
import barnabas.controller.ControllerLocation;
import barnabas.controller.ControllerSettings;
import barnabas.controller.MetadataReplayer;
import barnabas.controller.ProducerIds;
import barnabas.controller.RequestForwarder;
import barnabas.coordinator.RunningCoordinators;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.coordinator.transaction.TransactionCoordinators;
import barnabas.events.Events;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.Gateway;
import barnabas.gateway.GatewaySystem;
import barnabas.gateway.LeaderWaits;
import barnabas.gateway.RawClient;
import barnabas.gateway.TestBroker;
import barnabas.gateway.data.MetadataAnswer;
import barnabas.gateway.data.MetadataHandler;
import barnabas.gateway.data.PartitionLookup;
import barnabas.gateway.data.ProduceHandler;
import barnabas.gateway.transactions.TransactionContext;
import barnabas.gateway.transactions.TransactionHandlers;
import barnabas.metadata.BrokerImage;
import barnabas.metadata.FeatureSupport;
import barnabas.metadata.InternalTopics;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicDefaults;
import barnabas.metrics.Meters;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.PartitionId;
import barnabas.model.TopicPartition;
import barnabas.partition.MemoryReplica;
import barnabas.quota.Usage;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/** A gateway with the admin handlers in front of a real controller; the logs are in memory. */
public final class AdminBroker implements AutoCloseable {
    /** A user of the broker's configuration file. */
    public static final String CONFIGURED_USER = "root";

    static final BrokerId SELF = new BrokerId(7);

    private final GatewaySystem actors = new GatewaySystem();
    private final MetadataCache cache = new MetadataCache();
    private final ReplicaDirectory replicas = new ReplicaDirectory();
    private final AtomicLong applied = new AtomicLong();
    private final FakeLeaders leaders = new FakeLeaders(SELF, replicas);
    /** The levels that the brokers announce. */
    private volatile FeatureSupport features;

    private final Gateway gateway;
    private final ControllerClient client;

    public AdminBroker(Path dataDirectory) throws Exception {
        this(dataDirectory, Authorizer.Mode.OFF);
    }

    /** With a mode other than {@code OFF}, the broker stores ACLs. It never enforces them. */
    public AdminBroker(Path dataDirectory, Authorizer.Mode authorization) throws Exception {
        this(dataDirectory, authorization, FeatureLevel.NEWEST);
    }

    /** Brokers of this feature level create the cluster. They are then upgraded, but the level is not raised. */
    public AdminBroker(Path dataDirectory, Authorizer.Mode authorization, int level) throws Exception {
        features = broker -> OptionalInt.of(level);
        ActorSystem system = actors.system();
        MemoryReplica metadataLog = MemoryReplica.ofMetadata();
        replicas.opened(metadataLog);
        ActorRef<Controller.Command> controller = Adapter.spawnAnonymous(
                system,
                Controller.create(
                        new ControllerSettings(
                                SELF,
                                new TopicDefaults(2, 3, 1),
                                InternalTopics.NONE,
                                BalanceMode.OFF,
                                List.of(SELF),
                                Map.of(),
                                broker -> features.highestLevel(broker),
                                Events.NONE),
                        () -> metadataLog,
                        broker -> true,
                        Clock.systemUTC(),
                        System::nanoTime));
        Adapter.spawnAnonymous(
                system, MetadataReplayer.create(() -> metadataLog, Long.MAX_VALUE, (image, records, reached) -> {
                    bringToLife(image);
                    cache.publish(image);
                    applied.set(reached);
                    controller.tell(new Controller.Applied(image, reached));
                }));
        client = new ControllerClient(
                Adapter.spawnAnonymous(
                        system,
                        RequestForwarder.create(() -> new ControllerLocation(SELF, 1, controller), applied::get)),
                Adapter.toTyped(system).scheduler(),
                () -> cache.image().featureLevel());
        client.registerBroker(
                        "castle",
                        new BrokerImage(SELF, 1, new Uuid(0, 7), "127.0.0.1", 9092, "rack-a"),
                        Duration.ofSeconds(10))
                .toCompletableFuture()
                .get(10, TimeUnit.SECONDS);
        features = broker -> OptionalInt.of(FeatureLevel.NEWEST);
        ActorRef<TransferResponder.Command> responders =
                Adapter.spawnAnonymous(system, TransferResponder.create(replicas));
        LeaderWaits leaderWaits = new LeaderWaits(
                leaders,
                (after, step) -> system.scheduler().scheduleOnce(after, step, system.dispatcher()),
                System::nanoTime);
        List<ApiHandler<?, ?>> handlers = new ArrayList<>(AdminHandlers.create(
                new AdminContext(
                        SELF,
                        cache,
                        replicas,
                        leaders,
                        leaderWaits,
                        new ClusterTransfers(
                                new ClusterView(
                                        SELF,
                                        cache,
                                        leaders,
                                        broker -> OptionalInt.empty(),
                                        (broker, name) -> responders,
                                        Adapter.toTyped(system).scheduler()),
                                system.dispatcher()),
                        client,
                        authorization,
                        Usage.UNLIMITED,
                        () -> Set.of(SELF),
                        broker -> features.highestLevel(broker),
                        Map.of("broker.id", "7", "log.retention.ms", "1000"),
                        new TopicDefaults(2, 3, 1),
                        Events.NONE,
                        dataDirectory,
                        system.dispatcher()),
                Set.of(CONFIGURED_USER)));
        handlers.addAll(TransactionHandlers.create(new TransactionContext(
                cache,
                new TransactionCoordinators(new RunningCoordinators(), cache::image),
                new ProducerIds(SELF, client),
                new LocalMarkers(cache, replicas, new GroupCoordinators(new RunningCoordinators())))));
        handlers.add(new MetadataHandler(cache, new MetadataAnswer(leaders), client, leaderWaits, true, Runnable::run));
        handlers.add(new ProduceHandler(
                new PartitionLookup(cache, replicas, leaders), new ProduceGate(), new Meters(), Events.NONE));
        gateway = actors.listen(
                TestBroker.LIMITS,
                new Meters(),
                Events.NONE,
                () -> cache.image().featureLevel(),
                handlers);
        BrokerImage listening = new BrokerImage(SELF, 2, new Uuid(0, 7), "127.0.0.1", port(), "rack-a");
        client.registerBroker("castle", listening, Duration.ofSeconds(10))
                .toCompletableFuture()
                .get(10, TimeUnit.SECONDS);
    }

    /** From now on, the brokers announce these feature levels. */
    void features(FeatureSupport announced) {
        features = announced;
    }

    private void bringToLife(MetadataImage image) {
        image.topics()
                .values()
                .forEach(topic -> topic.partitions().forEach(partition -> {
                    TopicPartition name = new TopicPartition(topic.name(), partition.partition());
                    if (replicas.find(name) == null) {
                        PartitionId id = new PartitionId(topic.name(), partition.partition(), topic.id());
                        replicas.opened(new MemoryReplica(name, topic.id()).onTransfer(to -> {
                            leaders.leads(id, to.value(), 9, to.value());
                            return Errors.NONE;
                        }));
                    }
                }));
    }

    MemoryReplica replica(PartitionId partition) {
        return (MemoryReplica) replicas.find(partition);
    }

    int port() {
        return gateway.address().getPort();
    }

    public String bootstrap() {
        return "127.0.0.1:" + port();
    }

    /** Registers another broker at the same address, so that clients can connect to it. */
    public void register(int broker) throws Exception {
        client.registerBroker(
                        "castle",
                        new BrokerImage(new BrokerId(broker), 1, new Uuid(0, broker), "127.0.0.1", port(), "rack-b"),
                        Duration.ofSeconds(10))
                .toCompletableFuture()
                .get(10, TimeUnit.SECONDS);
    }

    FakeLeaders leaders() {
        return leaders;
    }

    public MetadataImage image() {
        return cache.image();
    }

    RawClient connect() {
        return new RawClient(port());
    }

    @Override
    public void close() {
        actors.close();
    }
}
