package barnabas.cli.common;

import barnabas.management.balance.BalanceAnswers;
import barnabas.management.balance.BalanceViews.Balance;

/** Asks a management port for the balancer's plan (rule W17). */
public final class BalanceQuery {
    private static final int CONFLICT = 409;
    private static final int UNAVAILABLE = 503;

    private BalanceQuery() {}

    /** Asks for a new plan, with at most {@code limit} items in each list of partitions. */
    public static ManagementAddress.Answer ask(ManagementAddress management, int limit) throws InterruptedException {
        return management.get("/api/balance?limit=" + limit);
    }

    /** Whether the broker's version, or the cluster's feature level, has no balancing. */
    public static boolean isUnsupported(ManagementAddress.Answer answer) {
        return BalanceAnswers.isUnsupported(answer.status());
    }

    /** Whether there is no plan for the moment, as while a controller is being elected. */
    public static boolean isUnavailable(ManagementAddress.Answer answer) {
        return answer.status() == UNAVAILABLE;
    }

    /** Throws a {@link CommandFailure} if the answer {@linkplain #isUnsupported says} that there is no balancing */
    public static void requireSupport(ManagementAddress.Answer answer) {
        if (isUnsupported(answer)) {
            throw CommandFailure.failed(
                    answer.status() == CONFLICT
                            ? String.valueOf(answer.error())
                            : "This broker's version has no balancing: upgrade it, or check --management.");
        }
    }

    /** The plan. Throws a {@link CommandFailure} if the answer is an error. */
    public static Balance plan(ManagementAddress.Answer answer) {
        requireSupport(answer);
        return answer.as(Balance.class);
    }
}
