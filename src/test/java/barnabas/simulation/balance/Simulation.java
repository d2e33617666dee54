package barnabas.simulation.balance;

import static barnabas.simulation.balance.ModelCluster.GIB;
import static barnabas.simulation.balance.ModelCluster.MIB;
import static barnabas.simulation.balance.MoveChecker.require;

import barnabas.balance.Move;
import barnabas.balance.Plan;
import barnabas.metadata.BalancePolicy;
import barnabas.metadata.BalancerMoves;
import barnabas.metadata.MoveReason;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One seed: a cluster with unequal racks and disks and skewed partitions goes through two hours of noisy rates, late
 * reports, deaths, restarts, lost racks, flapping brokers, stalled copies, new controllers and an operator. Then its
 * load is constant, and it must come to rest.
 */
final class Simulation {
    private static final Duration STEP = ModelController.SETTINGS.interval();
    private static final int EVENTFUL_STEPS = 240;
    private static final int BROKERS_MAX = 10;

    /** Longer than a replica stays away from a broker (rule W7). */
    private static final Duration REST = Duration.ofHours(7);

    private static final Duration CALM_MAX = Duration.ofHours(40);
    private static final Duration CALM_STEP = Duration.ofMinutes(10);

    private final Random random;
    private final ModelCluster cluster = new ModelCluster();
    private final ModelController controller = new ModelController(cluster);
    private final RackChecker rackChecker = new RackChecker(cluster);
    private final int racks;
    private final boolean hasBrokersWithoutRack;
    private final Map<BrokerId, Long> flapsUntilMs = new TreeMap<>();
    private final Map<BrokerId, Long> returnsMs = new TreeMap<>();

    private Simulation(long seed) {
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.racks = pick(List.of(0, 1, 2, 3, 3, 4));
        this.hasBrokersWithoutRack = random.nextInt(5) == 0;
    }

    /** Returns how often each reason has begun a move. */
    static Map<MoveReason, Long> play(long seed) {
        Simulation simulation = new Simulation(seed);
        simulation.build();
        simulation.passEventfulHours();
        simulation.comeToRest();
        return simulation.controller.begun.stream().collect(Collectors.groupingBy(Move::reason, Collectors.counting()));
    }

    private void build() {
        IntStream.range(0, 3 + random.nextInt(5)).forEach(i -> addBroker());
        addTopic(ModelController.INTERNAL_TOPIC);
        IntStream.range(0, 2 + random.nextInt(4)).forEach(i -> addTopic("topic-" + i));
        cluster.set("mode", "on");
    }

    private void addBroker() {
        boolean hasNoRack = racks == 0 || (hasBrokersWithoutRack && random.nextBoolean());
        String rack = hasNoRack ? null : "rack-" + random.nextInt(racks);
        ModelBroker broker = cluster.brokers.get(cluster.addBroker(rack, (random.nextInt(4) == 0 ? 100 : 400) * GIB));
        broker.otherBytes = (long) (broker.diskBytes * Math.pow(random.nextDouble(), 4) * 0.8);
    }

    private void addTopic(String name) {
        int factor = pick(List.of(1, 2, 3, 3, 3));
        List<List<BrokerId>> replicas = IntStream.range(0, 1 + random.nextInt(24))
                .mapToObj(i -> someBrokers(factor))
                .toList();
        for (ModelPartition partition : cluster.addTopic(name, replicas, number -> skewed(10 * GIB))) {
            partition.rateIn = skewed(12 * MIB);
            partition.rateOut = skewed(20 * MIB);
        }
    }

    /** Many are nothing, and a few are large. */
    private long skewed(long most) {
        return random.nextInt(4) == 0 ? 0 : (long) (most * Math.pow(random.nextDouble(), 4));
    }

    private List<BrokerId> someBrokers(int count) {
        List<BrokerId> all = new ArrayList<>(cluster.brokers.keySet());
        Collections.shuffle(all, random);
        return List.copyOf(all.subList(0, count));
    }

    private <T> T pick(Collection<T> some) {
        return List.copyOf(some).get(random.nextInt(some.size()));
    }

    private void passEventfulHours() {
        for (int step = 0; step < EVENTFUL_STEPS; step++) {
            returnsMs.forEach((broker, atMs) -> cluster.setOnline(broker, cluster.nowMs >= atMs));
            flap();
            if (random.nextInt(10) == 0) {
                disturb();
            }
            controller.round(random.nextInt(5) == 0);
            cluster.pass(STEP, () -> 0.5 + random.nextDouble());
        }
    }

    /** A broker that flaps stops again one step after its return. */
    private void flap() {
        flapsUntilMs.values().removeIf(untilMs -> untilMs <= cluster.nowMs);
        flapsUntilMs.keySet().forEach(broker -> stop(broker, STEP.multipliedBy(7)));
    }

