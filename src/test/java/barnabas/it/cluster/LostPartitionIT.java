package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rule C7: one partition has lost its majority, in a cluster that still has one. */
@Tag("cluster")
class LostPartitionIT {
    private static final String QUEUE = "jobs";
    private static final Duration WORK = Duration.ofMillis(1500);

    /** Together, they take longer than a connection must have lasted before the broker closes it. */
    private static final int JOBS = 6;

    @Test
    void aWorkerRunsEachJobOfTheHealthyPartitionOnce() throws Exception {
        // Brokers that join later have neither a vote nor replicas of internal topics.
        try (Cluster cluster = Cluster.barnabas().start()) {
            List<Node> doomed = List.of(cluster.addBroker(), cluster.addBroker());
            cluster.configureGroup("workers", Map.of("share.auto.offset.reset", "earliest"));
            cluster.startStopped();
            Map<Integer, List<Integer>> replicas = Map.of(0, List.of(3, 1, 2), 1, List.of(3, 4, 5));
            cluster.admin()
                    .createTopics(List.of(new NewTopic(QUEUE, replicas)))
                    .all()
                    .get(30, TimeUnit.SECONDS);
            cluster.awaitInSync(QUEUE, Duration.ofMinutes(1));
            // If broker 3 has lost the first election, it would take over during a job, which then runs again.
            cluster.electPreferredLeaders();
            for (Node node : doomed) {
                node.kill();
            }

            List<String> deliveries = work(cluster);

            assertThat(deliveries).containsExactly("0/1", "1/1", "2/1", "3/1", "4/1", "5/1");
            assertThat(cluster.logs(Integer.MAX_VALUE)).doesNotContain("sees no majority");
        }
    }

    /** Returns the offset and the delivery count of each job that was run. */
    private static List<String> work(Cluster cluster) throws Exception {
        List<String> deliveries = new ArrayList<>();
        try (Producer<byte[], byte[]> producer = cluster.clients().producer(Map.of());
                var worker = cluster.clients().shareConsumer(Map.of("group.id", "workers"))) {
            worker.subscribe(List.of(QUEUE));
            for (int sent = 0; sent < JOBS; sent++) {
                producer.send(new ProducerRecord<>(QUEUE, 0, null, new byte[1])).get();
                var jobs = await("a job arrives")
                        .pollInSameThread()
                        .until(() -> worker.poll(WORK), polled -> !polled.isEmpty());
                for (ConsumerRecord<byte[], byte[]> job : jobs) {
                    deliveries.add(job.offset() + "/" + job.deliveryCount().orElseThrow());
                    Thread.sleep(WORK.toMillis());
                }
            }
        }
        return deliveries;
    }
}
