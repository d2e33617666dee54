package barnabas.management.balance;

import barnabas.balance.BrokerStatus;
import barnabas.balance.Plan;
import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The responses on balancing. Renaming a component renames a JSON field, and breaks clients. */
public final class BalanceViews {
    private BalanceViews() {}

    /**
     * The plan. The lists of partitions may be cut; {@code totals} counts all of their items.
     *
     * @param paused why some of the moves do not begin now; null if nothing holds them back
     */
    public record Balance(
            String mode,
            @Nullable String paused,
            BalanceTotals totals,
            List<MoveUnderWay> moving,
            List<PlannedMove> moves,
            List<Stuck> stuck,
            List<BalancedBroker> brokers) {
        /** Whether nothing but the mode holds moves back. Any other pause ends by itself. */
        @JsonIgnore
        public boolean isHeldByMode() {
            return Plan.heldBy(mode).equals(paused);
        }
    }

    /**
     * The size of the whole plan.
     *
     * @param stuckRepairs how many of the {@code stuck} are repairs, or moves that make no progress
     * @param bytes what is left to copy
     * @param seconds how long that takes at the rates that are set, at least
     * @param copiedBytes what has been copied since there was last nothing to do
     * @param stalled how many of the {@code moving} make no progress. They are among the {@code stuck}
     */
    public record BalanceTotals(
            int moving,
            int moves,
            int stuck,
            int stuckRepairs,
            long bytes,
            long seconds,
            long copiedBytes,
            int stalled) {}

    /**
     * A reassignment.
     *
     * @param reason null for an operator's
     * @param throttle the setting of Kafka's that limits the copy, with its value; null if none does
     */
    public record MoveUnderWay(
            String topic,
            int partition,
            List<Integer> from,
            List<Integer> to,
            long bytes,
            @Nullable String reason,
            long copiedBytes,
            @Nullable String throttle) {}

    /**
     * A move of the topic {@code __cluster_metadata} replaces a voter.
     *
     * @param leader the broker that is to lead, if only the leadership moves
     */
    public record PlannedMove(
            String topic,
            int partition,
            List<Integer> from,
            List<Integer> to,
            @Nullable Integer leader,
            long bytes,
            String reason,
            String detail) {}

    /**
     * What the balancer cannot mend. It has no topic and partition if it concerns only brokers.
     *
     * @param repair false if only a load stays uneven
     */
    public record Stuck(
            @Nullable String topic, @Nullable Integer partition, String reason, String detail, boolean repair) {}

    /**
     * A broker with its load.
     *
     * @param status "up", "not-up" (joins, leaves or flaps), "unreachable" or "gone" (rule W8)
     * @param diskBytes null if the broker has not reported its disk
     * @param after its load after the moves under way and the planned ones
     */
    public record BalancedBroker(
            int id,
            @Nullable String rack,
            String status,
            boolean draining,
            boolean noLeaders,
            @Nullable Long diskBytes,
            BrokerShare now,
            BrokerShare after) {
        public boolean has(BrokerStatus asked) {
            return status.equals(label(asked));
        }
    }

    /** The rates are bytes per second: into all its replicas, and out of the partitions that it leads. */
    public record BrokerShare(int replicas, int leaders, long usedBytes, long bytesIn, long bytesOut) {}

    record Released(String released) {}

    /** {@code silent} lists the brokers that did not report in time. */
    public record Seeds(List<BrokerSeeds> brokers, List<Integer> silent) {}

    /** The entries of a broker's {@code cluster.seeds} at which no broker answers it. */
    public record BrokerSeeds(int broker, List<String> unanswered) {}

    static String label(BrokerStatus status) {
        return status.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
