package barnabas.balance;

import static java.util.Objects.requireNonNullElse;

import barnabas.metadata.MoveReason;
import barnabas.metadata.Racks;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Plans to spread the votes on the metadata, and each partition's replicas, over the racks (rule W5). */
final class RackRepair {
    private static final MoveReason REASON = MoveReason.RACK;

    private final Loads loads;
    private final Racks racks;
    private final List<BrokerLoad> open;
    private final List<BrokerId> usable;
    private final Map<Integer, Integer> neededByFactor = new HashMap<>();

    RackRepair(Loads loads) {
        this.loads = loads;
        this.racks = loads.racks;
        this.open = loads.brokers(BrokerLoad::isOpen);
        // A broker that is only away for a while counts, so that its rack does not seem to be missing.
        this.usable = loads.brokers(broker -> !broker.isDraining && broker.status != BrokerStatus.GONE).stream()
                .map(broker -> broker.id)
                .toList();
    }

    void plan() {
        boolean hasOneRack = usable.stream().map(racks::of).distinct().count() <= 1;
        if (hasOneRack || racks.arePartlyKnown(usable)) {
            return;
        }
        if (hasTooManyInOneRack(loads.voters)) {
            spreadOneVote();
        }
        loads.forEachPartition(partition -> {
            boolean goesOn = !partition.image.isMoving();
            while (goesOn && hasTooManyInOneRack(partition.replicas)) {
                goesOn = spreadOneReplica(partition);
            }
        });
    }

    private boolean hasTooManyInOneRack(List<BrokerId> replicas) {
        return racks.most(replicas)
                > neededByFactor.computeIfAbsent(replicas.size(), size -> racks.needed(size, usable));
    }

    private Stream<BrokerId> inFullestRacks(List<BrokerId> replicas) {
        int most = racks.most(replicas);
        return replicas.stream().filter(replica -> racks.count(replicas, racks.of(replica)) == most);
    }

    private boolean spreads(List<BrokerId> replicas, BrokerLoad to) {
        return racks.count(replicas, to.rack) + 1 < racks.most(replicas);
    }

    /** The controller keeps its vote, because a new one would begin all its waits anew. */
    private void spreadOneVote() {
        List<BrokerId> voters = loads.voters;
        BrokerId controller = loads.facts.seen().leader(PartitionId.METADATA);
        BrokerId from = inFullestRacks(voters)
                .filter(voter -> !voter.equals(controller))
                .max(Comparator.naturalOrder())
                .orElseThrow();
        String why = racks.most(voters) + " of the " + voters.size() + " votes are " + Amounts.place(racks.of(from));
        String obstacle = loads.facts.seen().reachable().containsAll(voters)
                ? loads.facts.history().failure(PartitionId.METADATA)
                : "a voter is offline";
        BrokerLoad to = obstacle == null ? loads.voteDestination(from) : null;
        if (to == null || !spreads(voters, to)) {
            loads.stuck(
                    PartitionId.METADATA,
                    REASON,
                    why + ", but " + requireNonNullElse(obstacle, "no broker of another rack is up"));
        } else {
            loads.moveVote(from, to.id, REASON, why);
        }
    }

    private boolean spreadOneReplica(PartitionLoad partition) {
        List<BrokerId> replicas = partition.replicas;
        BrokerLoad from = inFullestRacks(replicas)
                .filter(partition.image::isChosenByBalancer)
                .map(loads::broker)
                .max(loads.preference(replicas))
                .orElse(null);
        if (from == null) {
            return false; // an operator wants it so
        }
        String why = racks.most(replicas) + " of its replicas are " + Amounts.place(from.rack);
        String obstacle = loads.obstacle(partition, REASON);
        BrokerLoad to = obstacle == null ? loads.destination(partition, replicas, open, REASON) : null;
        if (to == null || !spreads(replicas, to)) {
            String noRack = "no broker of another rack is up and has room for it";
            loads.stuck(partition.id, REASON, why + ", but " + requireNonNullElse(obstacle, noRack));
            return false;
        }
        loads.moveReplica(partition, from, to, REASON, why);
        return true;
    }
}
