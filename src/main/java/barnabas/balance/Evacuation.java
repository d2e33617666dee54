package barnabas.balance;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import barnabas.metadata.MoveReason;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Plans to empty the brokers that are gone or draining, and to relieve those that are not to lead (rules W8, W9). */
final class Evacuation {
    private final Loads loads;
    private final List<BrokerLoad> open;
    private final Set<BrokerId> gone = new HashSet<>();

    /** @param replacesGone whether the mode allows to replace brokers without being asked */
    Evacuation(Loads loads, boolean replacesGone) {
        this.loads = loads;
        this.open = loads.brokers(BrokerLoad::isOpen);
        if (replacesGone) {
            findGone();
        }
    }

    private void findGone() {
        List<BrokerLoad> candidates = loads.brokers(broker -> broker.status == BrokerStatus.GONE && !broker.isDraining);
        int holding = loads.brokers(broker -> broker.now.replicas > 0).size();
        int away = loads.brokers(broker -> broker.now.replicas > 0 && !broker.status.isReachable())
                .size();
        // A lost zone would fill the remaining disks.
        boolean isTooMany = away > 1 && 4 * away > holding;
        for (BrokerLoad broker : candidates) {
            if (!isTooMany) {
                gone.add(broker.id);
            } else if (broker.now.replicas > 0 || loads.facts.seen().voters().contains(broker.id)) {
                loads.stuck(
                        null,
                        MoveReason.BROKER_GONE,
                        why(broker) + ", but " + away + " of " + holding
                                + " brokers are out of reach. Drain it to have it replaced");
            }
        }
    }

    void plan() {
        if (gone.isEmpty() && loads.brokers(broker -> !broker.mayLead).isEmpty()) {
            return;
        }
        moveVotes();
        // Leaderships first, because they move at once.
        loads.forEachPartition(this::moveLeader);
        loads.forEachPartition(partition -> moveReplicas(partition, MoveReason.BROKER_GONE));
        loads.forEachPartition(partition -> moveReplicas(partition, MoveReason.DRAINING));
    }

    /** Null if the broker keeps its replicas and its vote. */
    private @Nullable MoveReason reason(BrokerLoad broker) {
        if (broker.isDraining) {
            return MoveReason.DRAINING;
        }
        return gone.contains(broker.id) ? MoveReason.BROKER_GONE : null;
    }

    private String why(BrokerLoad broker) {
        if (broker.isDraining) {
            return "broker " + broker.id + " is draining";
        }
        return loads.facts.brokers().describeAbsence(broker.id);
    }

    private void moveVotes() {
        for (BrokerLoad from : loads.brokers(broker -> reason(broker) != null && loads.voters.contains(broker.id))) {
            moveVote(from, requireNonNull(reason(from)));
        }
    }

    private void moveVote(BrokerLoad from, MoveReason reason) {
        BrokerLoad to = loads.voteDestination(from.id);
        String failure = loads.facts.history().failure(PartitionId.METADATA);
        if (to == null || failure != null) {
            String obstacle = requireNonNullElse(failure, "no other broker can take its vote");
            loads.stuck(PartitionId.METADATA, reason, why(from) + ", but " + obstacle);
        } else {
            loads.moveVote(from.id, to.id, reason, why(from));
        }
    }

    private void moveLeader(PartitionLoad partition) {
        BrokerLoad from = partition.leader == null ? null : loads.broker(partition.leader);
        if (from == null || from.mayLead) {
            return;
        }
        String why = from.isDraining ? why(from) : "broker " + from.id + " is not to lead";
        BrokerLoad to = partition.replicas.stream()
                .filter(partition.inSync::contains)
                .map(loads::broker)
                .filter(BrokerLoad::canLead)
                .min(Comparator.<BrokerLoad>comparingInt(broker -> partition.rank(broker.rack))
                        .thenComparingInt(broker -> broker.after.leaders))
                .orElse(null);
        String failure = loads.facts.history().failure(partition.id);
        if (to != null && failure == null) {
            loads.moveLeader(partition, to, MoveReason.DRAINING, why);
        } else if (!from.isDraining) { // A draining broker loses the leadership with its replica.
            String obstacle = requireNonNullElse(failure, "no other replica in sync may lead");
            loads.stuck(partition.id, MoveReason.DRAINING, why + ", but " + obstacle);
        }
    }

    private void moveReplicas(PartitionLoad partition, MoveReason reason) {
        PartitionImage image = partition.image;
        // A move that has copied its replicas ends by itself, unless it waits for a dead one (rule W4).
        boolean endsSoon = image.isMoving() && partition.inSync.containsAll(image.target());
        if (endsSoon || (image.reason() != null && partition.isCopying())) {
            return; // The next plan continues when this move has ended.
        }
        for (BrokerId replica : partition.replicas) {
            if (reason(loads.broker(replica)) == reason) {
                moveReplica(partition, loads.broker(replica), reason);
            }
        }
    }

    private void moveReplica(PartitionLoad partition, BrokerLoad from, MoveReason reason) {
        String obstacle = loads.obstacle(partition, reason);
        BrokerLoad to =
                obstacle == null ? loads.destination(partition, partition.without(from.id), open, reason) : null;
        if (to == null) {
            loads.stuck(
                    partition.id, reason, why(from) + ", but " + requireNonNullElse(obstacle, Repairs.NO_DESTINATION));
        } else {
            loads.moveReplica(partition, from, to, reason, why(from));
        }
    }
}
