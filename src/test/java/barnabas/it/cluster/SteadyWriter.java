package barnabas.it.cluster;

import barnabas.it.Clients;
import barnabas.it.cluster.history.TransactionHistory;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.TopicPartition;

/** Has default settings, writes to its partitions in turn, and commits each transaction. So only a fault delays it. */
final class SteadyWriter extends TransactionalClient {

    private final List<TopicPartition> partitions;
    private final TransactionWorkload.Load load;
    private int sent;

    SteadyWriter(
            Clients clients,
            TransactionHistory history,
            List<TopicPartition> partitions,
            TransactionWorkload.Load load) {
        super("steady", clients, Map.of(), history);
        this.partitions = partitions;
        this.load = load;
    }

    @Override
    void next() {
        transact(End.COMMIT, (producer, transaction) -> {
            for (int i = 0; i < load.steadyWrites; i++) {
                send(transaction, partitions.get(sent++ % partitions.size()), null, -1);
            }
        });
        LockSupport.parkNanos(load.steadyPause.toNanos());
    }

    @Override
    void ended() {}
}
