package barnabas.management.transactions;

import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.coordinator.Origin;
import barnabas.coordinator.transaction.TransactionCoordinators;
import barnabas.management.http.NamedPage;
import barnabas.management.transactions.TransactionsResponder.Described;
import barnabas.management.transactions.TransactionsResponder.Open;
import barnabas.management.transactions.TransactionsResponder.OpenTransaction;
import barnabas.model.BrokerId;
import barnabas.model.TopicPartition;
import barnabas.partition.Replica;
import barnabas.transaction.Caller;
import barnabas.transaction.TransactionRequest;
import barnabas.transaction.TransactionState;
import barnabas.transaction.TransactionView;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Reads transactions from this broker's coordinators and from the partitions that it leads, and aborts them.
 * Thread-safe.
 */
record TransactionsReader(
        BrokerId self, TransactionCoordinators coordinators, MetadataCache metadata, ReplicaDirectory replicas) {
    private static final Origin OPERATOR = new Origin((short) 0, "management", "", Caller.NO_CONNECTION);

    /** The first {@code limit} matching ids after {@code after} that this broker coordinates, in their order. */
    CompletionStage<TransactionViews.Transactions> transactions(TransactionFilter filter, int limit, String after) {
        return coordinators.views().thenApply(views -> {
            long now = System.currentTimeMillis();
            List<TransactionView> admitted = views.transactions().stream()
                    .filter(transaction -> filter.admits(transaction, now))
                    .toList();
            NamedPage<TransactionView> page = NamedPage.of(admitted, TransactionView::transactionalId, limit, after);
            return new TransactionViews.Transactions(
                    page.items().stream().map(TransactionsReader::summary).toList(),
                    views.error() != Errors.NONE,
                    page.next());
        });
    }

    private static TransactionViews.TransactionSummary summary(TransactionView transaction) {
        return new TransactionViews.TransactionSummary(
                transaction.transactionalId(),
                transaction.state().status().toString(),
                transaction.state().producerId(),
                transaction.client(),
                startedMs(transaction),
                transaction.partitions().size(),
                transaction.state().isTwoPhaseCommit());
    }

    private static @Nullable Long startedMs(TransactionView transaction) {
        return transaction.state().isOpen() ? transaction.state().startMs() : null;
    }

    /** A transactional id that this broker coordinates. */
    CompletionStage<Described> transaction(String id) {
        return coordinators.view(id).thenApply(found -> {
            TransactionView transaction = found.transaction();
            return new Described(found.error(), transaction == null ? null : described(transaction));
        });
    }

    private TransactionViews.Transaction described(TransactionView transaction) {
        return new TransactionViews.Transaction(
                transaction.transactionalId(),
                transaction.state().status().toString(),
                transaction.state().producerId(),
                transaction.state().producerEpoch(),
                transaction.client(),
                transaction.state().timeoutMs(),
                startedMs(transaction),
                transaction.partitions().stream()
                        .sorted()
                        .map(TopicPartition::toString)
                        .toList(),
                self.value());
    }

    /**
     * Aborts the open transaction of an id that this broker coordinates, and fences its producer. INVALID_TXN_STATE means
     * that there is nothing to abort. Then the producer goes on.
     */
    CompletionStage<Errors> abort(String id) {
        return coordinators.view(id).thenCompose(found -> {
            TransactionView transaction = found.transaction();
            return transaction == null || transaction.state().status() == TransactionState.Status.ONGOING
                    ? fence(id)
                    : CompletableFuture.completedFuture(Errors.INVALID_TXN_STATE);
        });
    }

    private CompletionStage<Errors> fence(String id) {
        return coordinators
                .ask(new TransactionRequest.Abort(id), OPERATOR)
                .thenApply(answer -> answer instanceof Errors error ? error : Errors.UNKNOWN_SERVER_ERROR);
    }

    /** The open transactions of a partition that this broker leads. */
    CompletionStage<Open> open(String name, int partition) {
        Replica replica = replicas.find(metadata.image(), name, partition);
        if (replica == null || !replica.snapshot().leading()) {
            return CompletableFuture.completedFuture(new Open(Errors.NOT_LEADER_OR_FOLLOWER, 0, 0, List.of()));
        }
        return replica.producers().thenApply(producers -> {
            Replica.Snapshot snapshot = replica.snapshot();
            return new Open(
                    producers.error(),
                    snapshot.lastStableOffset(),
                    snapshot.latestOffset(),
                    producers.active().stream()
                            .filter(producer -> producer.transactionStart() >= 0)
                            .map(producer -> new OpenTransaction(
                                    producer.producerId(),
                                    producer.epoch(),
                                    producer.transactionStart(),
                                    producer.lastTimestampMs()))
                            .sorted(Comparator.comparingLong(OpenTransaction::firstOffset))
                            .toList());
        });
    }
}
