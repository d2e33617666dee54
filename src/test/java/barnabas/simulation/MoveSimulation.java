package barnabas.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.consensus.ReplicaId;
import barnabas.consensus.RuleBook;
import java.util.List;

/** One of three replicas moves to a fourth broker. The producers never pause, so no idle moment mends anything. */
final class MoveSimulation {
    private static final int FACTOR = 3;
    private static final long ENDS_WITHIN_MS = 10_000;

    private final World world;
    private final Simulation simulation;
    private final ReplicaSet replicaSet;
    private final Node leaving;
    private final Node staying;
    private final Node joining;

    private MoveSimulation(long seed) {
        world = new World(seed);
        Scenario healthy = new Scenario(Scenario.Profile.MEMBERS, FACTOR + 1, FACTOR, true, true, false, 0, 0);
        simulation = new Simulation(world, healthy, RuleBook.real(), Flaw.NONE);
        replicaSet = simulation.replicaSet();
        leaving = replicaSet.node(world.index(FACTOR));
        staying = replicaSet.node((leaving.id + 1 + world.index(FACTOR - 1)) % FACTOR);
        joining = replicaSet.node(FACTOR);
        simulation.start();
        pass(world.between(3_000, 6_000));
    }

    /** The new replica acknowledges late, when the leader is reading the same batches again (rule A7). */
    static void stallTheLearner(long seed) {
        MoveSimulation move = new MoveSimulation(seed);
        move.replicaSet.faults().makeReadsCold();
        move.begin();
        move.pass(move.world.between(0, 150));
        move.joining.pause();
        move.pass(move.world.between(500, 4_000));
        move.joining.resume();
        move.awaitEnd();
    }

    /** Rule W4: the old replica stays until the dead one is back. */
    static void killAStayingReplica(long seed) {
        MoveSimulation move = new MoveSimulation(seed);
        move.joining.pause();
        move.begin();
        move.pass(move.world.between(0, 1_000));
        move.staying.kill(false, false);
        move.pass(move.world.between(50, 1_000));
        move.joining.resume();
        move.pass(ENDS_WITHIN_MS);
        assertThat(move.voters())
                .as("the voters while one is dead")
                .contains(move.leaving.disk().self, move.joining.disk().self);
        move.staying.start();
        move.awaitEnd();
    }

    private void begin() {
        replicaSet.retarget(replicaSet.target().stream()
                .map(replica -> replica.equals(leaving.disk().self) ? joining.disk().self : replica)
                .toList());
    }

    private void awaitEnd() {
        pass(ENDS_WITHIN_MS);
        assertThat(voters()).as("the voters after the move").hasSameElementsAs(replicaSet.target());
        long committed = replicaSet.history().committedEnd();
        pass(1_000);
        assertThat(joining.driver().highWatermark())
                .as("what the new replica has")
                .isGreaterThan(committed);
    }

    private List<ReplicaId> voters() {
        return replicaSet.leader().driver().status().membership().voters();
    }

    private void pass(long ms) {
        simulation.runUntil(world.nowMs() + ms);
    }
}
