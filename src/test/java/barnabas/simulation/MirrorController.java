package barnabas.simulation;

import barnabas.consensus.Input;
import barnabas.consensus.Membership;
import barnabas.consensus.ReplicaId;
import barnabas.model.Eras;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The eras of a simulated mirror. Requests reach the controller late, and its metadata reach the brokers late. */
final class MirrorController {
    private final World world;
    private final ReplicaSet replicaSet;
    private final List<Input.Era> eras = new ArrayList<>();

    MirrorController(World world, ReplicaSet replicaSet, Membership voters) {
        this.world = world;
        this.replicaSet = replicaSet;
        eras.add(new Input.Era(Eras.FIRST_MIRRORED, voters));
    }

    private Input.Era newest() {
        return eras.getLast();
    }

    int eraCount() {
        return eras.size();
    }

    /** A request can take long, or get lost. */
    void ask(int leaderEpoch, Membership voters) {
        if (world.chance(0.7)) {
            long delayMs = world.chance(0.2) ? world.between(100, 4000) : world.between(1, 30);
            world.after(delayMs, () -> decide(leaderEpoch, voters));
        }
    }

    /**
     * The real controller also refuses a step that the target has overtaken. Safety must not depend on that, so it is left out
     * unless the partition has to recover.
     */
    private void decide(int leaderEpoch, Membership voters) {
        boolean isCurrent = Eras.areInOneEra(leaderEpoch, newest().firstEpoch());
        List<ReplicaId> differing = Stream.concat(voters.voters().stream(), newest().voters().voters().stream())
                .filter(voter -> voters.contains(voter) != newest().voters().contains(voter))
                .toList();
        if (isPromoted() || !isCurrent || differing.size() != 1) {
            return;
        }
        boolean followsTarget =
                voters.contains(differing.get(0)) == replicaSet.target().contains(differing.get(0));
        if (followsTarget || !(replicaSet.faults().over() || replicaSet.faults().hasLostDisks())) {
            begin(Eras.firstEpochAfter(newest().firstEpoch()), voters);
        }
    }

    /** Begins the last era, unless that has happened. */
    void promote() {
        if (!isPromoted()) {
            begin(Eras.FIRST_PROMOTED, newest().voters());
        }
    }

    boolean isPromoted() {
        return Eras.isPromoted(newest().firstEpoch());
    }

    private void begin(int firstEpoch, Membership voters) {
        eras.add(new Input.Era(firstEpoch, voters));
        replicaSet.history().tell("began " + newest());
        for (Node node : replicaSet.nodes()) {
            announceTo(node);
        }
    }

    /** A broker can open its replica with metadata that are older than it has known before (rule F4). */
    Input.Era eraAtOpening(Node node) {
        announceTo(node);
        return world.chance(0.5) ? newest() : eras.get(world.index(eras.size()));
    }

    private void announceTo(Node node) {
        Input.Era era = newest();
        long delayMs =
                !replicaSet.faults().over() && world.chance(0.3) ? world.between(100, 3000) : world.between(0, 100);
        node.later(delayMs, () -> node.toReplica(() -> node.driver().input(era)));
    }

    /** Rules Y2, Y3: in a mirrored epoch, a leader counts the voters of this epoch's era. */
    void requireVotersOfEra(int epoch, Membership counted) {
        if (Eras.isMirrored(epoch) && !eras.contains(new Input.Era(Eras.firstEpochOf(epoch), counted))) {
            throw new AssertionError("Y3: leads in epoch=" + epoch + " with " + counted + ", and the eras are " + eras);
        }
    }

    boolean hasVoters(List<ReplicaId> voters) {
        return Set.copyOf(newest().voters().voters()).equals(Set.copyOf(voters));
    }
}
