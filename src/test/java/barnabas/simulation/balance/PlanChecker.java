package barnabas.simulation.balance;

import static barnabas.simulation.balance.MoveChecker.require;

import barnabas.balance.BrokerStatus;
import barnabas.balance.Move;
import barnabas.balance.Plan;
import barnabas.metadata.MoveReason;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Replays a plan on the model's true counts and disks, and checks each of its steps (rules W2, W5, W6). */
final class PlanChecker {
    /** Rounding must not fail a step that changes nothing. */
    private static final double TOLERANCE = 1e-9;

    private final ModelCluster cluster;
    private final List<BrokerId> taking = new ArrayList<>();
    private final Map<BrokerId, Double> counts = new HashMap<>();
    private final Map<BrokerId, Long> usedBytes = new HashMap<>();

    private PlanChecker(Plan plan, ModelCluster cluster) {
        this.cluster = cluster;
        for (Plan.Broker broker : plan.brokers()) {
            counts.put(broker.id(), (double) cluster.replicas(broker.id()));
            usedBytes.put(broker.id(), cluster.usedBytes(broker.id(), PartitionImage::target));
            if (broker.status() == BrokerStatus.UP && !broker.draining() && broker.diskBytes() > 0) {
                taking.add(broker.id());
            }
        }
    }

    /** @param knowsSizes whether the balancer was told the sizes of all partitions */
    static void check(Plan plan, ModelCluster cluster, boolean knowsSizes) {
        PlanChecker checker = new PlanChecker(plan, cluster);
        MoveReason last = MoveReason.BROKER_GONE;
        for (Move move : plan.moves()) {
            require(move.reason().compareTo(last) >= 0 || last.emptiesBroker(), "W5: it is out of order", move);
            last = move.reason();
            if (move.added() != null && !move.partition().equals(PartitionId.METADATA)) {
                checker.replay(move, knowsSizes);
            }
        }
        for (Plan.Broker broker : plan.brokers()) {
            require(broker.after().replicas() == checker.counts.get(broker.id()), "W2: the count is wrong", broker);
            require(
                    !knowsSizes
                            || broker.diskBytes() == 0
                            || broker.after().usedBytes() == checker.usedBytes.get(broker.id()),
                    "W2: the use of the disk is wrong",
                    broker);
        }
    }

    private void replay(Move move, boolean knowsSizes) {
        BrokerId from = move.removed();
        BrokerId to = move.added();
        if (move.reason() == MoveReason.REPLICA_COUNT) {
            require(counts.get(from) - counts.get(to) > countBand(), "W5: the counts are within the band", move);
        } else if (move.reason() == MoveReason.DISK_USE && knowsSizes) {
            require(use(from) - use(to) > 0.1, "W5: the disks are within the band", move);
            require(move.bytes() > 0, "W6: it does not lower the excess", move);
        }
        double excess = countExcess();
        counts.merge(to, 1.0, Double::sum);
        usedBytes.merge(to, move.bytes(), Long::sum);
        if (from != null) {
            counts.merge(from, -1.0, Double::sum);
            usedBytes.merge(from, -move.bytes(), Long::sum);
        }
        if (move.reason().evensOut()) {
            require(countExcess() <= excess + TOLERANCE, "W6: it raises the excess of the counts", move);
        }
        if (move.reason() == MoveReason.DISK_USE && knowsSizes) {
            require(use(from) + TOLERANCE >= use(to), "W6: it carries more than half of the difference", move);
        }
    }

    private double use(BrokerId broker) {
        return (double) usedBytes.get(broker) / cluster.brokers.get(broker).diskBytes;
    }

    private double meanCount() {
        return taking.stream().mapToDouble(counts::get).average().orElse(0);
    }

    private double countBand() {
        return Math.max(1, meanCount() / 10);
    }

    private double countExcess() {
        double mean = meanCount();
        double half = countBand() / 2;
        return taking.stream()
                .mapToDouble(broker -> Math.pow(Math.max(0, Math.abs(counts.get(broker) - mean) - half), 2))
                .sum();
    }
}
