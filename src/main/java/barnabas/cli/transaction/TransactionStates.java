package barnabas.cli.transaction;

import barnabas.events.Durations;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTransactionsResult;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.jspecify.annotations.Nullable;

/** Reads transactions with a Kafka client. */
final class TransactionStates {
    /** The states of a transaction that has not ended in all of its partitions. */
    static final Set<TransactionState> OPEN =
            Set.of(TransactionState.ONGOING, TransactionState.PREPARE_COMMIT, TransactionState.PREPARE_ABORT);

    /** The timeout of producers that take part in two-phase commits. Their transactions never time out. */
    private static final long NO_TIMEOUT = Integer.MAX_VALUE;

    /** A transactional id in JSON. {@code startedMs} is null if no transaction is open. */
    record Transaction(
            String id,
            String state,
            int coordinator,
            long producerId,
            int producerEpoch,
            long timeoutMs,
            @Nullable Long startedMs,
            List<String> partitions) {
        static Transaction of(String id, TransactionDescription found) {
            boolean isOpen = OPEN.contains(found.state());
            return new Transaction(
                    id,
                    found.state().toString(),
                    found.coordinatorId(),
                    found.producerId(),
                    found.producerEpoch(),
                    found.transactionTimeoutMs(),
                    isOpen && found.transactionStartTimeMs().isPresent()
                            ? found.transactionStartTimeMs().getAsLong()
                            : null,
                    found.topicPartitions().stream()
                            .sorted(Comparator.comparing(TopicPartition::topic)
                                    .thenComparingInt(TopicPartition::partition))
                            .map(TopicPartition::toString)
                            .toList());
        }

        boolean isOpen() {
            return startedMs != null;
        }

        /** Whether the producer takes part in two-phase commits (KIP-939). */
        boolean awaitsCoordinator() {
            return timeoutMs == NO_TIMEOUT;
        }
    }

    private TransactionStates() {}

    /** The timeout as tables show it. */
    static String timeout(long timeoutMs) {
        return timeoutMs == NO_TIMEOUT ? "none" : Durations.rounded(timeoutMs);
    }

    static Transaction read(Admin admin, String id) throws ExecutionException, InterruptedException {
        return Transaction.of(
                id, admin.describeTransactions(List.of(id)).description(id).get());
    }

    /** Those of the transactional ids that still exist. */
    static Map<String, Transaction> read(Admin admin, Collection<String> ids)
            throws ExecutionException, InterruptedException {
        Map<String, Transaction> transactions = new HashMap<>();
        if (ids.isEmpty()) {
            return transactions;
        }
        DescribeTransactionsResult described = admin.describeTransactions(ids);
        for (String id : ids) {
            try {
                transactions.put(
                        id, Transaction.of(id, described.description(id).get()));
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof TransactionalIdNotFoundException)) {
                    throw e;
                }
            }
        }
        return transactions;
    }
}
