package barnabas.broker;

import akka.actor.PoisonPill;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.MailboxSelector;
import akka.actor.typed.Props;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.ShardCoordinator$Internal$HostShard;
import akka.cluster.sharding.ShardRegion;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import barnabas.coordinator.PartitionCoordinator;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.partition.ReplicaCommand;
import barnabas.sockets.RunsNextMailbox;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The sharded entities of a broker: the broker itself ({@code broker}), its replicas ({@code partition}), and the group
 * coordinators beside the replicas of {@code __consumer_offsets} ({@code group-coordinator}). Akka Cluster Sharding
 * finds, starts and supervises them. Hot paths use plain actor references.
 *
 * <p>A broker hosts its own shards as soon as their regions have started. It does not ask Akka's shard coordinator,
 * which may be offline or out of reach (decision 20).
 */
public final class Shards {
    static final EntityTypeKey<BrokerEntity.Command> BROKER =
            EntityTypeKey.create(BrokerEntity.Command.class, "broker");
    static final EntityTypeKey<ReplicaCommand> PARTITION = EntityTypeKey.create(ReplicaCommand.class, "partition");
    static final EntityTypeKey<PartitionCoordinator.Command> GROUP_COORDINATOR =
            EntityTypeKey.create(PartitionCoordinator.Command.class, "group-coordinator");

    private static final Duration RESTART_MIN = Duration.ofMillis(100);
    private static final Duration RESTART_MAX = Duration.ofSeconds(5);

    private final BrokerId self;
    private final akka.actor.ActorRef brokers;
    private final akka.actor.ActorRef partitions;
    private final akka.actor.ActorRef coordinators;

    private Shards(
            BrokerId self,
            akka.actor.ActorRef brokers,
            akka.actor.ActorRef partitions,
            akka.actor.ActorRef coordinators) {
        this.self = self;
        this.brokers = brokers;
        this.partitions = partitions;
        this.coordinators = coordinators;
    }

    /** A broker's cluster role, by which its shards find their home. */
    public static String role(BrokerId broker) {
        return PinnedAllocation.role(broker.toString());
    }

    /**
     * Starts all entity types on this broker. Every broker must do so, because a type that is missing on one of them
     * delays its shards on the others.
     *
     * @param broker creates this broker's entity; its argument is the function that starts the replica with an entity
     *     id
     * @param partition creates the replica with an entity id
     * @param coordinator creates the group coordinator with an entity id
     */
    public static Shards start(
            ActorSystem<?> system,
            BrokerId self,
            Function<Consumer<String>, Behavior<BrokerEntity.Command>> broker,
            Function<String, Behavior<ReplicaCommand>> partition,
            Function<String, Behavior<PartitionCoordinator.Command>> coordinator) {
        ClusterSharding sharding = ClusterSharding.get(system);
        akka.actor.ActorRef partitions =
                init(system, sharding, self, PARTITION, partition, MailboxSelector.fromConfig(RunsNextMailbox.ID));
        Consumer<String> startPartition = entityId -> start(partitions, entityId);
        akka.actor.ActorRef coordinators = init(system, sharding, self, GROUP_COORDINATOR, coordinator, Props.empty());
        akka.actor.ActorRef brokers =
                init(system, sharding, self, BROKER, id -> broker.apply(startPartition), Props.empty());
        RegionMembership.start(Adapter.toClassic(system), List.of(brokers, partitions, coordinators));
        return new Shards(self, brokers, partitions, coordinators);
    }

    private static <M> akka.actor.ActorRef init(
            ActorSystem<?> system,
            ClusterSharding sharding,
            BrokerId self,
            EntityTypeKey<M> type,
            Function<String, Behavior<M>> behavior,
            Props props) {
        ActorRef<ShardingEnvelope<M>> region =
                sharding.init(Entity.of(type, context -> supervised(behavior.apply(context.getEntityId())))
                        .withEntityProps(props)
                        .withMessageExtractor(new PinnedEntities<M>())
                        .withAllocationStrategy(new PinnedAllocation(Adapter.toClassic(system))));
        akka.actor.ActorRef classic = Adapter.toClassic(region);
        // The shard coordinator would send the same message if it were asked. If it sends it later, that does no harm.
        classic.tell(new ShardCoordinator$Internal$HostShard(self.toString()), akka.actor.ActorRef.noSender());
        return classic;
    }

    /** Restarts an entity that fails because of a bug, after growing pauses. Its data is on disk. */
    private static <M> Behavior<M> supervised(Behavior<M> entity) {
        return Behaviors.supervise(entity)
                .onFailure(SupervisorStrategy.restartWithBackoff(RESTART_MIN, RESTART_MAX, 0.2));
    }

    /** Starts this broker's own entity. Does nothing if it runs. */
    public void startBroker() {
        start(brokers, self.toString());
    }

    /** Starts the group coordinator beside this broker's replica of a partition. Does nothing if it runs. */
    public void startCoordinator(PartitionId partition) {
        start(coordinators, partition.entityId(self));
    }

    /**
     * Stops the regions and the entities in them. The shard coordinator cannot do this, because it only takes back
     * shards that it has allocated itself. Without this, an actor system that terminates would wait for it.
     */
    public void stop() {
        List.of(brokers, partitions, coordinators)
                .forEach(region -> region.tell(PoisonPill.getInstance(), akka.actor.ActorRef.noSender()));
    }

    private static void start(akka.actor.ActorRef region, String entityId) {
        region.tell(new ShardRegion.StartEntity(entityId), akka.actor.ActorRef.noSender());
    }
}
