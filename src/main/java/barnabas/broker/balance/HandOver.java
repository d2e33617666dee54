package barnabas.broker.balance;

import barnabas.broker.ProduceGate;
import barnabas.model.BrokerId;
import barnabas.partition.Replica;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Hands over all partitions that this broker leads before it stops, while it can still tell clients who the new leader
 * is (rules C6, F5).
 *
 * <p>Partitions with active producers go first, many at a time, while the producers wait at the {@link ProduceGate}.
 * Then the producers get time to connect to the new leaders, because handing over the rest keeps the processors busy.
 * The rest goes a few at a time. If all went at once, each would take as long as all together.
 */
public final class HandOver {
    /** A partition has active producers if it got a batch within this time. */
    private static final long ACTIVE_WINDOW_MS = 1000;
    /** The least number of partitions with active producers that are handed over in one wave. */
    private static final int WAVE_SIZE_MIN = 16;
    /** The longest duration of one wave. */
    private static final Duration WAVE_MAX = Duration.ofMillis(100);
    /** The pause in which producers connect to the new leaders. */
    private static final Duration RECONNECT_PAUSE = Duration.ofMillis(100);
    /** The least number of other partitions that are handed over at the same time. */
    private static final int AT_ONCE_MIN = 2;
    /** The most turns for the other partitions. With more partitions, more are handed over at the same time. */
    private static final int TURNS_MAX = 20;

    private static final Duration TURN_MAX = Duration.ofMillis(50);

    private final ProduceGate gate;
    private final Function<Replica, @Nullable BrokerId> successors;
    private final Duration waveMax;
    private final Duration turnMax;
    private final AtomicLong handedOver = new AtomicLong();

    /**
     * @param successors chooses the new leader of a partition; null selects the follower that is furthest ahead, which
     *     also takes over if the chosen one cannot
     */
    public HandOver(ProduceGate gate, Function<Replica, @Nullable BrokerId> successors) {
        this(gate, successors, WAVE_MAX, TURN_MAX);
    }

    /**
     * Creates an instance with other limits.
     *
     * @param waveMax after this time producers continue, even if some partitions of the wave have no new leader yet
     * @param turnMax after this time, or more if there is time to spare, the next partition follows, even if the one before has no new leader yet
     */
    HandOver(ProduceGate gate, Function<Replica, @Nullable BrokerId> successors, Duration waveMax, Duration turnMax) {
        this.gate = gate;
        this.successors = successors;
        this.waveMax = waveMax;
        this.turnMax = turnMax;
    }

    /**
     * Hands over the leaderships, and returns how many have new leaders after {@code most} at the latest. Never fails.
     * Thread-safe.
     *
     * @param nowMs the current time by the clock of {@link Replica#producedMs}
     */
    public CompletionStage<Long> handOverAll(Collection<Replica> replicas, long nowMs, Duration most) {
        Queue<Replica> writtenTo = new ArrayDeque<>();
        Queue<Replica> rest = new ConcurrentLinkedQueue<>();
        for (Replica replica : replicas) {
            if (replica.snapshot().leading()) {
                (nowMs - replica.producedMs() < ACTIVE_WINDOW_MS ? writtenTo : rest).add(replica);
            }
        }
        // The last quarter of the time is for the hand-overs that are under way. The two kinds share the rest by their
        // numbers.
        Duration forAll = most.multipliedBy(3).dividedBy(4);
        Duration forWaves =
                forAll.multipliedBy(writtenTo.size()).dividedBy(Math.max(1, writtenTo.size() + rest.size()));
        return handOverInWaves(writtenTo, forWaves)
                .thenCompose(done -> handOverInTurns(rest, forAll.minus(forWaves)))
                .completeOnTimeout(null, most.toMillis(), TimeUnit.MILLISECONDS)
                .thenApply(done -> handedOver.get());
    }

    /** The waves are as many and as small as the time allows, because the other partitions need the processors too. */
    private CompletableFuture<Void> handOverInWaves(Queue<Replica> left, Duration time) {
        if (left.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        int together = Math.max(WAVE_SIZE_MIN, Math.ceilDiv(left.size(), Math.max(1, (int) time.dividedBy(WAVE_MAX))));
        return runWaves(left, together, System.nanoTime()).thenCompose(done -> pause());
    }

    /** @param dueNanos when this wave should have begun. Timers are late on a busy broker, and that must not add up */
    private CompletableFuture<Void> runWaves(Queue<Replica> left, int together, long dueNanos) {
        gate.close();
        long endNanos = Math.min(dueNanos, System.nanoTime()) + waveMax.toNanos();
        return CompletableFuture.allOf(Stream.generate(left::poll)
                        .limit(Math.min(together, left.size()))
                        .map(this::handOver)
                        .toArray(CompletableFuture[]::new))
                .completeOnTimeout(
                        null, Math.max(waveMax.toNanos() / 2, endNanos - System.nanoTime()), TimeUnit.NANOSECONDS)
                .thenCompose(done -> {
                    gate.open();
                    return left.isEmpty()
                            ? CompletableFuture.completedFuture(null)
                            : runWaves(left, together, endNanos);
                });
    }

    private static CompletableFuture<Void> pause() {
        return new CompletableFuture<Void>().completeOnTimeout(null, RECONNECT_PAUSE.toMillis(), TimeUnit.MILLISECONDS);
    }

    private CompletableFuture<Void> handOverInTurns(Queue<Replica> left, Duration time) {
        int atOnce = Math.max(AT_ONCE_MIN, (left.size() + TURNS_MAX - 1) / TURNS_MAX);
        // If turns ended sooner than they must, a busy cluster would get hundreds at once.
        long turnMs = Math.max(turnMax.toMillis(), time.toMillis() / TURNS_MAX);
        return CompletableFuture.allOf(IntStream.range(0, atOnce)
                .mapToObj(i -> handOverNext(left, turnMs))
                .toArray(CompletableFuture[]::new));
    }

    /** Hands over one partition, then the next. Completes when all of them have an outcome. */
    private CompletableFuture<Void> handOverNext(Queue<Replica> left, long turnMs) {
        Replica replica = left.poll();
        if (replica == null) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> outcome = handOver(replica);
        CompletableFuture<Void> others = outcome.copy()
                .completeOnTimeout(null, turnMs, TimeUnit.MILLISECONDS)
                .thenCompose(turnOver -> handOverNext(left, turnMs));
        return CompletableFuture.allOf(outcome, others);
    }

    private CompletableFuture<Void> handOver(Replica replica) {
        BrokerId successor = successors.apply(replica);
        CompletionStage<Errors> outcome = successor == null
                ? replica.handOver()
                : replica.transfer(successor)
                        .thenCompose(error -> error == Errors.PREFERRED_LEADER_NOT_AVAILABLE
                                ? replica.handOver()
                                : CompletableFuture.completedFuture(error));
        return outcome.toCompletableFuture()
                .exceptionally(failure -> Errors.UNKNOWN_SERVER_ERROR)
                .thenAccept(error -> handedOver.addAndGet(error == Errors.NONE ? 1 : 0));
    }
}
