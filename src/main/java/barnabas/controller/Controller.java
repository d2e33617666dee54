package barnabas.controller;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.BehaviorBuilder;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import barnabas.controller.RequestQueue.Waiting;
import barnabas.events.Event;
import barnabas.events.Requester;
import barnabas.metadata.Decision;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.Placement;
import barnabas.model.BrokerId;
import barnabas.model.Outcome;
import barnabas.partition.ProduceResult;
import barnabas.partition.Replica;
import barnabas.partition.ReplicaWatch;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides on changes of the cluster's metadata while this broker's replica of the metadata partition is the leader.
 *
 * <pre>
 * following  --the replica becomes leader------> catchingUp   (until then, requests are answered with NOT_CONTROLLER)
 * catchingUp --its whole log is applied--------> deciding     (until then, requests wait)
 * deciding   --a decision produces records-----> writing
 * writing    --all committed and applied-------> deciding     (sends the answers, then decides on all waiting requests)
 * deciding   --a snapshot is due---------------> writing      (writes the whole image, rule M8)
 * writing    --an append failed----------------> following    (discards the planned image)
 * any        --another replica, epoch or role--> following
 * </pre>
 *
 * <p>Only one append is under way at a time, and requests wait meanwhile. So each decision is based on an image that is
 * committed. If the outcome of an append is unknown, the controller waits for it, because a new append could contradict
 * it.
 */
public final class Controller {
    /**
     * The controller creates the internal topics this long after it became the leader. Creating them keeps all
     * processors busy, and the first clients come first.
     */
    private static final Duration INTERNAL_TOPICS_AFTER = Duration.ofSeconds(1);

    /** The replica answers an append within this time. Clients have their own timeouts, which are mostly shorter. */
    private static final int APPEND_TIMEOUT_MS = 30_000;

    private static final short ACKS_ALL = -1;
    private static final Logger LOG = LoggerFactory.getLogger(Controller.class);

    public sealed interface Command {}

    /**
     * A request. After {@code timeout} the controller does not begin it any more, because nobody waits for its answer.
     *
     * @param requester null if a broker asks for itself, and below feature level 5
     */
    public record Ask(
            ControllerRequest request,
            Duration timeout,
            ActorRef<Answer> replyTo,
            @Nullable Requester requester) implements Command {}

    /**
     * The answer to an {@link Ask}. The broker that has asked gives it to its client when its own image contains
     * everything below the offset {@code reached}, so that the client finds the change there.
     */
    public record Answer(ControllerAnswer answer, long reached) {}

    /**
     * The {@link MetadataReplayer} has a newer image. It contains everything below the offset {@code reached}, and all
     * of that is committed.
     */
    public record Applied(MetadataImage image, long reached) implements Command {}

    /**
     * So much has been written since the last snapshot that the next one is due. A controller that is not the leader
     * ignores this.
     */
    public record SnapshotDue() implements Command {}

    private record Appended(AppendPlan plan, int count, ProduceResult result) implements Command {}

    private enum Wake implements Command {
        REPLICA_CHANGED,
        CHECK
    }

    /** This broker's leadership of the metadata log. It ends with the replica, its lease or its epoch. */
    private record Leadership(Replica replica, int epoch, long sinceNanos) {
        boolean isCurrent(@Nullable Replica current) {
            Replica.Snapshot snapshot = replica.snapshot();
            return replica.equals(current) && snapshot.leading() && snapshot.leaderEpoch() == epoch;
        }
    }

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final ControllerSettings settings;
    private final ReplicaWatch watch;
    private final Clock clock;
    private final LongSupplier nanos;
    private final Decider decider;
    private final RequestQueue queue = new RequestQueue();
    private MetadataImage image = MetadataImage.EMPTY;
    private long appliedOffset;
    private boolean snapshotDue;

