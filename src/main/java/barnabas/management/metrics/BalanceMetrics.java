package barnabas.management.metrics;

import barnabas.balance.BrokerStatus;
import barnabas.balance.Move;
import barnabas.balance.Plan;
import barnabas.broker.balance.Plans;
import barnabas.metadata.MoveReason;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Metrics on the balancer's last plan (rule W18). Only the controller's broker has one, so sums count nothing twice. */
record BalanceMetrics(Plans plans) {
    private static final String MOVING = "barnabas_balance_moving";
    private static final String MOVING_HELP = "Partitions whose replicas are moving.";
    private static final String STUCK = "barnabas_balance_stuck";
    private static final String STUCK_HELP = "Partitions and brokers that the balancer cannot mend.";

    void add(Families families) {
        plans.latest().ifPresent(plan -> add(families, plan));
    }

    private static void add(Families families, Plan plan) {
        families.info(
                "barnabas_balance",
                "What the balancer may do by itself.",
                "mode",
                plan.mode().label());
        for (MoveReason reason : MoveReason.values()) {
            families.gauge(
                    "barnabas_balance_planned",
                    "Moves that have not begun, also those that the mode does not allow.",
                    count(plan.moves(), Move::reason, reason),
                    "reason",
                    reason.label());
            families.gauge(
                    MOVING, MOVING_HELP, count(plan.moving(), Plan.Moving::reason, reason), "reason", reason.label());
            families.gauge(
                    STUCK, STUCK_HELP, count(plan.stuck(), Plan.Stuck::reason, reason), "reason", reason.label());
        }
        families.gauge(MOVING, MOVING_HELP, count(plan.moving(), Plan.Moving::reason, null), "reason", "operator");
        families.gauge(
                STUCK,
                STUCK_HELP,
                plan.moving().stream().filter(Plan.Moving::isStalled).count(),
                "reason",
                Plan.STALLED);
        families.gauge(
                "barnabas_balance_gone_brokers",
                "Brokers that have been out of reach for balance.replace-after, and were not removed.",
                plan.brokers().stream()
                        .filter(broker -> broker.status() == BrokerStatus.GONE)
                        .count());
    }

    private static <T> long count(
            List<T> items, Function<T, @Nullable MoveReason> reasonOf, @Nullable MoveReason reason) {
        return items.stream().filter(item -> reasonOf.apply(item) == reason).count();
    }
}
