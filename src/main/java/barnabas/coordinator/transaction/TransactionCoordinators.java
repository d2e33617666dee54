package barnabas.coordinator.transaction;

import barnabas.coordinator.CoordinatorRequests;
import barnabas.coordinator.Origin;
import barnabas.coordinator.RunningCoordinators;
import barnabas.metadata.MetadataImage;
import barnabas.model.PartitionId;
import barnabas.model.TopicPartition;
import barnabas.transaction.Caller;
import barnabas.transaction.JoinRequest;
import barnabas.transaction.JoinResult;
import barnabas.transaction.OpenTransactionsRequest;
import barnabas.transaction.OpenTransactionsResult;
import barnabas.transaction.TransactionRequest;
import barnabas.transaction.TransactionView;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Finds the transaction coordinators on this broker, and sends requests to them. Thread-safe. */
public final class TransactionCoordinators {
    /** The origin of requests that a broker of this cluster sends. */
    private static final Origin BROKER = new Origin((short) 0, "", "", Caller.NO_CONNECTION);

    private final CoordinatorRequests<ActiveTransactions> requests;
    private final Supplier<MetadataImage> image;

    public TransactionCoordinators(RunningCoordinators running, Supplier<MetadataImage> image) {
        this.requests = new CoordinatorRequests<>(running, Topic.TRANSACTION_STATE_TOPIC_NAME);
        this.image = image;
    }

    /**
     * The partition in which a transactional id is stored, computed as in Kafka. Null while {@code __transaction_state}
     * does not exist.
     */
    public static @Nullable PartitionId partitionOf(MetadataImage image, String transactionalId) {
        return CoordinatorRequests.partitionOf(image, Topic.TRANSACTION_STATE_TOPIC_NAME, transactionalId);
    }

    /**
     * Sends a request to the coordinator of its transactional id. {@link TransactionRequest} names the class of the
     * response. The error is NOT_COORDINATOR if this broker is not the coordinator, and COORDINATOR_LOAD_IN_PROGRESS
     * while it loads the transactions.
     *
     * @return null if the client's connection has to be closed without a response (rule X16)
     */
    public CompletionStage<@Nullable Object> ask(TransactionRequest request, Origin origin) {
        return requests.ask(
                partitionOf(image.get(), request.transactionalId()),
                (transactions, reply) -> transactions.runtime().ask(request, origin, reply),
                request::refused);
    }

    /** The responses of all coordinators on this broker. Those that do not lead their partition are left out. */
    public CompletionStage<List<Object>> askAll(TransactionRequest request, Origin origin) {
        return requests.askAll(
                (transactions, reply) -> transactions.runtime().ask(request, origin, reply), request::refused);
    }

    /**
     * The transactional ids that are coordinated on this broker.
     *
     * @param error COORDINATOR_LOAD_IN_PROGRESS if a coordinator has not loaded them yet
     */
    public record Views(Errors error, List<TransactionView> transactions) {
        private static Views of(List<Views> parts) {
            return new Views(
                    CoordinatorRequests.error(parts.stream().map(Views::error)),
                    parts.stream().flatMap(part -> part.transactions().stream()).toList());
        }
    }

    /** All transactional ids that are coordinated on this broker, for operators. */
    public CompletionStage<Views> views() {
        return requests.<Views>askAll(
                        (transactions, reply) -> reply.complete(transactions.views()),
                        error -> new Views(error, List.of()))
                .thenApply(Views::of);
    }

    /** The open transactions that are coordinated on this broker. Coordinators that are not serving are left out. */
    public CompletionStage<List<TransactionView>> open() {
        return requests.<List<TransactionView>>askAll(
                        (transactions, reply) -> reply.complete(transactions.open()), error -> null)
                .thenApply(parts -> parts.stream().flatMap(List::stream).toList());
    }

    /**
     * One transactional id.
     *
     * @param error NOT_COORDINATOR or COORDINATOR_LOAD_IN_PROGRESS if this broker does not know its state
     * @param transaction null if there is no such transactional id
     */
    public record View(Errors error, @Nullable TransactionView transaction) {}

    /** The state of one transactional id, for operators. */
    public CompletionStage<View> view(String transactionalId) {
        return requests.ask(
                partitionOf(image.get(), transactionalId),
                (transactions, reply) -> reply.complete(transactions.view(transactionalId)),
                error -> new View(error, null));
    }

    /**
     * Answers the question of a partition's leader, on whatever broker it is. The metadata of this broker may be behind.
     * It would then take the topic for deleted when the transaction ends, and send no marker (rule X18). So the leader
     * has to ask again until the metadata contain the partition.
     */
    public CompletionStage<JoinResult> join(JoinRequest request) {
        if (image.get().partition(request.topicId(), request.partition().partition()) == null) {
            return CompletableFuture.completedFuture(JoinResult.refused(Errors.COORDINATOR_NOT_AVAILABLE));
        }
        return ask(new TransactionRequest.Join(request), BROKER)
                .thenApply(result ->
                        result instanceof JoinResult joined ? joined : JoinResult.refused(Errors.NOT_COORDINATOR));
    }

    /** Answers for the coordinators on this broker that lead their partitions and have loaded them. Never fails. */
    public CompletionStage<OpenTransactionsResult> find(OpenTransactionsRequest request) {
        CompletionStage<OpenTransactionsResult> all = CompletableFuture.completedFuture(OpenTransactionsResult.NONE);
        for (PartitionId partition : requests.partitions()) {
            CompletionStage<@Nullable Set<Long>> one = requests.ask(
                    partition, (transactions, reply) -> reply.complete(transactions.find(request)), error -> null);
            all = all.thenCombine(
                    one, (result, found) -> found == null ? result : result.with(partition.partition(), found));
        }
        return all;
    }

    /** Called when a committed record has deleted a topic. */
    public void topicDeleted(String topic) {
        requests.tellAll(transactions -> transactions.topicDeleted(topic));
    }

    /** Called when a partition has a new leader, which may take markers that wait. */
    public void leaderChanged(TopicPartition partition) {
        requests.tellAll(transactions -> transactions.leaderChanged(partition));
    }
}
