package barnabas.partition;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.BehaviorBuilder;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.StashBuffer;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.japi.function.Function;
import barnabas.config.TopicSettings;
import barnabas.log.DamagedIndexException;
import barnabas.model.Backoff;
import barnabas.model.PartitionId;
import barnabas.partition.PhaseCommand.CheckRepair;
import barnabas.partition.PhaseCommand.Closed;
import barnabas.partition.PhaseCommand.Marked;
import barnabas.partition.PhaseCommand.Released;
import barnabas.partition.PhaseCommand.SetAside;
import barnabas.partition.PhaseCommand.TimeOut;
import barnabas.partition.PhaseCommand.TryAgain;
import barnabas.partition.PhaseCommand.Unreadable;
import barnabas.partition.PhaseCommand.WriterEvent;
import barnabas.partition.ReplicaCommand.ApplyRetention;
import barnabas.partition.ReplicaCommand.Compact;
import barnabas.partition.ReplicaCommand.Delete;
import barnabas.partition.ReplicaCommand.Leave;
import barnabas.partition.ReplicaCommand.Reconfigure;
import barnabas.partition.ReplicaCommand.Retarget;
import barnabas.partition.ReplicaCommand.Stop;
import barnabas.partition.ReplicaEvent.Ready;
import barnabas.partition.ReplicaEvent.Rebuilt;
import barnabas.partition.ReplicaEvent.Recovered;
import barnabas.partition.ReplicaEvent.WriterStopped;
import barnabas.partition.ReplicaEvent.Written;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Runs one partition's replica on this broker through the phases of its life. While the log is open, a
 * {@link RaftDriver} carries out what consensus decides, and a {@link LogWriter} persists it.
 * {@link ReplicaPresence} keeps what readers and other brokers see from one opening of the log to the next.
 *
 * <pre>
 * releasing --former log is closed--> opening, or waiting after a failure
 * waiting   --pause is over--> opening
 * opening   --log recovered and flushed, its state known--> serving
 * opening   --log cannot be opened--> releasing
 * releasing, waiting --log is damaged, and another broker leads--> setting aside --files moved aside--> opening
 * serving   --write or flush failed, or index of aborted transactions damaged--> releasing
 * serving   --part of the log cannot be read, and the others can do without this replica--> releasing
 * serving   --log contradicted--> releasing --> contradicted, also after a restart, until an operator has decided
 * serving   --Stop, another replica can lead--> handing over --it leads, or time out--> draining
 * serving   --Stop--> draining --all written and flushed, or time out--> closing --marked clean--> stopped
 * waiting, contradicted --Stop--> stopped
 * waiting, contradicted, serving, handing over, draining --Delete or Leave--> deleting --files deleted--> stopped
 * </pre>
 *
 * <p>While the log is being released, set aside or opened, a Stop, Delete or Leave waits until that is done. The sender
 * of one of these messages watches this actor to learn when it has stopped.
 *
 * <p>Reads do not pass through this actor. They use the {@link Published} state of {@link LocalReplica}, also while the
 * log is being opened again. Produce requests are refused meanwhile with KAFKA_STORAGE_ERROR, and clients retry them.
 */
public final class PartitionReplica {
    /** Only Stop, Delete and Leave are stashed. Each incarnation of the broker's entity sends each of them once. */
    private static final int STASHED_MAX = 100;

    /** After SIGTERM, the whole broker has only seconds to stop, and clients wait meanwhile. */
    private static final Duration HAND_OVER_MAX = Duration.ofSeconds(1);

    private static final Duration DRAIN_MAX = Duration.ofMillis(1500);
    private static final String STOPPING = "the broker is stopping";

    /** Attempts to record a contradiction. All together take nine minutes. */
    private static final int MARKS_MAX = 15;

    /** How far a replica with an open log has come in stopping. */
    private enum Phase {
        SERVING,
        HANDING_OVER,
        DRAINING
    }

