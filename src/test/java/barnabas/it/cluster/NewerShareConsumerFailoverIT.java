package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.KafkaTools;
import barnabas.it.ToolSession;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The share consumer of kafka-clients 4.4 keeps a leader for as long as Metadata lists its broker. */
@Tag("kafka")
class NewerShareConsumerFailoverIT {
    private static final String QUEUE = "jobs";
    private static final int PER_SECOND = 100;

    @Test
    void itContinuesWithinThreeSecondsWhenItsLeaderIsKilled() throws Exception {
        assertThat(longestWaitMs(Fault.KILL_LEADER)).isLessThanOrEqualTo(3000);
    }

    /** Rule C7. */
    @Test
    void itContinuesWithinFiveSecondsWhenItsLeaderIsCutOff() throws Exception {
        assertThat(longestWaitMs(Fault.ISOLATE_LEADER)).isLessThanOrEqualTo(5000);
    }

    /** The fault is never undone. */
    private static long longestWaitMs(Fault fault) throws Exception {
        try (ToolSession clients = KafkaTools.session(KafkaTools.jars());
                Cluster cluster = Cluster.proxied().start()) {
            cluster.createTopic(QUEUE, 1, Map.of());
            try (Workload ignored = new Workload(cluster, QUEUE, 1).write("jobs", Workload.DEFAULTS, PER_SECOND)) {
                FutureTask<ToolSession.Result> consumer = new FutureTask<>(() -> clients.run(
                        ShareGapProgram.class.getName(),
                        cluster.bootstrap(),
                        QUEUE,
                        Integer.toString(10 * PER_SECOND)));
                new Thread(consumer, "share consumer").start();
                long first = await("the group has a start offset")
                        .ignoreExceptions()
                        .until(() -> startOffset(cluster), offset -> offset >= 0);
                await("the consumer accepts records").until(() -> startOffset(cluster) > first + PER_SECOND);
                assertThat(consumer).isNotDone();

                new Faults(cluster, QUEUE).begin(fault, FaultPlan.Step.of(fault, Duration.ZERO));

                String printed = consumer.get(1, TimeUnit.MINUTES).text().strip();
                System.out.println(fault + ", longest time between two records, in ms: " + printed);
                return Long.parseLong(printed);
            }
        }
    }

    /** Returns -1 if the group has none yet. */
    private static long startOffset(Cluster cluster) throws Exception {
        return cluster
                .admin()
                .listShareGroupOffsets(Map.of(QUEUE, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(QUEUE)
                .get()
                .values()
                .stream()
                .filter(Objects::nonNull)
                .mapToLong(SharePartitionOffsetInfo::startOffset)
                .findAny()
                .orElse(-1);
    }
}
