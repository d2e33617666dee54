package barnabas.management.transactions;

import akka.http.javadsl.model.StatusCodes;
import barnabas.broker.BrokerService;
import barnabas.broker.ClusterView;
import barnabas.broker.Leaders.Leader;
import barnabas.coordinator.transaction.TransactionCoordinators;
import barnabas.management.http.NamedPage;
import barnabas.management.http.Refusal;
import barnabas.management.transactions.TransactionsResponder.Command;
import barnabas.management.transactions.TransactionsResponder.Described;
import barnabas.management.transactions.TransactionsResponder.Listed;
import barnabas.management.transactions.TransactionsResponder.Open;
import barnabas.management.transactions.TransactionsResponder.OpenTransaction;
import barnabas.management.transactions.TransactionsResponder.Outcome;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Reads and aborts the transactions of the whole cluster for {@code /api/transactions}. Each broker knows only those that
 * it coordinates, so this class asks the {@link TransactionsResponder} of every broker. Thread-safe.
 */
final class ClusterTransactions {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(5);

    /** Longer than a coordinator lets requests wait (rule X4). */
    private static final Duration ABORT_MAX = Duration.ofSeconds(10);

    private static final int OPEN_MAX = 10_000;

    private final ClusterView cluster;
    private final BrokerService<Command> service;

    ClusterTransactions(ClusterView cluster) {
        this.cluster = cluster;
        this.service =
                new BrokerService<>(cluster, TransactionsResponder.NAME, TransactionsResponder.LEVEL, ANSWER_MAX);
    }

    /**
     * The first {@code limit} matching ids of the cluster after {@code after}, in their order. A broker that does not
     * answer in time is left out.
     */
    CompletionStage<NamedPage<TransactionViews.TransactionSummary>> transactions(
            TransactionFilter filter, int limit, String after) {
        if (cluster.image().topic(Topic.TRANSACTION_STATE_TOPIC_NAME) == null) {
            return CompletableFuture.completedFuture(new NamedPage<>(List.of(), false, null));
        }
        boolean lacksCoordinator = cluster.lacksLeader(Topic.TRANSACTION_STATE_TOPIC_NAME);
        return service.<Listed>askAll(
                        cluster.online(),
                        replyTo -> new TransactionsResponder.ListTransactions(filter, limit, after, replyTo))
                .thenApply(answers -> NamedPage.merge(
                        answers.received().values().stream()
                                .map(Listed::transactions)
                                .map(page -> new NamedPage<>(page.transactions(), page.incomplete(), page.next()))
                                .toList(),
                        lacksCoordinator || !answers.silent().isEmpty(),
                        TransactionViews.TransactionSummary::id,
                        limit));
    }

    /** The id's transaction. Fails with a {@link Refusal} if there is none, or if it cannot be read now. */
    CompletionStage<TransactionViews.Transaction> transaction(String id) {
        return service.<Described>ask(
                        coordinator(id), replyTo -> new TransactionsResponder.DescribeTransaction(id, replyTo))
                .handle((described, late) -> {
                    if (described == null || described.error() != Errors.NONE) {
                        throw coordinatorUnavailable(id);
                    }
                    TransactionViews.Transaction transaction = described.transaction();
                    if (transaction == null) {
                        throw unknown(id);
                    }
                    return transaction;
                });
    }

    /** Aborts the id's open transaction, and fences its producer. Fails with a {@link Refusal}. */
    CompletionStage<TransactionViews.AbortedTransaction> abort(String id) {
        return service.withTimeout(ABORT_MAX)
                .<Outcome>ask(coordinator(id), replyTo -> new TransactionsResponder.AbortTransaction(id, replyTo))
                .handle((outcome, late) -> {
                    return switch (outcome == null ? Errors.REQUEST_TIMED_OUT : outcome.error()) {
                        case NONE -> new TransactionViews.AbortedTransaction(id);
                        case TRANSACTIONAL_ID_NOT_FOUND -> throw unknown(id);
                        case INVALID_TXN_STATE ->
                            throw new Refusal(
                                    StatusCodes.CONFLICT,
                                    "The transaction of '" + id + "' has ended, or its end is decided already.");
                        case NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE ->
                            throw coordinatorUnavailable(id);
                        case CONCURRENT_TRANSACTIONS ->
                            throw new Refusal(
                                    StatusCodes.SERVICE_UNAVAILABLE,
                                    "The transaction of '" + id + "' is ending, but some of its partitions have not"
                                            + " confirmed that yet. Check whether each of them has a leader.");
                        default ->
                            throw new Refusal(
                                    StatusCodes.SERVICE_UNAVAILABLE,
                                    "It is unknown whether the transaction of '" + id + "' was aborted. Try again.");
                    };
                });
    }

