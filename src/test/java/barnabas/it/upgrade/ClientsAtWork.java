package barnabas.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.cluster.Cluster;
import barnabas.it.cluster.Workload;
import barnabas.it.cluster.history.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A producer, a consumer group of each protocol and an administrator. All of them use Kafka's own clients with default
 * settings, and record what these report.
 */
final class ClientsAtWork implements AutoCloseable {
    static final String TOPIC = "orders";
    static final int PARTITIONS = 4;
    private static final int RECORDS_PER_SECOND = 100;
    private static final int MEMBERS = 2;

    /** A step of an upgrade. */
    interface Step {
        void run() throws Exception;
    }

    private final Cluster cluster;
    private final Workload workload;
    private final List<ReadingGroup> groups = new ArrayList<>();
    private final Administrator administrator;

    ClientsAtWork(Cluster cluster) throws Exception {
        this.cluster = cluster;
        cluster.createTopic(TOPIC, PARTITIONS, Map.of());
        cluster.awaitInSync("__consumer_offsets", MixedCluster.TIMEOUT);
        workload = new Workload(cluster, TOPIC, PARTITIONS).write("default", Workload.DEFAULTS, RECORDS_PER_SECOND);
        for (String protocol : List.of("classic", "consumer")) {
            ReadingGroup group = new ReadingGroup(protocol, cluster.clients(), TOPIC, PARTITIONS, workload.history());
            group.join(MEMBERS);
            groups.add(group);
        }
        administrator = new Administrator(cluster.clients(), "altered-", Duration.ofSeconds(1));
    }

    /** The longest time between two acknowledgements of a partition since the last call. */
    long longestGapMs() {
        return workload.longestGapMs();
    }

    /** Replaces one member of each group, so that partitions get other owners. */
    void replaceMembers() throws InterruptedException {
        for (ReadingGroup group : groups) {
            group.replaceOne();
        }
    }

    /** Runs something while no topics are created or altered. */
    void withoutNewTopics(Step step) throws Exception {
        administrator.pause();
        try {
            step.run();
        } finally {
            administrator.resume();
        }
    }

    /** The requests that the administrator had to repeat. There are none unless a broker is killed. */
    List<String> askedAgain() {
        return administrator.askedAgain();
    }

    /**
     * Ends all clients, and checks that no request failed. Every record must have been acknowledged, must exist once
     * and in order, and must have been read by both groups.
     */
    void endWithoutFailures() throws Exception {
        administrator.close();
        workload.finishWriting();
        long written = workload.history().verdict().counts().acked();
        for (ReadingGroup group : groups) {
            await(group + " reads the last of " + written)
                    .atMost(MixedCluster.TIMEOUT)
                    .until(() -> group.records() >= written);
            group.close();
        }
        Verdict verdict = workload.verdict();
        System.out.println(verdict + System.lineSeparator() + administrator + System.lineSeparator() + groups);
        assertThat(verdict.clean()).as(verdict.toString()).isTrue();
        assertThat(verdict.counts().acked()).isEqualTo(verdict.counts().sent());
        assertThat(workload.failedQuestions()).isZero();
        assertThat(administrator.failures()).isEmpty();
        for (ReadingGroup group : groups) {
            assertThat(group.failures()).isEmpty();
            assertThat(group.readAgain()).isEmpty();
            assertThat(group.repeated()).isZero();
            assertThat(kept(group)).isEqualTo(committed(group));
        }
    }

    private long[] kept(ReadingGroup group) throws Exception {
        long[] kept = new long[PARTITIONS];
        cluster.admin()
                .listConsumerGroupOffsets(group.name())
                .partitionsToOffsetAndMetadata()
                .get(20, TimeUnit.SECONDS)
                .forEach((partition, offset) -> kept[partition.partition()] = offset.offset());
        return kept;
    }

    private static long[] committed(ReadingGroup group) {
        long[] committed = new long[PARTITIONS];
        Arrays.setAll(committed, group::committed);
        return committed;
    }

    @Override
    public void close() throws InterruptedException {
        administrator.close();
        for (ReadingGroup group : groups) {
            group.close();
        }
        workload.close();
    }
}
