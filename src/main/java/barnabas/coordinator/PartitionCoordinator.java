package barnabas.coordinator;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import barnabas.model.PartitionId;
import barnabas.partition.Replica;
import barnabas.partition.ReplicaWatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates what one partition of an internal topic stores, while this broker's replica is its leader.
 *
 * <pre>
 * following --the replica leads-----------------------------------> loading    (before: NOT_COORDINATOR)
 * loading   --all that was in the log at the election is replayed-> serving    (before: COORDINATOR_LOAD_IN_PROGRESS)
 * serving   --the result of a write is unknown--------------------> following  (the stored state must be read again)
 * any       --another replica, epoch or role----------------------> following
 * any       --Stop------------------------------------------------> stopped
 * </pre>
 *
 * Until it serves its state, requests get the errors in brackets. Then it responds only while the leader has a lease
 * (rule T2). Without a lease it refuses requests, but keeps its state until the replica steps down.
 */
public final class PartitionCoordinator {
    /**
     * How often the replica is checked. Nothing reports that a replica was started, or that a leader has a lease again
     * because a link has echoed.
     */
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    public sealed interface Command {}

    /**
     * A step that needs the state machine.
     *
     * @param refuse gets the error if none is served now
     */
    record Request<M>(Consumer<M> step, Consumer<Errors> refuse) implements Command {}

    /** A step that the state machine must not miss. It waits while the log is being replayed. */
    record Notification<M>(Consumer<M> step) implements Command {}

    record Stop() implements Command {}

    /** The result of work that one state machine has begun. Later ones ignore it. */
    private record Done(Work by, Runnable then) implements Command {}

    private record NextChunk() implements Command {}

    private enum Wake implements Command {
        REPLICA_CHANGED,
        CHECK_REPLICA,
        TIME
    }

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final PartitionId partition;
    private final CoordinatorKinds kinds;
    private final StateMachine.Factory factory;
    private final ReplicaWatch watch;

    PartitionCoordinator(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            PartitionId partition,
            Supplier<@Nullable Replica> replica,
            CoordinatorKinds kinds) {
        this.context = context;
        this.timers = timers;
        this.partition = partition;
        this.kinds = kinds;
        this.factory = Objects.requireNonNull(kinds.byTopic().get(partition.topic()), partition.topic());
        this.watch = new ReplicaWatch(replica, () -> context.getSelf().tell(Wake.REPLICA_CHANGED));
    }

    Behavior<Command> start() {
        context.setLoggerName(PartitionCoordinator.class);
        kinds.running().started(partition, context.getSelf());
        return following();
    }

    /**
     * Waits until the replica leads. The replica reports that. It is also checked from time to time, and after each
     * request.
     */
    private Behavior<Command> following() {
        Replica replica = watch.refresh();
        if (replica != null && replica.snapshot().leading()) {
            return new Leader(replica, replica.snapshot()).loading();
        }
        timers.startSingleTimer(Wake.CHECK_REPLICA, CHECK_INTERVAL);
        return phase(this::following, () -> {}, command -> {
            if (command instanceof Request<?> request) {
                context.getSelf().tell(Wake.CHECK_REPLICA);
                request.refuse().accept(Errors.NOT_COORDINATOR);
            }
            return Behaviors.same();
        });
    }

    /** The phases of one state machine. */
    private final class Leader {
        private final Lead lead;
        private final StateMachine<?, ?, ?> machine;
        private final CoordinatorRuntime<?, ?, ?> runtime;
        private final Loading loading;
        private final List<Command> missed = new ArrayList<>();
        private final long beganNanos = kinds.nanos().getAsLong();

        Leader(Replica replica, Replica.Snapshot elected) {
            this.lead = new Lead(replica, elected.leaderEpoch(), new Inbox(), kinds.clock(), kinds.nanos());
            this.machine = factory.create(lead);
            this.runtime = machine.runtime();
            this.loading = new Loading(replica, machine, elected.logEndOffset());
        }

        Behavior<Command> loading() {
            if (lead.isOver(watch.refresh())) {
                return following();
            }
            if (loading.isComplete()) {
                return begin();
            }
            if (loading.replayChunk()) {
                tellInLaterTurn(new NextChunk());
                return betweenChunks(Behaviors::same); // the replica is checked before the next chunk anyway
            }
            // Not committed yet, or a temporary error. The replica reports when that changes.
            timers.startSingleTimer(Wake.CHECK_REPLICA, CHECK_INTERVAL);
            return betweenChunks(this::loading);
        }

