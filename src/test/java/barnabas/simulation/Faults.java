package barnabas.simulation;

import barnabas.consensus.Input;
import barnabas.consensus.LogIntegrity;
import barnabas.consensus.RaftNode;
import barnabas.consensus.ReplicaId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Causes faults and administrative changes one after the other. Each fault ends after a while, and the last ones end
 * together.
 */
final class Faults {
    private enum Failing {
        NOTHING,
        WRITE,
        FLUSH,
        STORE
    }

    private static final int KINDS = 29;
    private static final int NOBODY = -1;

    private final World world;
    private final ReplicaSet replicaSet;
    private final Scenario scenario;
    private final Failing[] failing;
    private final Set<Integer> lostDisks = new HashSet<>();
    private double slowDisk;
    private long slowMs = 400;
    private boolean over;
    private boolean hasColdReads;
    private int leftStuck = NOBODY;

    Faults(World world, ReplicaSet replicaSet, Scenario scenario) {
        this.world = world;
        this.replicaSet = replicaSet;
        this.scenario = scenario;
        this.failing = new Failing[scenario.nodes()];
        java.util.Arrays.fill(failing, Failing.NOTHING);
    }

    void begin() {
        long firstMs = world.between(500, 2000);
        if (scenario.gapMs() < scenario.faultsUntilMs()) {
            world.after(firstMs, this::next);
        }
        world.after(scenario.faultsUntilMs(), this::end);
    }

    private void next() {
        if (over) {
            return;
        }
        something(scenario.profile().pick(world, KINDS));
        world.after(world.between(1, 2 * scenario.gapMs()), this::next);
    }

    private void something(int kind) {
        Node node = someone();
        switch (kind) {
            case 0, 1 -> kill(node, false);
            case 2 -> kill(node, true);
            case 3 -> killAll();
            case 4, 5 -> pause(node);
            case 6, 7 -> cutOneWay(node.id, world.index(replicaSet.size()));
            case 8, 9 -> isolate(node.id);
            case 10 -> reset(node.id, world.index(replicaSet.size()));
            case 11 -> badNetwork();
            case 12, 13 -> stick(node);
            case 14 -> fail(node.id);
            case 15 -> slowDisks();
            case 16 -> stepClock(node);
            case 17, 18 -> transfer();
            case 19 -> members();
            case 20 -> loseDisk(node);
            case 21 -> deleteRecords();
            case 22 -> resetAll(node.id);
            case 23 -> transferAndCut();
            case 24 -> cutAndKill();
            case 25 -> disturbTheWitness();
            case 26 -> impersonate(node.id);
            case 27 -> cutPowerDuringSlowFlushes();
            default -> deleteAndKill();
        }
    }

    /** Chooses the leader half of the time. */
    private Node someone() {
        Node leader = replicaSet.leader();
        return leader != null && world.chance(0.5) ? leader : replicaSet.node(world.index(replicaSet.size()));
    }

    private void tell(String what) {
        replicaSet.history().tell(what);
    }

    private void kill(Node node, boolean powerCut) {
        if (!node.up()) {
            return;
        }
        tell((powerCut ? "power cut node=" : "kill node=") + node.id);
        node.kill(powerCut, world.chance(0.3));
        restartLater(node);
    }

    private void restartLater(Node node) {
        long life = node.incarnation();
        world.after(world.chance(0.4) ? world.between(5, 300) : world.between(300, 4000), () -> restart(node, life));
    }

    private void restart(Node node, long life) {
        if (!node.up() && node.incarnation() == life) {
            tell("start node=" + node.id);
            node.start();
        }
    }

    private void killAll() {
        boolean powerCut = world.chance(0.5);
        for (Node node : replicaSet.nodes()) {
            kill(node, powerCut);
        }
    }

    /** All machines lose their power while batches are written but not flushed. */
    private void cutPowerDuringSlowFlushes() {
        slowDisks();
        world.after(world.between(50, 400), () -> {
            for (Node node : replicaSet.nodes()) {
                kill(node, true);
            }
        });
    }

    /** One follower misses a deletion, and the leader dies. That follower may be elected with the old log start. */
    private void deleteAndKill() {
        Node leader = replicaSet.leader();
        if (leader != null) {
            cutOneWay(leader.id, world.index(replicaSet.size()));
            deleteRecords();
            world.after(world.between(10, 60), () -> kill(leader, false));
        }
    }

    private void pause(Node node) {
        if (!node.up() || node.paused()) {
            return;
        }
        tell("pause node=" + node.id);
        node.pause();
        world.after(world.chance(0.5) ? world.between(50, 900) : world.between(900, 6000), () -> {
            tell("resume node=" + node.id);
            node.resume();
        });
    }

