package barnabas.balance;

import barnabas.metadata.MoveReason;
import barnabas.model.BrokerId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Plans to return replicas to the brokers on which an operator had placed them (rule W3). */
final class PlacementRepair {
    private static final MoveReason REASON = MoveReason.PLACEMENT;

    private final Loads loads;
    private final Set<BrokerId> open;

    PlacementRepair(Loads loads) {
        this.loads = loads;
        this.open = loads.brokers(BrokerLoad::isOpen).stream()
                .map(broker -> broker.id)
                .collect(Collectors.toSet());
    }

    void plan() {
        loads.forEachPartition(partition -> {
            for (BrokerId placed : partition.image.placement()) {
                if (open.contains(placed) && !partition.replicas.contains(placed) && !partition.image.isMoving()) {
                    substituteFor(partition, placed)
                            .ifPresent(from -> returnReplica(partition, from, loads.broker(placed)));
                }
            }
        });
    }

    /** The balancer's replica without which the racks are best. Empty if a pinned leader needs it (rule W12). */
    private Optional<BrokerLoad> substituteFor(PartitionLoad partition, BrokerId placed) {
        int position = partition.image.placement().indexOf(placed);
        return partition.replicas.stream()
                .filter(partition.image::isChosenByBalancer)
                .filter(replica -> !hasFirstRack(partition, partition.replicas)
                        || hasFirstRack(partition, partition.replacing(replica, placed)))
                .min(Comparator.<BrokerId>comparingInt(
                                replica -> loads.racks.most(partition.replacing(replica, placed)))
                        .thenComparing(replica -> partition.replicas.indexOf(replica) != position))
                .map(loads::broker);
    }

    private boolean hasFirstRack(PartitionLoad partition, List<BrokerId> replicas) {
        return replicas.stream().anyMatch(replica -> partition.rank(loads.racks.of(replica)) == 0);
    }

    private void returnReplica(PartitionLoad partition, BrokerLoad from, BrokerLoad to) {
        String why = "an operator has placed it on broker " + to.id;
        String obstacle = to.hasRoomFor(partition.usage.bytes(), REASON)
                ? loads.obstacle(partition, REASON)
                : "that has no room for it";
        if (obstacle == null) {
            loads.moveReplica(partition, from, to, REASON, why);
        } else {
            loads.stuck(partition.id, REASON, why + ", but " + obstacle);
        }
    }
}
