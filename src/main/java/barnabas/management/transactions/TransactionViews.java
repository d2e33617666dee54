package barnabas.management.transactions;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The responses on transactions. Renaming a component renames a JSON field, and breaks clients. */
final class TransactionViews {

    private TransactionViews() {}

    /**
     * The transactional ids of all brokers, in their order. {@code incomplete} is true while a broker does not answer,
     * or is still loading them. The next page begins after {@code next}.
     */
    record Transactions(
            List<TransactionSummary> transactions,
            boolean incomplete,
            @Nullable String next) {}

    /**
     * {@code startedMs} is null if no transaction is open. {@code partitions} is the number of partitions in which the
     * transaction has not ended. {@code client} is empty if the producer was initialized at a former coordinator.
     * {@code twoPhaseCommit} says whether an external coordinator decides, so that there is no timeout (rule X46).
     */
    record TransactionSummary(
            String id,
            String state,
            long producerId,
            String client,
            @Nullable Long startedMs,
            int partitions,
            boolean twoPhaseCommit) {}

    /** {@code coordinator} is the id of a broker. The other components are as in {@link TransactionSummary}. */
    record Transaction(
            String id,
            String state,
            long producerId,
            int producerEpoch,
            String client,
            int timeoutMs,
            @Nullable Long startedMs,
            List<String> partitions,
            int coordinator) {
        Transaction with(List<String> other) {
            return new Transaction(
                    id, state, producerId, producerEpoch, client, timeoutMs, startedMs, other, coordinator);
        }
    }

    record AbortedTransaction(String id) {}

    /**
     * The open transactions of a partition, the oldest first, according to its leader. Consumers with
     * {@code read_committed} read up to {@code lastStableOffset}.
     */
    record PartitionTransactions(long lastStableOffset, long highWatermark, List<PartitionTransaction> transactions) {}

    /**
     * {@code id}, {@code client}, {@code startedMs} and {@code twoPhaseCommit} are from the coordinator. The first three
     * are null if no coordinator that has answered knows the transaction. {@code hanging} is true if all have answered
     * (rule X43).
     * {@code lastWriteMs} is the time of the producer's last record in the partition.
     */
    record PartitionTransaction(
            long producerId,
            int producerEpoch,
            long firstOffset,
            long lastWriteMs,
            @Nullable String id,
            @Nullable String client,
            @Nullable Long startedMs,
            boolean hanging,
            boolean twoPhaseCommit) {
        /** For visitors who may not know of the transactional id. */
        PartitionTransaction anonymous() {
            return new PartitionTransaction(
                    producerId,
                    producerEpoch,
                    firstOffset,
                    lastWriteMs,
                    null,
                    null,
                    startedMs,
                    hanging,
                    twoPhaseCommit);
        }
    }
}
