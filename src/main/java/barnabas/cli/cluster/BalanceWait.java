package barnabas.cli.cluster;

import barnabas.balance.BrokerStatus;
import barnabas.cli.common.CommandFailure;
import barnabas.config.BalanceMode;
import barnabas.management.balance.BalanceViews.Balance;
import barnabas.management.balance.BalanceViews.BalanceTotals;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Decides when {@code cluster balance --wait} ends, and reports the progress. Times are those of a monotonic clock. */
final class BalanceWait {
    /** Between two moves, a plan can look for a moment as if nothing more could be done. */
    private static final long AT_REST_MS = 5_000;

    /** A repair is stuck while a replica catches up, for example after a restart. */
    private static final long STUCK_MS = 15_000;

    /** In all. A copy that hangs is listed for 30 s before it is begun again, so the wait outlasts one such hang. */
    private static final long STALLED_MS = 45_000;

    private static final long NO_PLAN_MAX_MS = 60_000;

    private final ProgressLines progress;
    private long plannedMs;
    private long stalledMs;
    private @Nullable BalanceTotals resting;
    private long restingSinceMs;

    BalanceWait(Consumer<String> progress, long nowMs) {
        this.progress = new ProgressLines(progress);
        this.plannedMs = nowMs;
    }

    /** Whether the wait ends with this plan. */
    boolean endsWith(Balance plan, long nowMs) {
        BalanceTotals totals = plan.totals();
        if (totals.stalled() > 0 && totals.stalled() == totals.moving()) {
            stalledMs += nowMs - plannedMs;
        }
        if (stalledMs >= STALLED_MS) {
            return true;
        }
        plannedMs = nowMs;
        boolean rests = totals.moving() == 0 && (totals.moves() == 0 || plan.isHeldByMode()) && !awaitsBroker(plan);

        // Moves of leaderships are never listed as under way. They show only in a plan that gets shorter.
        if (resting == null || resting.moves() != totals.moves() || resting.stuck() != totals.stuck()) {
            restingSinceMs = nowMs;
        }
        resting = rests ? totals : null;
        boolean isEmpty = totals.moves() == 0 && totals.stuck() == 0;
        if (rests && (isEmpty || nowMs - restingSinceMs >= (totals.stuckRepairs() > 0 ? STUCK_MS : AT_REST_MS))) {
            return true;
        }
        progress.report(
                new BalanceText(plan).progress()
                        + (awaitsBroker(plan) ? "; a broker is joining, leaving or flapping" : ""),
                nowMs);
        return false;
    }

    /** The plan does not have the share of a broker that is still joining. */
    private static boolean awaitsBroker(Balance plan) {
        return plan.mode().equals(BalanceMode.ON.label())
                && plan.brokers().stream().anyMatch(broker -> broker.has(BrokerStatus.NOT_UP));
    }

    /** @throws CommandFailure if there has been no plan for too long */
    void noPlan(String why, long nowMs) {
        resting = null;
        if (nowMs - plannedMs >= NO_PLAN_MAX_MS) {
            throw CommandFailure.failed("There has been no plan for a minute. " + why);
        }
        progress.report("Waiting for a plan. " + why, nowMs);
    }

    /** Why the plan with which the wait has ended is a failure; null if it is none. Uneven loads are none. */
    static @Nullable String failure(Balance plan) {
        BalanceTotals totals = plan.totals();
        if (totals.stalled() > 0) {
            return "There is no progress in " + BalanceText.count(totals.stalled(), "move")
                    + " under way. The plan names the cause under Stuck.";
        }
        if (totals.stuckRepairs() > 0) {
            return "The balancer is stuck at " + BalanceText.count(totals.stuckRepairs(), "repair")
                    + ". It continues by itself when the cause has ended.";
        }
        return totals.moves() == 0
                ? null
                : "The mode " + plan.mode() + " does not allow the " + BalanceText.count(totals.moves(), "move")
                        + " left in the plan: `--mode on` allows all.";
    }
}
