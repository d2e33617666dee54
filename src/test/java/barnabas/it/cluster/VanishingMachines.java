package barnabas.it.cluster;

import static org.awaitility.Awaitility.await;

import akka.actor.ActorSystem;
import barnabas.it.Jobs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;

/**
 * Three brokers, each of which leads one partition of each topic, and clients of many kinds. A broker vanishes by
 * SIGSTOP: it answers nothing, and none of its connections is reset. Broker 1 never vanishes.
 */
public final class VanishingMachines implements AutoCloseable {
    static final String INPUT = "input";
    static final String OUTPUT = "output";
    static final int PARTITIONS = 3;

    /** The coordinator of all groups and transactions. */
    static final int COORDINATOR = 2;

    public static final int OTHER = 3;

    private static final Duration POLL = Duration.ofMillis(20);
    private static final String REBALANCING = "rebalancing";
    private static final String STREAMS_OUTPUT = "streams-output";
    private static final List<String> TOPICS = List.of(INPUT, OUTPUT, StreamProbes.COPIES, STREAMS_OUTPUT);
    private static final List<String> INTERNAL_TOPICS = List.of("__consumer_offsets", "__transaction_state");

    private final Cluster cluster;
    private final Probes probes;
    private final ActorSystem system = Jobs.newSystem();
    private final StreamProbes streams;
    private int trials;

    /** @param clients a regular expression that is searched in the names of the clients */
    public VanishingMachines(Cluster cluster, String clients) {
        this.cluster = cluster;
        this.probes = new Probes(clients);
        this.streams = new StreamProbes(cluster, probes, system);
    }

    public static Cluster barnabas(boolean rebootstrapsProducers) {
        return Cluster.barnabas(settings(rebootstrapsProducers));
    }

    static String[] settings(boolean rebootstrapsProducers) {
        return new String[] {
            "groups.offsets-partitions = 1",
            "transactions.partitions = 1",
            "kafka.rebootstrap-producers = " + rebootstrapsProducers
        };
    }

    public static Cluster kafka() throws Exception {
        return Cluster.kafka(
                3, Map.of("offsets.topic.num.partitions", "1", "transaction.state.log.num.partitions", "1"));
    }

    public void start(Path folder) throws Exception {
        cluster.start();
        Map<Integer, List<Integer>> replicas = Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2));
        cluster.admin()
                .createTopics(TOPICS.stream()
                        .map(name -> new NewTopic(name, replicas))
                        .toList())
                .all()
                .get();
        placeCoordinators();
        String staying = cluster.node(1).bootstrap();
        JavaProbes java = new JavaProbes(cluster, probes);
        streams.writeInput();
        streams.start();
        streams.startMember(REBALANCING);
        java.startConsumers();
        java.startProducers(staying);
        probes.add("kafka streams, one bootstrap address", PARTITIONS, read -> {
            java.startKafkaStreams(staying, folder, STREAMS_OUTPUT);
            streams.read(STREAMS_OUTPUT, read);
        });
    }

    private void placeCoordinators() throws Exception {
        try (var first = cluster.clients().producer(Map.of("transactional.id", "creates the topic"))) {
            first.initTransactions();
        }
        cluster.admin().listConsumerGroupOffsets("creates the topic").all().get();
        var replicas = Optional.of(new NewPartitionReassignment(List.of(COORDINATOR, OTHER, 1)));
        for (String topic : INTERNAL_TOPICS) {
            cluster.admin()
                    .alterPartitionReassignments(Map.of(new TopicPartition(topic, 0), replicas))
                    .all()
                    .get();
        }
        restoreLeaders();
    }

    private void restoreLeaders() {
        Stream.concat(TOPICS.stream(), INTERNAL_TOPICS.stream())
                .forEach(topic -> cluster.awaitInSync(topic, Duration.ofMinutes(1)));
        await("the preferred replicas lead").until(() -> {
            cluster.electPreferredLeaders();
            return INTERNAL_TOPICS.stream()
                            .allMatch(topic -> cluster.leader(topic, 0).id() == COORDINATOR)
                    && cluster.leader(INPUT, 1).id() == COORDINATOR
                    && cluster.leader(INPUT, 2).id() == OTHER;
        });
    }

    /** The longest wait of each client in milliseconds while this broker is gone; the patience at most. */
    public Map<String, Long> vanish(int broker, Duration patience) throws Exception {
        return fail(Fault.PAUSE_LEADER, broker, patience);
    }

    /** The same for any fault of a leader. */
    Map<String, Long> fail(Fault fault, int broker, Duration patience) throws Exception {
        restoreLeaders();
        probes.awaitCalm();
        FaultPlan.Step step = new FaultPlan.Step(fault, null, broker - 1, 0, patience, Duration.ZERO);
        Faults.Heal heal = new Faults(cluster, INPUT).begin(fault, step);
        try {
            Map<String, CompletableFuture<Long>> joins = Map.of(
                    "our new stream", streams.join("new-" + trials++, PARTITIONS),
                    "our rebalance", streams.join(REBALANCING, 1));
            long patienceMs = patience.toMillis();
            joins.values().forEach(join -> join.completeOnTimeout(patienceMs, patienceMs, TimeUnit.MILLISECONDS));
            Map<String, Long> waits = probes.waitsMs(patience);
            joins.forEach((name, join) -> waits.put(name, join.join()));
            return waits;
        } finally {
            heal.heal();
            cluster.node(broker).awaitStarted();
        }
    }

    /**
     * Rule F4: one broker is killed, another vanishes, and the first one is started again. Returns the milliseconds from
     * its link to the third broker until all clients work.
     */
    long loseAndRegainTheMajority() throws Exception {
        new Members(cluster).awaitAllUp();
        restoreLeaders();
        probes.awaitCalm();
        cluster.node(COORDINATOR).kill();
        cluster.node(OTHER).pause();
        try {
            await("broker 1 has stepped down")
                    .until(() -> !cluster.broker(1).get("/api/topics/" + OUTPUT).contains("\"leader\":1"));
            long links = linksToCoordinator();
            cluster.node(COORDINATOR).launch();
            await("the brokers are linked").pollInterval(POLL).until(() -> linksToCoordinator() > links);
            long linked = System.nanoTime();
            await("all clients work").pollInterval(POLL).until(() -> probes.allHaveWorkedSince(linked));
            return Duration.ofNanos(System.nanoTime() - linked).toMillis();
        } finally {
            cluster.node(OTHER).resume();
            cluster.node(COORDINATOR).awaitStarted();
        }
    }

    private long linksToCoordinator() {
        return cluster.node(1)
                .log()
                .lines()
                .filter(line -> line.matches(".*link broker-id=" + COORDINATOR + " session=\\d+ begins.*"))
                .count();
    }

    @Override
    public void close() throws Exception {
        try (cluster) {
            probes.close();
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().get(1, TimeUnit.MINUTES);
        }
    }
}
