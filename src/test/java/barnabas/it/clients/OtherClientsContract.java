package barnabas.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.cluster.Cluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each acknowledged record is in its topic once and in order, no record fails, and the consumer reads them all. The
 * exceptions are the {@link ClientFaults}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class OtherClientsContract {
    private static final int RUNS = Integer.getInteger("clients.runs", 1);
    private static final String SITUATIONS = System.getProperty("clients.situations", ".*");

    /** The default is long enough for the signals of rule C9. After 70 s, all clients have timed out by themselves. */
    private static final Duration VANISHED_FOR = Duration.ofSeconds(Integer.getInteger("clients.vanished-seconds", 3));

    private static final int PARTITIONS = 3;
    private static final Duration IN_SYNC_MAX = Duration.ofSeconds(60);
    private static final String PRODUCER_AGE = "producer.id.expiration.ms";

    private Cluster cluster;
    private List<String> topics;

    /** Three brokers that create no topics by themselves, and look for producers to forget twice a second. */
    abstract Cluster newCluster() throws Exception;

    abstract boolean hasMirrors();

    @BeforeAll
    void startCluster() throws Exception {
        cluster = newCluster();
        cluster.start();
    }

    @AfterAll
    void stopCluster() {
        if (cluster != null) {
            cluster.close();
        }
    }

    Stream<Arguments> situations() {
        return IntStream.rangeClosed(1, RUNS)
                .boxed()
                .flatMap(run -> Stream.of(Situation.values())
                        .filter(situation -> situation.name().matches(SITUATIONS))
                        .filter(situation -> situation != Situation.PROMOTED_TOPIC || hasMirrors())
                        .map(situation -> Arguments.of(situation, run)));
    }

    @ParameterizedTest
    @MethodSource("situations")
    void noClientLosesRepeatsOrReordersRecords(Situation situation, int run, @TempDir Path folder) throws Exception {
        topics = Stream.of(Library.values())
                .map(library -> topicOf(library, situation, run))
                .toList();
        if (situation == Situation.PROMOTED_TOPIC) {
            PromotedTopics.create(cluster, topics, PARTITIONS);
        } else {
            createTopics();
        }
        try (Trial trial = new Trial(cluster, situation, RUNS > 1)) {
            for (Library library : Library.values()) {
                trial.start(library, topicOf(library, situation, run), folder);
            }
            trial.sendFirstRecords();
            sendFurtherRecords(situation, run, trial);
            check(situation, trial.results());
        } finally {
            cluster.startStopped();
            awaitInSync();
            cluster.admin().deleteTopics(topics).all().get();
        }
    }

    private static String topicOf(Library library, Situation situation, int run) {
        return library.label() + "-" + situation.name().replace('_', '-') + "-" + run;
    }

    private static void check(Situation situation, List<Trial.Result> results) {
        results.forEach(result -> System.out.println("RESULT " + situation + " "
                + result.client().library().label() + " " + result.role() + " " + result.findings()));
        List<Trial.Result> failures = results.stream()
                .filter(result -> !ClientFaults.of(result.client().library(), situation, result.role())
                        .containsAll(result.findings()))
                .toList();
        failures.stream().map(Trial.Result::client).distinct().forEach(client -> System.out.println(client.remarks()));
        assertThat(failures)
                .extracting(result -> result.client().library().label() + " " + result.role() + " " + result.findings())
                .isEmpty();
    }

    private void sendFurtherRecords(Situation situation, int run, Trial trial) throws Exception {
        switch (situation) {
            case FORGOTTEN_PRODUCER -> {
                cluster.configureAllBrokers(Map.of(PRODUCER_AGE, "1000"));
                awaitForgottenProducers();
                cluster.configureAllBrokers(
                        Map.of(PRODUCER_AGE, Long.toString(Duration.ofDays(1).toMillis())));
                trial.beginFurtherRecords();
            }
            case OLD_TIMESTAMPS -> {
                awaitForgottenProducers();
                trial.beginFurtherRecords();
            }
            case TOPIC_CREATED_AGAIN -> {
                createTopicsAgain(trial);
                trial.beginFurtherRecords();
            }
            case ADDED_PARTITIONS -> {
                trial.beginFurtherRecords();
                cluster.admin()
                        .createPartitions(byTopic(topic -> NewPartitions.increaseTo(2 * PARTITIONS)))
                        .all()
                        .get();
            }
            case PROMOTED_TOPIC -> trial.beginFurtherRecords();
            case HAND_OVER -> {
                trial.beginFurtherRecords();
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    handOver(partition);
                }
            }
            case STOPPED_LEADER -> {
                try (BusyPartitions busy = BusyPartitions.start(cluster, "busy-" + run)) {
                    trial.beginFurtherRecords();
                    cluster.node(1).terminate();
                }
            }
            case KILLED_LEADER -> {
                trial.beginFurtherRecords();
                cluster.node(1).kill();
            }
            case VANISHED_MACHINE -> {
                trial.beginFurtherRecords();
                cluster.node(1).pause();
                Thread.sleep(VANISHED_FOR.toMillis());
                cluster.node(1).kill();
            }
        }
    }

    /** Each broker leads one partition of each topic. */
    private void createTopics() {
        Map<Integer, List<Integer>> replicas = IntStream.range(0, PARTITIONS)
                .boxed()
                .collect(Collectors.toMap(Function.identity(), OtherClientsContract::replicasFrom));
        for (String topic : topics) {
            await("the former topic of this name is gone")
                    .pollDelay(Duration.ZERO)
                    .ignoreExceptionsMatching(failed -> failed.getCause() instanceof TopicExistsException)
                    .until(() -> cluster.admin()
                                    .createTopics(List.of(new NewTopic(topic, replicas)))
                                    .all()
                                    .get()
                            == null);
        }
        awaitInSync();
        IntStream.range(0, PARTITIONS)
                .forEach(partition ->
                        awaitLeader(partition, replicasFrom(partition).get(0)));
    }

    static List<Integer> replicasFrom(int first) {
        return IntStream.range(first, first + 3)
                .map(index -> index % 3 + 1)
                .boxed()
                .toList();
    }

    private void awaitInSync() {
        topics.forEach(topic -> cluster.awaitInSync(topic, IN_SYNC_MAX));
    }

    /** Moves the leadership of this partition of each topic to its next replica. */
    private void handOver(int partition) throws Exception {
        List<Integer> replicas = replicasFrom(partition + 1);
        cluster.admin()
                .alterPartitionReassignments(topics.stream()
                        .collect(Collectors.toMap(
                                topic -> new TopicPartition(topic, partition),
                                topic -> Optional.of(new NewPartitionReassignment(replicas)))))
                .all()
                .get();
        awaitLeader(partition, replicas.get(0));
    }

    private void awaitLeader(int partition, int preferred) {
        await("the preferred replicas lead").pollDelay(Duration.ZERO).until(() -> {
            cluster.electPreferredLeaders();
            return topics.stream()
                    .allMatch(topic -> cluster.leader(topic, partition).id() == preferred);
        });
    }

    private void awaitForgottenProducers() {
        await("the leaders have forgotten all producers")
                .until(() -> cluster.admin().describeProducers(partitions()).all().get().values().stream()
                        .allMatch(partition -> partition.activeProducers().isEmpty()));
    }

    private void createTopicsAgain(Trial trial) throws Exception {
        // As in any topic that has lived for a while, so that its leader epochs are above those of the new one.
        handOver(0);
        trial.advanceConsumers(PARTITIONS);
        cluster.admin().deleteTopics(topics).all().get();
        createTopics();
        trial.forgetFirstRecords();
    }

    private List<TopicPartition> partitions() {
        return topics.stream()
                .flatMap(topic -> IntStream.range(0, PARTITIONS).mapToObj(number -> new TopicPartition(topic, number)))
                .toList();
    }

    private <T> Map<String, T> byTopic(Function<String, T> value) {
        return topics.stream().collect(Collectors.toMap(Function.identity(), value));
    }
}
