package barnabas.simulation;

import barnabas.consensus.RaftNode;
import barnabas.consensus.ReplicaId;
import barnabas.consensus.RuleBook;
import barnabas.consensus.Settings;
import java.util.ArrayList;
import java.util.List;

/**
 * Simulates one partition. It begins healthy, is exposed to faults, and must serve again when they are over. The same
 * seed always gives the same simulation.
 */
final class Simulation {
    /**
     * Within this time after the last fault, the partition must serve again, have the voters that it should have, and
     * have its whole log on all of them.
     */
    static final long SERVES_AGAIN_MS = 10_000;

    static final long CHECK_MS = 50;
    private static final int PRODUCERS = 3;

    /** The result of a simulation. */
    record Result(long acked, long steps, long servedAfterMs, boolean lossy) {}

    private final World world;
    private final ReplicaSet replicaSet;
    private final Scenario scenario;
    private final List<Producer> producers = new ArrayList<>();

    Simulation(long seed, RuleBook rules, Flaw flaw) {
        this(new World(seed), (Scenario.Profile) null, rules, flaw);
    }

    Simulation(long seed, Scenario.Profile profile, RuleBook rules, Flaw flaw) {
        this(new World(seed), profile, rules, flaw);
    }

    private Simulation(World world, Scenario.Profile profile, RuleBook rules, Flaw flaw) {
        this(world, profile == null ? Scenario.of(world) : Scenario.of(world, profile), rules, flaw);
    }

    Simulation(World world, Scenario scenario, RuleBook rules, Flaw flaw) {
        this(world, scenario, new ReplicaSet(world, scenario, rules, flaw));
    }

    Simulation(World world, Scenario scenario, ReplicaSet replicaSet) {
        this.world = world;
        this.scenario = scenario;
        this.replicaSet = replicaSet;
    }

    void start() {
        for (Node node : replicaSet.nodes()) {
            node.start();
        }
        for (int id = 0; id < PRODUCERS; id++) {
            producers.add(new Producer(id, world, replicaSet));
            world.after(world.between(0, 500), producers.get(id)::send);
        }
    }

    /** Kills the leader of a healthy partition, and returns how long it takes until another one serves. */
    long failoverMs() {
        start();
        runUntil(world.between(2000, 3000));
        replicaSet.leader().kill(false, false);
        long killedMs = world.nowMs();
        while (!isServed() && world.nowMs() - killedMs < SERVES_AGAIN_MS) {
            runUntil(world.nowMs() + 1);
        }
        return world.nowMs() - killedMs;
    }

    private boolean isServed() {
        Node leader = replicaSet.leader();
        return leader != null && leader.driver().status().serves();
    }

    Result run() {
        start();
        replicaSet.faults().begin();
        runUntil(scenario.faultsUntilMs());
        return awaitServing();
    }

    /** A leader whose disk hangs steps down only after a while. */
    long servesAgainMs() {
        return SERVES_AGAIN_MS + (scenario.leavesOneStuck() ? Settings.DEFAULT.hungDiskMs() : 0);
    }

    /** Call this after the last fault. */
    Result awaitServing() {
        long lastFaultMs = world.nowMs();
        long[] before = producers.stream().mapToLong(Producer::acked).toArray();
        long servesAgainMs = servesAgainMs();
        while (!settled(before)) {
            if (world.nowMs() - lastFaultMs > servesAgainMs) {
                throw replicaSet.history().stuck(state());
            }
            if (world.nowMs() - lastFaultMs > servesAgainMs - 3000 || acknowledgedAll(before)) {
                producers.forEach(Producer::stop);
            }
            runUntil(world.nowMs() + CHECK_MS);
        }
        return new Result(
                replicaSet.history().acks(),
                world.steps(),
                world.nowMs() - lastFaultMs,
                replicaSet.history().lossy());
    }

    void runUntil(long untilMs) {
        while (world.step(untilMs)) {
            onlyOneServes();
        }
    }

    private void onlyOneServes() {
        Node first = null;
        for (Node node : replicaSet.nodes()) {
            if (!node.up() || node.paused() || node.driver() == null) {
                continue;
            }
            if (node.driver().kind() == RaftNode.Kind.LEADER) {
                if (first != null
                        && first.driver().status().serves()
                        && node.driver().status().serves()) {
                    throw replicaSet.history().bothServe(first.id, node.id);
                }
                first = first == null || !first.driver().status().serves() ? node : first;
            }
        }
    }

    private boolean acknowledgedAll(long[] before) {
        for (int id = 0; id < PRODUCERS; id++) {
            if (producers.get(id).acked() <= before[id] + 1) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether a leader serves, every producer gets acknowledgements again, the voters are those that the partition
     * should have, and all of them have the whole log.
     */
    private boolean settled(long[] before) {
        Node leader = replicaSet.leader();
        if (leader == null || (!acknowledgedAll(before) && !replicaSet.history().lossy())) {
            return false;
        }
        RaftNode.Status status = leader.driver().status();
        if (!status.serves()
                || !status.knowsLatest()
                || status.highWatermark() != status.logEnd()
                || !replicaSet.target().containsAll(status.membership().voters())
                || status.membership().size() != replicaSet.target().size()) {
            return false;
        }
        for (ReplicaId replica : replicaSet.target()) {
            Node node = replicaSet.node(replica.broker().value());
            if (node.id == replicaSet.faults().leftStuck()) {
                continue;
            }
            if (node.driver() == null || node.driver().highWatermark() != status.highWatermark()) {
                return false;
            }
        }
        return true;
    }

    String state() {
        StringBuilder all = new StringBuilder(scenario + " target=" + replicaSet.target());
        for (Node node : replicaSet.nodes()) {
            all.append("\n  node=")
                    .append(node.id)
                    .append(' ')
                    .append(node.driver().status());
        }
        return all.toString();
    }

    ReplicaSet replicaSet() {
        return replicaSet;
    }

    int elections() {
        return replicaSet.history().elections();
    }

    List<String> story() {
        return replicaSet.history().story();
    }
}
