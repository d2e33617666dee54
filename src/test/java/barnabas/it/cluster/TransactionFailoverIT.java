package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.Clients;
import barnabas.it.cluster.history.ReadHistory;
import barnabas.it.cluster.history.TransactionHistory;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The broker with the transaction coordinator is killed while a producer commits and a reader reads. */
@Tag("cluster")
class TransactionFailoverIT {
    private static final int TRIALS = Integer.getInteger("trials", 7);
    private static final int PARTITIONS = 3;
    private static final String TOPIC = "trials";
    private static final String COORDINATORS = "__transaction_state";
    private static final Map<String, Object> COMMITTED = Map.of("isolation.level", "read_committed");
    private static final Duration BACK_MAX = Duration.ofSeconds(60);
    private static final Duration CALM_MAX = Duration.ofSeconds(90);
    /** The longest wait for a commit in a second without a fault. */
    private static final int CALM_MS = 100;

    /** Commits one transaction after the other, with a record for each partition. */
    private static final class Committer extends TransactionalClient {
        Committer(Clients clients, TransactionHistory history) {
            super("committer", clients, Map.of(), history);
        }

        @Override
        void next() {
            transact(End.COMMIT, (producer, transaction) -> {
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    send(transaction, new TopicPartition(TOPIC, partition), null, -1);
                }
            });
        }

        @Override
        void ended() {}
    }

    private static void awaitNext(AckGaps gaps) {
        long now = System.nanoTime();
        await("transactions continue")
                .atMost(BACK_MAX)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> gaps.allAckedSince(now));
    }

    /** Brokers that have just started delay transactions, too. Only the effect of the kill is to be measured. */
    private static void awaitCalm(AckGaps gaps) {
        await("transactions are committed without delay")
                .atMost(CALM_MAX)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> {
                    boolean calm = gaps.longest().millis() <= CALM_MS;
                    gaps.forget();
                    awaitNext(gaps);
                    return calm;
                });
    }

    private static void awaitCommitSince(Committer committer, long nanos) {
        await("a transaction that began after the kill is committed")
                .atMost(BACK_MAX)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> committer.hasCommittedSince(nanos));
    }

    @Test
    @Tag("quick")
    void transactionsStayWholeWhenTheirCoordinatorDies() throws Exception {
        TransactionHistory history = new TransactionHistory(Set.of(TOPIC), PARTITIONS);
        try (Cluster cluster = Cluster.barnabas("transactions.partitions = 1").start()) {
            cluster.createTopic(TOPIC, PARTITIONS, Map.of());
            try (Committer committer = new Committer(cluster.clients(), history)) {
                committer.start();
                awaitNext(committer.gaps());
                cluster.awaitInSync(COORDINATORS, BACK_MAX);
                cluster.leader(COORDINATORS, 0).kill();
                awaitCommitSince(committer, System.nanoTime());
                committer.stop();
                assertThat(committer.join(BACK_MAX)).as(committer.toString()).isTrue();
            }
            Map<TopicPartition, Long> committed = history.known();
            history.end();
            try (Reader ignored = new Reader(
                    "end", cluster.clients(), COMMITTED, history.readsOf(TOPIC), TOPIC, PARTITIONS, none -> false)) {
                await("all committed records are read")
                        .until(() -> committed.keySet().stream()
                                .allMatch(partition -> history.hasRead("end", partition, committed.get(partition))));
            }
        }
        assertThat(history.verdict().clean()).as(history.verdict().toString()).isTrue();
    }

    /** The machine should be idle. {@code -Dtrials=N} sets the number of trials. */
    @Test
    @Tag("bench")
    @Timeout(1800)
    void aProducerContinuesWithinASecondAndAReaderWithinTwo() throws Exception {
        TransactionHistory history = new TransactionHistory(Set.of(TOPIC), PARTITIONS);
        AckGaps read = new AckGaps(PARTITIONS);
        Samples producer = new Samples("producer waits");
        Samples reader = new Samples("reader waits");
        try (Cluster cluster = Cluster.barnabas("transactions.partitions = 1").start()) {
            cluster.createTopic(TOPIC, PARTITIONS, Map.of());
            ReadHistory measured = new ReadGaps(history.readsOf(TOPIC), read);
            try (Committer committer = new Committer(cluster.clients(), history);
                    Reader ignored = new Reader(
                            "live", cluster.clients(), COMMITTED, measured, TOPIC, PARTITIONS, none -> false)) {
                committer.start();
                for (int trial = 0; trial < TRIALS; trial++) {
                    awaitNext(committer.gaps());
                    cluster.awaitInSync(TOPIC, BACK_MAX);
                    cluster.awaitInSync(COORDINATORS, BACK_MAX);
                    awaitCalm(committer.gaps());
                    awaitNext(read);
                    read.forget();
                    awaitNext(read);
                    Node victim = cluster.leader(COORDINATORS, 0);
                    victim.kill();
                    awaitCommitSince(committer, System.nanoTime());
                    awaitNext(read);
                    producer.add(committer.gaps().longest().millis());
                    reader.add(read.longest().millis());
                    victim.start();
                }
                System.out.println(
                        producer + System.lineSeparator() + reader + System.lineSeparator() + history.outcomes());
            }
        }
        assertThat(history.verdict().clean()).as(history.verdict().toString()).isTrue();
        assertThat(producer.percentile(50)).as(producer.toString()).isLessThanOrEqualTo(1000);
        assertThat(reader.percentile(100)).as(reader.toString()).isLessThanOrEqualTo(2000);
    }
}
