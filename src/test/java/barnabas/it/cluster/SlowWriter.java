package barnabas.it.cluster;

import static org.awaitility.Awaitility.await;

import barnabas.it.Clients;
import barnabas.it.cluster.history.TransactionHistory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.TopicPartition;

/** Writes to all its partitions in each transaction, and can keep one open during a whole fault. */
final class SlowWriter extends TransactionalClient {
    private static final Map<String, Object> SETTINGS = Map.of("transaction.timeout.ms", 600_000);
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final List<TopicPartition> partitions;
    private volatile boolean toHold;
    private volatile boolean holds;

    SlowWriter(Clients clients, TransactionHistory history, List<TopicPartition> partitions) {
        super("slow", clients, SETTINGS, history);
        this.partitions = partitions;
    }

    /** When this returns, a transaction is open in all partitions. It stays open until {@link #release}. */
    void hold() {
        toHold = true;
        await("a transaction is open").until(() -> holds);
    }

    void release() {
        toHold = false;
    }

    @Override
    void next() {
        transact(End.COMMIT, (producer, transaction) -> {
            partitions.forEach(partition -> send(transaction, partition, null, -1));
            producer.flush();
            while (toHold && !Thread.currentThread().isInterrupted()) {
                holds = true;
                LockSupport.parkNanos(PAUSE.toNanos());
            }
            holds = false;
        });
        LockSupport.parkNanos(PAUSE.toNanos());
    }

    @Override
    void ended() {}
}
