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
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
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
 * (rule T2). Without a lease it refuses requests, but keeps its state until the epoch ends.
 *
 * @param <S> the state while it is served
 */
public final class PartitionCoordinator<S extends Coordinated> {
    /**
     * How often the replica is checked. Nothing reports that a replica was started, or that a leader has a lease again
     * because a link has echoed.
     */
    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);

    public sealed interface Command {}

    /**
     * A step that needs the state.
     *
     * @param refuse gets the error if there is no state now
     */
    record Request<S>(Consumer<S> step, Consumer<Errors> refuse) implements Command {}

    /** A step that the state must not miss. It waits while the state is being loaded. */
    record News<S>(Consumer<S> step) implements Command {}

    record Stop() implements Command {}

    /** The result of work that was begun for one state. Later states ignore it. */
    private record Done(Coordinated.Work by, Runnable then) implements Command {}

    private enum Wake implements Command {
        REPLICA_CHANGED,
        LOOK,
        GO_ON,
        TIME
    }

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final PartitionId partition;
    private final RunningCoordinators living;
    private final Function<Replica, Loading<S>> load;
    private final LongSupplier nanos;
    private final ReplicaWatch watch;

    private PartitionCoordinator(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            PartitionId partition,
            Supplier<@Nullable Replica> replica,
            RunningCoordinators living,
            Function<Replica, Loading<S>> load,
            LongSupplier nanos) {
        this.context = context;
        this.timers = timers;
        this.partition = partition;
        this.living = living;
        this.load = load;
        this.nanos = nanos;
        this.watch = new ReplicaWatch(replica, () -> context.getSelf().tell(Wake.REPLICA_CHANGED));
    }

    /**
     * Begins as a follower.
     *
     * @param replica the running replica of {@code partition} on this broker, null if there is none
     * @param load begins to read the state from the log of a replica
     * @param nanos a monotonic clock
     */
    static <S extends Coordinated> Behavior<Command> create(
            PartitionId partition,
            Supplier<@Nullable Replica> replica,
            RunningCoordinators living,
            Function<Replica, Loading<S>> load,
            LongSupplier nanos) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            context.setLoggerName(PartitionCoordinator.class);
            living.started(partition, context.getSelf());
            return new PartitionCoordinator<>(context, timers, partition, replica, living, load, nanos).following();
        }));
    }

    /**
     * Waits until the replica leads. The replica reports that. It is also checked from time to time, and after each
     * request.
     */
    private Behavior<Command> following() {
        Replica replica = watch.look();
        if (replica != null && replica.snapshot().leading()) {
            Replica.Snapshot snapshot = replica.snapshot();
            Lead lead = new Lead(replica, snapshot.leaderEpoch());
            return loading(lead, load.apply(replica), new ArrayList<>(), snapshot.logEndOffset(), nanos.getAsLong());
        }
        timers.startSingleTimer(Wake.LOOK, LOOK_EVERY);
        return phase(this::following, () -> {}, command -> {
            if (command instanceof Request<?> request) {
                context.getSelf().tell(Wake.LOOK);
                request.refuse().accept(Errors.NOT_COORDINATOR);
            }
            return Behaviors.same();
        });
    }

    private Behavior<Command> loading(
            Lead lead, Loading<S> loading, List<Command> news, long logEndOffset, long beganNanos) {
        if (lead.isOver(watch.look())) {
            return following();
        }
        if (loading.isThrough(logEndOffset)) {
            return serve(lead, loading, news, beganNanos);
        }
        if (loading.piece()) {
            context.getSelf().tell(Wake.GO_ON);
        } else {
            // Not committed yet, or a temporary error. The replica reports when that changes.
            timers.startSingleTimer(Wake.LOOK, LOOK_EVERY);
        }
        return phase(() -> loading(lead, loading, news, logEndOffset, beganNanos), () -> {}, command -> {
            if (command instanceof Request<?> request) {
                request.refuse().accept(Errors.COORDINATOR_LOAD_IN_PROGRESS);
            } else if (command instanceof News<?>) {
                news.add(command);
            }
            return Behaviors.same();
        });
    }

    private Behavior<Command> serve(Lead lead, Loading<S> loading, List<Command> news, long beganNanos) {
        Inbox inbox = new Inbox();
        S state = loading.state(lead, inbox);
        state.begin();
        news.forEach(step -> carryOut(step, state, inbox));
        if (loading.records() > 0) {
            context.getLog()
                    .info(
                            "loaded coordinator partition={} epoch={} records={} ms={}",
                            partition,
                            lead.epoch(),
                            loading.records(),
                            (nanos.getAsLong() - beganNanos) / 1_000_000);
        }
        return settled(state) ? serving(lead, state, inbox) : leave(state);
    }

    private Behavior<Command> serving(Lead lead, S state, Inbox inbox) {
        return phase(() -> look(lead, state), () -> state.end(Errors.NOT_COORDINATOR), command -> {
            if (command instanceof Request<?> && state.hasWrongTime()) {
                context.getSelf().tell(command);
                context.getLog().warn("partition={} is read again, because the broker's clock was changed", partition);
                return leave(state);
            }
            carryOut(command, state, inbox);
            return command instanceof Done ? look(lead, state) : settle(state);
        });
    }

    /** The registry gives a coordinator only steps for its own kind of state. */
    @SuppressWarnings("unchecked")
    private void carryOut(Command command, S state, Inbox inbox) {
        if (command instanceof Request<?> request) {
            ((Request<S>) request).step().accept(state);
        } else if (command instanceof News<?> news) {
            ((News<S>) news).step().accept(state);
        } else if (command instanceof Done done && done.by() == inbox) {
            done.then().run();
        }
    }

    private Behavior<Command> look(Lead lead, S state) {
        if (lead.isOver(watch.look())) {
            return leave(state);
        }
        state.onTime();
        return settle(state);
    }

    private Behavior<Command> settle(S state) {
        return settled(state) ? Behaviors.same() : leave(state);
    }

    /** Begins the next writes, and sets the timer for what is due next. Returns false if the state is unknown. */
    private boolean settled(S state) {
        if (!state.proceed()) {
            return false;
        }
        Duration due = state.newlyDue();
        if (due != null) {
            timers.startSingleTimer(Wake.TIME, due);
        }
        return true;
    }

    /** Refuses the waiting requests, and begins again as a follower. */
    private Behavior<Command> leave(S state) {
        state.end(Errors.NOT_COORDINATOR);
        timers.cancel(Wake.TIME);
        return following();
    }

    /** Brings the results of work back to the actor. */
    private final class Inbox implements Coordinated.Work {
        @Override
        public void later(Runnable step) {
            // A message alone could be handled at once, because an actor takes several messages in one turn.
            context.getExecutionContext().execute(() -> context.getSelf().tell(new Done(this, step)));
        }

        @Override
        public <T> void whenDone(CompletionStage<T> work, BiConsumer<@Nullable T, @Nullable Throwable> then) {
            context.pipeToSelf(work, (result, failure) -> new Done(this, () -> then.accept(result, failure)));
        }
    }

    /**
     * What all phases do.
     *
     * @param again checks whether the phase is over
     * @param end runs before the actor stops
     */
    private Behavior<Command> phase(
            Supplier<Behavior<Command>> again, Runnable end, Function<Command, Behavior<Command>> take) {
        return Behaviors.receive(
                (same, command) -> {
                    if (command instanceof Wake wake) {
                        if (wake == Wake.REPLICA_CHANGED) {
                            watch.rearm();
                        }
                        return again.get();
                    }
                    return command instanceof Stop ? Behaviors.stopped() : take.apply(command);
                },
                (same, signal) -> onSignal(signal, end));
    }

    private Behavior<Command> onSignal(Signal signal, Runnable end) {
        if (signal instanceof PostStop || signal instanceof PreRestart) {
            end.run();
            watch.close();
            living.ended(partition, context.getSelf());
            return Behaviors.same();
        }
        return Behaviors.unhandled();
    }
}
