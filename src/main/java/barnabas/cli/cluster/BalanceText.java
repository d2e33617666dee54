package barnabas.cli.cluster;

import barnabas.balance.BrokerStatus;
import barnabas.cli.common.Durations;
import barnabas.cli.common.Sizes;
import barnabas.cli.common.Table;
import barnabas.events.Printable;
import barnabas.management.balance.BalanceAnswers;
import barnabas.management.balance.BalanceViews.Balance;
import barnabas.management.balance.BalanceViews.BalanceTotals;
import barnabas.management.balance.BalanceViews.BalancedBroker;
import barnabas.management.balance.BalanceViews.BrokerShare;
import barnabas.management.balance.BalanceViews.MoveUnderWay;
import barnabas.management.balance.BalanceViews.PlannedMove;
import barnabas.management.balance.BalanceViews.Stuck;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The balancer's plan as text. */
record BalanceText(Balance plan) {

    String all() {
        StringBuilder text = new StringBuilder(summary()).append('\n');
        if (plan.isHeldByMode()) {
            text.append("The mode ").append(plan.mode()).append(" holds moves back. `--mode on` allows all.\n");
        } else if (plan.paused() != null) {
            text.append("Paused: ").append(Printable.of(plan.paused())).append(".\n");
        }
        plan.brokers().forEach(broker -> text.append(state(broker)));
        BalanceTotals totals = plan.totals();
        if (totals.moves() > 0) {
            text.append(planned()).append(notShown(totals.moves(), plan.moves()));
        }
        if (totals.moving() > 0) {
            text.append("\nUnder way:\n").append(underWay()).append(notShown(totals.moving(), plan.moving()));
        }
        if (totals.stuck() > 0) {
            text.append("\nStuck:\n").append(stuck()).append(notShown(totals.stuck(), plan.stuck()));
        }
        return text.toString();
    }

    /** One line, which also says what the moves wait for. */
    String progress() {
        return summary()
                + (plan.paused() == null || plan.isHeldByMode() ? "" : "; " + Printable.of(plan.paused()))
                + plan.moving().stream()
                        .map(BalanceText::throttle)
                        .filter(text -> !text.isEmpty())
                        .findFirst()
                        .orElse("");
    }

    private static String throttle(MoveUnderWay move) {
        return move.throttle() == null ? "" : "; throttled by " + move.throttle();
    }

    private String summary() {
        BalanceTotals totals = plan.totals();
        List<String> parts = new ArrayList<>(List.of("mode " + plan.mode()));
        parts.add(totals.moves() == 0 ? "no moves planned" : count(totals.moves(), "move"));
        if (totals.moving() > 0) {
            parts.add(totals.moving() + " under way");
        }
        if (totals.bytes() > 0) {
            parts.add(
                    totals.moving() == 0 && totals.copiedBytes() == 0
                            ? Sizes.rounded(totals.bytes())
                            : copied(totals.copiedBytes(), totals.copiedBytes() + totals.bytes()));
        }
        if (totals.seconds() > 1) {
            parts.add("about " + Durations.rounded(totals.seconds()));
        }
        if (totals.stuck() > 0) {
            parts.add(totals.stuck() + " stuck");
        }
        String now = replicas(BalancedBroker::now);
        String after = replicas(BalancedBroker::after);
        return String.join(", ", parts) + "; replicas per broker " + now
                + (now.equals(after) ? "" : " now, " + after + " afterwards");
    }

    /** A broker that is meant to be empty does not count once it is. */
    private String replicas(Function<BalancedBroker, BrokerShare> when) {
        IntSummaryStatistics counts = plan.brokers().stream()
                .filter(broker ->
                        when.apply(broker).replicas() > 0 || !(broker.draining() || broker.has(BrokerStatus.GONE)))
                .mapToInt(broker -> when.apply(broker).replicas())
                .summaryStatistics();
        long most = Math.max(0, counts.getMax());
        return counts.getMin() < most ? counts.getMin() + " to " + most : Long.toString(most);
    }

    private static String state(BalancedBroker broker) {
        List<String> states = new ArrayList<>();
        if (broker.has(BrokerStatus.GONE)) {
            states.add("is gone");
        } else if (broker.has(BrokerStatus.UNREACHABLE)) {
            states.add("is out of reach");
        } else if (broker.has(BrokerStatus.NOT_UP)) {
            states.add("is joining or leaving");
        }
        if (broker.draining()) {
            states.add("is draining");
        } else if (broker.noLeaders()) {
            states.add("gets no leaderships");
        }
        return states.isEmpty()
                ? ""
                : "Broker " + broker.id() + " " + String.join(" and ", states) + ". It has "
                        + count(broker.now().replicas(), "replica") + ".\n";
    }

    private Table planned() {
        Table table = new Table("PARTITION", "FROM", "TO", "SIZE", "REASON");
        for (PlannedMove move : plan.moves()) {
            table.row(
                    BalanceAnswers.name(move.topic(), move.partition()),
                    list(move.from()),
                    move.leader() == null ? list(move.to()) : "leader " + move.leader(),
                    move.leader() == null ? Sizes.rounded(move.bytes()) : "-",
                    move.reason() + ": " + move.detail());
        }
        return table;
    }

    private Table underWay() {
        Table table = new Table("PARTITION", "FROM", "TO", "COPIED", "SIZE", "REASON");
        for (MoveUnderWay move : plan.moving()) {
            table.row(
                    BalanceAnswers.name(move.topic(), move.partition()),
                    list(move.from()),
                    list(move.to()),
                    Sizes.rounded(move.copiedBytes()),
                    Sizes.rounded(move.bytes()),
                    Objects.requireNonNullElse(move.reason(), "an operator's reassignment") + throttle(move));
        }
        return table;
    }

    private Table stuck() {
        Table table = new Table("PARTITION", "REASON");
        for (Stuck stuck : plan.stuck()) {
            table.row(stuck.topic() == null ? "-" : BalanceAnswers.name(stuck), stuck.reason() + ": " + stuck.detail());
        }
        return table;
    }

    private static String notShown(int total, List<?> shown) {
        return total == shown.size() ? "" : "... and " + (total - shown.size()) + " more\n";
    }

    private static String list(List<Integer> brokers) {
        return brokers.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    static String count(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    static String copied(long bytes, long total) {
        return Sizes.rounded(bytes) + " of " + Sizes.rounded(total) + " copied";
    }
}
