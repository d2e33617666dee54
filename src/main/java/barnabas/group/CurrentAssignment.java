package barnabas.group;

import barnabas.model.TopicIdPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The current assignment of a member in a consumer group, on the way to its target assignment (KIP-848).
 *
 * <pre>
 * stable     --new target, nothing to revoke, all of it is free--------> stable
 * stable     --new target, other members still own a part of it--------> unreleased
 * stable, unreleased --the target lacks partitions that it owns--------> unrevoked   (the epoch stays)
 * unrevoked  --the member has revoked these partitions-----------------> stable or unreleased
 * unreleased --the other members have released the rest----------------> stable
 * </pre>
 *
 * @param epoch the epoch that the member must send; -2 for a static member that will return
 * @param previousEpoch the member may send this epoch once more, because the last response may have been lost
 * @param assigned the partitions that the member may consume, and the epoch since which it has had each
 * @param revoking the partitions that the member must revoke before it gets others
 */
public record CurrentAssignment(
        int epoch,
        int previousEpoch,
        State state,
        Map<TopicIdPartition, Integer> assigned,
        Map<TopicIdPartition, Integer> revoking) {
    /** The epoch of a static member that has left and will return. */
    public static final int LEFT_TEMPORARILY_EPOCH = -2;

    static final CurrentAssignment NONE = new CurrentAssignment(0, 0, State.STABLE, Map.of(), Map.of());

    /** The states have the same names as in Kafka. Their numbers are part of the record format. */
    public enum State {
        STABLE,
        UNREVOKED_PARTITIONS,
        UNRELEASED_PARTITIONS
    }

    public CurrentAssignment {
        assigned = Map.copyOf(assigned);
        revoking = Map.copyOf(revoking);
    }

    /** A static member leaves and will return. It keeps its partitions until its session expires. */
    CurrentAssignment leftTemporarily() {
        return new CurrentAssignment(LEFT_TEMPORARILY_EPOCH, epoch, State.STABLE, assigned, Map.of());
    }

    boolean has(TopicIdPartition partition) {
        return assigned.containsKey(partition) || revoking.containsKey(partition);
    }

    boolean isAt(int targetEpoch) {
        return state == State.STABLE && epoch == targetEpoch;
    }

    /**
     * The next step towards the target assignment.
     *
     * @param owned the partitions that the member says it owns, null if it did not send them
     * @param isFree whether no other member has a partition
     */
    CurrentAssignment reconcile(
            Set<TopicIdPartition> target,
            int targetEpoch,
            @Nullable Set<TopicIdPartition> owned,
            Predicate<TopicIdPartition> isFree) {
        return switch (state) {
            case STABLE -> epoch == targetEpoch ? this : next(epoch, target, targetEpoch, owned, isFree);
            case UNREVOKED_PARTITIONS ->
                keepsAny(revoking, owned)
                        ? this
                        : next(Math.min(epoch + 1, targetEpoch), target, targetEpoch, owned, isFree);
            case UNRELEASED_PARTITIONS -> next(epoch, target, targetEpoch, owned, isFree);
        };
    }

    private CurrentAssignment next(
            int reached,
            Set<TopicIdPartition> target,
            int targetEpoch,
            @Nullable Set<TopicIdPartition> owned,
            Predicate<TopicIdPartition> isFree) {
        Map<TopicIdPartition, Integer> kept = new HashMap<>();
        Map<TopicIdPartition, Integer> lost = new HashMap<>();
        assigned.forEach((partition, since) -> (target.contains(partition) ? kept : lost).put(partition, since));
        if (!lost.isEmpty() && keepsAny(lost, owned)) {
            return transitionTo(reached, State.UNREVOKED_PARTITIONS, kept, lost);
        }
        boolean unreleased = false;
        for (TopicIdPartition partition : target) {
            if (!kept.containsKey(partition)) {
                if (isFree.test(partition)) {
                    kept.put(partition, targetEpoch);
                } else {
                    unreleased = true;
                }
            }
        }
        return transitionTo(targetEpoch, unreleased ? State.UNRELEASED_PARTITIONS : State.STABLE, kept, Map.of());
    }

    private CurrentAssignment transitionTo(
            int newEpoch, State newState, Map<TopicIdPartition, Integer> kept, Map<TopicIdPartition, Integer> lost) {
        return new CurrentAssignment(newEpoch, newEpoch == epoch ? previousEpoch : epoch, newState, kept, lost);
    }

    private static boolean keepsAny(Map<TopicIdPartition, Integer> lost, @Nullable Set<TopicIdPartition> owned) {
        return owned == null || lost.keySet().stream().anyMatch(owned::contains);
    }
}