    private void cutOneWay(int from, int to) {
        if (from != to) {
            tell("cut from=" + from + " to=" + to);
            replicaSet.network().cut(from, to, true);
            world.after(world.between(100, 4000), () -> replicaSet.network().cut(from, to, false));
        }
    }

    private void isolate(int id) {
        for (int other = 0; other < replicaSet.size(); other++) {
            if (other != id) {
                cutOneWay(id, other);
                cutOneWay(other, id);
            }
        }
    }

    private void reset(int one, int other) {
        if (one != other && replicaSet.node(one).up() && replicaSet.node(other).up()) {
            tell("reset one=" + one + " other=" + other);
            replicaSet.network().reset(one, other);
            replicaSet.node(one).linkReset(other);
            replicaSet.node(other).linkReset(one);
        }
    }

    private void resetAll(int id) {
        for (int other = 0; other < replicaSet.size(); other++) {
            reset(id, other);
        }
    }

    /** Begins a hand-over, and cuts off the old leader before it learns the result. */
    private void transferAndCut() {
        Node leader = replicaSet.leader();
        if (leader != null) {
            transfer();
            world.after(world.between(0, 30), () -> {
                for (int other = 0; other < replicaSet.size(); other++) {
                    cutOneWay(other, leader.id);
                }
            });
        }
    }

    /**
     * Cuts off the leader and kills it, so that its last writes exist only there. Figure 8 of the Raft paper needs
     * this.
     */
    private void cutAndKill() {
        Node leader = replicaSet.leader();
        if (leader != null) {
            for (int other = 0; other < replicaSet.size(); other++) {
                if (other != leader.id) {
                    cutOneWay(leader.id, other);
                }
            }
            world.after(world.between(0, 500), () -> {
                kill(leader, false);
                for (int other = 0; other < replicaSet.size(); other++) {
                    replicaSet.network().cut(leader.id, other, false);
                }
            });
        }
    }

    /**
     * Cuts off one follower from the leader. Then the other follower either restarts, and forgets that the leader is
     * alive, or can no longer tell the leader of a new epoch.
     */
    private void disturbTheWitness() {
        Node leader = replicaSet.leader();
        if (leader == null || replicaSet.size() < 3) {
            return;
        }
        Node deaf = replicaSet.node((leader.id + 1) % replicaSet.size());
        Node witness = replicaSet.node((leader.id + 2) % replicaSet.size());
        for (int[] way : new int[][] {{leader.id, deaf.id}, {deaf.id, leader.id}}) {
            replicaSet.network().cut(way[0], way[1], true);
            world.after(2000, () -> replicaSet.network().cut(way[0], way[1], false));
        }
        if (world.chance(0.3)) {
            world.after(world.between(700, 1000), () -> cutOneWay(witness.id, leader.id));
            return;
        }
        world.after(world.between(1100, 1500), () -> {
            if (witness.up()) {
                witness.kill(false, true);
                long life = witness.incarnation();
                world.after(world.between(5, 100), () -> restart(witness, life));
            }
        });
    }

    private void impersonate(int id) {
        tell("impostor of node=" + id);
        for (Node other : replicaSet.nodes()) {
            if (other.id != id) {
                other.meetImpostorOf(id);
            }
        }
    }

    private void badNetwork() {
        replicaSet.network().quality(0.15 * world.index(3), 0.1, 0.2);
        world.after(world.between(500, 3000), () -> replicaSet.network().quality(0, 0, 0.02));
    }

    private void stick(Node node) {
        tell("disk hangs node=" + node.id);
        node.stick();
        world.after(world.between(300, 7000), node::unstick);
    }

    private void fail(int id) {
        Failing[] kinds = Failing.values();
        failing[id] = kinds[world.index(kinds.length)];
        tell("failing node=" + id + " " + failing[id]);
    }

    private void slowDisks() {
        slowDisk = 0.3;
        slowMs = world.chance(0.5) ? 400 : 2500;
        world.after(world.between(200, 2000), () -> slowDisk = over ? 0 : 0.01);
    }

    private void stepClock(Node node) {
        tell("clock step node=" + node.id);
        node.stepClock(world.chance(0.5) ? world.between(250, 2000) : 3_600_000);
    }

    private void transfer() {
        Node leader = replicaSet.leader();
        List<ReplicaId> target = replicaSet.target();
        if (leader != null) {
            ReplicaId to = target.get(world.index(target.size()));
            tell("transfer to=" + to);
            leader.process(() -> leader.toReplica(() -> leader.driver().input(new Input.Transfer(to))));
        }
    }

