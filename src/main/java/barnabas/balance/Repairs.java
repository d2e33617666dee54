package barnabas.balance;

import static java.util.Objects.requireNonNullElse;

import barnabas.metadata.MoveReason;
import barnabas.metadata.Racks;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Plans to mend replication factors and full disks (rules W5, W11). */
final class Repairs {
    static final String NO_DESTINATION = "no other broker is up and has room for it";

    /** Two replicas stop if either fails. So an internal topic gets a second one only on its way to a third. */
    private static final int FRAGILE_FACTOR = 2;

    private final Loads loads;
    private final Racks racks;
    private final List<BrokerLoad> open;

    Repairs(Loads loads) {
        this.loads = loads;
        this.racks = loads.racks;
        this.open = loads.brokers(BrokerLoad::isOpen);
    }

    /** @param internalFactors the minimum of each internal topic, as far as there are brokers */
    void replicationFactors(Map<String, Integer> internalFactors) {
        loads.forEachPartition(partition -> {
            int internal = Math.min(internalFactors.getOrDefault(partition.id.topic(), 0), open.size());
            int wanted = Math.max(partition.factor, internal == FRAGILE_FACTOR ? 0 : internal);
            boolean goesOn = !partition.image.isMoving();
            while (goesOn && partition.replicas.size() < wanted) {
                goesOn = addReplica(partition, wanted);
            }
        });
    }

    private boolean addReplica(PartitionLoad partition, int wanted) {
        MoveReason reason = MoveReason.REPLICATION_FACTOR;
        String why = "it has " + partition.replicas.size() + " of " + wanted + " replicas";
        String obstacle = loads.obstacle(partition, reason);
        BrokerLoad to = obstacle == null ? loads.destination(partition, partition.replicas, open, reason) : null;
        if (to == null) {
            loads.stuck(partition.id, reason, why + ", but " + requireNonNullElse(obstacle, NO_DESTINATION));
            return false;
        }
        loads.addReplica(partition, to, reason, why);
        return true;
    }

    void fullDisks() {
        for (BrokerLoad from : loads.brokers(broker -> broker.isOpen() && broker.isDiskTooFull())) {
            List<BrokerLoad> withRoom =
                    open.stream().filter(broker -> broker.hasRoomFor(0)).toList();
            List<PartitionLoad> largestFirst = from.partitions().stream()
                    .filter(partition -> partition.usage.bytes() > 0 && !partition.image.manual())
                    .sorted(Comparator.comparingLong(partition -> -partition.usage.bytes()))
                    .toList();
            for (PartitionLoad partition : largestFirst) {
                if (from.isDiskTooFull() && !loads.isFull()) {
                    relieve(partition, from, withRoom);
                }
            }
            if (from.isDiskTooFull() && !loads.isFull()) {
                loads.stuck(null, MoveReason.DISK_FULL, fullness(from) + ", but no further replica of it can move");
            }
        }
    }

    private void relieve(PartitionLoad partition, BrokerLoad from, List<BrokerLoad> candidates) {
        if (loads.obstacle(partition, MoveReason.DISK_FULL) == null) {
            BrokerLoad to = loads.destination(partition, partition.without(from.id), candidates, MoveReason.DISK_FULL);
            if (to != null && !racks.weakens(partition.replicas, partition.replacing(from.id, to.id))) {
                loads.moveReplica(partition, from, to, MoveReason.DISK_FULL, fullness(from));
            }
        }
    }

    private static String fullness(BrokerLoad broker) {
        return "the disk of broker " + broker.id + " is " + Amounts.percent(Measure.DISK_USE.of(broker)) + " full";
    }
}
