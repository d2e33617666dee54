package barnabas.broker.balance;

import barnabas.broker.BrokerService;
import barnabas.broker.ClusterView;
import barnabas.broker.Leaders;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.Errors;
import scala.concurrent.ExecutionContext;

/**
 * Moves leaderships by asking the {@link TransferResponder} on each leader's broker. The number of partitions in one
 * request is limited.
 */
public final class ClusterTransfers implements Transfers {
    /** The most partitions that one broker hands over at a time. Producers wait while a leadership changes. */
    private static final int MOVES_AT_ONCE = 100;

    /**
     * The longest wait for this broker to learn of the new leaders. A leader announces itself at once, but it may have
     * lost its leadership again by then.
     */
    private static final Duration NEW_LEADERS_WITHIN = Duration.ofSeconds(2);

    /** How often this broker checks whether it knows the new leaders. */
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(10);

    private final ClusterView cluster;
    private final Leaders leaders;
    private final ExecutionContext executor;

    /** @param executor runs the checks for new leaders */
    public ClusterTransfers(ClusterView cluster, Executor executor) {
        this.cluster = cluster;
        this.leaders = cluster.leaders();
        this.executor = ExecutionContext.fromExecutor(executor);
    }

    @Override
    public CompletionStage<List<Errors>> transfer(List<LeaderTransfer> moves, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        Errors[] outcomes = new Errors[moves.size()];
        Arrays.fill(outcomes, Errors.NONE);
        Map<BrokerId, List<Integer>> byLeader = new LinkedHashMap<>();
        for (int i = 0; i < outcomes.length; i++) {
            Leaders.Leader leader = leaders.leader(moves.get(i).partition());
            if (leader == null) {
                outcomes[i] = Errors.LEADER_NOT_AVAILABLE;
            } else if (!leader.broker().equals(moves.get(i).to())) {
                byLeader.computeIfAbsent(leader.broker(), broker -> new ArrayList<>())
                        .add(i);
            }
        }
        CompletableFuture<?>[] asked = byLeader.entrySet().stream()
                .map(entry -> ask(entry.getKey(), moves, entry.getValue(), outcomes, deadline)
                        .toCompletableFuture())
                .toArray(CompletableFuture[]::new);
        return CompletableFuture.allOf(asked)
                .thenCompose(done -> awaitNewLeaders(moves, outcomes))
                .thenApply(done -> List.of(outcomes));
    }

    /** Sends one request after the other. {@code indexes} contains indexes into {@code moves}. */
    private CompletionStage<?> ask(
            BrokerId leader, List<LeaderTransfer> moves, List<Integer> indexes, Errors[] outcomes, long deadline) {
        if (indexes.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        List<Integer> piece = indexes.subList(0, Math.min(MOVES_AT_ONCE, indexes.size()));
        List<Integer> rest = indexes.subList(piece.size(), indexes.size());
        return ask(leader, piece.stream().map(moves::get).toList(), deadline).thenCompose(answer -> {
            IntStream.range(0, piece.size()).forEach(i -> outcomes[piece.get(i)] = answer.get(i));
            return ask(leader, moves, rest, outcomes, deadline);
        });
    }

    private CompletionStage<List<Errors>> ask(BrokerId leader, List<LeaderTransfer> moves, long deadline) {

        Duration left = Duration.ofNanos(deadline - System.nanoTime());
        if (left.isNegative() || left.isZero()) {
            return CompletableFuture.completedFuture(sameErrorFor(moves, Errors.REQUEST_TIMED_OUT));
        }
        return new BrokerService<TransferResponder.Command>(cluster, TransferResponder.NAME, FeatureLevel.FIRST, left)
                .<TransferResponder.Transferred>ask(leader, replyTo -> new TransferResponder.Transfer(moves, replyTo))
                .thenApply(TransferResponder.Transferred::outcomes)
                .exceptionally(late -> sameErrorFor(moves, Errors.REQUEST_TIMED_OUT));
    }

    private static List<Errors> sameErrorFor(List<LeaderTransfer> moves, Errors error) {
        return moves.stream().map(move -> error).toList();
    }

    /** Completes when this broker knows the new leaders too, or after {@link #NEW_LEADERS_WITHIN}. */
    private CompletionStage<Void> awaitNewLeaders(List<LeaderTransfer> moves, Errors[] outcomes) {
        CompletableFuture<Void> known = new CompletableFuture<>();
        poll(moves, outcomes, System.nanoTime() + NEW_LEADERS_WITHIN.toNanos(), known);
        return known;
    }

    private void poll(List<LeaderTransfer> moves, Errors[] outcomes, long deadline, CompletableFuture<Void> known) {
        boolean all =
                IntStream.range(0, outcomes.length).allMatch(i -> outcomes[i] != Errors.NONE || isDone(moves.get(i)));
        if (all || deadline - System.nanoTime() <= 0) {
            known.complete(null);
        } else {
            cluster.scheduler().scheduleOnce(CHECK_INTERVAL, () -> poll(moves, outcomes, deadline, known), executor);
        }
    }

    private boolean isDone(LeaderTransfer move) {
        Leaders.Leader leader = leaders.leader(move.partition());
        return leader != null && leader.broker().equals(move.to());
    }
}
