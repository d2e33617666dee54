package barnabas.balance;

import barnabas.metadata.BalancerMove;
import barnabas.metadata.MoveReason;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One step of a plan. It adds a replica, replaces one, or moves the leadership (rules W4, W13). A move of
 * {@link PartitionId#METADATA} replaces a voter.
 *
 * @param epoch that of the partition's replicas when the plan was made
 * @param leader the broker that is to lead, if only the leadership moves. It is first in {@code to}, unless the
 *     replicas are moving
 * @param bytes how much is copied
 * @param detail the figures behind the reason, for operators
 */
public record Move(
        PartitionId partition,
        int epoch,
        List<BrokerId> from,
        List<BrokerId> to,
        @Nullable BrokerId leader,
        long bytes,
        MoveReason reason,
        String detail) {
    public Move {
        from = List.copyOf(from);
        to = List.copyOf(to);
    }

    /** The broker that gets a replica; null if none does. */
    public @Nullable BrokerId added() {
        return onlyIn(to, from);
    }

    /** The broker that loses its replica; null if none does. */
    public @Nullable BrokerId removed() {
        return onlyIn(from, to);
    }

    private static @Nullable BrokerId onlyIn(List<BrokerId> these, List<BrokerId> others) {
        return these.stream()
                .filter(broker -> !others.contains(broker))
                .findFirst()
                .orElse(null);
    }

    public BalancerMove request() {
        return new BalancerMove(partition.topicId(), partition.partition(), epoch, from, to, reason, detail);
    }
}
