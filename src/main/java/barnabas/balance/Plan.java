package barnabas.balance;

import barnabas.config.BalanceMode;
import barnabas.metadata.MoveReason;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the balancer does and would do (rule W17).
 *
 * @param paused why some of the moves do not begin now; null if nothing holds them back
 * @param moving the reassignments under way, also those of operators
 * @param moves what is left to do, in every mode, in its order
 * @param stuck what cannot be mended
 * @param brokers all registered brokers, by their ids
 * @param copiedBytes what moves have copied since there was last nothing to do, as far as this controller has seen it
 */
public record Plan(
        BalanceMode mode,
        @Nullable String paused,
        List<Moving> moving,
        List<Move> moves,
        List<Stuck> stuck,
        List<Broker> brokers,
        long copiedBytes) {

    /** The reason under which operators find a move that makes no progress among what is stuck. */
    public static final String STALLED = "stalled";

    /** The value of {@link #paused} if nothing but this mode holds moves back. Clients compare with it. */
    public static String heldBy(String mode) {
        return "the mode is " + mode;
    }

    Plan pausedBy(@Nullable String why) {
        return new Plan(mode, why, moving, moves, stuck, brokers, copiedBytes);
    }

    /** A reassignment. That of an operator has no reason. */
    public record Moving(
            PartitionId partition,
            List<BrokerId> from,
            List<BrokerId> to,
            long bytes,
            @Nullable MoveReason reason,
            MoveProgress progress) {
        public boolean isStalled() {
            return progress.stall() != null;
        }

        public long leftBytes() {
            return bytes - progress.copiedBytes();
        }
    }

    /** What the balancer wants to mend and cannot. It has no partition if it concerns only brokers. */
    public record Stuck(@Nullable PartitionId partition, MoveReason reason, String detail) {}

    /**
     * A broker with its load.
     *
     * @param rack empty if it has none
     * @param diskBytes the size of its disk; 0 if it has not reported one
     * @param now its load without the moves under way
     * @param after its load after those, and after the plan
     */
    public record Broker(
            BrokerId id,
            String rack,
            BrokerStatus status,
            boolean draining,
            boolean noLeaders,
            long diskBytes,
            Load now,
            Load after) {}

    /** The rates are bytes per second: into all its replicas, and out of the partitions that it leads. */
    public record Load(int replicas, int leaders, long usedBytes, double bytesIn, double bytesOut) {}
}
