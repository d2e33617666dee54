package barnabas.server;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import barnabas.broker.ClusterView;
import barnabas.broker.InitialVoters;
import barnabas.broker.Leaders;
import barnabas.broker.ReplicaDirectory;
import barnabas.broker.ReplicaTargets;
import barnabas.config.ConfigException;
import barnabas.consensus.Membership;
import barnabas.consensus.ReplicaId;
import barnabas.controller.Controller;
import barnabas.controller.ControllerApi;
import barnabas.controller.ControllerClient;
import barnabas.controller.ControllerLocation;
import barnabas.controller.ControllerSettings;
import barnabas.controller.MetadataReplayer;
import barnabas.controller.Registration;
import barnabas.controller.RequestForwarder;
import barnabas.controller.UnsupportedMetadataException;
import barnabas.events.AuditLog;
import barnabas.metadata.BrokerImage;
import barnabas.metadata.InternalTopics;
import barnabas.metadata.TopicDefaults;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.partition.Replica;
import barnabas.server.config.Hosts;
import barnabas.server.config.NodeConfig;
import barnabas.server.config.NodeConfig.Endpoint;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** A broker's part in the cluster's metadata: its controller, the replayer of the log, and its registration. */
final class NodeMetadata {

    /** The actor's name below the guardian, by which other brokers find it. */
    private static final String CONTROLLER = "controller";

    private final NodeConfig config;
    private final NodeStorage storage;
    private final ClusterView cluster;
    private final ReplicaDirectory directory;
    private final AtomicLong applied = new AtomicLong();

    private volatile @Nullable ControllerApi registered;

    NodeMetadata(NodeConfig config, NodeStorage storage, ClusterView cluster, ReplicaDirectory directory) {
        this.config = config;
        this.storage = storage;
        this.cluster = cluster;
        this.directory = directory;
    }

    /** Sends requests to the controller; null until this broker has registered. */
    @Nullable ControllerApi controller() {
        return registered;
    }

    /** The brokers that have created the metadata log. */
    List<BrokerId> founders() {
        return storage.founders().voters().stream().map(ReplicaId::broker).toList();
    }

    /** The brokers that are to vote on the metadata (rule M2). */
    List<BrokerId> voters() {
        return ReplicaTargets.metadataVoters(cluster.image(), storage.founders());
    }

    TopicDefaults topicDefaults() {
        return new TopicDefaults(
                config.topics().defaultPartitions(),
                config.topics().defaultReplicationFactor(),
                Math.max(1, config.voters().size()));
    }

    /** Takes the events of the changes that users make. */
    AuditLog auditLog() {
        return new AuditLog(storage.events(), () -> cluster.image().featureLevel());
    }

    /** The first voters of a partition's log. */
    Membership initialVoters(PartitionId id) {
        return id.equals(PartitionId.METADATA)
                ? storage.founders()
                : InitialVoters.of(cluster.image(), id, storage.self());
    }

    /**
     * Starts the controller and the replayer. Returns the way to whichever broker's controller is active.
     *
     * @param followers creates the replayer's listener from this broker's controller, and from what receives the offset up
     *     to which the image is current
     */
    ControllerApi start(
            ActorContext<?> context,
            Map<String, String> brokerKeys,
            BiFunction<ActorRef<Controller.Command>, LongConsumer, MetadataReplayer.Listener> followers) {
        ControllerSettings settings = new ControllerSettings(
                config.brokerId(),
                topicDefaults(),
                new InternalTopics(
                        config.groups().offsetsPartitions(), config.groups().offsetsReplicationFactor()),
                config.balance().initialMode(),
                founders(),
                brokerKeys,
                cluster.features(),
                auditLog());
        ActorRef<Controller.Command> controller = context.spawn(
                Controller.create(settings, this::log, cluster.leaders()::isAlive, Clock.systemUTC(), System::nanoTime),
                CONTROLLER);
        ControllerApi client = new ControllerClient(
                context.spawn(RequestForwarder.create(this::controllerLocation, applied::get), "controller-requests"),
                cluster.scheduler(),
                () -> cluster.image().featureLevel());
        context.spawn(
                MetadataReplayer.create(
                        this::log, config.metadataSnapshotBytes(), followers.apply(controller, applied::set)),
                "metadata-replayer");
        return client;
    }

    private @Nullable Replica log() {
        return directory.find(PartitionId.METADATA.topicPartition());
    }

    /** Completes when the committed image contains this start of the broker. */
    CompletionStage<ControllerApi> register(
            ActorContext<?> context, ControllerApi client, long incarnation, CompletionStage<?> verified) {
        BrokerImage self = new BrokerImage(
                config.brokerId(),
                incarnation,
                storage.directory().meta().directoryId(),
                config.advertised().host(),
                config.advertised().port(),
                config.rack(),
                listenerAddresses());
        CompletableFuture<Void> committed = new CompletableFuture<>();
        context.spawn(Registration.create(client, storage.clusterId(), self, verified, committed), "registration");
        return committed
                .exceptionally(refused -> {
                    throw refused instanceof UnsupportedMetadataException newer
                            ? new ConfigException(String.valueOf(newer.getMessage()), newer)
                            : wrongClusterError(refused);
                })
                .thenApply(done -> {
                    registered = client;
                    return client;
                });
    }

    private ConfigException wrongClusterError(Throwable refused) {
        return new ConfigException(
                "data-dir=" + config.dataDir() + " cannot be used in this cluster (" + refused.getMessage()
                        + "): set barnabas.data-dir to this broker's own directory",
                refused);
    }

    /** The addresses where the clients of further listeners reach this broker, and the one for other brokers. */
    private Map<String, BrokerImage.Place> listenerAddresses() {
        Map<String, BrokerImage.Place> addresses = new HashMap<>();
        config.listeners()
                .forEach((name, listener) -> addresses.put(
                        name,
                        new BrokerImage.Place(
                                listener.advertised().host(),
                                listener.advertised().port())));
        Endpoint kafka = config.kafka();
        String host = Hosts.isWildcard(kafka.host()) ? config.cluster().host() : kafka.host();
        addresses.put(BrokerImage.INTER_BROKER_LISTENER, new BrokerImage.Place(host, kafka.port()));
        return addresses;
    }

    /** The active controller. Null while none is known, or its broker is no member of this broker's Akka cluster. */
    @Nullable ControllerLocation controllerLocation() {
        Leaders.Leader leader = cluster.leaders().leader(PartitionId.METADATA);
        ActorRef<?> controller = leader == null ? null : cluster.actors().apply(leader.broker(), CONTROLLER);
        return leader == null || controller == null
                ? null
                : new ControllerLocation(leader.broker(), leader.epoch(), controller.unsafeUpcast());
    }
}
