package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.KafkaTools;
import barnabas.it.ToolSession;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The share consumer of kafka-clients 4.4 keeps a leader for as long as Metadata lists its broker. */
@Tag("kafka")
class NewerShareConsumerFailoverIT {
    private static final String QUEUE = "jobs";
    private static final int PER_SECOND = 100;

    @Test
    void itContinuesWithinThreeSecondsWhenItsLeaderIsKilled() throws Exception {
        try (ToolSession clients = KafkaTools.session(KafkaTools.jars("4.4.0"));
                Cluster cluster = Cluster.barnabas().start()) {
            cluster.createTopic(QUEUE, 1, Map.of());
            try (Workload ignored = new Workload(cluster, QUEUE, 1).write("jobs", Workload.DEFAULTS, PER_SECOND)) {
                FutureTask<ToolSession.Result> consumer = new FutureTask<>(() -> clients.run(
                        ShareGapProgram.class.getName(),
                        cluster.bootstrap(),
                        QUEUE,
                        Integer.toString(10 * PER_SECOND)));
                new Thread(consumer, "share consumer").start();
                await("the consumer has begun").ignoreExceptions().until(() -> hasOffset(cluster));
                Thread.sleep(1000);
                assertThat(consumer).isNotDone();

                cluster.leader(QUEUE, 0).kill();

                String printed = consumer.get(1, TimeUnit.MINUTES).text().strip();
                System.out.println("longest time between two records, in ms: " + printed);
                assertThat(Long.parseLong(printed)).isLessThanOrEqualTo(3000);
            }
        }
    }

    private static boolean hasOffset(Cluster cluster) throws Exception {
        return cluster
                .admin()
                .listShareGroupOffsets(Map.of(QUEUE, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(QUEUE)
                .get()
                .values()
                .stream()
                .anyMatch(Objects::nonNull);
    }
}
