package barnabas.management.transactions;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.broker.BrokerService;
import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.coordinator.transaction.TransactionCoordinators;
import barnabas.model.BrokerId;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The actor on each broker that answers other brokers' questions about the transactions that its broker coordinates, and
 * about open transactions in partitions that its broker leads. It also aborts transactions when an operator requests it.
 * If a question fails, it sends no answer, and the other broker's timeout ends the wait.
 */
public final class TransactionsResponder {
    /**
     * The actor's name, directly under the guardian. Answers may be large, so it is among the
     * {@code large-message-destinations}.
     */
    public static final String NAME = "transactions";

    /** Brokers answer from this feature level on. */
    public static final int LEVEL = 2;

    public sealed interface Command extends BrokerService.Message {}

    /** A response, which may be large. */
    sealed interface Answer extends BrokerService.CompressedMessage {}

    /** Requests a page of transactional ids. The response is {@link Listed}. */
    record ListTransactions(TransactionFilter filter, int limit, String after, ActorRef<Listed> replyTo)
            implements Command {}

    record Listed(TransactionViews.Transactions transactions) implements Answer {}

    /** Requests the description of a transactional id. The response is {@link Described}. */
    record DescribeTransaction(String id, ActorRef<Described> replyTo) implements Command {}

    /** The transaction, or the error that prevented reading it. If there is neither, the id does not exist. */
    record Described(Errors error, TransactionViews.@Nullable Transaction transaction) implements Answer {}

    /** Aborts the open transaction of an id, and fences its producer. The response is {@link Outcome}. */
    record AbortTransaction(String id, ActorRef<Outcome> replyTo) implements Command {}

    record Outcome(Errors error) implements Answer {}

    /** Requests the open transactions of a partition that this broker leads. The response is {@link Open}. */
    record ListOpen(String topic, int partition, ActorRef<Open> replyTo) implements Command {}

    /** The open transactions, the oldest first. The offsets are those that clients see. */
    record Open(Errors error, long lastStableOffset, long highWatermark, List<OpenTransaction> transactions)
            implements Answer {
        /** Without the transactions that were not open in {@code earlier}. */
        Open intersect(Open earlier) {
            return new Open(
                    error,
                    lastStableOffset,
                    highWatermark,
                    transactions.stream()
                            .filter(now -> earlier.transactions().stream()
                                    .anyMatch(before -> before.producerId() == now.producerId()
                                            && before.firstOffset() == now.firstOffset()))
                            .toList());
        }
    }

    /** An open transaction, as the partition's leader knows it. */
    record OpenTransaction(long producerId, int producerEpoch, long firstOffset, long lastWriteMs) {}

    private TransactionsResponder() {}

    /** Answers from the coordinators and replicas of this broker. */
    public static Behavior<Command> create(
            BrokerId self, TransactionCoordinators coordinators, MetadataCache metadata, ReplicaDirectory replicas) {
        TransactionsReader reader = new TransactionsReader(self, coordinators, metadata, replicas);
        Behavior<Command> responder = Behaviors.receive(Command.class)
                .onMessage(ListTransactions.class, list -> {
                    reader.transactions(list.filter(), list.limit(), list.after())
                            .thenAccept(page -> list.replyTo().tell(new Listed(page)));
                    return Behaviors.same();
                })
                .onMessage(DescribeTransaction.class, describe -> {
                    reader.transaction(describe.id()).thenAccept(describe.replyTo()::tell);
                    return Behaviors.same();
                })
                .onMessage(AbortTransaction.class, abort -> {
                    reader.abort(abort.id()).thenAccept(error -> abort.replyTo().tell(new Outcome(error)));
                    return Behaviors.same();
                })
                .onMessage(ListOpen.class, list -> {
                    reader.open(list.topic(), list.partition()).thenAccept(list.replyTo()::tell);
                    return Behaviors.same();
                })
                .build();
        return Behaviors.supervise(responder).onFailure(SupervisorStrategy.restart());
    }
}
