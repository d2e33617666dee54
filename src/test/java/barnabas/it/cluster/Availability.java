package barnabas.it.cluster;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BinaryOperator;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * Checks that clients work while a fault lasts, and that no broker restarts unless a fault has touched it. For a single
 * thread.
 */
final class Availability {
    /** The request timeout of Kafka's clients. */
    static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    /** How long the client of a coordinator may wait after a kill. The next coordinator has to load its state first. */
    static final Duration COORDINATOR_STALL = Duration.ofSeconds(3);

    private static final Duration CALM = Duration.ofSeconds(1);
    private static final Duration POLL = Duration.ofMillis(10);
    private static final String RESTART = " starts again: ";

    /**
     * @param stallMin it may wait this long in any fault, for example for the session of a lost member
     * @param hasWorkedSince whether it has had a success for each of its partitions since this {@link System#nanoTime}
     * @param isSignalled whether the other brokers tell it of a broker that has vanished
     */
    record Client(
            String name,
            Duration requestTimeout,
            Duration stallMin,
            LongPredicate hasWorkedSince,
            boolean isSignalled) {
        Client(String name, Duration requestTimeout, Duration stallMin, LongPredicate hasWorkedSince) {
            this(name, requestTimeout, stallMin, hasWorkedSince, false);
        }

        Duration stallMax(Fault.Stall stall) {
            Duration max = Collections.max(List.of(stall.max, stallMin));
            boolean timesOut = stall == Fault.Stall.PAUSED || (stall == Fault.Stall.VANISHED && !isSignalled);
            return timesOut ? max.plus(requestTimeout) : max;
        }
    }

    private final Cluster cluster;
    private final List<Client> clients;
    private final Set<Fault.Stall> limitedStalls;
    private final Map<Node, Long> restarts = new HashMap<>();
    private final Map<String, Map<Fault.Stall, Long>> longestMs = new TreeMap<>();
    private final Anomalies anomalies = new Anomalies();

    /** A broker may learn only in the next step that it was downed. */
    private Set<Node> touchedBefore = Set.of();

    Availability(Cluster cluster, List<Client> clients) {
        this(cluster, clients, EnumSet.allOf(Fault.Stall.class));
    }

    private Availability(Cluster cluster, List<Client> clients, Set<Fault.Stall> limitedStalls) {
        this.limitedStalls = limitedStalls;
        this.cluster = cluster;
        this.clients = List.copyOf(clients);
        cluster.nodes().forEach(node -> restarts.put(node, countRestarts(node)));
    }

    /** Watches the clients of both. */
    Availability and(Availability other) {
        return new Availability(
                cluster, Stream.concat(clients.stream(), other.clients.stream()).toList());
    }

    /** For clients that the brokers cannot tell of a vanished machine. */
    Availability withoutSignals() {
        return new Availability(
                cluster,
                clients.stream()
                        .map(client -> new Client(
                                client.name(), client.requestTimeout(), client.stallMin(), client.hasWorkedSince()))
                        .toList(),
                limitedStalls);
    }

    /** For a load that uses up the processors: clients may wait this long after a kill, and for any time otherwise. */
    Availability limitingOnlyKills(Duration max) {
        List<Client> patient = clients.stream()
                .map(client -> new Client(client.name(), client.requestTimeout(), max, client.hasWorkedSince()))
                .toList();
        return new Availability(cluster, patient, Set.of(Fault.Stall.KILLED));
    }

    static Duration requestTimeout(Map<String, ?> clientSettings) {
        return clientSettings.get("request.timeout.ms") instanceof Integer ms ? Duration.ofMillis(ms) : DEFAULT_TIMEOUT;
    }

    /**
     * Waits until restarted brokers have their leaderships back, and then for a second in which the clients that have
     * the limit of this fault need a third of it at most. Brokers and clients that have just started use up the
     * processors while Java loads and compiles their code, and that alone can exceed the limit after a kill.
     */
    void awaitCalm(Fault fault) {
        List<Client> limited = clients.stream()
                .filter(client -> client.stallMax(fault.stall()).equals(fault.stall().max))
                .toList();
        if (!limited.isEmpty()) {
            cluster.electPreferredLeaders();
            await("clients work without delay before " + fault).until(() -> areCalm(limited, fault));
        }
    }

