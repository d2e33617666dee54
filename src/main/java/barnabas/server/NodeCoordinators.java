package barnabas.server;

import akka.actor.typed.Behavior;
import barnabas.broker.ClockWatch;
import barnabas.broker.DeletedTopics;
import barnabas.broker.Leaders;
import barnabas.broker.LocalMarkers;
import barnabas.broker.MeasuredCoordination;
import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.broker.RetryingCoordination;
import barnabas.broker.StateTopic;
import barnabas.broker.TransactionRequests;
import barnabas.controller.ControllerApi;
import barnabas.controller.ProducerIds;
import barnabas.coordinator.GroupCoordinator;
import barnabas.coordinator.GroupCoordinators;
import barnabas.coordinator.PartitionCoordinator;
import barnabas.coordinator.RunningCoordinators;
import barnabas.coordinator.TransactionCoordinator;
import barnabas.coordinator.TransactionCoordinators;
import barnabas.events.EventLog;
import barnabas.metrics.Meters;
import barnabas.model.PartitionId;
import barnabas.model.TopicPartition;
import barnabas.partition.TransactionCoordination;
import barnabas.replication.ReplicationLinks;
import barnabas.transaction.EndRequest;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The coordinators of a broker, for groups and for transactions, and what connects them with other brokers. */
final class NodeCoordinators {
    private final NodeConfig config;
    private final MetadataCache cache;
    private final ReplicaDirectory directory;
    private final ClockWatch clockWatch;
    private final EventLog events;
    private final Meters meters;
    private final RunningCoordinators living = new RunningCoordinators();
    private final GroupCoordinators groups = new GroupCoordinators(living);
    private final TransactionCoordinators transactions;
    private final LocalMarkers markers;
    private final TransactionRequests requests;
    private volatile @Nullable ProducerIds producerIds;
    private volatile @Nullable StateTopic stateTopic;
    private volatile @Nullable DeletedTopics deletedTopics;

    NodeCoordinators(
            NodeConfig config,
            MetadataCache cache,
            ReplicaDirectory directory,
            Leaders leaders,
            ReplicationLinks links,
            ClockWatch clockWatch,
            EventLog events,
            Meters meters) {
        this.config = config;
        this.cache = cache;
        this.directory = directory;
        this.clockWatch = clockWatch;
        this.events = events;
        this.meters = meters;
        this.transactions = new TransactionCoordinators(living, cache::image);
        this.markers = new LocalMarkers(cache, directory, groups);
        this.requests = new TransactionRequests(
                config.brokerId(),
                cache,
                leaders,
                links,
                new TransactionRequests.Local(
                        transactions::join,
                        markers::end,
                        transactions::find,
                        transactions::leaderChanged,
                        this::createStateTopic));
    }

    RunningCoordinators living() {
        return living;
    }

    GroupCoordinators groups() {
        return groups;
    }

    TransactionCoordinators transactions() {
        return transactions;
    }

    LocalMarkers markers() {
        return markers;
    }

    TransactionRequests requests() {
        return requests;
    }

    /** What the partitions of this broker ask about transactions. */
    TransactionCoordination forPartitions() {
        return new MeasuredCoordination(new RetryingCoordination(requests), meters.transactions(), System::nanoTime);
    }

    /** Until this call, coordinators have no ids for new producers. */
    void takeProducerIdsFrom(ProducerIds ids) {
        producerIds = ids;
    }

    /** Until this call, nobody can create {@code __transaction_state} again, or confirm that a topic is deleted. */
    void use(ControllerApi controller) {
        deletedTopics = new DeletedTopics(controller);
        stateTopic = new StateTopic(
                controller,
                config.transactions().partitions(),
                config.transactions().replicationFactor());
    }

    private void createStateTopic() {
        StateTopic topic = stateTopic;
        if (topic != null) {
            topic.create(cache.image());
        }
    }

    /** The coordinator that belongs to a partition of an internal topic. */
    Behavior<PartitionCoordinator.Command> coordinator(PartitionId id) {
        return TransactionCoordinators.coordinates(id) ? transactionCoordinator(id) : groupCoordinator(id);
    }

    private Behavior<PartitionCoordinator.Command> transactionCoordinator(PartitionId id) {
        return TransactionCoordinator.create(
                id,
                () -> directory.find(id),
                new TransactionCoordinator.Parts(
                        living,
                        config.transactions().settings(),
                        this::nextProducerId,
                        this::end,
                        clockWatch,
                        System::nanoTime,
                        events,
                        meters.transactions()));
    }

    private CompletionStage<Errors> end(TopicPartition partition, EndRequest request, BooleanSupplier holdsLease) {
        DeletedTopics deleted = deletedTopics;
        CompletionStage<Errors> ended = requests.end(partition, request, holdsLease);
        return deleted == null ? ended : ended.thenCompose(result -> deleted.confirm(partition.topic(), result));
    }

    private CompletionStage<OptionalLong> nextProducerId() {
        ProducerIds ids = producerIds;
        return ids == null
                ? CompletableFuture.completedFuture(OptionalLong.empty())
                : ids.next()
                        .thenApply(next ->
                                next.error() == Errors.NONE ? OptionalLong.of(next.id()) : OptionalLong.empty());
    }

    private Behavior<PartitionCoordinator.Command> groupCoordinator(PartitionId id) {

        return GroupCoordinator.create(
                id,
                () -> directory.find(id),
                new GroupCoordinator.Parts(
                        groups,
                        config.groups().settings(),
                        clockWatch,
                        System::nanoTime,
                        cache::image,
                        events,
                        requests));
    }
}
