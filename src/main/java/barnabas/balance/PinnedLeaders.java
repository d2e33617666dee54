package barnabas.balance;

import static java.util.Objects.requireNonNullElse;

import barnabas.metadata.MoveReason;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Plans to put the leaders of topics into the racks that an operator has listed (rule W12). */
final class PinnedLeaders {
    private static final MoveReason REASON = MoveReason.LEADER_RACK;

    private final Loads loads;
    private final Map<String, List<BrokerLoad>> openByRack;

    PinnedLeaders(Loads loads) {
        this.loads = loads;
        this.openByRack =
                loads.brokers(BrokerLoad::isOpen).stream().collect(Collectors.groupingBy(broker -> broker.rack));
    }

    void plan() {
        loads.forEachPartition(partition -> {
            if (!partition.leaderRacks.isEmpty() && !partition.image.isMoving()) {
                moveLeader(partition, broker -> loads.facts.isSteady(partition.id, broker.id));
                // These moves wait until their destinations are steady, but operators see them already.
                moveLeader(partition, broker -> true);
                if (moveReplica(partition)) {
                    moveLeader(partition, broker -> true);
                }
            }
        });
    }

    private void moveLeader(PartitionLoad partition, Predicate<BrokerLoad> which) {
        if (partition.leader == null || loads.facts.history().failure(partition.id) != null) {
            return;
        }
        BrokerLoad from = loads.broker(partition.leader);
        partition.replicas.stream()
                .filter(partition.inSync::contains)
                .map(loads::broker)
                .filter(to -> to.canLead() && partition.rank(to.rack) < partition.rank(from.rack) && which.test(to))
                .min(Comparator.<BrokerLoad>comparingInt(to -> partition.rank(to.rack))
                        .thenComparingInt(to -> to.after.leaders))
                .ifPresent(to -> loads.moveLeader(
                        partition,
                        to,
                        REASON,
                        "its leader is " + Amounts.place(from.rack) + ", and is to be " + Amounts.place(to.rack)));
    }

    /** Gives the first rack a replica if it has none, which cannot weaken the racks. Returns whether it gets one. */
    private boolean moveReplica(PartitionLoad partition) {
        String first = partition.leaderRacks.get(0);
        if (loads.racks.count(partition.replicas, first) > 0) {
            return false;
        }
        String why = "it has no replica " + Amounts.place(first);
        String obstacle = loads.obstacle(partition, REASON);
        BrokerLoad to = obstacle == null
                ? loads.destination(partition, List.of(), openByRack.getOrDefault(first, List.of()), REASON)
                : null;
        if (to == null) {
            String noBroker = "no broker there is up and has room for it";
            loads.stuck(partition.id, REASON, why + ", but " + requireNonNullElse(obstacle, noBroker));
            return false;
        }
        BrokerLoad from = partition.replicas.stream()
                .map(loads::broker)
                .max(Comparator.<BrokerLoad>comparingInt(broker -> loads.racks.count(partition.replicas, broker.rack))
                        .thenComparingInt(broker -> partition.rank(broker.rack))
                        .thenComparingInt(broker -> broker.after.replicas))
                .orElseThrow();
        loads.moveReplica(partition, from, to, REASON, why);
        return true;
    }
}
