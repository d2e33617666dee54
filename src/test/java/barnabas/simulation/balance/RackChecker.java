package barnabas.simulation.balance;

import static barnabas.simulation.balance.MoveChecker.require;

import barnabas.metadata.BalancePolicy;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Checks that a cluster at rest is as safe as it was, and as its operator has made it (rules W3, W5). */
final class RackChecker {
    private final ModelCluster cluster;
    private final Map<PartitionId, List<BrokerId>> placements = new HashMap<>();

    RackChecker(ModelCluster cluster) {
        this.cluster = cluster;
    }

    /** Call this AFTER an operator's reassignment that was accepted. */
    void placed(ModelPartition partition) {
        placements.put(partition.id, cluster.placement(partition).target());
    }

    /** Call this when all brokers are back, and the plan is empty. */
    void checkRest() {
        List<BrokerId> usable = cluster.policy().usable(cluster.image);
        boolean areRacksKnown = usable.stream().allMatch(broker -> cluster.brokers.get(broker).rack != null);
        if (areRacksKnown) {
            checkSurvival("the metadata log", cluster.voters(), usable);
        }
        for (ModelPartition partition : cluster.partitions.values()) {
            PartitionImage image = cluster.placement(partition);
            List<BrokerId> possible = usable.stream()
                    .filter(broker -> image.replicas().contains(broker) || hasRoom(broker, partition))
                    .toList();
            if (image.manual()) {
                checkReturn(partition, possible);
            }
            if (areRacksKnown && (!image.manual() || survivesAnyRack(placements.get(partition.id)))) {
                checkSurvival(partition.id, image.replicas(), possible);
            }
        }
    }

    private void checkReturn(ModelPartition partition, List<BrokerId> possible) {
        boolean isPinned = !BalancePolicy.leaderRacks(cluster.image.topic(partition.id.topic()))
                .isEmpty();
        PartitionImage image = cluster.placement(partition);
        require(
                isPinned
                        || placements.get(partition.id).stream()
                                .filter(possible::contains)
                                .allMatch(image.replicas()::contains),
                "W3: a replica has not returned to its place",
                image);
    }

    private void checkSurvival(Object log, List<BrokerId> replicas, List<BrokerId> possible) {
        long places = countByRack(possible).stream()
                .mapToLong(brokers -> Math.min(brokers, minority(replicas)))
                .sum();
        require(
                places < replicas.size() || survivesAnyRack(replicas),
                "W5: the loss of a rack would stop " + log,
                replicas);
    }

    private boolean survivesAnyRack(List<BrokerId> replicas) {
        return Collections.max(countByRack(replicas)) <= minority(replicas);
    }

    private static int minority(List<BrokerId> replicas) {
        return (replicas.size() - 1) / 2;
    }

    private Collection<Long> countByRack(List<BrokerId> brokers) {
        return brokers.stream()
                .collect(Collectors.groupingBy(
                        broker -> String.valueOf(cluster.brokers.get(broker).rack), Collectors.counting()))
                .values();
    }

    private boolean hasRoom(BrokerId broker, ModelPartition partition) {
        return cluster.usedBytes(broker, PartitionImage::replicas) + partition.bytes
                <= ModelController.SETTINGS.diskLimit() * cluster.brokers.get(broker).diskBytes;
    }
}
