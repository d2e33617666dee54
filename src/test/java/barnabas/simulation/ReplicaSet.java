package barnabas.simulation;

import barnabas.consensus.Input;
import barnabas.consensus.Membership;
import barnabas.consensus.RaftNode;
import barnabas.consensus.ReplicaId;
import barnabas.consensus.RuleBook;
import barnabas.model.BrokerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** The brokers of a simulation, their network, and the replicas that the partition should have. */
final class ReplicaSet {
    private final World world;
    private final Scenario scenario;
    private final RuleBook rules;
    private final Node[] nodes;
    private final Network network;
    private final History history;
    private final Faults faults;
    private final Tombstones tombstones = new Tombstones();
    private final Membership created;
    private final Optional<Mirror> mirror;
    private List<ReplicaId> target;
    private long directories;

    ReplicaSet(World world, Scenario scenario, RuleBook rules, Flaw flaw) {
        this(world, scenario, rules, flaw, false);
    }

    static ReplicaSet mirrored(World world, Scenario scenario, RuleBook rules) {
        return new ReplicaSet(world, scenario, rules, Flaw.NONE, true);
    }

    private ReplicaSet(World world, Scenario scenario, RuleBook rules, Flaw flaw, boolean isMirrored) {
        this.world = world;
        this.scenario = scenario;
        this.rules = rules;
        this.nodes = new Node[scenario.nodes()];
        this.history = new History(world, scenario.nodes());
        this.network = new Network(world, nodes);
        this.faults = new Faults(world, this, scenario);
        List<ReplicaId> all = new ArrayList<>();
        for (int id = 0; id < nodes.length; id++) {
            all.add(newReplica(id));
        }
        target = List.copyOf(all.subList(0, scenario.voters()));
        created = isMirrored ? Membership.NONE : new Membership(target);
        mirror = isMirrored
                ? Optional.of(new Mirror(world, this, new MirrorController(world, this, new Membership(target))))
                : Optional.empty();
        for (int id = 0; id < nodes.length; id++) {
            nodes[id] = new Node(id, world, this, new Disk(all.get(id), created), flaw);
        }
    }

    private ReplicaId newReplica(int id) {
        return new ReplicaId(new BrokerId(id), new UUID(++directories << 32, id));
    }

    /** Replaces the disk of a broker. The metadata then contain the id of the new directory. */
    void wipe(int id) {
        ReplicaId old = nodes[id].disk().self;
        boolean sameId = nodes[id].flaw == Flaw.WIPED_DISK_KEEPS_ITS_ID;
        ReplicaId fresh = sameId ? old : newReplica(id);
        nodes[id].newDisk(new Disk(fresh, created));
        List<ReplicaId> next = new ArrayList<>(target);
        next.replaceAll(replica -> replica.equals(old) ? fresh : replica);
        retarget(next);
    }

    void retarget(List<ReplicaId> next) {
        target = List.copyOf(next);
        for (Node node : nodes) {
            tellTarget(node);
        }
    }

    private void tellTarget(Node node) {
        world.after(
                world.between(0, 100),
                () -> node.process(() ->
                        node.toReplica(() -> node.driver().input(new Input.Target(target, Set.of())))));
    }

    /** The node that a producer asks: usually the announced leader, otherwise {@code otherwise}. */
    int leaderHint(int otherwise) {
        Node leader = leader();
        return leader == null || world.chance(0.15) ? otherwise : leader.id;
    }

    Node leader() {
        Node found = null;
        int epoch = -1;
        for (Node node : nodes) {
            if (node.up()
                    && node.driver() != null
                    && node.driver().kind() == RaftNode.Kind.LEADER
                    && node.ownAnnouncedEpoch() > epoch) {
                found = node;
                epoch = node.ownAnnouncedEpoch();
            }
        }
        return found;
    }

    int size() {
        return scenario.nodes();
    }

    Node node(int id) {
        return nodes[id];
    }

    Node[] nodes() {
        return nodes;
    }

    Network network() {
        return network;
    }

    History history() {
        return history;
    }

    Tombstones tombstones() {
        return tombstones;
    }

    Faults faults() {
        return faults;
    }

    Optional<Mirror> mirror() {
        return mirror;
    }

    RuleBook rules() {
        return rules;
    }

    List<ReplicaId> target() {
        return target;
    }

    long restMs() {
        return scenario.restMs();
    }

    boolean acksWhenFlushed() {
        return scenario.acksWhenFlushed();
    }
}
