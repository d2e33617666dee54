package barnabas.it.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** A tiered topic that is also a queue and has an open transaction, and what its clients have to get. */
final class MixedUse implements AutoCloseable {
    static final String TOPIC = "jobs";

    private static final String GROUP = "workers";
    private static final int RECORDS = 20;

    /** What a copy of the brokers has. */
    record Snapshot(List<String> committed, Set<String> done) {}

    private final Cluster cluster;
    private List<String> committed = new ArrayList<>();
    private Set<String> done = new TreeSet<>();
    private final List<String> open = new ArrayList<>();
    private int written;
    private Producer<byte[], byte[]> transactions;

    MixedUse(Cluster cluster) throws Exception {
        this.cluster = cluster;
        cluster.createTopic(TOPIC, 1, Map.of());
        cluster.tier(TOPIC, Duration.ofMillis(200));
        cluster.configureGroup(
                GROUP, Map.of("share.auto.offset.reset", "earliest", "share.isolation.level", "read_committed"));
    }

    /** Afterwards, some jobs are done, others wait in the store, and the last ones are in an open transaction. */
    void begin() throws Exception {
        write();
        work();
        write();
        cluster.awaitOnlyInStore(TOPIC);
        restartProducer();
        transactions.beginTransaction();
        open.clear();
        writeInTransaction();
    }

    void writeInTransaction() throws Exception {
        open.addAll(send(transactions));
    }

    /** Returns when all these replicas are in sync, and the first one leads. */
    void moveTo(List<Integer> replicas) throws Exception {
        cluster.admin()
                .alterPartitionReassignments(
                        Map.of(new TopicPartition(TOPIC, 0), Optional.of(new NewPartitionReassignment(replicas))))
                .all()
                .get();
        await("the move has ended")
                .until(() -> cluster.admin()
                        .listPartitionReassignments()
                        .reassignments()
                        .get()
                        .isEmpty());
        cluster.awaitInSync(TOPIC, Duration.ofMinutes(1));
        cluster.electPreferredLeaders();
    }

    /** Aborts the transaction that the coordinator knows. */
    void restartProducer() {
        close();
        transactions =
                cluster.clients().producer(Map.of("transactional.id", "shop", "transaction.timeout.ms", 600_000));
        transactions.initTransactions();
    }

    void commit() {
        transactions.commitTransaction();
        committed.addAll(open);
        cluster.clients().awaitMarkers(TOPIC);
    }

    void write() throws Exception {
        try (Producer<byte[], byte[]> producer = cluster.clients().producer(Map.of())) {
            committed.addAll(send(producer));
        }
    }

    private List<String> send(Producer<byte[], byte[]> producer) throws Exception {
        List<String> values =
                IntStream.range(0, RECORDS).mapToObj(any -> "job " + written++).toList();
        for (String value : values) {
            producer.send(new ProducerRecord<>(TOPIC, value.getBytes(UTF_8))).get();
        }
        return values;
    }

    /** The queue delivers each job that is not done, once, and no other. */
    void work() {
        try (var worker = cluster.clients().shareConsumer(Map.of("group.id", GROUP))) {
            worker.subscribe(List.of(TOPIC));
            await("all jobs are done").pollInSameThread().until(() -> {
                worker.poll(Duration.ofMillis(200)).forEach(job -> {
                    String value = new String(job.value(), UTF_8);
                    assertThat(committed).contains(value);
                    assertThat(done.add(value)).as("%s is new", value).isTrue();
                });
                assertThat(worker.commitSync().values()).allMatch(Optional::isEmpty);
                return done.size() == committed.size();
            });
        }
    }

    /** Consumers and workers get everything, also when it is only in the store, and the doctor finds nothing. */
    void check() throws Exception {
        cluster.awaitInSync(TOPIC, Duration.ofMinutes(1));
        write();
        cluster.awaitOnlyInStore(TOPIC);
        assertThat(cluster.clients().readValues(TOPIC, "read_committed")).isEqualTo(committed);
        work();
        await().untilAsserted(() -> assertThat(RecoverCommand.doctor(cluster))
                .contains("tiered partitions: 1")
                .doesNotContain("BAD"));
    }

    Snapshot snapshot() {
        return new Snapshot(List.copyOf(committed), Set.copyOf(done));
    }

    void goBackTo(Snapshot copy) {
        committed = new ArrayList<>(copy.committed());
        done = new TreeSet<>(copy.done());
    }

    @Override
    public void close() {
        if (transactions != null) {
            transactions.close(Duration.ZERO);
        }
    }
}
