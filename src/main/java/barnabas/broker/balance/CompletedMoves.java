package barnabas.broker.balance;

import barnabas.metadata.MetadataImage;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.ReplicasMoved;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.model.TopicPartition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the reassignments that are complete. A reassignment is complete when a committed membership change in the
 * partition's own log makes exactly the target replicas voters (rule M4). Nothing is stored here, so the next leader
 * comes to the same result. No actor or clock.
 */
final class CompletedMoves {
    /** The most partitions that are checked at once, so that the request to the controller stays small. */
    static final int PARTITIONS_MAX = 1000;

    /** A partition that is being reassigned, as one image describes it. */
    record MovingPartition(PartitionId partition, PartitionImage assignment) {
        TopicPartition name() {
            return partition.topicPartition();
        }

        /** Whether the voters are exactly the target replicas. */
        boolean isComplete(Set<BrokerId> voters) {
            return new HashSet<>(assignment.target()).equals(voters);
        }

        ReplicasMoved toReport(Set<BrokerId> voters) {
            return new ReplicasMoved(
                    partition.topicId(), partition.partition(), assignment.epoch(), List.copyOf(voters));
        }
    }

    private CompletedMoves() {}

    /**
     * The partitions that are being reassigned and that {@code leads} accepts, at most {@link #PARTITIONS_MAX}. Those behind
     * {@code last} come first, so that moves that never end do not hold up the others.
     *
     * @param last the partition that was checked last, null before the first check
     */
    static List<MovingPartition> underWay(
            MetadataImage image, Predicate<PartitionId> leads, @Nullable TopicPartition last) {
        List<MovingPartition> moves = new ArrayList<>();
        for (PartitionId id : image.moving()) {
            PartitionImage partition = image.partition(id.topicId(), id.partition());
            if (partition != null && leads.test(id)) {
                moves.add(new MovingPartition(id, partition));
            }
        }
        moves.sort(Comparator.comparing(MovingPartition::name));
        if (last != null) {
            long seen = moves.stream()
                    .filter(move -> move.name().compareTo(last) <= 0)
                    .count();
            Collections.rotate(moves, (int) -seen);
        }
        return moves.subList(0, Math.min(PARTITIONS_MAX, moves.size()));
    }
}
