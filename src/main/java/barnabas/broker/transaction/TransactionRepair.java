package barnabas.broker.transaction;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import barnabas.broker.ReplicaDirectory;
import barnabas.broker.transaction.BlockedPartitions.Blocked;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.events.Events;
import barnabas.log.producer.ProducerStates.Active;
import barnabas.model.PartitionId;
import barnabas.model.TopicPartition;
import barnabas.partition.Replica;
import barnabas.transaction.EndRequest;
import barnabas.transaction.OpenTransactionsRequest;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;

/**
 * Finds and aborts hanging transactions in the partitions that this broker leads (rule X43). {@link BlockedPartitions}
 * finds the partitions, and the coordinators decide.
 *
 * <pre>
 * waiting  --some partitions are blocked--> checking, one after another
 * checking --all are checked--------------> waiting
 * </pre>
 */
public final class TransactionRepair {
    /**
     * When transactions are repaired.
     *
     * @param aborts whether hanging transactions are aborted, or only reported
     * @param interval how often this broker looks for them
     * @param timeoutMax the longest timeout of a transaction
     */
    public record Settings(boolean aborts, Duration interval, Duration timeoutMax) {}

    /**
     * What the repair needs of its broker. The functions never fail and do not block.
     *
     * @param coordinators as {@link TransactionRequests#findHanging}
     * @param markers as {@link LocalMarkers#end}
     * @param nanos a monotonic clock
     */
    public record Parts(
            ReplicaDirectory replicas,
            Function<OpenTransactionsRequest, CompletionStage<Set<Long>>> coordinators,
            BiFunction<TopicPartition, EndRequest, CompletionStage<Errors>> markers,
            Events events,
            Clock clock,
            LongSupplier nanos) {}

    public sealed interface Command {}

    private enum Wake implements Command {
        CHECK
    }

    private record Checked(Blocked blocked, List<Active> hanging) implements Command {}

    /** Longer than the coordinators may take. A partition without a response is checked again the next time. */
    private static final long CHECK_MAX_MS = 30_000;

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final Settings settings;
    private final Parts parts;
    private final BlockedPartitions partitions;
    private final Queue<Blocked> unchecked = new ArrayDeque<>();

    private TransactionRepair(
            ActorContext<Command> context, TimerScheduler<Command> timers, Settings settings, Parts parts) {
        this.context = context;
        this.timers = timers;
        this.settings = settings;
        this.parts = parts;
        this.partitions = new BlockedPartitions(settings.timeoutMax().plus(settings.interval()));
    }

    public static Behavior<Command> create(Settings settings, Parts parts) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            context.setLoggerName(TransactionRepair.class);
            return new TransactionRepair(context, timers, settings, parts).waiting();
        }));
    }

    private Behavior<Command> waiting() {
        timers.startSingleTimer(Wake.CHECK, settings.interval());
        return Behaviors.receive(Command.class)
                .onMessage(Wake.class, check -> findBlocked())
                .onMessage(Checked.class, this::onChecked)
                .build();
    }

    private Behavior<Command> findBlocked() {
        Map<PartitionId, Replica.Snapshot> behind = new HashMap<>();
        for (Replica replica : parts.replicas().all()) {
            Replica.Snapshot snapshot = replica.snapshot();
            if (BlockedPartitions.isBehind(snapshot)) {
                behind.put(id(replica), snapshot);
            }
        }
        unchecked.addAll(partitions.update(behind, nowMs()));
        return checkNext();
    }

    private static PartitionId id(Replica replica) {
        return new PartitionId(
                replica.topicPartition().topic(), replica.topicPartition().partition(), replica.topicId());
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(parts.nanos().getAsLong());
    }

    private Behavior<Command> checkNext() {
        Blocked next = unchecked.poll();
        if (next == null) {
            return waiting();
        }
        context.pipeToSelf(
                check(next).toCompletableFuture().orTimeout(CHECK_MAX_MS, TimeUnit.MILLISECONDS),
                (hanging, failure) -> new Checked(next, hanging == null ? List.of() : hanging));
        return Behaviors.same();
    }

    private CompletionStage<List<Active>> check(Blocked blocked) {
        Replica replica = parts.replicas().find(blocked.partition());
        if (replica == null) {
            return CompletableFuture.completedFuture(List.of());
        }
        return replica.producers().thenCompose(producers -> {
            List<Active> suspects = blocked.suspects(producers.active());
            return suspects.isEmpty()
                    ? CompletableFuture.completedFuture(List.of())
                    : parts.coordinators()
                            .apply(new OpenTransactionsRequest(
                                    blocked.partition().topicPartition(),
                                    suspects.stream().map(Active::producerId).collect(Collectors.toSet())))
                            .thenApply(hanging -> suspects.stream()
                                    .filter(suspect -> hanging.contains(suspect.producerId()))
                                    .toList());
        });
    }

    private Behavior<Command> onChecked(Checked checked) {
        Blocked blocked = checked.blocked();
        for (Active hanging : checked.hanging()) {
            if (partitions.markReported(blocked.partition(), hanging)) {
                report(EventKind.TRANSACTION_HANGING, "no coordinator knows it", blocked, hanging);
            }
            if (settings.aborts()) {
                abort(blocked, hanging);
            }
        }
        return checkNext();
    }

    private void abort(Blocked blocked, Active hanging) {
        parts.markers()
                .apply(blocked.partition().topicPartition(), blocked.abortRequest(hanging))
                .thenAccept(error -> {
                    if (error == Errors.NONE) {
                        report(EventKind.TRANSACTION_REPAIRED, "it was hanging, and is aborted now", blocked, hanging);
                    }
                });
    }

    /** Thread-safe. */
    private void report(EventKind kind, String cause, Blocked blocked, Active hanging) {
        PartitionId partition = blocked.partition();
        parts.events()
                .emit(Event.of(kind, parts.clock().millis(), cause)
                        .at(partition.topic(), partition.partition())
                        .took(nowMs() - blocked.sinceMs())
                        .with("producerId", hanging.producerId())
                        .with("offset", hanging.transactionStart()));
    }
}
