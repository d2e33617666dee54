package barnabas.bench;

import static org.awaitility.Awaitility.await;

import barnabas.bench.figures.Figure;
import barnabas.bench.figures.Spread;
import barnabas.bench.load.Rounds;
import barnabas.bench.machine.ProcessUse;
import barnabas.it.cluster.Cluster;
import barnabas.it.cluster.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * Takes new brokers with thousands of partitions through their creation, a kill, a restart and a planned stop, and
 * measures the {@link Rounds} of a producer that writes to all partitions.
 *
 * @param topics each has 100 partitions, with a replica on each broker
 */
record PartitionRounds(int topics) implements Exercise {
    private static final int PER_TOPIC = 100;
    private static final int CALM_ROUNDS = 5;

    /** The rounds of new brokers get faster for about so long, while Java compiles. */
    private static final int WARM_UP_ROUNDS = 25;

    /** As in a rolling restart, the broker that has just started is not warm when the next one stops. */
    private static final int ROUNDS_BEFORE_STOP = 10;

    private static final Duration WAIT_MAX = Duration.ofMinutes(5);
    private static final Duration SETTLES = Duration.ofSeconds(3);

    /** Describing thousands of partitions takes processor time from the brokers. */
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(300);

    @Override
    public boolean isOnRunningBrokers() {
        return false;
    }

    @Override
    public Outcome turn(Bout bout) throws Exception {
        try (Cluster cluster = bout.systems().cluster(bout.contender()).start();
                Admin admin = ManyPartitions.patient(cluster);
                Rounds rounds = new Rounds(cluster.clients(), partitions())) {
            Map<Figure, Double> figures = new EnumMap<>(Figure.class);
            figures.put(Figure.FIRST_ROUND, createAndSend(admin, cluster.nodes().size(), rounds));
            awaitPreferredLeaders(admin);
            send(rounds, WARM_UP_ROUNDS);
            figures.put(Figure.CALM_ROUND, Spread.median(send(rounds, CALM_ROUNDS)));
            figures.put(Figure.RESIDENT, idleMemory(cluster));

            Node killed = otherThan(cluster, List.of(cluster.controller()));
            killed.kill();
            figures.put(Figure.ROUND_AFTER_KILL, rounds.send());
            figures.put(Figure.IN_SYNC, restart(admin, killed));

            awaitPreferredLeaders(admin);
            send(rounds, ROUNDS_BEFORE_STOP);
            figures.putAll(stop(cluster, otherThan(cluster, List.of(cluster.controller(), killed)), rounds));
            return Outcome.of(figures, fault(admin, rounds.sent()), List.of());
        }
    }

    private List<String> names() {
        return IntStream.range(0, topics).mapToObj(number -> "many-" + number).toList();
    }

    private List<TopicPartition> partitions() {
        return names().stream()
                .flatMap(topic -> IntStream.range(0, PER_TOPIC).mapToObj(number -> new TopicPartition(topic, number)))
                .toList();
    }

    private double createAndSend(Admin admin, int replicas, Rounds rounds) throws Exception {
        long begun = System.nanoTime();
        admin.createTopics(names().stream()
                        .map(name -> new NewTopic(name, PER_TOPIC, (short) replicas))
                        .toList())
                .all()
                .get();
        rounds.send();
        return millisSince(begun);
    }

    /** Returns the milliseconds of each round. */
    private static List<Double> send(Rounds rounds, int count) throws Exception {
        List<Double> millis = new ArrayList<>();
        for (int round = 0; round < count; round++) {
            millis.add(rounds.send());
        }
        return millis;
    }

    /** The megabytes of a broker, as the mean of all. */
    private static double idleMemory(Cluster cluster) throws Exception {
        TimeUnit.NANOSECONDS.sleep(SETTLES.toNanos());
        double residentKb = 0;
        for (Node node : cluster.nodes()) {
            residentKb += ProcessUse.of(node.pid()).residentKb();
        }
        return residentKb * 1.024 / 1000 / cluster.nodes().size();
    }

    private static Node otherThan(Cluster cluster, List<Node> spared) {
        return cluster.nodes().stream()
                .filter(node -> !spared.contains(node))
                .findFirst()
                .orElseThrow();
    }

    private double restart(Admin admin, Node killed) throws Exception {
        // Otherwise the broker could count as in sync from before its death.
        awaitAll(admin, "the killed broker is not in sync", info -> !isInSync(info));
        long launched = System.nanoTime();
        killed.start();
        awaitAll(admin, "all replicas are in sync", PartitionRounds::isInSync);
        return millisSince(launched);
    }

    /** Stops a broker while a second producer writes to three partitions, of which each broker leads one. */
    private Map<Figure, Double> stop(Cluster cluster, Node stopped, Rounds rounds) throws Exception {
        ExecutorService producers = Executors.newFixedThreadPool(2);
        try (Rounds second = new Rounds(cluster.clients(), oneOfEachLeader(cluster))) {
            send(second, ROUNDS_BEFORE_STOP);
            AtomicBoolean stopping = new AtomicBoolean(true);
            Future<Double> longestRound = producers.submit(() -> rounds.longestWhile(stopping::get));
            Future<Double> longestWait = producers.submit(() -> second.longestWhile(stopping::get));
            stopped.terminate();
            stopping.set(false);
            return Map.of(Figure.ROUND_DURING_STOP, longestRound.get(), Figure.LONGEST_WAIT, longestWait.get());
        } finally {
            producers.shutdownNow();
        }
    }

    private List<TopicPartition> oneOfEachLeader(Cluster cluster) throws Exception {
        String topic = names().get(0);
        return List.copyOf(cluster.describe(topic).partitions().stream()
                .collect(Collectors.toMap(
                        info -> info.leader().id(),
                        info -> new TopicPartition(topic, info.partition()),
                        (first, later) -> first))
                .values());
    }

    /** Afterwards each broker leads a third of the partitions, and no leadership moves by itself. */
    private void awaitPreferredLeaders(Admin admin) throws Exception {
        awaitAll(admin, "all replicas are in sync", PartitionRounds::isInSync);
        await("the preferred replicas lead")
                .atMost(WAIT_MAX)
                .pollInterval(BETWEEN_LOOKS)
                .ignoreExceptions()
                .until(() -> admin.electLeaders(ElectionType.PREFERRED, null)
                        .partitions()
                        .get()
                        .isEmpty());
        awaitAll(admin, "all replicas are in sync", PartitionRounds::isInSync);
    }

    private static boolean isInSync(TopicPartitionInfo info) {
        return info.leader() != null && info.isr().size() == info.replicas().size();
    }

    private void awaitAll(Admin admin, String what, Predicate<TopicPartitionInfo> condition) {
        await(what)
                .atMost(WAIT_MAX)
                .pollDelay(Duration.ZERO)
                .pollInterval(BETWEEN_LOOKS)
                .ignoreExceptions()
                .until(() -> admin.describeTopics(names()).allTopicNames().get().values().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .allMatch(condition));
    }

    private String fault(Admin admin, int rounds) throws Exception {
        Map<TopicPartition, OffsetSpec> ends =
                partitions().stream().collect(Collectors.toMap(partition -> partition, end -> OffsetSpec.latest()));
        long incomplete = admin.listOffsets(ends).all().get().values().stream()
                .filter(end -> end.offset() < rounds)
                .count();
        return incomplete == 0 ? "" : incomplete + " partitions have fewer records than the " + rounds + " rounds";
    }

    private static double millisSince(long begun) {
        return (System.nanoTime() - begun) / 1e6;
    }
}
