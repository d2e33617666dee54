package barnabas.it.cluster;

import barnabas.it.Clients;
import barnabas.it.cluster.history.Transaction;
import barnabas.it.cluster.history.TransactionHistory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;

/** Writes to random partitions, reads within some of its transactions, and aborts or abandons some. */
final class TransactionalWriter extends TransactionalClient {
    /**
     * An abandoned transaction holds up all readers for this time. If another broker takes over the coordinator
     * meanwhile, it grants another 1.5 s.
     */
    private static final int TRANSACTION_TIMEOUT_MS = 2000;

    private static final Map<String, Object> PATIENT = Map.of("transaction.timeout.ms", TRANSACTION_TIMEOUT_MS);

    /** Short timeouts, so that the outcome of requests is often unknown. */
    private static final Map<String, Object> IMPATIENT = Map.of(
            "transaction.timeout.ms", TRANSACTION_TIMEOUT_MS,
            "request.timeout.ms", 1000,
            "delivery.timeout.ms", 3000,
            "max.block.ms", 3000,
            "linger.ms", 0);

    private static final double ABORTS = 0.1;
    private static final double ABANDONS = 0.01;
    private static final double READS = 0.3;

    private final List<TopicPartition> partitions;
    private final long pauseNanos;
    private final int writesMax;
    private final Random random;
    private final Consumer<byte[], byte[]> consumer;

    TransactionalWriter(
            String name,
            Clients clients,
            boolean patient,
            TransactionHistory history,
            List<TopicPartition> partitions,
            TransactionWorkload.Load load,
            long seed) {
        super(name, clients, patient ? PATIENT : IMPATIENT, history);
        this.partitions = partitions;
        this.pauseNanos = load.randomPause.toNanos();
        this.writesMax = load.randomWritesMax;
        this.random = new Random(seed);
        this.consumer = clients.consumer(Map.of("isolation.level", "read_committed", "client.id", name));
        consumer.assign(partitions);
        consumer.seekToEnd(partitions);
    }

    @Override
    void next() {
        double end = random.nextDouble();
        transact(
                end < ABANDONS / 2
                        ? End.ABANDON_WITH_ID
                        : end < ABANDONS ? End.ABANDON : end < ABANDONS + ABORTS ? End.ABORT : End.COMMIT,
                (producer, transaction) -> {
                    for (int i = random.nextInt(writesMax); i >= 0; i--) {
                        send(transaction, partitions.get(random.nextInt(partitions.size())), null, -1);
                    }
                    if (random.nextDouble() < READS) {
                        producer.flush();
                        read(transaction);
                    }
                });
        LockSupport.parkNanos((long) (2 * pauseNanos * random.nextDouble()));
    }

    private void read(Transaction transaction) {
        try {
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(20))) {
                history()
                        .readIn(
                                transaction,
                                new TopicPartition(record.topic(), record.partition()),
                                record.offset(),
                                record.value());
            }
        } catch (InterruptException hurried) {
            throw hurried;
        } catch (KafkaException failed) {
            say("continues after a poll failed: " + failed);
        }
    }

    @Override
    void ended() {
        consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
}
