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
import barnabas.model.TopicIdPartition;
import barnabas.queue.Deliveries;
import barnabas.queue.Now;
import barnabas.queue.QueueStatus;
import barnabas.queue.Redelivered;
import barnabas.queue.RedeliveryRequest;
import barnabas.queue.SessionEnd;
import barnabas.queue.ShareRequest;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs one share group on this broker. It stops when the group holds nothing here. After a bug it begins anew, like the
 * next leader of its partitions.
 */
final class ShareGroupActor extends AbstractBehavior<ShareGroupActor.Command> {
    sealed interface Command extends DeadLetterSuppression {}

    /** A message from outside. {@link Gate#enter} has counted it. {@link Deliveries} describes each of them. */
    sealed interface Call extends Command {}

    record Handle(long ticket, ShareRequest request, ShareReply reply) implements Call {}

    record StopWaiting(long ticket) implements Call {}

    record Cancel(long ticket, String member) implements Call {}

    record Disconnected(long connection, SessionEnd end) implements Call {}

    record CoordinatorFound() implements Call {}

    record Drop(Set<TopicIdPartition> partitions, CompletableFuture<Void> reply) implements Call {}

    record GetStatus(Set<TopicIdPartition> partitions, CompletableFuture<Map<TopicIdPartition, QueueStatus>> reply)
            implements Call {}

    record Redeliver(
            long ticket, TopicIdPartition partition, RedeliveryRequest request, CompletableFuture<Redelivered> reply)
            implements Call {}

    /** After a restart, the actor ignores the results of its earlier incarnation. */
    private record WorkDone(ShareGroupActor incarnation, WorkResult result) implements Command {}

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
            Function<Consumer<WorkResult>, GroupDriver> drivers, BatchCache cache, Gate gate, Runnable onStop) {
        return Behaviors.supervise(Behaviors.<Command>setup(context -> Behaviors.withTimers(
                        timers -> new ShareGroupActor(context, timers, drivers, cache, gate, onStop))))
                .onFailure(SupervisorStrategy.restart());
    }

    private ShareGroupActor(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            Function<Consumer<WorkResult>, GroupDriver> drivers,
            BatchCache cache,
            Gate gate,
            Runnable onStop) {
        super(context);
        context.setLoggerName(ShareGroupActor.class);
        ActorRef<Command> self = context.getSelf();
        this.timers = timers;
        this.driver = drivers.apply(result -> self.tell(new WorkDone(this, result)));
        this.cache = cache;
        this.gate = gate;
        this.onStop = onStop;
        setTimer();
    }

    @Override
    public Receive<Command> createReceive() {
        Deliveries deliveries = driver.deliveries();
        return newReceiveBuilder()
                .onMessage(
                        Handle.class, call -> onCall(() -> driver.handle(call.ticket(), call.request(), call.reply())))
                .onMessage(StopWaiting.class, call -> onCall(() -> deliveries.stopWaiting(call.ticket())))
                .onMessage(Cancel.class, call -> onCall(() -> deliveries.cancel(call.ticket(), call.member())))
                .onMessage(
                        Disconnected.class,
                        call -> onCall(() -> deliveries.onDisconnected(call.connection(), call.end())))
                .onMessage(CoordinatorFound.class, call -> onCall(deliveries::onCoordinatorFound))
                .onMessage(Drop.class, this::onDrop)
                .onMessage(GetStatus.class, this::onGetStatus)
                .onMessage(Redeliver.class, this::onRedeliver)
                .onMessage(WorkDone.class, this::onWorkDone)
                .onMessage(Tick.class, tick -> onTick())
                .onSignal(PreRestart.class, signal -> close())
                .onSignal(PostStop.class, signal -> close())
                .build();
    }

    private Behavior<Command> onDrop(Drop call) {
        return onCall(() -> {
            driver.deliveries().drop(call.partitions());
            call.reply().complete(null);
        });
    }

    private Behavior<Command> onGetStatus(GetStatus call) {
        return onCall(() -> call.reply().complete(driver.deliveries().status(call.partitions())));
    }

    private Behavior<Command> onRedeliver(Redeliver call) {
        return onCall(() -> driver.redeliver(call.ticket(), call.partition(), call.request(), call.reply()));
    }

    private Behavior<Command> onCall(Runnable event) {
        gate.leave();
        return run(event);
    }

    private Behavior<Command> onWorkDone(WorkDone done) {
        return done.incarnation().equals(this) ? run(() -> driver.onResult(done.result())) : this;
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
        long dueMs = driver.deliveries().nextTimerMs();
        if (dueMs < timerMs) {
            timerMs = dueMs;
            timers.startSingleTimer(new Tick(), Duration.ofMillis(Math.max(0, dueMs - driver.nowMs())));
        }
    }

    private Behavior<Command> close() {
        driver.close();
        return this;
    }
}