    private BrokerId coordinator(String id) {
        PartitionId partition = TransactionCoordinators.partitionOf(cluster.image(), id);
        if (partition == null) {
            throw unknown(id);
        }
        Leader leader = cluster.leaders().leader(partition);
        if (leader == null) {
            throw coordinatorUnavailable(id);
        }
        return leader.broker();
    }

    private static Refusal unknown(String id) {
        return new Refusal(StatusCodes.NOT_FOUND, "There is no transactional id '" + id + "'.");
    }

    private static Refusal coordinatorUnavailable(String id) {
        return new Refusal(
                StatusCodes.SERVICE_UNAVAILABLE, "The coordinator of '" + id + "' does not respond. Try again.");
    }

    /** The open transactions of a partition. Fails with a {@link Refusal} if its leader cannot be asked. */
    CompletionStage<TransactionViews.PartitionTransactions> openIn(String topic, int partition) {
        return fetchOpen(topic, partition).thenCompose(first -> {
            if (first.transactions().isEmpty()) {
                return CompletableFuture.completedFuture(view(first, Map.of(), false));
            }
            return transactions(TransactionFilter.openIn(topic, partition), OPEN_MAX, "")
                    .thenCompose(page -> withCoordinatorInfo(topic, partition, first, page));
        });
    }

    /**
     * Adds what the coordinators know. If they do not know a transaction, it may have ended meanwhile, so the leader is
     * asked again.
     */
    private CompletionStage<TransactionViews.PartitionTransactions> withCoordinatorInfo(
            String topic, int partition, Open first, NamedPage<TransactionViews.TransactionSummary> page) {
        Map<Long, TransactionViews.TransactionSummary> known = new HashMap<>();
        page.items().forEach(transaction -> known.put(transaction.producerId(), transaction));
        boolean complete = !page.incomplete() && page.next() == null;
        return first.transactions().stream().allMatch(open -> known.containsKey(open.producerId()))
                ? CompletableFuture.completedFuture(view(first, known, complete))
                : fetchOpen(topic, partition).thenApply(second -> view(second.intersect(first), known, complete));
    }

    private CompletionStage<Open> fetchOpen(String name, int partition) {
        TopicImage topic = cluster.image().topic(name);
        if (topic == null || topic.partition(partition) == null) {
            throw new Refusal(StatusCodes.NOT_FOUND, "There is no partition '" + name + "-" + partition + "'.");
        }
        Leader leader = cluster.leaders().leader(topic, partition);
        CompletableFuture<Open> answer = leader == null
                ? CompletableFuture.failedFuture(new IllegalStateException("no leader"))
                : service.<Open>ask(
                        leader.broker(), replyTo -> new TransactionsResponder.ListOpen(name, partition, replyTo));
        return answer.handle((open, late) -> {
            if (open == null || open.error() != Errors.NONE) {
                throw new Refusal(
                        StatusCodes.SERVICE_UNAVAILABLE,
                        "The leader of '" + name + "-" + partition + "' does not respond. Try again.");
            }
            return open;
        });
    }

    /** @param complete whether all coordinators have said what they know */
    private static TransactionViews.PartitionTransactions view(
            Open open, Map<Long, TransactionViews.TransactionSummary> known, boolean complete) {
        return new TransactionViews.PartitionTransactions(
                open.lastStableOffset(),
                open.highWatermark(),
                open.transactions().stream()
                        .map(transaction -> view(transaction, known.get(transaction.producerId()), complete))
                        .toList());
    }

    private static TransactionViews.PartitionTransaction view(
            OpenTransaction open, TransactionViews.@Nullable TransactionSummary known, boolean complete) {
        return new TransactionViews.PartitionTransaction(
                open.producerId(),
                open.producerEpoch(),
                open.firstOffset(),
                open.lastWriteMs(),
                known == null ? null : known.id(),
                known == null ? null : known.client(),
                known == null ? null : known.startedMs(),
                known == null && complete,
                known != null && known.twoPhaseCommit());
    }
}
