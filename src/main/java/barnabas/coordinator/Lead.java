package barnabas.coordinator;

import barnabas.log.WallClock;
import barnabas.partition.Replica;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * This broker's leadership of a coordinator's partition. It ends when the replica steps down or is replaced.
 *
 * @param nanos a monotonic clock
 */
public record Lead(Replica replica, int epoch, Work work, WallClock clock, LongSupplier nanos) {
    /** Checks the role too, because a replica that is cut off steps down and keeps its epoch. */
    boolean isOver(@Nullable Replica running) {
        return !replica.equals(running)
                || !replica.leads()
                || replica.snapshot().leaderEpoch() != epoch;
    }

    /** Whether responses may be sent at this moment. */
    public boolean isValid() {
        Replica.Snapshot now = replica.snapshot();
        return now.leading() && now.leaderEpoch() == epoch;
    }
}
