package barnabas.broker.balance;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.broker.balance.CompletedMoves.MovingPartition;
import barnabas.controller.ControllerApi;
import barnabas.metadata.ReplicasMoved;
import barnabas.model.BrokerId;
import barnabas.model.Outcome;
import barnabas.model.PartitionId;
import barnabas.model.TopicPartition;
import barnabas.partition.Replica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Reports completed reassignments to the controller, for the partitions that this broker leads.
 * {@link CompletedMoves} finds them.
 *
 * <pre>
 * watching  --some are complete--> reporting
 * reporting --answered-----------> watching
 * </pre>
 *
 * <p>If a report gets lost, the next check repeats it, on this broker or on the next leader.
 */
public final class ReplicaMoves {
    public sealed interface Command {}

    private enum Wake implements Command {
        CHECK
    }

    private record Completed(List<ReplicasMoved> moved) implements Command {}

    private record Reported(List<Outcome> outcomes) implements Command {}

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(200);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final MetadataCache metadata;
    private final ReplicaDirectory replicas;
    private final ControllerApi controller;
    /** The partition that was checked last. */
    private @Nullable TopicPartition last;

    private ReplicaMoves(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            MetadataCache metadata,
            ReplicaDirectory replicas,
            ControllerApi controller) {
        this.context = context;
        this.timers = timers;
        this.metadata = metadata;
        this.replicas = replicas;
        this.controller = controller;
    }

    public static Behavior<Command> create(
            MetadataCache metadata, ReplicaDirectory replicas, ControllerApi controller) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            context.setLoggerName(ReplicaMoves.class);
            return new ReplicaMoves(context, timers, metadata, replicas, controller).watching();
        }));
    }

    private Behavior<Command> watching() {
        timers.startTimerWithFixedDelay(Wake.CHECK, CHECK_INTERVAL); // such timers share their wake-ups
        return Behaviors.receive(Command.class)
                .onMessage(Wake.class, check -> check())
                .onMessage(Completed.class, arrived -> onCompleted(arrived.moved()))
                .onMessage(Reported.class, reported -> onReported(reported.outcomes()))
                .build();
    }

    private Behavior<Command> check() {
        List<MovingPartition> moves = CompletedMoves.underWay(metadata.image(), this::leads, last);
        if (moves.isEmpty()) {
            return Behaviors.same();
        }
        timers.cancel(Wake.CHECK);
        last = moves.getLast().name();
        context.pipeToSelf(findCompleted(moves), (moved, failure) -> new Completed(moved == null ? List.of() : moved));
        return Behaviors.same();
    }

    private boolean leads(PartitionId partition) {
        Replica replica = replicas.find(partition);
        return replica != null && replica.snapshot().leading();
    }

    private CompletionStage<List<ReplicasMoved>> findCompleted(List<MovingPartition> moves) {
        List<CompletableFuture<Set<BrokerId>>> voters =
                moves.stream().map(move -> voters(move.partition())).toList();
        return CompletableFuture.allOf(voters.toArray(CompletableFuture[]::new))
                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .thenApply(all -> {
                    List<ReplicasMoved> moved = new ArrayList<>();
                    for (int i = 0; i < moves.size(); i++) {
                        if (moves.get(i).isComplete(voters.get(i).join())) {
                            moved.add(moves.get(i).toReport(voters.get(i).join()));
                        }
                    }
                    return moved;
                });
    }

    private CompletableFuture<Set<BrokerId>> voters(PartitionId partition) {
        Replica replica = replicas.find(partition);
        return replica == null
                ? CompletableFuture.completedFuture(Set.of())
                : replica.committedVoters().toCompletableFuture();
    }

    private Behavior<Command> onCompleted(List<ReplicasMoved> moved) {
        if (moved.isEmpty()) {
            return watching();
        }
        context.pipeToSelf(
                controller.endReassignments(moved, TIMEOUT),
                (outcomes, failure) -> new Reported(outcomes == null ? List.of() : outcomes));
        return Behaviors.same();
    }

    private Behavior<Command> onReported(List<Outcome> outcomes) {
        long done = outcomes.stream().filter(Outcome::succeeded).count();
        long late = outcomes.stream()
                .filter(outcome -> outcome.error() == Errors.INVALID_REQUEST)
                .count();
        context.getLog().info("reassignments completed partitions={} superseded={}", done, late);
        return watching();
    }
}
