package barnabas.balance;

import barnabas.config.BalanceSettings;
import barnabas.metadata.BalancePolicy;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.Map;

/**
 * Everything from which a plan is made.
 *
 * @param internalFactors the configured replication factors of internal topics, by name
 */
record Facts(
        Observation seen,
        BalancePolicy policy,
        BalanceSettings settings,
        Map<String, Integer> internalFactors,
        Usage usage,
        BrokerWatch brokers,
        History history,
        MoveWatch underWay) {
    double diskLimit() {
        return BalancePolicy.diskLimit(seen.image(), settings.diskLimit());
    }

    /** Whether a replica that is in sync has been so for {@code balance.settle} (rule W12). */
    boolean isSteady(PartitionId partition, BrokerId broker) {
        return brokers.upMs(broker) >= settings.settle().toMillis() && !history.wasOutOfSyncLately(partition, broker);
    }
}
