package barnabas.management.metrics;

import barnabas.broker.ReplicaDirectory;
import barnabas.metrics.TransactionMeter;
import barnabas.model.TopicPartition;
import barnabas.partition.Replica;
import barnabas.transaction.TransactionView;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Metrics on transactions: those that this broker coordinates, and those that hold up the readers of partitions that it
 * leads. Thread-safe.
 */
final class TransactionMetrics {
    /** As in Kafka: so long after the largest transaction timeout, nobody will end the transaction any more. */
    private static final Duration LATE = Duration.ofMinutes(5);

    private static final String MANAGER = "kafka_server_addpartitionstotxnmanager_";

    /** The last stable offset of a partition, and when it was there first. */
    private record Standstill(long offset, long sinceNanos) {}

    private final ReplicaDirectory replicas;
    private final TransactionMeter meter;
    private final Duration timeoutMax;
    private final LongSupplier nanos;
    private Map<TopicPartition, Standstill> standstills = Map.of();

    /** @param nanos a monotonic clock */
    TransactionMetrics(ReplicaDirectory replicas, TransactionMeter meter, Duration timeoutMax, LongSupplier nanos) {
        this.replicas = replicas;
        this.meter = meter;
        this.timeoutMax = timeoutMax;
        this.nanos = nanos;
    }

    /** @param open the open transactions that this broker coordinates */
    void add(Families families, List<TransactionView> open) {
        addCoordinatorMetrics(families);
        families.gauge("barnabas_transactions_open", "Open transactions that this broker coordinates.", open.size());
        oldest(open, System.currentTimeMillis())
                .forEach((topic, ageMs) -> families.gauge(
                        "barnabas_transaction_oldest_seconds",
                        "Age of the oldest open transaction that this broker coordinates, by topic.",
                        ageMs / 1000.0,
                        "topic",
                        topic));
        addLsoMetrics(families);
    }

    private static Map<String, Long> oldest(List<TransactionView> open, long nowMs) {
        Map<String, Long> ages = new TreeMap<>();
        for (TransactionView transaction : open) {
            long ageMs = Math.max(0, nowMs - transaction.state().startMs());
            transaction.partitions().forEach(partition -> ages.merge(partition.topic(), ageMs, Math::max));
        }
        return ages;
    }

    private void addLsoMetrics(Families families) {
        Map<TopicPartition, Standstill> behind = new HashMap<>();
        Map<String, Long> undecided = new TreeMap<>();
        for (Replica replica : replicas.all()) {
            Replica.Snapshot snapshot = replica.snapshot();
            long records = snapshot.latestOffset() - snapshot.lastStableOffset();
            if (snapshot.leading() && records > 0) {
                behind.put(replica.topicPartition(), new Standstill(snapshot.lastStableOffset(), nanos.getAsLong()));
                undecided.merge(replica.topicPartition().topic(), records, Long::sum);
            }
        }
        families.gauge(
                "kafka_server_replicamanager_partitionswithlatetransactionscount",
                "Partitions that this broker leads with a transaction that is open for longer than any timeout allows.",
                updateAndCountLate(behind));
        undecided.forEach((topic, records) -> families.gauge(
                "barnabas_transaction_undecided_records",
                "Records between the last stable offsets and the high watermarks, by topic.",
                records,
                "topic",
                topic));
    }

    /**
     * The number of partitions whose last stable offset stands still for too long. Timestamps of records would not show
     * that, because clients choose them.
     */
    private synchronized long updateAndCountLate(Map<TopicPartition, Standstill> behind) {
        behind.replaceAll((partition, now) -> {
            Standstill before = standstills.get(partition);
            return before != null && before.offset() == now.offset() ? before : now;
        });
        standstills = behind;
        long limitNanos = timeoutMax.plus(LATE).toNanos();
        return behind.values().stream()
                .filter(standstill -> nanos.getAsLong() - standstill.sinceNanos() > limitNanos)
                .count();
    }

    private void addCoordinatorMetrics(Families families) {
        families.counter("barnabas_transactions_begun", "Transactions begun.", meter.begunCount());
        families.counter("barnabas_transactions_committed", "Transactions committed.", meter.committedCount());
        addAbortCounter(families, "producer", meter.abortedCount());
        addAbortCounter(families, "timeout", meter.timedOutCount());
        addAbortCounter(families, "fenced", meter.fencedCount());
        families.histogram(
                "barnabas_transaction_end_seconds",
                "Time from the decision on a transaction until all of its partitions have recorded it.",
                meter.ends());
        families.histogram(
                "barnabas_transaction_wait_seconds",
                "Time for which requests waited for the end of the previous transaction.",
                meter.waits());
        families.histogramMs(
                MANAGER + "verificationtimems",
                "Time in which coordinators have permitted or refused writes to a transaction.",
                meter.verifications());
        families.counter(
                MANAGER + "verificationfailurerate",
                "Writes to a transaction that its coordinator did not permit.",
                meter.verificationsFailed());
        families.gauge(
                "kafka_server_transaction_coordinator_metrics_partition_load_time_max",
                "Longest time in milliseconds to load a partition of __transaction_state within the last minute.",
                meter.loadMaxMs());
    }

    private static void addAbortCounter(Families families, String cause, long count) {
        families.counter("barnabas_transactions_aborted", "Transactions aborted, by cause.", count, "cause", cause);
    }
}