    /** Why the files are deleted, and how requests for the replica are refused then. */
    private enum Removal {
        DELETED(Errors.UNKNOWN_TOPIC_OR_PARTITION, "the topic has been deleted"),
        MOVED(Errors.NOT_LEADER_OR_FOLLOWER, "the replica has been moved to another broker");

        private final Errors error;
        private final String message;

        Removal(Errors error, String message) {
            this.error = error;
            this.message = message;
        }
    }

    private final ActorContext<ReplicaCommand> context;
    private final TimerScheduler<ReplicaCommand> timers;
    private final StashBuffer<ReplicaCommand> stash;
    private final ReplicaContext shared;
    private final ReplicaStorage storage;
    private final PartitionId id;
    private final ReopenBackoff outage;
    private final Repair repair;
    private final CurrentWriter writer;
    private final ReplicaPresence presence;
    private TopicSettings settings;
    /** Whether the log has lost something that it once held (rule L8). */
    private boolean damaged;
    /** Whether a leader has contradicted records that were committed here (rule A1). */
    private boolean contradicted;

    private final Backoff markPause = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));
    private int marks;

    private Phase phase = Phase.SERVING;
    private Retarget target = new Retarget(List.of(), Set.of());

    private PartitionReplica(
            ActorContext<ReplicaCommand> context,
            TimerScheduler<ReplicaCommand> timers,
            StashBuffer<ReplicaCommand> stash,
            ReplicaContext shared,
            PartitionId id,
            TopicSettings settings) {
        this.context = context;
        this.timers = timers;
        this.stash = stash;
        this.shared = shared;
        this.storage = new ReplicaStorage(shared, id);
        this.id = id;
        this.outage = new ReopenBackoff(context, shared, id);
        this.repair = new Repair(context, shared, id);
        this.writer = new CurrentWriter(context, storage);
        this.presence = new ReplicaPresence(shared, id, context.getSelf());
        this.settings = settings;
    }

    /**
     * Creates the actor. A replica must only run as an entity of the {@code partition} shard, see the package
     * {@code broker}.
     */
    public static Behavior<ReplicaCommand> create(ReplicaContext shared, PartitionId id, TopicSettings settings) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> Behaviors.withStash(STASHED_MAX, stash -> {
            context.setLoggerName(PartitionReplica.class);
            shared.registry().starting(id, context.getSelf());
            return new PartitionReplica(context, timers, stash, shared, id, settings).release(Duration.ZERO);
        })));
    }

    /**
     * What all phases do: they ignore events of earlier incarnations, and refuse all waiting requests when the actor
     * crashes or is stopped.
     */
    private BehaviorBuilder<ReplicaCommand> phase() {
        return Behaviors.receive(ReplicaCommand.class)
                .onMessage(WriterEvent.class, writer::isStale, stale -> Behaviors.same())
                .onSignal(Terminated.class, writer::onTerminated)
                .onSignal(PreRestart.class, crashed -> onCrashed())
                .onSignal(PostStop.class, stopped -> onStopped());
    }

    private BehaviorBuilder<ReplicaCommand> refusing(Errors error, String message) {
        return phase().onMessage(Produce.class, produce -> {
                    ClientRequests.refuse(produce, error, message);
                    return Behaviors.same();
                })
                .onMessage(RaftCommand.class, command -> {
                    RaftCommand.refuse(command, error);
                    return Behaviors.same();
                })
                .onMessage(Reconfigure.class, reconfigure -> {
                    settings = reconfigure.settings();
                    return Behaviors.same();
                })
                .onMessage(Retarget.class, changed -> {
                    target = changed;
                    return Behaviors.same();
                });
    }

    private BehaviorBuilder<ReplicaCommand> refusingForNow() {
        return refusing(Errors.KAFKA_STORAGE_ERROR, "the log is being opened again");
    }

    /**
     * Refuses requests while something is being done to the files. A Stop, Delete or Leave waits until that is done.
     */
    private BehaviorBuilder<ReplicaCommand> stashingStops(BehaviorBuilder<ReplicaCommand> refusing) {
        return refusing.onMessage(Stop.class, this::stashForLater)
                .onMessage(Delete.class, this::stashForLater)
                .onMessage(Leave.class, this::stashForLater);
    }

    /** A phase that ends with one kind of message. It ignores late messages of earlier phases. */
    private static <M extends ReplicaCommand> Behavior<ReplicaCommand> until(
            BehaviorBuilder<ReplicaCommand> meanwhile, Class<M> awaited, Function<M, Behavior<ReplicaCommand>> next) {
        return meanwhile
                .onMessage(awaited, next)
                .onAnyMessage(late -> Behaviors.same())
                .build();
    }

    private Behavior<ReplicaCommand> stashForLater(ReplicaCommand early) {
        if (!stash.isFull()) {
            stash.stash(early);
        }
        return Behaviors.same();
    }

    // releasing: also after a crash of this actor or of an earlier one, which may have left the log open

    private Behavior<ReplicaCommand> release(Duration pause) {
        context.pipeToSelf(storage.release(), (released, cause) -> new Released());
        return until(
                stashingStops(refusingForNow()), Released.class, released -> pause.isZero() ? reopen() : await(pause));
    }

    private Behavior<ReplicaCommand> await(Duration pause) {
        timers.startSingleTimer(new TryAgain(), pause);
        return offline(refusingForNow().onMessage(TryAgain.class, again -> reopen()));
    }

    /** The log is closed, and nothing is being done to its files. */
    private Behavior<ReplicaCommand> offline(BehaviorBuilder<ReplicaCommand> refusing) {
        return stash.unstashAll(refusing.onMessage(Stop.class, stop -> Behaviors.stopped())
                .onMessage(Delete.class, delete -> removeFiles(Removal.DELETED))
                .onMessage(Leave.class, leave -> removeFiles(Removal.MOVED))
                .onAnyMessage(late -> Behaviors.same())
                .build());
    }

    private Behavior<ReplicaCommand> reopen() {
        if (contradicted || storage.isContradicted()) {
            return awaitDecision();
        }
        return damaged && repair.isLedElsewhere() ? setAside() : open();
    }

    /**
     * Rule A1: two replicas have different committed records. Only an operator can tell which are right, so neither log
     * is changed.
     */
    private Behavior<ReplicaCommand> awaitDecision() {
        presence.discard();
        outage.reportContradiction();
        return storage.isContradicted() ? offline(undecided()) : markContradicted();
    }

    private BehaviorBuilder<ReplicaCommand> undecided() {
        return refusing(Errors.KAFKA_STORAGE_ERROR, "the replica's committed records differ from the leader's");
    }

    /** Without this mark, the replica would follow its leader after a restart, and truncate committed records. */
    private Behavior<ReplicaCommand> markContradicted() {
        marks++;
        context.pipeToSelf(storage.markContradicted(), (recorded, failure) -> new Marked(failure));
        return until(stashingStops(undecided()), Marked.class, this::onMarked);
    }

    private Behavior<ReplicaCommand> onMarked(Marked marked) {
        if (marked.failure() == null) {
            return offline(undecided());
        }
        if (marks < MARKS_MAX) {
            timers.startSingleTimer(new TryAgain(), markPause.next());
        }
        return offline(undecided()
                .onMessage(TryAgain.class, again -> markContradicted())
                .onMessage(Stop.class, stop -> markAndStop()));
    }

    /** The disk may have recovered since the last attempt, for example because an operator has freed space. */
    private Behavior<ReplicaCommand> markAndStop() {
        context.pipeToSelf(
                storage.markContradicted(), (recorded, failure) -> new Closed("marked as contradicted", failure));
        return closing(Errors.KAFKA_STORAGE_ERROR, STOPPING);
    }

    // setting aside: the files stay where they are until another replica can provide the log (rule L8)

    private Behavior<ReplicaCommand> setAside() {
        presence.discard();
        context.pipeToSelf(storage.setAside(), (done, failure) -> new SetAside(failure));
        return until(stashingStops(refusingForNow()), SetAside.class, this::onSetAside);
    }

    private Behavior<ReplicaCommand> onSetAside(SetAside done) {
        if (done.failure() != null) {
            return goOffline(ReplicaEvent.reason(done.failure()));
        }
        context.getLog().warn("partition={} damaged files moved aside, copying the log from the leader", id);
        damaged = false;
        repair.done();
        return open();
    }

    // opening: the writer recovers the log, then the replica's state is read

    private Behavior<ReplicaCommand> open() {
        TopicSettings openedWith = settings;
        writer.start(settings);
        return until(stashingStops(refusingForNow()), WriterEvent.class, now -> whileOpening(openedWith, now.event()));
    }

    private Behavior<ReplicaCommand> whileOpening(TopicSettings openedWith, ReplicaEvent event) {
        String failure = event.failure();
        if (failure != null) {
            damaged |= event.isDamage();
            return goOffline(failure);
        }
        if (event instanceof Recovered recovered) {
            writer.pipe(
                    new ReplicaOpening(storage).prepare(storage.opened(), recovered, openedWith.flush()),
                    ready -> ready);
        }
        return event instanceof Ready ready
                ? serve(new RaftDriver(context, timers, shared, id, writer, writer.ref(), ready, openedWith))
                : Behaviors.same();
    }

    private Behavior<ReplicaCommand> serve(RaftDriver driver) {
        LocalReplica replica = presence.attach(driver);
        outage.reportOnline();
        damaged = false;
        driver.publishTo(replica);
        driver.reconfigure(settings);
        driver.retarget(target);
        shared.registry().opened(replica);
        if (repair.damage() != null) {
            scheduleRepairCheck();
        }
        return stash.unstashAll(serving(driver));
    }

    private Behavior<ReplicaCommand> goOffline(String reason) {
        Duration pause = outage.failed(reason, damaged);
        presence.endDriverForNow(reason);
        writer.stop();
        return release(pause);
    }

    // serving

    /** Each replica has its own list of a builder's cases, which is not in the processor's cache. So batches pass it by. */
    private Behavior<ReplicaCommand> serving(RaftDriver driver) {
        Behavior<ReplicaCommand> rare = servingRare(driver);
        return Behaviors.receive(
                (at, command) -> switch (command) {
                    case Produce produce -> onProduce(driver, produce);
                    case WriterEvent now when !writer.isStale(now) -> whileServing(driver, now.event());
                    case RaftCommand raft -> onRaft(driver, raft);
                    default -> Behavior.interpretMessage(rare, at, command);
                },
                (at, signal) -> Behavior.interpretSignal(rare, at, signal));
    }

    private Behavior<ReplicaCommand> onRaft(RaftDriver driver, RaftCommand command) {
        driver.handle(command);
        return checkPhaseEnd(driver);
    }

    private Behavior<ReplicaCommand> servingRare(RaftDriver driver) {
        return whileOpen(driver)
                .onMessage(Stop.class, stop -> handOver(driver))
                .onMessage(Unreadable.class, found -> onUnreadable(driver, found))
                .onMessage(CheckRepair.class, look -> repair(driver))
                .build();
    }

    private Behavior<ReplicaCommand> onUnreadable(RaftDriver driver, Unreadable found) {
        if (!presence.isCurrent(found.by())) {
            return Behaviors.same(); // that log has been replaced since
        }
        if (found.cause() instanceof DamagedIndexException index) {
            return goOffline(ReplicaEvent.reason(index)); // rule X30: opening the log builds the index again
        }
        boolean known = repair.damage() != null;
        repair.reportReadFailure(found.cause());
        return known ? Behaviors.same() : repair(driver);
    }

    /** Rule L8: clients read from another replica, and this one copies the log from there. */
    private Behavior<ReplicaCommand> repair(RaftDriver driver) {
        Repair.Step next = repair.next(driver.voters());
        String damage = repair.damage();
        if (next == Repair.Step.SET_ASIDE && damage != null) {
            damaged = true;
            return goOffline(damage);
        }
        if (next == Repair.Step.HAND_OVER) {
            driver.handOver(new CompletableFuture<>());
        }
        if (damage != null) {
            scheduleRepairCheck();
        }
        return checkPhaseEnd(driver);
    }

    private void scheduleRepairCheck() {
        timers.startSingleTimer(new CheckRepair(), repair.pause());
    }

    /** What all phases with an open log do. */
    private BehaviorBuilder<ReplicaCommand> whileOpen(RaftDriver driver) {
        return phase().onMessage(RaftCommand.class, command -> onRaft(driver, command))
                .onMessage(WriterEvent.class, now -> whileServing(driver, now.event()))
                .onMessage(Retarget.class, changed -> {
                    target = changed;
                    driver.retarget(changed);
                    return checkPhaseEnd(driver);
                })
                .onMessage(Reconfigure.class, changed -> {
                    settings = changed.settings();
                    driver.reconfigure(settings);
                    return checkPhaseEnd(driver);
                })
                .onMessage(ReplicaCommand.LearnEra.class, learn -> {
                    driver.learnEra();
                    return checkPhaseEnd(driver);
                })
                .onMessage(ApplyRetention.class, apply -> {
                    driver.applyRetention(apply.settingsAreCurrent());
                    return Behaviors.same();
                })
                .onMessage(Compact.class, compact -> {
                    driver.compact();
                    return Behaviors.same();
                })
                .onMessage(Delete.class, delete -> remove(Removal.DELETED))
                .onMessage(Leave.class, leave -> remove(Removal.MOVED));
    }

    /** Checks whether the last event ends the phase. A replica that has resigned is discarded and opened again. */
    private Behavior<ReplicaCommand> checkPhaseEnd(RaftDriver driver) {
        String failure = driver.failure();
        if (failure != null) {
            return failed(driver, failure);
        } else if (phase == Phase.HANDING_OVER && !driver.leads()) {
            return drain(driver);
        }
        return phase == Phase.DRAINING && driver.isIdle() ? close(driver) : Behaviors.same();
    }

    private Behavior<ReplicaCommand> failed(RaftDriver driver, String reason) {
        contradicted |= driver.isContradicted();
        if (phase == Phase.SERVING && contradicted) {
            presence.endDriver(Errors.KAFKA_STORAGE_ERROR, reason);
            writer.stop();
            return release(Duration.ZERO);
        } else if (phase == Phase.SERVING) {
            return goOffline(reason);
        }
        context.getLog().error("partition={} stopped without marking its log as clean: {}", id, reason);
        return Behaviors.stopped();
    }

    private Behavior<ReplicaCommand> onProduce(RaftDriver driver, Produce produce) {
        driver.produce(produce);
        return checkPhaseEnd(driver);
    }

    /**
     * Rule L7: a write that failed, or whose result is unknown, is never repeated. Its records are not acknowledged,
     * and the log is recovered again.
     */
    private Behavior<ReplicaCommand> whileServing(RaftDriver driver, ReplicaEvent event) {
        String failure = event.failure();
        if (failure != null) {
            return failed(driver, failure);
        }
        if (event instanceof Rebuilt) {
            writer.stop();
            writer.start(settings);
            return Behaviors.same();
        }
        if (event instanceof Recovered recovered) {
            driver.resume(writer.ref(), recovered);
            return checkPhaseEnd(driver);
        }
        driver.on(event);
        if (event instanceof Written) {
            outage.written();
        }
        return checkPhaseEnd(driver);
    }

    // stopping: another replica leads, new requests are refused, accepted ones are answered, then the log is marked as
    // clean

    private Behavior<ReplicaCommand> handOver(RaftDriver driver) {
        if (!driver.handOver()) {
            return drain(driver);
        }
        phase = Phase.HANDING_OVER;
        timers.startSingleTimer(new TimeOut(), HAND_OVER_MAX);
        return whileOpen(driver)
                .onMessage(Produce.class, produce -> onProduce(driver, produce))
                .onMessage(TimeOut.class, late -> drain(driver))
                .build();
    }

    private Behavior<ReplicaCommand> drain(RaftDriver driver) {
        phase = Phase.DRAINING;
        if (!driver.leads()) {
            // Otherwise the leader's appends would keep this replica busy for ever.
            driver.link().leave();
        }
        if (driver.isIdle()) {
            return close(driver);
        }
        timers.startSingleTimer(new TimeOut(), DRAIN_MAX);
        return whileOpen(driver)
                .onMessage(Produce.class, produce -> {
                    ClientRequests.refuse(produce, Errors.NOT_LEADER_OR_FOLLOWER, STOPPING);
                    return Behaviors.same();
                })
                .onMessage(TimeOut.class, late -> close(driver))
                .build();
    }

    private Behavior<ReplicaCommand> close(RaftDriver driver) {
        timers.cancel(new TimeOut());
        boolean whole = driver.isFlushed();
        presence.endDriver(Errors.NOT_LEADER_OR_FOLLOWER, STOPPING);
        writer.stop();
        presence.closeToReaders();
        // The next start scans a log that is not marked as clean, so this one does not hold up the stop.
        CompletionStage<?> ending = whole
                ? storage.closeClean(driver.open(), driver.finalCheckpoint(), driver.highWatermark())
                : storage.release();
        context.pipeToSelf(
                ending,
                (done, failure) -> new Closed(
                        whole
                                ? "closed and marked as clean"
                                : "closed after a timeout, without marking its log as clean",
                        failure));
        return closing(Errors.NOT_LEADER_OR_FOLLOWER, STOPPING);
    }

    private Behavior<ReplicaCommand> closing(Errors error, String message) {
        return until(refusing(error, message), Closed.class, this::onClosed);
    }

    private Behavior<ReplicaCommand> onClosed(Closed closed) {
        if (closed.failure() == null) {
            context.getLog().info("partition={} {}", id, closed.how());
        } else {
            context.getLog()
                    .error(
                            "partition={} could not be {}: {}",
                            id,
                            closed.how(),
                            closed.failure().toString());
        }
        return Behaviors.stopped();
    }

    // deleting

    private Behavior<ReplicaCommand> remove(Removal why) {
        presence.endDriver(why.error, why.message);
        presence.closeToReaders();
        context.stop(writer.ref()); // it stays the current writer, so that its end is not ignored
        return until(
                refusing(why.error, why.message),
                WriterEvent.class,
                now -> now.event() instanceof WriterStopped ? removeFiles(why) : Behaviors.same());
    }

    private Behavior<ReplicaCommand> removeFiles(Removal why) {
        presence.closeToReaders();
        CompletionStage<?> removed = why == Removal.DELETED ? storage.remove() : storage.removeMoved();
        context.pipeToSelf(removed, (done, failure) -> new Closed("removed: " + why.message, failure));
        return closing(why.error, why.message);
    }

    // crashed or stopped from outside: waiting requests are refused, and stashed messages are sent again

    private Behavior<ReplicaCommand> onCrashed() {
        refuseAllRequests();
        stash.forEach(context.getSelf()::tell);
        return Behaviors.same();
    }

    private Behavior<ReplicaCommand> onStopped() {
        refuseAllRequests();
        storage.release();
        return Behaviors.same();
    }

    private void refuseAllRequests() {
        presence.closeToReaders();
        presence.endDriver(Errors.KAFKA_STORAGE_ERROR, "the replica has stopped");
    }
}