    private void members() {
        if (!scenario.members() || !lostDisksAreWhole()) {
            return; // no partition survives if a damaged replica becomes the only one
        }
        int size = 1 + world.index(3);
        List<ReplicaId> all = new ArrayList<>();
        for (Node node : replicaSet.nodes()) {
            all.add(world.index(all.size() + 1), node.disk().self);
        }
        List<ReplicaId> next = all.subList(0, Math.min(size, all.size()));
        tell("target " + next);
        replicaSet.retarget(next);
    }

    /**
     * Damages or replaces one disk. The disk before must be complete again, because replication does not promise to
     * survive more than one loss at a time.
     */
    private void loseDisk(Node node) {
        if (!scenario.acksWhenFlushed()
                || replicaSet.target().size() < 3
                || !replicaSet.target().contains(node.disk().self)) {
            return;
        }
        if (!othersAreWhole()) {
            return;
        }
        kill(node, false);
        lostDisks.add(node.id);
        if (world.chance(0.5)) {
            tell("wiped node=" + node.id);
            replicaSet.wipe(node.id);
        } else {
            tell("damaged node=" + node.id);
            node.disk().damaged(world);
            if (node.flaw == Flaw.TRUSTS_DAMAGED_DISK) {
                node.disk().soundAgain();
            }
        }
    }

    private boolean othersAreWhole() {
        Node leader = replicaSet.leader();
        if (leader == null
                || leader.paused()
                || leader.stuck()
                || !leader.driver().membershipCommitted()) {
            return false;
        }
        RaftNode.Status status = leader.driver().status();
        List<ReplicaId> voters = status.membership().voters();
        if (!status.serves()
                || voters.size() != replicaSet.target().size()
                || !voters.containsAll(replicaSet.target())) {
            return false;
        }
        return lostDisksAreWhole()
                && replicaSet.mirror().stream()
                        .allMatch(mirror -> mirror.controller().hasVoters(voters));
    }

    boolean hasLostDisks() {
        return !lostDisks.isEmpty();
    }

    private boolean lostDisksAreWhole() {
        for (int id : lostDisks) {
            Node node = replicaSet.node(id);
            if (!node.up()
                    || node.driver() == null
                    || node.driver().status().integrity() != LogIntegrity.SOUND
                    || node.driver().highWatermark() < replicaSet.history().committedEnd()) {
                return false;
            }
        }
        return true;
    }

    private void deleteRecords() {
        Node leader = replicaSet.leader();
        if (leader != null) {
            long highWatermark = leader.driver().highWatermark();
            if (highWatermark > 20) {
                long to = world.between(highWatermark / 2, highWatermark);
                if (to % 3 == 0) {
                    replicaSet.history().beginTiering();
                    leader.process(() -> leader.toReplica(() -> leader.driver().dropLocal(to)));
                } else {
                    leader.process(() -> leader.toReplica(() -> leader.driver().delete(to)));
                }
            }
        }
    }

    private void end() {
        over = true;
        tell("last fault");
        slowDisk = 0;
        java.util.Arrays.fill(failing, Failing.NOTHING);
        replicaSet.network().heal();
        if (scenario.leavesOneStuck() && lostDisks.isEmpty() && allSound()) {
            Node left = someone();
            leftStuck = left.id;
            if (left.up()) {
                left.stick();
            }
        }
        for (Node node : replicaSet.nodes()) {
            if (!node.up()) {
                node.start();
            }
            node.resume();
            if (node.id != leftStuck) {
                node.unstick();
            }
        }
    }

    private boolean allSound() {
        for (Node node : replicaSet.nodes()) {
            if (!node.disk().sound()) {
                return false;
            }
        }
        return true;
    }

    /** The node whose disk hangs until the end; -1 if there is none. */
    int leftStuck() {
        return leftStuck;
    }

    /** From now on, a leader reads committed batches in the background, as a broker does with old ones. */
    void makeReadsCold() {
        hasColdReads = true;
    }

    boolean hasColdReads() {
        return hasColdReads;
    }

    long slowMs() {
        return slowMs;
    }

    boolean over() {
        return over;
    }

    double slowDisk() {
        return slowDisk;
    }

    boolean failsWrite(int id) {
        return fails(id, Failing.WRITE);
    }

    boolean failsFlush(int id) {
        return fails(id, Failing.FLUSH);
    }

    boolean failsStore(int id) {
        return fails(id, Failing.STORE);
    }

    private boolean fails(int id, Failing kind) {
        if (failing[id] != kind) {
            return false;
        }
        failing[id] = Failing.NOTHING;
        return true;
    }
}
