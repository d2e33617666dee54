package barnabas.it.cluster;

import barnabas.it.Clients;
import barnabas.it.cluster.history.TransactionHistory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.TopicPartition;

/** Has default settings, writes to all its partitions, and commits each transaction. So only a fault delays it. */
final class SteadyWriter extends TransactionalClient {

    private final List<TopicPartition> partitions;
    private final Duration pause;

    SteadyWriter(Clients clients, TransactionHistory history, List<TopicPartition> partitions, Duration pause) {
        super("steady", clients, Map.of(), history);
        this.partitions = partitions;
        this.pause = pause;
    }

    @Override
    void next() {
        transact(End.COMMIT, (producer, transaction) -> partitions.forEach(each -> send(transaction, each, null, -1)));
        LockSupport.parkNanos(pause.toNanos());
    }

    @Override
    void ended() {}
}
