package barnabas.simulation.balance;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.balance.BalanceDecider;
import barnabas.balance.CopyReport;
import barnabas.balance.Move;
import barnabas.balance.Observation;
import barnabas.balance.Plan;
import barnabas.balance.UsageReport;
import barnabas.config.BalanceMode;
import barnabas.config.BalanceSettings;
import barnabas.metadata.BalancerMoves;
import barnabas.model.BrokerId;
import barnabas.model.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs the real {@link BalanceDecider} and the controller's real decisions on a {@link ModelCluster}, under a checker.
 */
final class ModelController {
    static final BalanceSettings SETTINGS = new BalanceSettings(
            BalanceMode.ON, Duration.ofSeconds(30), Duration.ofMinutes(2), Duration.ofMinutes(15), 0.85);
    static final String INTERNAL_TOPIC = "__consumer_offsets";

    /** All moves that have begun, under any controller. */
    final List<Move> begun = new ArrayList<>();

    final List<Move> cancelled = new ArrayList<>();
    int announcements;

    private final ModelCluster cluster;
    private BalanceDecider decider;
    private MoveChecker checker;
    private Map<BrokerId, UsageReport> reports = Map.of();
    private Plan plan;

    ModelController(ModelCluster cluster) {
        this.cluster = cluster;
        elect();
    }

    /** A new controller knows only the metadata. */
    void elect() {
        decider = new BalanceDecider(SETTINGS, Map.of(INTERNAL_TOPIC, 3), cluster.nowMs);
        checker = new MoveChecker(cluster);
        reports = Map.of();
    }

    Plan plan() {
        return plan;
    }

    /** Lets time pass without noise, with a round in each interval. */
    void run(Duration time) {
        for (long left = time.dividedBy(SETTINGS.interval()); left > 0; left--) {
            round(false);
            cluster.pass(SETTINGS.interval(), () -> 1);
        }
    }

    /** @param hasLateReports whether the brokers' answers are those of the round before */
    void round(boolean hasLateReports) {
        Observation seen = cluster.observe();
        checker.observeBrokers();
        if (!decider.observe(seen, cluster.nowMs)) {
            return;
        }
        if (decider.needsUsage(seen, cluster.nowMs)) {
            reports = hasLateReports ? reports : cluster.reports();
            decider.addUsage(reports, cluster.image, cluster.nowMs);
            checker.reported(reports);
        }
        Map<BrokerId, CopyReport> copies = new HashMap<>();
        decider.copiesToAskAbout(seen, cluster.nowMs)
                .forEach((broker, asked) -> copies.put(broker, cluster.reportCopies(asked)));
        decider.addCopies(copies, cluster.nowMs);
        BalanceDecider.Step step = decider.decide(seen, cluster.nowMs);
        plan = step.plan();
        announcements += step.announcement().isEmpty() ? 0 : 1;
        checker.check(step);
        step.cancellations().forEach(this::request);
        step.cancellations().forEach(decider::cancelled);
        cancelled.addAll(step.cancellations());
        step.moves().forEach(this::begin);
        checker.checkLimits();
    }

    private void begin(Move move) {
        checker.checkBeginning(move);
        if (!move.to().equals(move.from())) {
            request(move);
        }
        ModelPartition partition = cluster.partitions.get(move.partition());
        decider.began(move, partition == null ? null : partition.leader);
        if (move.leader() != null) {
            partition.elect(move.leader());
        }
        begun.add(move);
    }

    private void request(Move move) {
        List<Outcome> outcomes =
                cluster.apply(new BalancerMoves(cluster.image, cluster.founders).decide(List.of(move.request())));
        assertThat(outcomes).as("the controller's answer to %s", move).containsExactly(Outcome.DONE);
    }

    /** Lets a move fail, as if the controller had refused it. */
    void fail(Move move, String cause) {
        decider.failed(move, cause);
    }
}
