package barnabas.simulation;

import barnabas.consensus.ReplicaId;
import barnabas.consensus.RuleBook;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** A partition whose replicas remove tombstones, so that followers which are behind them get a reset (rule M7). */
final class CompactionSimulation {
    private static final long PATIENCE_MS = 10_000;

    private final World world;
    private final Simulation simulation;
    private final ReplicaSet replicaSet;

    private CompactionSimulation(World world, Scenario scenario, RuleBook rules) {
        this.world = world;
        this.simulation = new Simulation(world, scenario, rules, Flaw.NONE);
        this.replicaSet = simulation.replicaSet();
    }

    /** Returns how many batches followers have copied from below removed tombstones. */
    static long compactAmongFaults(long seed) {
        World world = new World(seed);
        Scenario any = Scenario.of(world);
        // A replica that restarts during its copy does not vote, so the partition needs all others then.
        Scenario scenario = new Scenario(
                any.profile(), any.nodes(), any.voters(), true, any.members(), false, any.faultsUntilMs(), any.gapMs());
        CompactionSimulation run = new CompactionSimulation(world, scenario, RuleBook.real());
        run.compactUntil(scenario.faultsUntilMs());
        run.simulation.start();
        run.replicaSet.faults().begin();
        run.simulation.runUntil(scenario.faultsUntilMs());
        // The same holds if another replica has lost its disk. Only an operator can help then (rule M9).
        if (Stream.of(run.replicaSet.nodes())
                        .filter(node -> !node.disk().sound())
                        .count()
                < 2) {
            run.simulation.awaitServing();
        }
        return run.replicaSet.tombstones().copies();
    }

    private void compactUntil(long untilMs) {
        world.after(world.between(1, 400), () -> {
            Node node = replicaSet.node(world.index(replicaSet.size()));
            node.process(() -> node.toReplica(() -> replicaSet
                    .tombstones()
                    .remove(node, Math.max(0, node.driver().highWatermark() - world.between(0, 30)))));
            if (world.nowMs() < untilMs) {
                compactUntil(untilMs);
            }
        });
    }

    /**
     * One founder sleeps through its own removal. Another has seen that removal, falls behind the tombstones, and is reset.
     * Then these two are alone, and by their logs they are a majority.
     *
     * @param isMovedBack whether the second one is removed too, and is fed again because its move is reversed
     * @param restarts whether it restarts after its reset
     */
    static void meetAnOutdatedVoterAfterAReset(long seed, RuleBook rules, boolean isMovedBack, boolean restarts) {
        Scenario healthy = new Scenario(Scenario.Profile.MEMBERS, 4, 3, true, true, false, 0, 0);
        new CompactionSimulation(new World(seed), healthy, rules).meetAnOutdatedVoter(isMovedBack, restarts);
    }

    private void meetAnOutdatedVoter(boolean isMovedBack, boolean restarts) {
        simulation.start();
        pass(world.between(2000, 3000));
        Node leader = replicaSet.leader();
        Node outdated = replicaSet.node((leader.id + 1) % 3);
        Node reset = replicaSet.node((leader.id + 2) % 3);
        Node joining = replicaSet.node(3);

        outdated.kill(false, false);
        moveTo(leader, reset, joining);
        pass(500);
        reset.kill(false, false);
        if (isMovedBack) {
            moveTo(leader, joining);
        }
        pass(1000);
        replicaSet.tombstones().remove(leader, leader.driver().highWatermark());
        replicaSet.retarget(replicasOf(leader, reset, joining));

        reset.start();
        runUntil("the reset", () -> reset.disk().end() == 0);
        for (Node left : List.of(outdated, reset)) {
            for (Node right : List.of(leader, joining)) {
                replicaSet.network().cut(left.id, right.id, true);
                replicaSet.network().cut(right.id, left.id, true);
            }
        }
        if (restarts) {
            reset.kill(false, false);
            reset.start();
        }
        outdated.start();
        pass(6000);

        replicaSet.network().heal();
        simulation.awaitServing();
    }

    private void moveTo(Node leader, Node... others) {
        List<ReplicaId> target = replicasOf(leader, others);
        replicaSet.retarget(target);
        runUntil("the move", () -> {
            List<ReplicaId> voters = leader.driver().status().membership().voters();
            return voters.size() == target.size()
                    && voters.containsAll(target)
                    && leader.driver().membershipCommitted();
        });
    }

    private static List<ReplicaId> replicasOf(Node first, Node... others) {
        return Stream.concat(Stream.of(first), Stream.of(others))
                .map(node -> node.disk().self)
                .toList();
    }

    private void runUntil(String what, BooleanSupplier isReached) {
        long untilMs = world.nowMs() + PATIENCE_MS;
        while (!isReached.getAsBoolean()) {
            if (!world.step(untilMs)) {
                throw new IllegalStateException(what + " does not happen: " + simulation.state());
            }
        }
    }

    private void pass(long ms) {
        simulation.runUntil(world.nowMs() + ms);
    }
}
