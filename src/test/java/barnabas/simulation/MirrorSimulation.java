package barnabas.simulation;

import barnabas.consensus.RaftNode;
import barnabas.consensus.RuleBook;
import barnabas.model.Eras;
import java.util.List;

/**
 * Simulates one mirrored partition under the faults of {@link Simulation}. Half of the seeds promote it during the faults. In
 * the others, it first has to be level with its idle source. In the end, it has to serve producers like any partition.
 */
final class MirrorSimulation {
    /** How the copy has ended. */
    enum Ending {
        PROMOTED_DURING_FAULTS,
        LEVEL,
        /** The tail is of a former era. Or a voter is gone, and an epoch lies between the tail's and the leader's (rule Y4). */
        TAIL_WAITS
    }

    record Result(Ending ending, long copiedOffsets, int eras, long acked) {}

    private final World world;
    private final Scenario scenario;
    private final Simulation simulation;
    private final ReplicaSet replicaSet;
    private final Mirror mirror;
    private final MirrorController controller;

    /** @param profile null lets the seed choose one */
    MirrorSimulation(long seed, Scenario.Profile profile, RuleBook rules) {
        this.world = new World(seed);
        this.scenario = profile == null ? Scenario.of(world) : Scenario.of(world, profile);
        this.replicaSet = ReplicaSet.mirrored(world, scenario, rules);
        this.simulation = new Simulation(world, scenario, replicaSet);
        this.mirror = replicaSet.mirror().orElseThrow();
        this.controller = mirror.controller();
    }

    Result run() {
        simulation.start();
        mirror.begin();
        replicaSet.faults().begin();
        if (world.chance(0.5)) {
            world.after(world.between(0, scenario.faultsUntilMs()), controller::promote);
        }
        simulation.runUntil(scenario.faultsUntilMs());
        mirror.stopSource();
        Ending ending = controller.isPromoted() ? Ending.PROMOTED_DURING_FAULTS : awaitLevel();
        long copied = controller.isPromoted() ? 0 : mirror.sourceEnd();
        controller.promote();
        return new Result(
                ending, copied, controller.eraCount(), simulation.awaitServing().acked());
    }

    private Ending awaitLevel() {
        long untilMs = world.nowMs() + simulation.servesAgainMs();
        while (world.nowMs() <= untilMs) {
            if (hasCopiedAll() && isCommittedEverywhere() && controller.hasVoters(replicaSet.target())) {
                return Ending.LEVEL;
            }
            simulation.runUntil(world.nowMs() + Simulation.CHECK_MS);
        }
        if (hasCopiedAll() && isAtTheLimitOfTheTail()) {
            return Ending.TAIL_WAITS;
        }
        throw replicaSet.history().stuck("source-end=" + mirror.sourceEnd() + " " + simulation.state());
    }

    private boolean hasCopiedAll() {
        Node leader = replicaSet.leader();
        return leader != null
                && leader.driver().status().serves()
                && leader.driver().status().logEnd() == mirror.sourceEnd();
    }

    private boolean isCommittedEverywhere() {
        return replicaSet.target().stream()
                .map(replica -> replicaSet.node(replica.broker().value()))
                .filter(node -> node.id != replicaSet.faults().leftStuck())
                .allMatch(node -> node.up() && node.driver().highWatermark() == mirror.sourceEnd());
    }

    private boolean isAtTheLimitOfTheTail() {
        Driver leader = replicaSet.leader().driver();
        RaftNode.Status status = leader.status();
        boolean lacksVoter = status.membership().voters().stream()
                .anyMatch(voter -> voter.broker().value() == replicaSet.faults().leftStuck()
                        || !replicaSet.node(voter.broker().value()).disk().self.equals(voter));
        boolean isOfFormerEra = !Eras.areInOneEra(leader.lastEpochInLog(), status.term());
        return (lacksVoter || isOfFormerEra)
                && status.highWatermark() < status.logEnd()
                && leader.lastEpochInLog() < status.term() - 1;
    }

    List<String> story() {
        return simulation.story();
    }
}
