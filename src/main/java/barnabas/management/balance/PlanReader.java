package barnabas.management.balance;

import barnabas.balance.BalanceDecider;
import barnabas.balance.Move;
import barnabas.balance.MoveThrottle;
import barnabas.balance.Plan;
import barnabas.management.balance.BalanceViews.Balance;
import barnabas.management.balance.BalanceViews.BalanceTotals;
import barnabas.management.balance.BalanceViews.BalancedBroker;
import barnabas.management.balance.BalanceViews.BrokerShare;
import barnabas.management.balance.BalanceViews.MoveUnderWay;
import barnabas.management.balance.BalanceViews.PlannedMove;
import barnabas.management.balance.BalanceViews.Stuck;
import barnabas.metadata.BalancePolicy;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MoveReason;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Turns a plan into a response that fits into one message between brokers. */
record PlanReader(Plan plan, MetadataImage image) {
    /** A list ends after about this many characters of names and details. Three lists then stay below 2 MiB. */
    private static final int LIST_CHARS_MAX = 600_000;

    /** @param limit the most items of each list of partitions */
    Balance read(int limit) {
        return new Balance(
                plan.mode().label(),
                plan.paused(),
                totals(),
                first(
                        plan.moving().stream().map(PlanReader::moving),
                        limit,
                        moving -> moving.topic().length()),
                first(
                        plan.moves().stream().map(PlanReader::move),
                        limit,
                        move -> move.topic().length() + move.detail().length()),
                first(
                        // Repairs come first, so that they are not cut off for uneven loads.
                        Stream.concat(
                                stalled(),
                                plan.stuck().stream()
                                        .sorted(Comparator.comparing(Plan.Stuck::reason))
                                        .map(PlanReader::stuck)),
                        limit,
                        stuck -> Objects.toString(stuck.topic(), "").length()
                                + stuck.detail().length()),
                plan.brokers().stream().map(PlanReader::broker).toList());
    }

    private static <T> List<T> first(Stream<T> all, int limit, ToIntFunction<T> characters) {
        List<T> first = new ArrayList<>();
        int left = LIST_CHARS_MAX;
        for (T item : all.limit(limit).toList()) {
            left -= characters.applyAsInt(item);
            if (left < 0) {
                break;
            }
            first.add(item);
        }
        return first;
    }

    private Stream<Stuck> stalled() {
        return plan.moving().stream()
                .flatMap(moving -> Stream.ofNullable(moving.progress().stall())
                        .map(stall -> new Stuck(
                                moving.partition().topic(),
                                moving.partition().partition(),
                                Plan.STALLED,
                                stall.description(),
                                true)));
    }

    private BalanceTotals totals() {
        int stalled = (int) stalled().count();
        return new BalanceTotals(
                plan.moving().size(),
                plan.moves().size(),
                stalled + plan.stuck().size(),
                stalled
                        + (int) plan.stuck().stream()
                                .filter(stuck -> !stuck.reason().evensOut())
                                .count(),
                plan.moving().stream().mapToLong(Plan.Moving::leftBytes).sum()
                        + plan.moves().stream().mapToLong(Move::bytes).sum(),
                seconds(),
                plan.copiedBytes(),
                stalled);
    }

    private long seconds() {
        return Math.max(sendingSeconds(), pacedSeconds());
    }

    /** For evening out, a broker receives one replica after the other (rule W14). */
    private long pacedSeconds() {
        double rate = BalancePolicy.of(image).bytesPerSecond();
        double paceSeconds = BalanceDecider.PACE.toMillis() / 1000.0;
        Map<BrokerId, Double> seconds = new HashMap<>();
        for (Move move : plan.moves()) {
            BrokerId receiver = move.added();
            if (receiver != null && move.reason().evensOut()) {
                seconds.merge(receiver, Math.max(paceSeconds, move.bytes() / rate), Double::sum);
            }
        }
        return Math.round(seconds.values().stream().max(Double::compare).orElse(0.0));
    }

    /** Each sender has its own rate (rule W14), so the busiest one decides. The preferred leader usually sends. */
    private long sendingSeconds() {
        Map<BrokerId, Double> seconds = new HashMap<>();
        double rate = BalancePolicy.of(image).bytesPerSecond();
        plan.moves().forEach(move -> seconds.merge(move.from().get(0), move.bytes() / rate, Double::sum));
        for (Plan.Moving moving : plan.moving()) {
            MoveThrottle throttle = moving.progress().throttle();
            if (throttle != null) {
                seconds.merge(
                        moving.from().get(0),
                        (double) moving.leftBytes() / Math.max(1, throttle.bytesPerSecond()),
                        Double::sum);
            }
        }
        return (long) Math.ceil(seconds.values().stream().max(Double::compare).orElse(0.0));
    }

    private static MoveUnderWay moving(Plan.Moving moving) {
        MoveReason reason = moving.reason();
        MoveThrottle throttle = moving.progress().throttle();
        return new MoveUnderWay(
                moving.partition().topic(),
                moving.partition().partition(),
                BrokerId.numbers(moving.from()),
                BrokerId.numbers(moving.to()),
                moving.bytes(),
                reason == null ? null : reason.label(),
                moving.progress().copiedBytes(),
                throttle != null && throttle.isKafkas() ? throttle.describe() : null);
    }

    private static PlannedMove move(Move move) {
        BrokerId leader = move.leader();
        return new PlannedMove(
                move.partition().topic(),
                move.partition().partition(),
                BrokerId.numbers(move.from()),
                BrokerId.numbers(move.to()),
                leader == null ? null : leader.value(),
                move.bytes(),
                move.reason().label(),
                move.detail());
    }

    private static Stuck stuck(Plan.Stuck stuck) {
        PartitionId partition = stuck.partition();
        return new Stuck(
                partition == null ? null : partition.topic(),
                partition == null ? null : partition.partition(),
                stuck.reason().label(),
                stuck.detail(),
                !stuck.reason().evensOut());
    }

    private static BalancedBroker broker(Plan.Broker broker) {
        return new BalancedBroker(
                broker.id().value(),
                broker.rack().isEmpty() ? null : broker.rack(),
                BalanceViews.label(broker.status()),
                broker.draining(),
                broker.noLeaders(),
                broker.diskBytes() == 0 ? null : broker.diskBytes(),
                share(broker.now()),
                share(broker.after()));
    }

    private static BrokerShare share(Plan.Load load) {
        return new BrokerShare(
                load.replicas(),
                load.leaders(),
                load.usedBytes(),
                Math.round(load.bytesIn()),
                Math.round(load.bytesOut()));
    }
}
