package barnabas.broker.queue;

import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import barnabas.queue.Now;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs one share group on this broker. It stops when the group holds nothing here. After a bug it begins anew, like the
 * next leader of its partitions.
 */
final class ShareGroupActor extends AbstractBehavior<ShareGroupActor.Command> {
    sealed interface Command extends DeadLetterSuppression {}

    /** Work from outside. {@link Gate#enter} has counted it. */
    record Call(Consumer<GroupDriver> work) implements Command {}

    /** The result of work that a driver has begun. A later driver ignores it. */
    private record Result(ShareGroupActor of, Runnable report) implements Command {}

    private record Tick() implements Command {}

    /** Counts the calls on their way, so that the actor never stops before one of them. Thread-safe. */
    static final class Gate {
        private static final int CLOSED = -1;

        private final AtomicInteger calls = new AtomicInteger();

        /** Returns false if the actor has stopped. */
        boolean enter() {
            return calls.getAndUpdate(count -> count == CLOSED ? CLOSED : count + 1) != CLOSED;
        }

        private void leave() {
            calls.decrementAndGet();
        }

        private boolean tryClose() {
            return calls.compareAndSet(0, CLOSED);
        }
    }

    private final TimerScheduler<Command> timers;
    private final GroupDriver driver;
    private final BatchCache cache;
    private final Gate gate;
    private final Runnable onStop;
    private long timerMs = Now.NEVER;

    /** @param drivers creates the driver, with the way to this actor */
    static Behavior<Command> create(
            Function<Executor, GroupDriver> drivers, BatchCache cache, Gate gate, Runnable onStop) {
        return Behaviors.supervise(Behaviors.<Command>setup(context -> Behaviors.withTimers(
                        timers -> new ShareGroupActor(context, timers, drivers, cache, gate, onStop))))
                .onFailure(SupervisorStrategy.restart());
    }

    private ShareGroupActor(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            Function<Executor, GroupDriver> drivers,
            BatchCache cache,
            Gate gate,
            Runnable onStop) {
        super(context);
        context.setLoggerName(ShareGroupActor.class);
        ActorRef<Command> self = context.getSelf();
        this.timers = timers;
        this.driver = drivers.apply(report -> self.tell(new Result(this, report)));
        this.cache = cache;
        this.gate = gate;
        this.onStop = onStop;
        setTimer();
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Call.class, this::onCall)
                .onMessage(Result.class, result -> result.of().equals(this) ? run(result.report()) : this)
                .onMessage(Tick.class, tick -> onTick())
                .onSignal(PreRestart.class, signal -> close())
                .onSignal(PostStop.class, signal -> close())
                .build();
    }

    private Behavior<Command> onCall(Call call) {
        gate.leave();
        return run(() -> call.work().accept(driver));
    }

    private Behavior<Command> onTick() {
        timerMs = Now.NEVER;
        run(cache::trim);
        if (driver.deliveries().isEmpty() && gate.tryClose()) {
            onStop.run();
            return Behaviors.stopped();
        }
        return this;
    }

    private Behavior<Command> run(Runnable event) {
        driver.run(event);
        setTimer();
        return this;
    }

    private void setTimer() {
        long wakeMs = driver.deliveries().wakeMs();
        if (wakeMs < timerMs) {
            timerMs = wakeMs;
            timers.startSingleTimer(new Tick(), Duration.ofMillis(Math.max(0, wakeMs - driver.nowMs())));
        }
    }

    private Behavior<Command> close() {
        driver.close();
        return this;
    }
}
