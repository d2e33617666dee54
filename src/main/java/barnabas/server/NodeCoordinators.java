package barnabas.server;

import akka.actor.typed.javadsl.ActorContext;
import barnabas.broker.DeletedTopics;
import barnabas.broker.transaction.LocalMarkers;
import barnabas.broker.transaction.MeasuredCoordination;
import barnabas.broker.transaction.RetryingCoordination;
import barnabas.broker.transaction.TransactionRepair;
import barnabas.broker.transaction.TransactionRequests;
import barnabas.broker.transaction.TransactionTopic;
import barnabas.controller.ControllerApi;
import barnabas.controller.ProducerIds;
import barnabas.coordinator.group.ActiveGroups;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.coordinator.transaction.ActiveTransactions;
import barnabas.coordinator.transaction.TransactionCoordinators;
import barnabas.management.http.Subject;
import barnabas.management.transactions.TransactionsApi;
import barnabas.model.TopicPartition;
import barnabas.partition.TransactionCoordination;
import barnabas.server.config.NodeConfig;
import barnabas.transaction.EndRequest;
import java.time.Clock;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The coordinators of a broker, for groups and for transactions, and what connects them with other brokers. */
final class NodeCoordinators implements Capability {
    private final BrokerCore core;
    private final GroupCoordinators groups;
    private final TransactionCoordinators transactions;
    private final LocalMarkers markers;
    private final TransactionRequests requests;
    private volatile @Nullable ProducerIds producerIds;
    private volatile @Nullable TransactionTopic transactionTopic;
    private volatile @Nullable DeletedTopics deletedTopics;

    NodeCoordinators(BrokerCore core) {
        this.core = core;
        this.groups = new GroupCoordinators(core.coordinators());
        this.transactions = new TransactionCoordinators(core.coordinators(), core.cache()::image);
        this.markers = new LocalMarkers(core.cache(), core.replicas(), groups);
        this.requests = new TransactionRequests(
                core.config().brokerId(),
                core.cache(),
                core.cluster().leaders(),
                core.links(),
                new TransactionRequests.Local(
                        transactions::join,
                        markers::end,
                        transactions::find,
                        transactions::leaderChanged,
                        this::createTransactionTopic));
    }

    @Override
    public List<CoordinatedTopic> coordinatedTopics() {
        NodeConfig config = core.config();
        return List.of(
                new CoordinatedTopic(
                        Topic.GROUP_METADATA_TOPIC_NAME,
                        config.groups().offsetsReplicationFactor(),
                        new ActiveGroups.Parts(
                                config.groups().settings(), core.cache()::image, core.events(), requests)),
                new CoordinatedTopic(
                        Topic.TRANSACTION_STATE_TOPIC_NAME,
                        config.transactions().replicationFactor(),
                        new ActiveTransactions.Parts(
                                config.transactions().settings(),
                                this::nextProducerId,
                                this::end,
                                core.events(),
                                core.meters().transactions())));
    }

    @Override
    public List<Subject> subjects() {
        return List.of(new TransactionsApi(core.cluster(), transactions, core.replicas()));
    }

    @Override
    public void startUpkeep(ActorContext<?> guardian, ControllerApi controller) {
        var parts = new TransactionRepair.Parts(
                core.replicas(),
                requests::findHanging,
                markers::end,
                core.events(),
                Clock.systemUTC(),
                System::nanoTime);
        guardian.spawn(TransactionRepair.create(core.config().transactions().repair(), parts), "transaction-repair");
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

    /** What the partitions of this broker ask about transactions. */
    TransactionCoordination forPartitions() {
        return new MeasuredCoordination(
                new RetryingCoordination(requests), core.meters().transactions(), System::nanoTime);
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
                core.config().transactions().partitions(),
                core.config().transactions().replicationFactor());
    }

    private void createTransactionTopic() {
        TransactionTopic topic = transactionTopic;
        if (topic != null) {
            topic.create(core.cluster().image());
        }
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
