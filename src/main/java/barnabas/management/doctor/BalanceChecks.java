package barnabas.management.doctor;

import barnabas.balance.BrokerStatus;
import barnabas.config.BalanceMode;
import barnabas.events.Printable;
import barnabas.management.balance.BalanceAnswers;
import barnabas.management.balance.BalanceViews.Balance;
import barnabas.management.balance.BalanceViews.BalanceTotals;
import barnabas.management.balance.BalanceViews.BalancedBroker;
import barnabas.management.balance.BalanceViews.Seeds;
import barnabas.management.balance.BalanceViews.Stuck;
import barnabas.metadata.MoveReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The checks of {@code barnabas doctor} for balancing (rules W8, W9, W18). A cluster without it gets no line. */
record BalanceChecks(DoctorReport findings) {
    private static final int ASKED_MAX = 100;
    private static final int NAMED_MAX = 3;

    void run(ApiReader api) throws InterruptedException {
        String step = "balance";
        try {
            Balance plan = api.get("/api/balance?limit=" + ASKED_MAX, Balance.class);
            checkPlan(plan);
            step = "seeds";
            // A seed that does not answer may belong to a broker that is only restarting.
            if (hasGoneBroker(plan) || plan.brokers().stream().allMatch(broker -> broker.has(BrokerStatus.UP))) {
                checkSeeds(api.get("/api/cluster/seeds", Seeds.class), hasGoneBroker(plan));
            }
        } catch (ApiReader.RequestFailed unavailable) {
            if (!(step.equals("balance") && BalanceAnswers.isUnsupported(unavailable.status()))) {
                findings.addUnchecked(step, unavailable.sentence());
            }
        }
    }

    private static boolean hasGoneBroker(Balance plan) {
        return plan.brokers().stream().anyMatch(broker -> broker.has(BrokerStatus.GONE));
    }

    void checkPlan(Balance plan) {
        BalanceTotals totals = plan.totals();
        int uneven = totals.stuck() - totals.stuckRepairs();
        if (totals.stuckRepairs() > 0) {
            findings.addProblem(
                    "balance",
                    "stuck repairs: " + totals.stuckRepairs() + named(plan, true),
                    "`barnabas cluster balance` lists them; the cluster continues when their causes have ended");
        } else {
            findings.addOk(
                    "balance",
                    "mode " + plan.mode() + ", moves: " + totals.moves() + " planned, " + totals.moving()
                            + " under way");
        }
        if (uneven > 0) {
            findings.addNote(
                    "balance",
                    "loads that stay uneven: " + uneven + named(plan, false),
                    "racks of different sizes, large partitions and operators' placements cause this");
        }
        checkRacksAreKnown(plan);
        checkPlacements(plan);
        plan.brokers().forEach(broker -> checkBroker(broker, plan.mode()));
    }

    private void checkRacksAreKnown(Balance plan) {
        List<BalancedBroker> usable = plan.brokers().stream()
                .filter(broker -> !broker.draining() && !broker.has(BrokerStatus.GONE))
                .toList();
        List<Integer> without = usable.stream()
                .filter(broker -> broker.rack() == null)
                .map(BalancedBroker::id)
                .toList();
        if (!without.isEmpty() && without.size() < usable.size()) {
            findings.addProblem(
                    "racks",
                    "brokers " + without + " have no rack, and others have one",
                    "set `rack` on all brokers or on none: until then, the balancer does not repair racks");
        }
    }

    /** Until these moves are made, the cluster is less safe than it can be, or than an operator has made it. */
    private void checkPlacements(Balance plan) {
        Set<String> reasons = Set.of(MoveReason.RACK.label(), MoveReason.PLACEMENT.label());
        String named = plan.moves().stream()
                .filter(move -> reasons.contains(move.reason()))
                .limit(NAMED_MAX)
                .map(move -> "; " + BalanceAnswers.name(move.topic(), move.partition()) + ": " + move.detail())
                .collect(Collectors.joining());
        if (!named.isEmpty()) {
            findings.addProblem(
                    "placement",
                    "replicas or votes are not where they should be" + Printable.of(named),
                    plan.mode().equals(BalanceMode.OFF.label())
                            ? "`barnabas cluster balance --mode repair` moves them"
                            : "the cluster moves them; `barnabas cluster balance --wait` shows the progress");
        }
    }

    private static String named(Balance plan, boolean repairs) {
        return plan.stuck().stream()
                .filter(stuck -> stuck.repair() == repairs)
                .limit(NAMED_MAX)
                .map(BalanceChecks::describe)
                .collect(Collectors.joining());
    }

    private static String describe(Stuck stuck) {
        return "; " + Printable.of((BalanceAnswers.name(stuck) + " " + stuck.reason()).strip() + ": " + stuck.detail());
    }

    private void checkBroker(BalancedBroker broker, String mode) {
        String name = "broker " + broker.id();
        String drain = "`barnabas cluster drain " + broker.id();
        String remove = "`barnabas cluster remove " + broker.id() + "`";
        int replicas = broker.now().replicas();
        boolean isOnline = !broker.has(BrokerStatus.UNREACHABLE);
        if (broker.has(BrokerStatus.GONE)) {
            boolean needsDrain = mode.equals(BalanceMode.OFF.label()) && !broker.draining();
            String moved = broker.after().replicas() > 0
                    ? "mend what `barnabas cluster balance` lists as stuck"
                    : "wait until they have moved";
            String first = needsDrain ? drain + "`" : moved;
            findings.addProblem(
                    name,
                    "it is gone, and has " + replicas + " replicas",
                    "start it, or " + (replicas == 0 ? "" : first + ", and then ") + "forget it with " + remove);
        } else if (isOnline && broker.draining()) {
            findings.addNote(
                    name,
                    "it is online and draining, and has " + replicas + " replicas",
                    "stop it when it has none, and run " + remove + "; or keep it with " + drain + " --cancel`");
        } else if (isOnline && broker.noLeaders()) {
            findings.addNote(name, "it is online, but gets no leaderships", drain + " --cancel` lets it lead again");
        }
    }

    /** Without a broker that is gone, such a seed is a removed broker's, or one that has not been started yet. */
    void checkSeeds(Seeds seeds, boolean hasGoneBroker) {
        Map<String, List<Integer>> askers = new TreeMap<>();
        seeds.brokers()
                .forEach(broker -> broker.unanswered()
                        .forEach(seed -> askers.computeIfAbsent(seed, any -> new ArrayList<>())
                                .add(broker.broker())));
        askers.forEach((seed, brokers) -> {
            String found = Printable.of(seed) + " does not answer, and is in cluster.seeds of brokers " + brokers;
            String advice =
                    "take it out if its broker does not return: a cluster begins only with a majority of its seeds";
            if (hasGoneBroker) {
                findings.addProblem("seeds", found, advice);
            } else {
                findings.addNote("seeds", found, advice);
            }
        });
    }
}