    private Controller(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            ControllerSettings settings,
            Supplier<@Nullable Replica> metadataReplica,
            Predicate<BrokerId> alive,
            Clock clock,
            LongSupplier nanos) {
        this.context = context;
        this.timers = timers;
        this.settings = settings;
        this.watch = new ReplicaWatch(metadataReplica, () -> context.getSelf().tell(Wake.REPLICA_CHANGED));
        this.clock = clock;
        this.nanos = nanos;
        this.decider = new Decider(settings, new Placement(alive, settings.features()::replicasMax, new Random()));
    }

    /**
     * Starts as a follower.
     *
     * @param metadataReplica the open replica of the metadata partition on this broker, null while there is none
     * @param alive whether a broker is online, as far as this one knows; new replicas go to online brokers
     * @param clock sets the timestamps in the metadata log
     * @param nanos a monotonic clock for timeouts
     */
    public static Behavior<Command> create(
            ControllerSettings settings,
            Supplier<@Nullable Replica> metadataReplica,
            Predicate<BrokerId> alive,
            Clock clock,
            LongSupplier nanos) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            context.setLoggerName(Controller.class);
            timers.startSingleTimer(Wake.CHECK, Duration.ZERO);
            return new Controller(context, timers, settings, metadataReplica, alive, clock, nanos).following();
        }));
    }

    /** The controller returns here after each failure, and discards what it had planned. */
    private Behavior<Command> following() {
        Replica current = watch.refresh();
        if (current != null) {
            Replica.Snapshot snapshot = current.snapshot();
            if (snapshot.leading()) {
                return catchingUp(
                        new Leadership(current, snapshot.leaderEpoch(), nanos.getAsLong()), snapshot.logEndOffset());
            }
        }
        refuseQueued();
        snapshotDue = false;
        return commonHandlers(this::following).build();
    }

    /**
     * The controller decides nothing until it has applied the whole log. The log may end with records of former leaders
     * and of failed appends.
     */
    private Behavior<Command> catchingUp(Leadership leadership, long logEndOffset) {
        if (!leadership.isCurrent(watch.refresh())) {
            return following();
        }
        if (appliedOffset < logEndOffset) {
            return commonHandlers(() -> catchingUp(leadership, logEndOffset)).build();
        }
        context.getLog().info("broker={} is the controller now, epoch={}", settings.self(), leadership.epoch());
        return deciding(leadership);
    }

    private Behavior<Command> deciding(Leadership leadership) {
        if (!leadership.isCurrent(watch.refresh())) {
            return following();
        }
        if (snapshotDue) {
            snapshotDue = false;
            return append(leadership, AppendPlan.snapshot(image));
        }
        AppendPlan plan = decideQueued(leadership);
        return plan.isEmpty() ? commonHandlers(() -> deciding(leadership)).build() : append(leadership, plan);
    }

    private AppendPlan decideQueued(Leadership leadership) {
        AppendPlan plan = new AppendPlan(image);
        if (nanos.getAsLong() - leadership.sinceNanos() >= INTERNAL_TOPICS_AFTER.toNanos()) {
            settings.internalTopics()
                    .missing(image, settings.defaults())
                    .ifPresent(topic -> decide(
                            plan,
                            new ControllerRequest.CreateTopics(List.of(topic), false),
                            null,
                            context.getSystem().ignoreRef()));
        }
        Waiting next = queue.poll(nanos.getAsLong());
        while (next != null) {
            decide(plan, next.request(), next.requester(), next.replyTo());
            next = plan.isFull() ? null : queue.poll(nanos.getAsLong());
        }
        return plan;
    }

    private void decide(
            AppendPlan plan, ControllerRequest request, @Nullable Requester requester, ActorRef<Answer> replyTo) {
        Decision<ControllerAnswer> decision;
        try {
            decision = decider.decide(plan.image(), request);
        } catch (RuntimeException e) {
            context.getLog()
                    .error(
                            "request={} failed in the controller",
                            request.getClass().getSimpleName(),
                            e);
            respond(replyTo, refused(Errors.UNKNOWN_SERVER_ERROR, Errors.UNKNOWN_SERVER_ERROR.message()));
            return;
        }
        long now = clock.millis();
        MetadataEvents.refusalEvents(request, decision.answer(), now).forEach(settings.events()::emit);
        List<Event> newEvents = MetadataEvents.changes(request, requester, decision.records(), plan.image(), now);
        if (plan.isEmpty() && decision.records().isEmpty()) {
            respond(replyTo, decision.answer());
        } else if (plan.add(decision.records(), replyTo, decision.answer())) {
            plan.addEvents(newEvents);
            warnOfTwoVoters(decision.records());
        } else {
            respond(
                    replyTo,
                    refused(
                            Errors.POLICY_VIOLATION,
                            "A topic of this request would take more than " + AppendPlan.RECORD_BYTES_MAX
                                    + " bytes of metadata."));
        }
    }

    /** With two replicas, both are needed for a majority. */
    private void warnOfTwoVoters(List<MetadataRecord> records) {
        for (MetadataRecord record : records) {
            if (record instanceof MetadataRecord.TopicCreated created
                    && created.partitions().get(0).replicas().size() == 2) {
                context.getLog()
                        .warn(
                                "topic={} has 2 replicas: if one of its brokers fails, it takes no writes",
                                created.name());
            }
        }
    }

    private Behavior<Command> append(Leadership leadership, AppendPlan plan) {
        AppendPlan.Batch batch = plan.nextBatch(clock.millis());
        context.pipeToSelf(
                leadership.replica().produce(batch.records(), ACKS_ALL, APPEND_TIMEOUT_MS),
                (result, failure) -> new Appended(
                        plan,
                        batch.count(),
                        result != null
                                ? result
                                : ProduceResult.refused(Errors.UNKNOWN_SERVER_ERROR, String.valueOf(failure))));
        return writing(leadership, plan);
    }

    private Behavior<Command> writing(Leadership leadership, AppendPlan plan) {
        if (!leadership.replica().equals(watch.refresh())) {
            // The former replica may never answer. If its write arrives late, the log rejects it (rule L6).
            plan.failAnswers(refused(Errors.REQUEST_TIMED_OUT, "The metadata partition was restarted."), appliedOffset);
            return following();
        }
        return commonHandlers(() -> writing(leadership, plan))
                .onMessage(
                        Appended.class,
                        appended -> appended.plan() == plan,
                        appended -> onAppended(leadership, plan, appended))
                .build();
    }

    private Behavior<Command> onAppended(Leadership leadership, AppendPlan plan, Appended appended) {
        ProduceResult result = appended.result();
        if (result.error() != Errors.NONE) {
            context.getLog()
                    .warn(
                            "metadata append failed, and so do its requests error={} message={}",
                            result.error(),
                            result.message());
            plan.failAnswers(answerAfterFailure(plan, result), appliedOffset);
            return following();
        }
        plan.onAppended(result.baseOffset());
        return plan.hasMoreBatches()
                ? append(leadership, plan)
                : applying(leadership, plan, result.baseOffset() + appended.count());
    }

    private static ControllerAnswer answerAfterFailure(AppendPlan plan, ProduceResult result) {
        boolean nothingWritten = plan.batchesBegun() == 1
                && (result.error() == Errors.NOT_ENOUGH_REPLICAS
                        || (result.error() == Errors.NOT_LEADER_OR_FOLLOWER && result.isUnwritten()));
        String message = String.valueOf(result.message());
        if (nothingWritten) {
            return refused(Errors.NOT_CONTROLLER, message);
        }
        // The next leader may commit what was written, so the outcome is unknown.
        return switch (result.error()) {
            // Followers may have the batch. Paths and exceptions are for the log, not for clients.
            case KAFKA_STORAGE_ERROR ->
                refused(
                        Errors.REQUEST_TIMED_OUT,
                        "The controller cannot write to its disk, and its log says why. The change may still take effect.");
            case UNKNOWN_SERVER_ERROR -> refused(result.error(), "The controller has failed, and its log says why.");
            default -> refused(Errors.REQUEST_TIMED_OUT, message);
        };
    }

    private Behavior<Command> applying(Leadership leadership, AppendPlan plan, long end) {
        if (appliedOffset < end) {
            return commonHandlers(() -> applying(leadership, plan, end)).build();
        }
        plan.sendAnswers(appliedOffset);
        long now = clock.millis();
        plan.events().forEach(event -> settings.events().emit(event.took(now - event.timeMs())));
        if (plan.isSnapshot()) {
            snapshotDue = false; // may have been requested before the replayer had read this snapshot
            deleteBeforeSnapshot(leadership, plan.firstOffset());
        }
        return deciding(leadership);
    }

    /** Deletes everything before a committed snapshot (rule M8). If that fails, the next snapshot does it. */
    private void deleteBeforeSnapshot(Leadership leadership, long snapshot) {
        context.getLog()
                .info("metadata snapshot at={} epoch={}, deleting the log before it", snapshot, leadership.epoch());
        leadership.replica().deleteRecords(snapshot).whenComplete((deleted, failure) -> {
            if (failure != null || deleted.error() != Errors.NONE) {
                LOG.warn(
                        "cannot delete the metadata log before snapshot={}: {}",
                        snapshot,
                        failure == null ? deleted.error() : failure);
            }
        });
    }

    /**
     * Handles the messages that are the same in all phases. After each of them, {@code recheck} checks whether the
     * phase has ended.
     */
    private BehaviorBuilder<Command> commonHandlers(Supplier<Behavior<Command>> recheck) {
        return Behaviors.receive(Command.class)
                .onMessage(Ask.class, ask -> {
                    enqueue(ask);
                    return recheck.get();
                })
                .onMessage(Applied.class, applied -> {
                    image = applied.image();
                    appliedOffset = applied.reached();
                    return recheck.get();
                })
                .onMessage(SnapshotDue.class, due -> {
                    snapshotDue = true;
                    return recheck.get();
                })
                .onMessage(Wake.class, wake -> {
                    if (wake == Wake.REPLICA_CHANGED) {
                        watch.rearm();
                    }
                    Behavior<Command> next = recheck.get();
                    timers.startSingleTimer(Wake.CHECK, watch.checkInterval());
                    return next;
                })
                .onSignal(PostStop.class, stopped -> {
                    watch.close();
                    return Behaviors.same();
                });
    }

    private void enqueue(Ask ask) {
        long deadline = nanos.getAsLong() + ask.timeout().toNanos();
        if (!queue.offer(new Waiting(ask.request(), ask.requester(), deadline, ask.replyTo()))) {
            respond(
                    ask.replyTo(),
                    refused(Errors.THROTTLING_QUOTA_EXCEEDED, "Too many requests are waiting for the controller."));
        }
    }

    private void refuseQueued() {
        Waiting next = queue.poll(nanos.getAsLong());
        while (next != null) {
            respond(next.replyTo(), refused(Errors.NOT_CONTROLLER, Errors.NOT_CONTROLLER.message()));
            next = queue.poll(nanos.getAsLong());
        }
    }

    private void respond(ActorRef<Answer> replyTo, ControllerAnswer answer) {
        // If the whole request is refused, nothing was written, and the client need not wait for a newer image. A
        // broker of an older version could wait for ever, because it cannot read the metadata for which it is refused.
        replyTo.tell(new Answer(answer, answer instanceof ControllerAnswer.Refused ? 0 : appliedOffset));
    }

    private static ControllerAnswer refused(Errors error, String message) {
        return new ControllerAnswer.Refused(Outcome.refused(error, message));
    }
}
