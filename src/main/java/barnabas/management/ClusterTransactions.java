package barnabas.management;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Scheduler;
import akka.actor.typed.javadsl.AskPattern;
import akka.http.javadsl.model.StatusCodes;
import barnabas.broker.Leaders.Leader;
import barnabas.coordinator.transaction.TransactionCoordinators;
import barnabas.management.TransactionsResponder.Command;
import barnabas.management.TransactionsResponder.Described;
import barnabas.management.TransactionsResponder.Listed;
import barnabas.management.TransactionsResponder.Open;
import barnabas.management.TransactionsResponder.OpenTransaction;
import barnabas.management.TransactionsResponder.Outcome;
import barnabas.metadata.BrokerImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.time.Duration;
import java.util.ArrayList;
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
    private static final Views.Transactions NONE = new Views.Transactions(List.of(), false, null);
    private static final Views.Transactions NOT_TOLD = new Views.Transactions(List.of(), true, null);

    private final ManagementServices services;
    private final Scheduler scheduler;

    ClusterTransactions(ManagementServices services, Scheduler scheduler) {
        this.services = services;
        this.scheduler = scheduler;
    }

    /** Fails if the broker cannot answer, or has not answered in time. */
    private <A> CompletableFuture<A> ask(
            BrokerId broker, Duration within, akka.japi.function.Function<ActorRef<A>, Command> question) {
        ActorRef<Command> door = services.transactionDoors().apply(broker);
        return door == null
                ? CompletableFuture.failedFuture(new IllegalStateException(
                        "broker=" + broker + " is not a member of the cluster, or has an older version"))
                : AskPattern.ask(door, question, within, scheduler).toCompletableFuture();
    }

    /**
     * The first {@code limit} matching ids of the cluster after {@code after}, in their order. A broker that does not
     * answer in time is left out.
     */
    CompletionStage<Views.Transactions> transactions(TransactionFilter filter, int limit, String after) {
        if (services.metadata().image().topic(Topic.TRANSACTION_STATE_TOPIC_NAME) == null) {
            return CompletableFuture.completedFuture(NONE);
        }
        List<CompletableFuture<Views.Transactions>> pages = new ArrayList<>();
        for (BrokerImage broker : services.metadata().image().brokers().values()) {
            if (services.leaders().isAlive(broker.id())) {
                pages.add(ask(
                                broker.id(),
                                ANSWER_MAX,
                                (ActorRef<Listed> replyTo) ->
                                        new TransactionsResponder.ListTransactions(filter, limit, after, replyTo))
                        .handle((listed, late) -> listed == null ? NOT_TOLD : listed.transactions()));
            }
        }
        if (!ClusterGroups.isLed(services, Topic.TRANSACTION_STATE_TOPIC_NAME)) {
            pages.add(CompletableFuture.completedFuture(NOT_TOLD));
        }
        return CompletableFuture.allOf(pages.toArray(CompletableFuture[]::new))
                .thenApply(done ->
                        merged(pages.stream().map(CompletableFuture::join).toList(), limit));
    }

    private static Views.Transactions merged(List<Views.Transactions> pages, int limit) {
        List<NamedPage<Views.TransactionSummary>> named = pages.stream()
                .map(page -> new NamedPage<>(page.transactions(), page.next()))
                .toList();
        NamedPage<Views.TransactionSummary> merged = NamedPage.merge(named, Views.TransactionSummary::id, limit);
        return new Views.Transactions(
                merged.items(), pages.stream().anyMatch(Views.Transactions::incomplete), merged.next());
    }

    /** The id's transaction. Fails with a {@link Refusal} if there is none, or if it cannot be read now. */
    CompletionStage<Views.Transaction> transaction(String id) {
        return ask(
                        coordinator(id),
                        ANSWER_MAX,
                        (ActorRef<Described> replyTo) -> new TransactionsResponder.DescribeTransaction(id, replyTo))
                .handle((described, late) -> {
                    if (described == null || described.error() != Errors.NONE) {
                        throw silent(id);
                    }
                    Views.Transaction transaction = described.transaction();
                    if (transaction == null) {
                        throw unknown(id);
                    }
                    return transaction;
                });
    }

    /** Aborts the id's open transaction, and fences its producer. Fails with a {@link Refusal}. */
    CompletionStage<Views.AbortedTransaction> abort(String id) {
        return ask(
                        coordinator(id),
                        ABORT_MAX,
                        (ActorRef<Outcome> replyTo) -> new TransactionsResponder.AbortTransaction(id, replyTo))
                .handle((outcome, late) -> {
                    switch (outcome == null ? Errors.REQUEST_TIMED_OUT : outcome.error()) {
                        case NONE -> {
                            return new Views.AbortedTransaction(id);
                        }
                        case TRANSACTIONAL_ID_NOT_FOUND -> throw unknown(id);
                        case INVALID_TXN_STATE -> throw new Refusal(
                                StatusCodes.CONFLICT,
                                "The transaction of '" + id + "' has ended, or its end is decided already.");
                        case NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE -> throw silent(
                                id);
                        case CONCURRENT_TRANSACTIONS -> throw new Refusal(
                                StatusCodes.SERVICE_UNAVAILABLE,
                                "The transaction of '" + id + "' is ending, but some of its partitions have not"
                                        + " confirmed that yet. Check whether each of them has a leader.");
                        default -> throw new Refusal(
                                StatusCodes.SERVICE_UNAVAILABLE,
                                "It is unknown whether the transaction of '" + id + "' was aborted. Try again.");
                    }
                });
    }

    private BrokerId coordinator(String id) {
        PartitionId partition =
                TransactionCoordinators.partitionOf(services.metadata().image(), id);
        if (partition == null) {
            throw unknown(id);
        }
        Leader leader = services.leaders().leader(partition);
        if (leader == null) {
            throw silent(id);
        }
        return leader.broker();
    }

    private static Refusal unknown(String id) {
        return new Refusal(StatusCodes.NOT_FOUND, "There is no transactional id '" + id + "'.");
    }

    private static Refusal silent(String id) {
        return new Refusal(
                StatusCodes.SERVICE_UNAVAILABLE, "The coordinator of '" + id + "' does not respond. Try again.");
    }

    /** The open transactions of a partition. Fails with a {@link Refusal} if its leader cannot be asked. */
    CompletionStage<Views.PartitionTransactions> of(String topic, int partition) {
        return open(topic, partition).thenCompose(first -> {
            if (first.transactions().isEmpty()) {
                return CompletableFuture.completedFuture(view(first, Map.of(), false));
            }
            return transactions(TransactionFilter.openIn(topic, partition), OPEN_MAX, "")
                    .thenCompose(page -> joined(topic, partition, first, page));
        });
    }

    /**
     * Adds what the coordinators know. If they do not know a transaction, it may have ended meanwhile, so the leader is
     * asked again.
     */
    private CompletionStage<Views.PartitionTransactions> joined(
            String topic, int partition, Open first, Views.Transactions page) {
        Map<Long, Views.TransactionSummary> known = new HashMap<>();
        page.transactions().forEach(transaction -> known.put(transaction.producerId(), transaction));
        boolean complete = !page.incomplete() && page.next() == null;
        return first.transactions().stream().allMatch(open -> known.containsKey(open.producerId()))
                ? CompletableFuture.completedFuture(view(first, known, complete))
                : open(topic, partition).thenApply(second -> view(second.within(first), known, complete));
    }

    private CompletionStage<Open> open(String name, int partition) {
        TopicImage topic = services.metadata().image().topic(name);
        if (topic == null || topic.partition(partition) == null) {
            throw new Refusal(StatusCodes.NOT_FOUND, "There is no partition '" + name + "-" + partition + "'.");
        }
        Leader leader = services.leaders().leader(topic, partition);
        CompletableFuture<Open> answer = leader == null
                ? CompletableFuture.failedFuture(new IllegalStateException("no leader"))
                : ask(
                        leader.broker(),
                        ANSWER_MAX,
                        (ActorRef<Open> replyTo) -> new TransactionsResponder.ListOpen(name, partition, replyTo));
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
    private static Views.PartitionTransactions view(
            Open open, Map<Long, Views.TransactionSummary> known, boolean complete) {
        return new Views.PartitionTransactions(
                open.lastStableOffset(),
                open.highWatermark(),
                open.transactions().stream()
                        .map(transaction -> view(transaction, known.get(transaction.producerId()), complete))
                        .toList());
    }

    private static Views.PartitionTransaction view(
            OpenTransaction open, Views.@Nullable TransactionSummary known, boolean complete) {
        return new Views.PartitionTransaction(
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