    private void disturb() {
        BrokerId broker = pick(cluster.brokers.keySet());
        ModelPartition partition = pick(cluster.partitions.values());
        String topic = partition.id.topic();
        switch (random.nextInt(18)) {
            case 0, 1 -> stop(broker, Duration.ofSeconds(30 + random.nextInt(120)));
            case 2 -> stop(broker, Duration.ofMinutes(10 + random.nextInt(40)));
            case 3 ->
                List.of(broker, pick(cluster.brokers.keySet())).forEach(each -> stop(each, Duration.ofMinutes(25)));
            case 4 -> controller.elect();
            case 5 -> {
                if (cluster.brokers.size() < BROKERS_MAX) {
                    addBroker();
                }
            }
            case 6 -> cluster.set("draining", someBrokers(random.nextInt(2)));
            case 7 -> cluster.set("no-leaders", someBrokers(random.nextInt(2)));
            case 8 -> cluster.set("mode", pick(List.of("off", "repair", "on", "on")));
            case 9 -> reassign(partition, random.nextInt(5) == 0 ? null : someBrokers(1 + random.nextInt(3)));
            case 10 -> cluster.apply(BalancerMoves.release(cluster.image, topic));
            case 11 -> cluster.setForTopic(topic, "barnabas.replication.factor", 2 + random.nextInt(3));
            case 12 ->
                cluster.setForTopic(
                        topic, "barnabas.leader.racks", pick(List.of("rack-0", "rack-1,rack-0", "rack-2,rack-1")));
            case 13 -> stopRack(cluster.brokers.get(broker).rack);
            case 14 -> flapsUntilMs.put(broker, afterMinutes(10 + random.nextInt(40)));
            case 15 -> cluster.brokers.get(broker).stalledUntilMs = afterMinutes(1 + random.nextInt(20));
            case 16 -> reassign(partition, cluster.placement(partition).target());
            default ->
                cluster.partitions.values().forEach(each -> each.lagging = random.nextInt(4) == 0 ? broker : null);
        }
    }

    private long afterMinutes(int minutes) {
        return cluster.nowMs + Duration.ofMinutes(minutes).toMillis();
    }

    private void reassign(ModelPartition partition, @Nullable List<BrokerId> replicas) {
        if (cluster.reassign(partition.id, replicas)) {
            rackChecker.placed(partition);
        }
    }

    private void stopRack(@Nullable String rack) {
        cluster.brokers.values().stream()
                .filter(broker -> rack != null && rack.equals(broker.rack))
                .forEach(broker -> stop(broker.id, Duration.ofMinutes(25)));
    }

    private void stop(BrokerId broker, Duration time) {
        // A broker that has just come back and stops at once would be away without a break.
        if (cluster.isOnline(broker) && cluster.brokers.get(broker).sinceMs < cluster.nowMs) {
            returnsMs.put(broker, cluster.nowMs + time.toMillis());
            cluster.setOnline(broker, false);
        }
    }

    private void comeToRest() {
        cluster.brokers.keySet().forEach(broker -> cluster.setOnline(broker, true));
        cluster.partitions.values().forEach(partition -> partition.lagging = null);
        cluster.set("mode", "on");
        long endMs = cluster.nowMs + CALM_MAX.toMillis();
        long busyMs = cluster.nowMs;
        while (cluster.nowMs - busyMs < REST.toMillis()) {
            require(cluster.nowMs < endMs, "the cluster does not come to rest; its last moves", lastMoves());
            controller.round(false);
            boolean isBusy = !controller.plan().moves().isEmpty()
                    || !controller.plan().moving().isEmpty();
            busyMs = isBusy ? cluster.nowMs : busyMs;
            cluster.pass(isBusy ? STEP.multipliedBy(4) : CALM_STEP, () -> 1);
        }
        checkRest(controller.plan());
        rackChecker.checkRest();
    }

    private List<Move> lastMoves() {
        int count = controller.begun.size();
        return controller.begun.subList(Math.max(0, count - 12), count);
    }

    /** What is not as the rules want it is listed as stuck. */
    private void checkRest(Plan plan) {
        Set<MoveReason> stuck = plan.stuck().stream().map(Plan.Stuck::reason).collect(Collectors.toSet());
        BalancePolicy policy = cluster.policy();
        List<BrokerId> open = cluster.brokers.keySet().stream()
                .filter(broker -> !policy.draining().contains(broker))
                .toList();
        Map<MoveReason, Boolean> isMended = Map.of(
                MoveReason.DRAINING,
                policy.draining().stream()
                                .allMatch(broker -> cluster.replicas(broker) == 0
                                        && !cluster.voters().contains(broker))
                        && policy.noLeaders().stream().allMatch(broker -> cluster.leaders(broker) == 0),
                MoveReason.REPLICATION_FACTOR,
                cluster.partitions.values().stream()
                        .allMatch(partition ->
                                cluster.placement(partition).replicas().size()
                                        >= factor(partition.id.topic(), open.size())),
                MoveReason.DISK_FULL,
                open.stream().allMatch(broker -> use(broker) <= 0.85),
                MoveReason.REPLICA_COUNT,
                isEven(open, cluster::replicas),
                MoveReason.DISK_USE,
                spread(open.stream().mapToDouble(this::use).summaryStatistics()) <= 0.1,
                MoveReason.LEADER_COUNT,
                isEven(open.stream().filter(policy::mayLead).toList(), cluster::leaders));
        isMended.forEach(
                (reason, mended) -> require(mended != stuck.contains(reason), reason + " is listed wrongly", plan));
    }

    private int factor(String topic, int brokers) {
        int internal = topic.equals(ModelController.INTERNAL_TOPIC) && brokers >= 3 ? 3 : 0;
        return Math.max(internal, BalancePolicy.replicationFactor(cluster.image.topic(topic)));
    }

    private double use(BrokerId broker) {
        return (double) cluster.usedBytes(broker, PartitionImage::replicas) / cluster.brokers.get(broker).diskBytes;
    }

    private static boolean isEven(List<BrokerId> brokers, ToDoubleFunction<BrokerId> count) {
        DoubleSummaryStatistics counts = brokers.stream().mapToDouble(count).summaryStatistics();
        return spread(counts) <= Math.max(1, counts.getAverage() / 10);
    }

    private static double spread(DoubleSummaryStatistics loads) {
        return loads.getMax() - loads.getMin();
    }
}
