package barnabas.metadata;

import barnabas.metadata.MetadataRecord.MetadataVotersChosen;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/**
 * Decides the balancer's moves. The balancer has planned them on an older image, so everything that the metadata can
 * tell is checked again (rules W3, W4, W9). INVALID_UPDATE_VERSION means that the plan is out of date.
 */
public final class BalancerMoves {
    private final List<BrokerId> initialVoters;
    private final BalancePolicy policy;
    private final Racks racks;
    private final List<MetadataRecord> records = new ArrayList<>();
    private MetadataImage image;

    public BalancerMoves(MetadataImage image, List<BrokerId> initialVoters) {
        this.image = image;
        this.initialVoters = initialVoters;
        this.policy = BalancePolicy.of(image);
        this.racks = Racks.of(image);
    }

    /** Must be called only once. The outcomes are in the order of {@code moves}. */
    public Decision<List<Outcome>> decide(List<BalancerMove> moves) {
        Outcome level = FeatureLevelChange.require(image, FeatureLevel.BALANCING, "Balancing");
        List<Outcome> outcomes = new ArrayList<>(moves.size());
        for (BalancerMove move : moves) {
            if (!level.succeeded()) {
                outcomes.add(level);
            } else {
                outcomes.add(move.topicId().equals(Uuid.METADATA_TOPIC_ID) ? moveVote(move) : moveReplica(move));
            }
        }
        return new Decision<>(records, outcomes);
    }

    private Outcome moveVote(BalancerMove move) {
        Set<BrokerId> voters = Set.copyOf(MetadataVoters.of(image, initialVoters));
        if (!voters.equals(Set.copyOf(move.from()))) {
            return outOfDate("The voters have changed since the move was planned.");
        }
        Outcome valid = validateStep(move);
        for (BrokerId added : without(move.to(), move.from())) {
            valid = valid.succeeded() ? MetadataVoters.validateNew(image, added) : valid;
        }
        if (valid.succeeded() && !voters.equals(Set.copyOf(move.to()))) {
            add(new MetadataVotersChosen(move.to()));
        }
        return valid;
    }

    private Outcome moveReplica(BalancerMove move) {
        PartitionImage partition = image.partition(move.topicId(), move.partition());
        if (partition == null) {
            return Outcome.refused(Errors.UNKNOWN_TOPIC_ID, Errors.UNKNOWN_TOPIC_ID.message());
        }
        if (partition.epoch() != move.epoch() || !partition.target().equals(move.from())) {
            return outOfDate("The partition has changed since the move was planned.");
        }
        Outcome valid = cancels(move, partition) ? Outcome.DONE : validate(move, partition);
        if (valid.succeeded() && !move.to().equals(move.from())) {
            add(partition.towards(
                    move.topicId(), move.to(), move.reason(), partition.manual(), placementOf(partition)));
        }
        return valid;
    }

    /** The balancer's first change of an operator's placement records it, so that the replicas can return (rule W3). */
    private List<BrokerId> placementOf(PartitionImage partition) {
        boolean isFirstChange = partition.manual() && partition.placement().isEmpty();
        return isFirstChange && image.featureLevel() >= FeatureLevel.PLACEMENTS
                ? partition.target()
                : partition.placement();
    }

    /** The way back is always open, also to a draining broker, because its replica is still there (rule W15). */
    private static boolean cancels(BalancerMove move, PartitionImage partition) {
        List<BrokerId> original = partition.original();
        return partition.reason() != null
                && move.to().size() == original.size()
                && move.to().containsAll(original);
    }

    private Outcome validate(BalancerMove move, PartitionImage partition) {
        boolean movesReplicaThatBalancerChose = move.reason() == MoveReason.RACK
                && without(move.from(), move.to()).stream().anyMatch(partition::isChosenByBalancer);
        if (partition.manual()
                && !move.reason().overridesOperator()
                && !movesReplicaThatBalancerChose
                && !restoresPlacement(move)) {
            return Outcome.refused(Errors.POLICY_VIOLATION, "An operator has placed the partition's replicas.");
        }
        // A move to a broker that is gone would never end, and so nothing could replace that broker.
        if (partition.isMoving() && !move.reason().emptiesBroker()) {
            return Outcome.refused(Errors.REASSIGNMENT_IN_PROGRESS, "The partition's replicas are moving already.");
        }
        return validateStep(move);
    }

    private boolean restoresPlacement(BalancerMove move) {
        PartitionImage partition = image.partition(move.topicId(), move.partition());
        return move.reason() == MoveReason.PLACEMENT
                && partition != null
                && without(move.to(), move.from()).stream().anyMatch(partition.placement()::contains);
    }

    private Outcome validateStep(BalancerMove move) {
        Outcome valid = new Assignments(image, policy).validateChange(move.from(), move.to());
        if (!valid.succeeded()) {
            return valid;
        }
        List<BrokerId> added = without(move.to(), move.from());
        List<BrokerId> removed = without(move.from(), move.to());
        if (added.size() > 1 || removed.size() > added.size()) {
            return Outcome.refused(
                    Errors.INVALID_REPLICA_ASSIGNMENT,
                    "A move adds or replaces one replica at most, and this one goes from " + move.from() + " to "
                            + move.to() + ".");
        }
        if (move.reason() == MoveReason.DRAINING && !policy.draining().containsAll(removed)) {
            return outOfDate("Broker " + removed.get(0) + " is not draining.");
        }
        boolean mayWeaken = move.reason().emptiesBroker() || restoresPlacement(move);
        // A further replica takes nothing away, even if its rack has one already.
        if (!removed.isEmpty() && !mayWeaken && racks.weakens(move.from(), move.to())) {
            return Outcome.refused(
                    Errors.POLICY_VIOLATION,
                    "The move from " + move.from() + " to " + move.to() + " puts more replicas into one rack.");
        }
        return Outcome.DONE;
    }

    private void add(MetadataRecord record) {
        records.add(record);
        image = image.replay(record);
    }

    private static List<BrokerId> without(List<BrokerId> brokers, List<BrokerId> others) {
        return brokers.stream().filter(broker -> !others.contains(broker)).toList();
    }

    private static Outcome outOfDate(String message) {
        return Outcome.refused(Errors.INVALID_UPDATE_VERSION, message);
    }

    /** Clears the operator's marks of a topic, so that the balancer may move its replicas again (rule W3). */
    public static Decision<Outcome> release(MetadataImage image, String name) {
        TopicImage topic = image.topic(name);
        if (topic == null) {
            return Decision.withoutRecords(
                    Outcome.refused(Errors.UNKNOWN_TOPIC_OR_PARTITION, "There is no topic '" + name + "'."));
        }
        List<MetadataRecord> records = new ArrayList<>();
        for (PartitionImage marked : topic.partitions()) {
            if (marked.manual()) {
                records.add(marked.towards(topic.id(), marked.target(), marked.reason(), false, List.of()));
            }
        }
        return new Decision<>(records, Outcome.DONE);
    }
}
