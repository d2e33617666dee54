package barnabas.it.cluster;

import barnabas.it.cluster.history.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * Checks that clients work while a fault lasts, and that no broker restarts unless a fault has touched it. For a single
 * thread.
 */
final class Availability {
    /** The request timeout of Kafka's clients. */
    static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    private static final long POLL_MS = 10;
    private static final String RESTART = " starts again: ";

    /**
     * @param stallMin it may wait this long in any fault, for example for the session of a lost member
     * @param hasWorkedSince whether it has had a success for each of its partitions since this {@link System#nanoTime}
     */
    record Client(String name, Duration requestTimeout, Duration stallMin, LongPredicate hasWorkedSince) {
        Duration stallMax(Fault.Stall stall) {
            Duration max = Collections.max(List.of(stall.max, stallMin));
            return stall == Fault.Stall.PAUSED ? max.plus(requestTimeout) : max;
        }
    }

    private final Cluster cluster;
    private final List<Client> clients;
    private final Map<Node, Long> restarts = new HashMap<>();
    private final Map<Fault.Stall, Long> longestMs = new TreeMap<>();
    private final List<String> anomalies = new ArrayList<>();

    /** A broker may learn only in the next step that it was downed. */
    private Set<Node> touchedBefore = Set.of();

    Availability(Cluster cluster, List<Client> clients) {
        this.cluster = cluster;
        this.clients = List.copyOf(clients);
        cluster.nodes().forEach(node -> restarts.put(node, countRestarts(node)));
    }

    /** Watches the clients for this time, during a fault that has begun at {@code beganNanos}. */
    void watch(Fault fault, long beganNanos, Duration time) throws InterruptedException {
        Map<Client, Long> waitingSince = new HashMap<>();
        Map<Client, Long> longestNanos = new HashMap<>();
        long end = System.nanoTime() + time.toNanos();
        for (long now = System.nanoTime(); now - end < 0; now = System.nanoTime()) {
            for (Client client : clients) {
                long since = waitingSince.getOrDefault(client, beganNanos);
                if (client.hasWorkedSince().test(since)) {
                    waitingSince.put(client, now);
                } else {
                    longestNanos.merge(client, now - since, Math::max);
                }
            }
            Thread.sleep(POLL_MS);
        }
        longestNanos.forEach((client, nanos) -> judge(client, fault, Duration.ofNanos(nanos)));
    }

    private void judge(Client client, Fault fault, Duration stall) {
        longestMs.merge(fault.stall(), stall.toMillis(), Math::max);
        Duration max = client.stallMax(fault.stall());
        if (stall.compareTo(max) > 0) {
            found(client.name() + " waited " + stall.toMillis() + " ms during " + fault + ", and may wait "
                    + max.toMillis());
        }
    }

    /** Call this at the end of each step, with the brokers that its faults have killed, paused or cut off. */
    void checkRestarts(Set<Node> touched, FaultPlan.Step step) {
        for (Node node : cluster.nodes()) {
            long count = countRestarts(node);
            if (count > restarts.getOrDefault(node, 0L) && !touched.contains(node) && !touchedBefore.contains(node)) {
                found("broker " + node.id() + " restarted, although it was not the target of " + step);
            }
            restarts.put(node, count);
        }
        touchedBefore = new HashSet<>(touched);
    }

    /** How often the broker has started again within its process (rule F3). */
    static long countRestarts(Node node) {
        return node.log().lines().filter(line -> line.contains(RESTART)).count();
    }

    private void found(String anomaly) {
        anomalies.add(anomaly);
        Verdict.printAnomaly(anomaly);
    }

    List<String> anomalies() {
        return List.copyOf(anomalies);
    }

    @Override
    public String toString() {
        return "longest stalls during faults, in ms: " + longestMs;
    }
}
