package barnabas.server;

import akka.actor.typed.Behavior;
import barnabas.broker.ClockWatch;
import barnabas.broker.DeletedTopics;
import barnabas.broker.Leaders;
import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.broker.transaction.LocalMarkers;
import barnabas.broker.transaction.MeasuredCoordination;
import barnabas.broker.transaction.RetryingCoordination;
import barnabas.broker.transaction.TransactionRequests;
import barnabas.broker.transaction.TransactionTopic;
import barnabas.controller.ControllerApi;
import barnabas.controller.ProducerIds;
import barnabas.coordinator.CoordinatorKinds;
import barnabas.coordinator.PartitionCoordinator;
import barnabas.coordinator.RunningCoordinators;
import barnabas.coordinator.StateMachine;
import barnabas.coordinator.group.ActiveGroups;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.coordinator.transaction.ActiveTransactions;
import barnabas.coordinator.transaction.TransactionCoordinators;
import barnabas.events.EventLog;
import barnabas.metrics.Meters;
import barnabas.model.PartitionId;
import barnabas.model.TopicPartition;
import barnabas.partition.TransactionCoordination;
import barnabas.replication.ReplicationLinks;
import barnabas.server.config.NodeConfig;
import barnabas.transaction.EndRequest;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The coordinators of a broker, for groups and for transactions, and what connects them with other brokers. */
final class NodeCoordinators {
    private final NodeConfig config;
    private final MetadataCache cache;
    private final ReplicaDirectory directory;

    private final Meters meters;
    private final GroupCoordinators groups;
    private final TransactionCoordinators transactions;
    private final LocalMarkers markers;
    private final TransactionRequests requests;
    private final CoordinatorKinds kinds;
    private volatile @Nullable ProducerIds producerIds;
    private volatile @Nullable TransactionTopic transactionTopic;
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

        this.meters = meters;
        RunningCoordinators running = new RunningCoordinators();
        this.groups = new GroupCoordinators(running);
        this.transactions = new TransactionCoordinators(running, cache::image);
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
                        this::createTransactionTopic));
        Map<String, StateMachine.Factory> byTopic = Map.of(
                Topic.GROUP_METADATA_TOPIC_NAME,
                        new ActiveGroups.Parts(config.groups().settings(), cache::image, events, requests),
                Topic.TRANSACTION_STATE_TOPIC_NAME,
                        new ActiveTransactions.Parts(
                                config.transactions().settings(),
                                this::nextProducerId,
                                this::end,
                                events,
                                meters.transactions()));
        this.kinds = new CoordinatorKinds(byTopic, running, clockWatch, System::nanoTime);
    }

    CoordinatorKinds kinds() {
        return kinds;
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
    void setController(ControllerApi controller) {
        deletedTopics = new DeletedTopics(controller);
        transactionTopic = new TransactionTopic(
                controller,
                config.transactions().partitions(),
                config.transactions().replicationFactor());
    }

    private void createTransactionTopic() {
        TransactionTopic topic = transactionTopic;
        if (topic != null) {
            topic.create(cache.image());
        }
    }

    /** The coordinator that belongs to a partition of an internal topic. */
    Behavior<PartitionCoordinator.Command> coordinator(PartitionId id) {
        return kinds.coordinator(id, () -> directory.find(id));
    }

    private CompletionStage<Errors> end(TopicPartition partition, EndRequest request, BooleanSupplier holdsLease) {
        DeletedTopics deleted = deletedTopics;
        CompletionStage<Errors> ended = requests.end(partition, request, holdsLease);
        return deleted == null
                ? ended
                : ended.thenCompose(result -> deleted.ignoreIfDeleted(partition.topic(), result));
    }

    private CompletionStage<OptionalLong> nextProducerId() {
        ProducerIds ids = producerIds;
        return ids == null
                ? CompletableFuture.completedFuture(OptionalLong.empty())
                : ids.next()
                        .thenApply(next ->
                                next.error() == Errors.NONE ? OptionalLong.of(next.id()) : OptionalLong.empty());
    }
}