    /** The same for one client, as if it had the limit after a kill. */
    void awaitCalm(String name) {
        List<Client> named =
                clients.stream().filter(client -> client.name().equals(name)).toList();
        await(name + " works without delay").until(() -> areCalm(named, Fault.KILL_LEADER));
    }

    private boolean areCalm(List<Client> limited, Fault fault) throws InterruptedException {
        Watch watch = new Watch(fault);
        try {
            Thread.sleep(CALM.toMillis());
        } finally {
            watch.stop();
        }
        Duration calmMax = fault.stall().max.dividedBy(3);
        return limited.stream()
                .allMatch(client ->
                        watch.longestStalls.getOrDefault(client, Duration.ZERO).compareTo(calmMax) <= 0);
    }

    /** Watches the clients from now on, until the caller closes the result. */
    Watch watch(Fault fault) {
        return new Watch(fault);
    }

    /** Has a thread of its own, because the test's thread may be busy with the fault, or wait for a client. */
    final class Watch implements AutoCloseable {
        private final Fault fault;
        private final long beganNanos = System.nanoTime();
        private final Map<Client, Long> waitingSince = new HashMap<>();
        private final Map<Client, Duration> longestStalls = new HashMap<>();
        private final CompletableFuture<Void> sampling;
        private volatile boolean isStopped;

        private Watch(Fault fault) {
            this.fault = fault;
            this.sampling = CompletableFuture.runAsync(this::run, task -> new Thread(task, "availability").start());
        }

        private void run() {
            while (!isStopped) {
                clients.forEach(this::sample);
                LockSupport.parkNanos(POLL.toNanos());
            }
        }

        private void sample(Client client) {
            long now = System.nanoTime();
            long since = waitingSince.getOrDefault(client, beganNanos);
            if (client.hasWorkedSince().test(since)) {
                waitingSince.put(client, now);
            } else {
                longestStalls.merge(client, Duration.ofNanos(now - since), BinaryOperator.maxBy(Duration::compareTo));
            }
        }

        private void stop() {
            isStopped = true;
            sampling.join();
        }

        @Override
        public void close() {
            stop();
            longestStalls.forEach((client, stall) -> judge(client, fault, stall));
            if (!clients.isEmpty()) {
                Map<String, Long> stallsMs = new TreeMap<>();
                longestStalls.forEach((client, stall) -> stallsMs.put(client.name(), stall.toMillis()));
                System.out.println(Instant.now() + " stalls during " + fault + ", in ms: " + stallsMs);
            }
        }
    }

    private void judge(Client client, Fault fault, Duration stall) {
        longestMs
                .computeIfAbsent(client.name(), name -> new TreeMap<>())
                .merge(fault.stall(), stall.toMillis(), Math::max);
        Duration max = client.stallMax(fault.stall());
        if (stall.compareTo(max) > 0 && limitedStalls.contains(fault.stall())) {
            anomalies.add(client.name() + " waited " + stall.toMillis() + " ms during " + fault + ", and may wait "
                    + max.toMillis());
        }
    }

    /** Call this at the end of each step, with the brokers that its faults have killed, paused or cut off. */
    void checkRestarts(Set<Node> touched, FaultPlan.Step step) {
        for (Node node : cluster.nodes()) {
            long count = countRestarts(node);
            if (count > restarts.getOrDefault(node, 0L) && !touched.contains(node) && !touchedBefore.contains(node)) {
                anomalies.add("broker " + node.id() + " restarted, although it was not the target of " + step);
            }
            restarts.put(node, count);
        }
        touchedBefore = new HashSet<>(touched);
    }

    /** How often the broker has started again within its process (rule F3). */
    static long countRestarts(Node node) {
        return node.log().lines().filter(line -> line.contains(RESTART)).count();
    }

    /** A run should add no faults after an anomaly, because they can wipe the events that explain it. */
    boolean isClean() {
        return anomalies().isEmpty();
    }

    List<String> anomalies() {
        return anomalies.toList();
    }

    @Override
    public String toString() {
        return "longest stalls during faults, in ms: " + longestMs;
    }
}
