package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.cluster.history.QueueHistory.Rules;
import barnabas.model.InternalTopicNames;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;

/**
 * Plain records, transactions and queues at once, each in a tiered topic, beside schemas and a mirror. They are slow
 * enough for two processors.
 */
final class MixedWorkload implements AutoCloseable {
    static final int PARTITIONS = 3;
    static final String RECORDS = "records";

    /** The leaders of each tiered topic get pinned to one broker, and those of this topic do not. */
    private static final String SPREAD = "spread";

    /** More than the balancer lets one broker lead. */
    private static final int SPREAD_PARTITIONS = 8;

    static final List<String> TIERED = List.of(RECORDS, TransactionWorkload.IN, QueueWorkload.TOPIC);

    /** Faults affect the leaders of these topics. */
    static final List<String> TARGETS = Stream.concat(
                    TIERED.stream(),
                    Stream.of(
                            Topic.TRANSACTION_STATE_TOPIC_NAME,
                            Topic.GROUP_METADATA_TOPIC_NAME,
                            InternalTopicNames.SCHEMAS,
                            StandbyWorkload.BUSY))
            .toList();

    static final List<String> TOPICS = Stream.concat(
                    TARGETS.stream(),
                    Stream.of(TransactionWorkload.OUT, QueueWorkload.DEAD_LETTERS, SPREAD, StandbyWorkload.QUIET))
            .toList();

    private final Cluster cluster;
    private final Workload records;
    private final Workload spread;
    private final QueueWorkload queues;
    private final TransactionWorkload transactions;
    private final SchemaWorkload schemas;
    private final StandbyWorkload mirrored;

    /** @param source the cluster that is mirrored */
    MixedWorkload(Cluster cluster, Cluster source, long seed) throws Exception {
        this.cluster = cluster;
        cluster.createTopic(RECORDS, PARTITIONS, Map.of());
        cluster.createTopic(SPREAD, SPREAD_PARTITIONS, Map.of());
        queues = new QueueWorkload(cluster, seed);
        transactions = new TransactionWorkload(cluster, "consumer", TransactionWorkload.Load.LIGHT, seed);
        records = new Workload(cluster, RECORDS, PARTITIONS);
        spread = new Workload(cluster, SPREAD, SPREAD_PARTITIONS);
        schemas = new SchemaWorkload(cluster, seed);
        mirrored = new StandbyWorkload(source, cluster, Duration.ofMillis(100));
    }

    /** Returns when all clients work. */
    void start() throws Exception {
        for (String topic : TIERED) {
            cluster.tier(topic, Duration.ofSeconds(10));
        }
        // Both have dead letters, because a wiped broker loses its events about dropped records.
        queues.addGroup("ordered queue", new Rules(4, true, true, true), 2);
        queues.addSteadyGroup("steady queue", new Rules(10, false, false, true));
        queues.startWriting(Duration.ofMillis(400));
        records.write("records", Workload.DEFAULTS, 24).read("live");
        // With the default timeouts, the writer would leave the reader nothing to read while a machine is gone.
        spread.write(SPREAD, Workload.IMPATIENT, 64).read(SPREAD);

        awaitContinues("the start");
    }

    Availability availability() {
        // No signal reaches a consumer whose partitions are all on the lost broker.
        return records.availability()
                .withoutSignals()
                .and(spread.availability())
                .and(transactions.availability())
                .and(queues.availability());
    }

    void awaitContinues(String after) throws Exception {
        System.out.println("transactions continue after ms=" + transactions.awaitContinues(after, Run.SERVES_MAX));
        queues.awaitConfirmations(after);
        records.awaitAcks();
        records.awaitReads();
        spread.awaitAcks();
        spread.awaitReads();
        schemas.awaitContinues(after);
        mirrored.awaitCopied();
    }

    /** Call this BEFORE replicas move or are wiped. Adding a replica and removing one take one offset each. */
    void expectNewReplicas(int perPartition) {
        IntStream.range(0, PARTITIONS)
                .forEach(partition -> records.history().controlsBesides(partition, 2 * perPartition));
        IntStream.range(0, SPREAD_PARTITIONS)
                .forEach(partition -> spread.history().controlsBesides(partition, 2 * perPartition));
    }

    /** Reads the plain records from their beginning, and so from the store. The caller closes the reader. */
    Reader readOnce(String name) {
        return records.readOnce(name);
    }

    /** Call this after the last fault. */
    void finishAndCheck() throws Exception {
        cluster.awaitOnlyInStore(TIERED.toArray(String[]::new));
        for (String topic : TIERED) {
            // The checks compare the replicas' files, so these must keep some records.
            cluster.configureTopic(topic, Map.of("local.retention.ms", "-2"));
        }
        awaitContinues("the last fault");
        transactions.finishAndCheck();
        queues.finishAndCheck();
        schemas.finishAndCheck();
        mirrored.loseSourceAndCheck();
        for (Workload plain : List.of(records, spread)) {
            Run.Report report = new Run(cluster, plain).report();
            System.out.println(report.verdict());
            assertThat(report.clean()).as(report.toString()).isTrue();
        }
    }

    @Override
    public void close() throws ExecutionException, InterruptedException {
        records.close();
        spread.close();
        transactions.close();
        queues.close();
        schemas.close();
        mirrored.close();
    }
}
