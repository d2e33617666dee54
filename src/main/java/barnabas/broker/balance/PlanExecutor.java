package barnabas.broker.balance;

import static java.util.Objects.requireNonNull;

import barnabas.balance.BalanceDecider;
import barnabas.balance.Move;
import barnabas.balance.Observation;
import barnabas.balance.Plan;
import barnabas.broker.ClusterView;
import barnabas.broker.Leaders.Leader;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.model.BrokerId;
import barnabas.model.TopicIdPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Carries out what {@link BalanceDecider} decides, for one epoch of the controller. A round looks at the brokers. If a
 * plan is due, it asks for their usage, plans, and begins the moves. All decisions are made on the balancer's own
 * thread.
 */
final class PlanExecutor {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final BalanceScheduler.Parts parts;
    private final ClusterView cluster;
    private final Executor thread;
    private final int epoch;
    private final BalanceDecider decider;

    PlanExecutor(BalanceScheduler.Parts parts, int epoch) {
        this.parts = parts;
        this.cluster = parts.cluster();
        this.thread = parts.thread();
        this.epoch = epoch;
        this.decider = new BalanceDecider(parts.settings(), parts.internalFactors(), nowMs());
    }

    int epoch() {
        return epoch;
    }

    /**
     * Runs one round, and completes with the time that its planning took. Call this again only after that.
     *
     * @param isWanted whether to plan even if nothing has changed
     */
    CompletionStage<Duration> run(boolean isWanted, Consumer<Plan> publish) {
        return CompletableFuture.supplyAsync(() -> decider.observe(observe(), nowMs()) || isWanted, thread)
                .thenComposeAsync(
                        isDue -> isDue
                                ? updateUsage()
                                        .thenComposeAsync(done -> updateCopies(), thread)
                                        .thenComposeAsync(done -> plan(publish), thread)
                                : CompletableFuture.completedFuture(Duration.ZERO),
                        thread);
    }

    private Observation observe() {
        return new Observation(
                cluster.image(),
                parts.voters().get(),
                Set.copyOf(cluster.online()),
                parts.up().get(),
                partition -> {
                    Leader leader = cluster.leaders().leader(partition);
                    return leader == null ? null : new Observation.Leadership(leader.broker(), leader.inSync());
                });
    }

    private CompletionStage<?> updateUsage() {
        return decider.needsUsage(observe(), nowMs())
                ? parts.usage()
                        .collect()
                        .thenAcceptAsync(reports -> decider.addUsage(reports, cluster.image(), nowMs()), thread)
                : CompletableFuture.completedFuture(null);
    }

    private CompletionStage<Void> updateCopies() {
        Map<BrokerId, List<TopicIdPartition>> copies = decider.copiesToAskAbout(observe(), nowMs());
        return copies.isEmpty()
                ? CompletableFuture.allOf()
                : parts.copies()
                        .collect(copies)
                        .thenAcceptAsync(reports -> decider.addCopies(reports, nowMs()), thread);
    }

    private CompletionStage<Duration> plan(Consumer<Plan> publish) {
        long begunMs = nowMs();
        BalanceDecider.Step step = decider.decide(observe(), begunMs);
        Duration planning = Duration.ofMillis(nowMs() - begunMs);
        publish.accept(step.plan());
        announce(step.announcement());
        return reassign(step.cancellations())
                .thenAcceptAsync(accepted -> accepted.forEach(decider::cancelled), thread)
                .thenComposeAsync(cancelled -> reassign(step.moves()), thread)
                .thenComposeAsync(this::begin, thread)
                .thenApply(done -> planning);
    }

    private void announce(List<Move> moves) {
        if (!moves.isEmpty()) {
            Move first = moves.get(0);
            parts.events()
                    .emit(event(EventKind.BALANCE_PLANNED, first)
                            .with("moves", moves.size())
                            .with("bytes", moves.stream().mapToLong(Move::bytes).sum()));
        }
    }

    /** Asks the controller for the new replicas or their new order. Completes with the moves that may go on. */
    private CompletionStage<List<Move>> reassign(List<Move> moves) {
        Map<Boolean, List<Move>> isUnchanged = moves.stream()
                .collect(Collectors.partitioningBy(move -> move.from().equals(move.to())));
        List<Move> accepted = new ArrayList<>(requireNonNull(isUnchanged.get(true)));
        List<Move> requested = requireNonNull(isUnchanged.get(false));
        if (requested.isEmpty()) {
            return CompletableFuture.completedFuture(accepted);
        }
        return parts.controller()
                .moveReplicas(requested.stream().map(Move::request).toList(), TIMEOUT)
                .thenApplyAsync(
                        outcomes -> {
                            for (int i = 0; i < requested.size(); i++) {
                                if (outcomes.get(i).succeeded()) {
                                    accepted.add(requested.get(i));
                                } else {
                                    failed(requested.get(i), outcomes.get(i).error());
                                }
                            }
                            return accepted;
                        },
                        thread);
    }

    /** Replicas move by themselves from here on. Leaderships have to be transferred (rule W13). */
    private CompletionStage<Void> begin(List<Move> moves) {
        moves.stream().filter(move -> move.leader() == null).forEach(move -> decider.began(move, null));
        List<Move> ofLeaders =
                moves.stream().filter(move -> move.leader() != null).toList();
        List<@Nullable BrokerId> before = new ArrayList<>();
        List<Transfers.LeaderTransfer> transfers = new ArrayList<>();
        for (Move move : ofLeaders) {
            Leader leader = cluster.leaders().leader(move.partition());
            before.add(leader == null ? null : leader.broker());
            transfers.add(new Transfers.LeaderTransfer(move.partition(), requireNonNull(move.leader())));
        }
        return parts.transfers()
                .transfer(transfers, TIMEOUT)
                .thenAcceptAsync(
                        outcomes -> IntStream.range(0, outcomes.size())
                                .forEach(i -> transferred(ofLeaders.get(i), before.get(i), outcomes.get(i))),
                        thread);
    }

    private void transferred(Move move, @Nullable BrokerId before, Errors outcome) {
        if (outcome != Errors.NONE) {
            failed(move, outcome);
            return;
        }
        decider.began(move, before);
        Event event = event(EventKind.LEADER_MOVED, move)
                .at(move.partition().topic(), move.partition().partition())
                .with("to", requireNonNull(move.leader()));
        parts.events().emit(before == null ? event : event.with("from", before));
    }

    private void failed(Move move, Errors error) {
        decider.failed(move, "its last move has failed with " + error);
    }

    private static Event event(EventKind kind, Move move) {
        return Event.of(kind, System.currentTimeMillis(), move.reason().label() + ": " + move.detail());
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
