package barnabas.it.cluster;

import static org.awaitility.Awaitility.await;

import barnabas.testkit.network.Channel;
import barnabas.testkit.network.Network;
import barnabas.testkit.network.Way;
import barnabas.testkit.process.Folders;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Carries out faults on a cluster, and undoes them. */
final class Faults {
    /** Undoes a fault. */
    interface Heal {
        void heal() throws IOException, InterruptedException;
    }

    private static final Channel[] BETWEEN_BROKERS = {Channel.CLUSTER, Channel.LINK};
    private static final Duration RESET_EVERY = Duration.ofMillis(250);
    private static final Duration BETWEEN_RETURNS = Duration.ofSeconds(1);
    private static final Duration DELAY = Duration.ofMillis(50);
    private static final Duration IN_SYNC_MAX = Duration.ofSeconds(90);

    private final Cluster cluster;
    private final String topic;
    private final Availability availability;

    /** The brokers that may restart because of the current step. */
    private final Set<Node> touched = new HashSet<>();

    /** Nobody checks what clients notice while these faults last. */
    Faults(Cluster cluster, String topic) {
        this(cluster, topic, new Availability(cluster, List.of()));
    }

    Faults(Cluster cluster, String topic, Availability availability) {
        this.cluster = cluster;
        this.topic = topic;
        this.availability = availability;
    }

    /** An action during or after a fault. */
    interface Meanwhile {
        void run() throws Exception;
    }

    /**
     * Runs the faults of a step and undoes them. The second fault begins in the middle of the first one. The method
     * returns when all brokers have started again.
     *
     * @param meanwhile runs after the first fault has begun
     */
    void pass(FaultPlan.Step step, Meanwhile meanwhile) throws Exception {
        List<Heal> heals = new ArrayList<>();
        touched.clear();
        try {
            try (Availability.Watch ignored = beginWatched(step, heals)) {
                meanwhile.run();
                Thread.sleep(step.lasts().toMillis() / (step.second() == null ? 1 : 2));
            }
            if (step.second() != null) {
                // Two faults can take the majority.
                touched.addAll(cluster.nodes());
                heals.add(begin(step.second(), step));
                Thread.sleep(step.lasts().toMillis() / 2);
            }
        } finally {
            for (Heal heal : heals) {
                heal.heal();
            }
        }
        cluster.nodes().forEach(Node::awaitStarted);
        availability.checkRestarts(touched, step);
    }

    /**
     * The same with what a step requires of a cluster under test: before a replica loses its data, and after that, all
     * replicas get in sync. Then the cluster rests.
     *
     * @param topics those that must be in sync
     * @param recovery waits until clients continue after the faults
     */
    void pass(FaultPlan.Step step, List<String> topics, Meanwhile recovery) throws Exception {
        boolean losesData = step.first().needs() == Fault.Needs.ALL_IN_SYNC;
        if (losesData) {
            awaitInSync(topics);
        }
        pass(step, () -> {});
        recovery.run();
        if (losesData) {
            awaitInSync(topics);
        }
        Thread.sleep(step.calm().toMillis());
    }

    /** Begins the first fault of a step, and adds what undoes it to {@code heals}. */
    private Availability.Watch beginWatched(FaultPlan.Step step, List<Heal> heals)
            throws IOException, InterruptedException {
        Fault fault = step.first();
        if (fault.stall() == Fault.Stall.KILLED) {
            availability.awaitCalm(fault);
            // A kill counts from the end of the process. Until then its sockets are open, and nobody can notice it.
            heals.add(begin(fault, step));
            return availability.watch(fault);
        }
        if (fault.stall() == Fault.Stall.VANISHED) {
            // No signal reaches a consumer whose partitions are all on the lost broker.
            cluster.electPreferredLeaders();
        }
        // Resets and restarts in turn are over when begin returns.
        Availability.Watch watch = availability.watch(fault);
        try {
            heals.add(begin(fault, step));
            return watch;
        } catch (IOException | InterruptedException | RuntimeException | AssertionError failed) {
            watch.close();
            throw failed;
        }
    }

    private void awaitInSync(List<String> topics) {
        topics.forEach(each -> cluster.awaitInSync(each, IN_SYNC_MAX));
    }

