package barnabas.balance;

import static java.util.Objects.requireNonNullElse;

import barnabas.metadata.MoveReason;
import barnabas.metadata.Racks;
import barnabas.metadata.TopicImage;
import java.util.Comparator;
import java.util.List;

/** Plans to mend replication factors and full disks (rules W5, W11). */
final class Repairs {
    static final String NO_DESTINATION = "no other broker is up and has room for it";

    /** Two replicas stop if either fails. So a topic gets a second one unasked only on its way to a third. */
    private static final int FRAGILE_FACTOR = 2;

    private final Loads loads;
    private final Racks racks;
    private final List<BrokerLoad> open;

    Repairs(Loads loads) {
        this.loads = loads;
        this.racks = loads.racks;
        this.open = loads.brokers(BrokerLoad::isOpen);
    }

    /** @param unasked whether partitions also get replicas that no operator has asked for */
    void replicationFactors(boolean unasked) {
        loads.forEachPartition(partition -> {
            int wanted = Math.max(partition.factor, unasked ? defaultFactor(partition) : 0);
            boolean goesOn = !partition.image.isMoving();
            while (goesOn && partition.replicas.size() < wanted) {
                goesOn = addReplica(partition, wanted);
            }
        });
    }

    /** The replicas that a partition lacks only because the cluster was too small, as far as there are brokers now. */
    private int defaultFactor(PartitionLoad partition) {
        int internal = Math.min(loads.facts.internalFactors().getOrDefault(partition.id.topic(), 0), open.size());
        if (internal > 0) {
            return internal == FRAGILE_FACTOR ? 0 : internal;
        }
        TopicImage topic = loads.facts.seen().image().topic(partition.id.topicId());
        return topic == null || partition.image.manual() || open.size() <= FRAGILE_FACTOR
                ? 0
                : Math.min(topic.growsTo(), open.size());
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
