package barnabas.it.clients;

import static org.awaitility.Awaitility.await;

import barnabas.bench.load.Rounds;
import barnabas.it.cluster.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;

/** A topic of 300 partitions that broker 1 leads, and a producer that keeps writing to all of them. */
final class BusyPartitions implements AutoCloseable {
    private static final int PARTITIONS = 300;

    private final Cluster cluster;
    private final String topic;
    private final Rounds rounds;
    private final FutureTask<Double> writing;
    private volatile boolean open = true;

    private BusyPartitions(Cluster cluster, String topic) {
        this.cluster = cluster;
        this.topic = topic;
        this.rounds = new Rounds(
                cluster.clients(),
                IntStream.range(0, PARTITIONS)
                        .mapToObj(number -> new TopicPartition(topic, number))
                        .toList());
        this.writing = new FutureTask<>(() -> rounds.longestWhile(() -> open));
    }

    static BusyPartitions start(Cluster cluster, String topic) throws Exception {
        Map<Integer, List<Integer>> replicas = IntStream.range(0, PARTITIONS)
                .boxed()
                .collect(Collectors.toMap(
                        number -> number, number -> number % 2 == 0 ? List.of(1, 2, 3) : List.of(1, 3, 2)));
        cluster.admin()
                .createTopics(List.of(new NewTopic(topic, replicas)))
                .all()
                .get();
        await("broker 1 leads all partitions")
                .pollDelay(Duration.ZERO)
                .ignoreExceptions()
                .until(() -> {
                    cluster.electPreferredLeaders();
                    return cluster.describe(topic).partitions().stream()
                            .allMatch(info ->
                                    info.leader().id() == 1 && info.isr().size() == 3);
                });
        BusyPartitions busy = new BusyPartitions(cluster, topic);
        busy.rounds.send();
        new Thread(busy.writing, "busy-partitions").start();
        return busy;
    }

    /** Deletes the topic. Throws if a record has failed. */
    @Override
    public void close() throws InterruptedException, ExecutionException {
        open = false;
        try (rounds) {
            writing.get();
        } finally {
            cluster.admin().deleteTopics(List.of(topic)).all().get();
        }
    }
}