    Heal begin(Fault fault, FaultPlan.Step step) throws IOException, InterruptedException {
        Node leader = cluster.leader(topic, step.partition());
        List<Node> others = new ArrayList<>(cluster.nodes());
        others.remove(leader);
        // With more than three brokers, some have no replica.
        List<Node> followers = new ArrayList<>(others);
        if (others.size() > 2) {
            followers.retainAll(await().ignoreExceptions()
                    .until(() -> cluster.replicas(topic, step.partition()), replicas -> !replicas.isEmpty()));
        }
        Node follower = followers.isEmpty() ? leader : followers.get(step.choice() % followers.size());
        return switch (fault) {
            case KILL_LEADER -> kill(List.of(leader));
            case KILL_FOLLOWER -> kill(List.of(follower));
            case KILL_CONTROLLER -> kill(List.of(cluster.controller()));
            case KILL_ALL -> kill(cluster.nodes());
            case PAUSE_LEADER -> pause(leader);
            case PAUSE_FOLLOWER -> pause(follower);
            case STOP_IN_TURN -> stopInTurn();
            case WIPE_FOLLOWER -> wipe(follower);
            default -> beginBetween(fault, leader, others, follower, step.lasts());
        };
    }

    private Heal beginBetween(Fault fault, Node leader, List<Node> others, Node follower, Duration lasts)
            throws InterruptedException {
        Network network = cluster.network();
        switch (fault) {
            case CUT_PAIR -> network.holdBoth(leader.id(), follower.id(), BETWEEN_BROKERS);
            case CUT_FROM_LEADER -> network.hold(leader.id(), follower.id(), BETWEEN_BROKERS);
            case CUT_TO_LEADER -> network.hold(follower.id(), leader.id(), BETWEEN_BROKERS);
            case ISOLATE_LEADER -> isolate(leader, BETWEEN_BROKERS);
            case RETURN_IN_TURN -> {
                isolate(leader, BETWEEN_BROKERS);
                return () -> {
                    network.release(leader.id(), follower.id());
                    Thread.sleep(BETWEEN_RETURNS.toMillis());
                    network.heal();
                };
            }
            case ISOLATE_FOLLOWER -> isolate(follower, BETWEEN_BROKERS);
            case CUT_LINKS -> isolate(leader, Channel.LINK);
            case CUT_AKKA -> isolate(leader, Channel.CLUSTER);
            case CUT_CLIENTS -> network.holdBoth(Way.CLIENTS, leader.id(), Channel.KAFKA);
            case VANISH_LEADER -> {
                isolate(leader, BETWEEN_BROKERS);
                network.holdBoth(Way.CLIENTS, leader.id(), Channel.KAFKA);
            }
            case DELAYS ->
                others.forEach(other -> {
                    network.delay(leader.id(), other.id(), DELAY, BETWEEN_BROKERS);
                    network.delay(other.id(), leader.id(), DELAY, BETWEEN_BROKERS);
                });
            case RESETS -> {
                for (long ms = 0; ms < lasts.toMillis(); ms += RESET_EVERY.toMillis()) {
                    others.forEach(other -> network.reset(leader.id(), other.id(), BETWEEN_BROKERS));
                    Thread.sleep(RESET_EVERY.toMillis());
                }
            }
            default -> throw new IllegalArgumentException("fault=" + fault);
        }
        return network::heal;
    }

    /** Cuts off a broker from all others. */
    void isolate(Node node, Channel... channels) {
        touched.add(node);
        for (Node other : cluster.nodes()) {
            if (!Objects.equals(other, node)) {
                cluster.network().holdBoth(node.id(), other.id(), channels);
            }
        }
    }

    private Heal kill(List<? extends Node> nodes) throws InterruptedException {
        touched.addAll(nodes);
        List<Node> killed = new ArrayList<>();
        for (Node node : nodes) {
            if (node.isAlive()) {
                killed.add(node);
                node.kill();
            }
        }
        return () -> {
            for (Node node : killed) {
                node.launch();
            }
        };
    }

    private Heal pause(Node node) throws IOException, InterruptedException {
        touched.add(node);
        if (!node.isAlive()) {
            return () -> {};
        }
        node.pause();
        return () -> {
            if (node.isAlive()) { // another fault may have killed it meanwhile
                node.resume();
            }
        };
    }

    private Heal stopInTurn() throws IOException, InterruptedException {
        touched.addAll(cluster.nodes());
        for (Node node : cluster.nodes()) {
            int exit = node.terminate();
            if (exit != 0) {
                throw new AssertionError("broker=" + node.id() + " ended with " + exit + " on SIGTERM");
            }
            node.start();
        }
        return () -> {};
    }

    private Heal wipe(Node node) throws IOException, InterruptedException {
        touched.add(node);
        node.kill();
        Folders.delete(node.dataDir());
        return node::launch;
    }
}