        private Behavior<Command> betweenChunks(Supplier<Behavior<Command>> recheck) {
            return phase(recheck, () -> {}, command -> {
                if (command instanceof NextChunk) {
                    return loading();
                }
                if (command instanceof Request<?> request) {
                    request.refuse().accept(Errors.COORDINATOR_LOAD_IN_PROGRESS);
                } else if (command instanceof Notification<?>) {
                    missed.add(command);
                }
                return Behaviors.same();
            });
        }

        private Behavior<Command> begin() {
            runtime.begin();
            missed.forEach(this::handle);
            missed.clear();
            if (loading.records() > 0) {
                context.getLog()
                        .info(
                                "loaded coordinator partition={} epoch={} records={} ms={}",
                                partition,
                                lead.epoch(),
                                loading.records(),
                                (kinds.nanos().getAsLong() - beganNanos) / 1_000_000);
            }
            return proceed(serving());
        }

        private Behavior<Command> serving() {
            return phase(this::checkReplicaAndTime, runtime::end, command -> {
                if (command instanceof Request<?> && runtime.hasWrongTime()) {
                    context.getSelf().tell(command);
                    context.getLog()
                            .warn("partition={} is read again, because the broker's clock was changed", partition);
                    return resign();
                }
                handle(command);
                return command instanceof Done ? checkReplicaAndTime() : proceed(Behaviors.same());
            });
        }

        private void handle(Command command) {
            if (command instanceof Request<?> request) {
                run(request.step());
            } else if (command instanceof Notification<?> notification) {
                run(notification.step());
            } else if (command instanceof Done done && done.by().equals(lead.work())) {
                done.then().run();
            }
        }

        /** {@link CoordinatorRequests} sends a step only to the coordinators of its state machine's topic. */
        @SuppressWarnings("unchecked")
        private <M> void run(Consumer<M> step) {
            step.accept((M) machine);
        }

        private Behavior<Command> checkReplicaAndTime() {
            if (lead.isOver(watch.refresh())) {
                return resign();
            }
            runtime.onTime();
            return proceed(Behaviors.same());
        }

        /** Begins the next appends, and sets the timer for what is due next. Resigns if the state is unknown. */
        private Behavior<Command> proceed(Behavior<Command> next) {
            if (!runtime.proceed()) {
                return resign();
            }
            Duration due = runtime.updateTimer();
            if (due != null) {
                timers.startSingleTimer(Wake.TIME, due);
            }
            return next;
        }

        /** Refuses the waiting requests, and begins again as a follower. */
        private Behavior<Command> resign() {
            runtime.end();
            timers.cancel(Wake.TIME);
            return following();
        }
    }

    private final class Inbox implements Work {
        @Override
        public void later(Runnable step) {
            tellInLaterTurn(new Done(this, step));
        }

        @Override
        public <T> void whenDone(CompletionStage<T> work, BiConsumer<@Nullable T, @Nullable Throwable> then) {
            context.pipeToSelf(work, (result, failure) -> new Done(this, () -> then.accept(result, failure)));
        }
    }

    /** A message alone could be handled at once, because an actor takes several messages in one turn. */
    private void tellInLaterTurn(Command command) {
        context.getExecutionContext().execute(() -> context.getSelf().tell(command));
    }

    /**
     * What all phases do.
     *
     * @param recheck checks whether the phase is over
     * @param end runs before the actor stops
     */
    private Behavior<Command> phase(
            Supplier<Behavior<Command>> recheck, Runnable end, Function<Command, Behavior<Command>> handler) {
        return Behaviors.receive(
                (same, command) -> {
                    if (command instanceof Wake wake) {
                        if (wake == Wake.REPLICA_CHANGED) {
                            watch.rearm();
                        }
                        return recheck.get();
                    }
                    return command instanceof Stop ? Behaviors.stopped() : handler.apply(command);
                },
                (same, signal) -> onSignal(signal, end));
    }

    private Behavior<Command> onSignal(Signal signal, Runnable end) {
        if (signal instanceof PostStop || signal instanceof PreRestart) {
            end.run();
            watch.close();
            kinds.running().ended(partition, context.getSelf());
            return Behaviors.same();
        }
        return Behaviors.unhandled();
    }
}
