package barnabas.management;

import akka.actor.typed.ActorRef;
import barnabas.broker.ClusterEvents;
import barnabas.broker.Leaders;
import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.broker.Transfers;
import barnabas.controller.ControllerApi;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.coordinator.transaction.TransactionCoordinators;
import barnabas.log.FlushCounters;
import barnabas.metadata.TopicImage;
import barnabas.metrics.Meters;
import barnabas.model.BrokerId;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * What the routes need from the broker. Request threads read all of it, so nothing here may block.
 *
 * @param replicas the replicas on this broker
 * @param leaders the leader of each partition, and the brokers that are online
 * @param transfers moves leaderships between brokers
 * @param coordinators the group coordinators on this broker
 * @param transactionCoordinators the transaction coordinators on this broker
 * @param groupDoors the actor on each broker that answers questions about consumer groups; null for a broker that is no
 *     member of the Akka cluster
 * @param loadDoors the actor on each broker that reports its load; null as with {@code groupDoors}
 * @param trafficDoors the actor on each broker that reports its traffic; null as with {@code groupDoors}
 * @param messageDoors the actor on each broker that reads and writes records; null as with {@code groupDoors}, and for
 *     a broker of an older version
 * @param transactionDoors the actor on each broker that answers questions about transactions; null as with
 *     {@code messageDoors}
 * @param voters the brokers that are to vote on the metadata (rule M2)
 * @param controller sends requests to the controller; null until this broker has registered
 * @param meters counts this broker's traffic
 * @param flushes counts how this broker flushes its logs
 * @param events the events of all brokers
 * @param minInSync the {@code min.insync.replicas} of a topic on this broker
 * @param transactionTimeoutMax the largest transaction timeout that a producer may have
 * @param serving whether this broker serves its clients; {@code /ready} combines this with akka-management's checks
 * @param waitsFor a text that says what this broker waits for before it serves; null if that is unknown or if it serves
 * @param securityWarnings what makes this broker less safe than it could be, one sentence each
 */
public record ManagementServices(
        BrokerId self,
        MetadataCache metadata,
        ReplicaDirectory replicas,
        Leaders leaders,
        Transfers transfers,
        GroupCoordinators coordinators,
        TransactionCoordinators transactionCoordinators,
        Function<BrokerId, @Nullable ActorRef<GroupsResponder.Command>> groupDoors,
        Function<BrokerId, @Nullable ActorRef<LoadResponder.Command>> loadDoors,
        Function<BrokerId, @Nullable ActorRef<TrafficResponder.Ask>> trafficDoors,
        Function<BrokerId, @Nullable ActorRef<MessagesResponder.Command>> messageDoors,
        Function<BrokerId, @Nullable ActorRef<TransactionsResponder.Command>> transactionDoors,
        Supplier<List<BrokerId>> voters,
        Supplier<@Nullable ControllerApi> controller,
        Meters meters,
        FlushCounters flushes,
        ClusterEvents events,
        ToIntFunction<TopicImage> minInSync,
        Duration transactionTimeoutMax,
        BooleanSupplier serving,
        Supplier<@Nullable String> waitsFor,
        Supplier<List<String>> securityWarnings) {}
