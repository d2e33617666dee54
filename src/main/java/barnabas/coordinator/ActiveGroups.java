package barnabas.coordinator;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.events.Events;
import barnabas.group.Answer;
import barnabas.group.Caller;
import barnabas.group.GroupRequest;
import barnabas.group.Groups;
import barnabas.group.Rebalance;
import barnabas.group.Step;
import barnabas.group.Write;
import barnabas.log.WallClock;
import barnabas.partition.ProduceResult;
import barnabas.transaction.EndRequest;
import barnabas.transaction.JoinRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the groups of one partition of {@code __consumer_offsets} while this broker leads it in one epoch. Carries out
 * what {@link Groups} decides. Used by one actor.
 */
final class ActiveGroups implements Coordinated {
    private static final Logger LOG = LoggerFactory.getLogger(ActiveGroups.class);

    /** KIP-890: since this version, TxnOffsetCommit adds the group's partition to the transaction. */
    private static final short JOINS_SINCE = 5;

    /** A request, and who waits for the response. {@link GroupCoordinators#ask} describes the response. */
    record Ask(GroupRequest request, Origin origin, CompletableFuture<Message> reply) {}

    private final Lead lead;
    private final Groups groups;
    private final Work work;
    private final WallClock clock;
    private final CoordinatorTime time;
    private final Events events;
    private final GroupRefusals refusals;
    private final Map<Long, Ask> asked = new HashMap<>();
    private final AppendQueue queue = new AppendQueue();
    private final OffsetTransactions transactions;
    /** The ends of transactions that have no response yet. */
    private final Map<Long, CompletableFuture<Errors>> ends = new HashMap<>();

    private long tickets;
    /**
     * Whether the result of an append is unknown, and with it the state of the groups. The log is read again when all
     * other appends have ended, so that they are in it.
     */
    private boolean uncertain;

    ActiveGroups(Lead lead, Groups groups, OffsetTransactions transactions, Work work, GroupCoordinator.Parts parts) {
        this.lead = lead;
        this.groups = groups;
        this.transactions = transactions;
        this.work = work;
        this.clock = parts.clock();
        this.time = new CoordinatorTime(clock, parts.nanos());
        this.events = parts.events();
        this.refusals = new GroupRefusals(events);
    }

    /** Offsets would be stored with wrong times, and later coordinators would expire them too early or too late. */
    @Override
    public boolean hasWrongTime() {
        return queue.isIdle() && time.wasWrong();
    }

    @Override
    public void begin() {
        groups.serve(time.nowMs());
    }

    /** The error for requests at this moment. */
    private Errors refusal() {
        return lead.refusal(uncertain);
    }

    void ask(Ask ask) {
        Errors refusal = refusal();
        if (refusal != Errors.NONE) {
            ask.reply().complete(ask.request().refused(refusal));
            return;
        }
        if (queue.isFull() && !ask.request().onlyReads()) {
            ask.reply().complete(ask.request().refused(Errors.COORDINATOR_NOT_AVAILABLE));
            return;
        }
        long ticket = tickets++;
        asked.put(ticket, ask);
        if (ask.request() instanceof GroupRequest.CommitTransactionalOffsets commit) {
            transactions.join(joinRequest(commit, ask.origin()), error -> joined(ticket, ask, error));
        } else {
            decide(ticket, ask);
        }
    }

    /**
     * Whether the client's connection has to be closed (rule X16). Newer clients need no such check, because each of their
     * transactions has an epoch of its own.
     */
    boolean isLate(GroupRequest.CommitTransactionalOffsets commit, Origin origin) {
        return origin.version() < JOINS_SINCE
                && transactions.isOverOldConnection(commit.producer(), origin.connection());
    }

    private JoinRequest joinRequest(GroupRequest.CommitTransactionalOffsets commit, Origin origin) {
        return new JoinRequest(
                commit.transactionalId(),
                commit.producer().id(),
                commit.producer().epoch(),
                lead.replica().topicPartition(),
                lead.replica().topicId(),
                origin.version() >= JOINS_SINCE);
    }

    private void joined(long ticket, Ask ask, Errors error) {
        Errors refusal = refusal();
        Errors wrong = refusal == Errors.NONE ? error : refusal;
        if (wrong == Errors.NONE) {
            decide(ticket, ask);
        } else {
            answer(new Answer(ticket, ask.request().refused(wrong)));
        }
    }

    private void decide(long ticket, Ask ask) {
        Caller caller = new Caller(
                ticket,
                ask.origin().version(),
                ask.origin().clientId(),
                ask.origin().clientHost(),
                ask.origin().mayKnow());
        carryOut(groups.on(caller, ask.request(), time.nowMs()));
    }

    /** Ends a producer's transaction in this partition. {@link GroupCoordinators#endTransaction} describes the response. */
    void endTransaction(EndRequest request, CompletableFuture<Errors> reply) {
        boolean concernsOther = request.leaderEpoch() != EndRequest.UNKNOWN && request.leaderEpoch() != lead.epoch();
        if (concernsOther || refusal() != Errors.NONE) {
            reply.complete(Errors.NOT_LEADER_OR_FOLLOWER);
        } else if (transactions.isLate(request)) {
            reply.complete(Errors.NONE);
        } else {
            transactions.ends(request);
            long ticket = tickets++;
            ends.put(ticket, reply);
            queue.add(new AppendQueue.End(request.to(lead.epoch()), ticket));
        }
    }

    void topicDeleted(Uuid topicId) {
        carryOut(groups.topicDeleted(topicId, time.nowMs()));
    }

    GroupCoordinators.Views views() {
        return switch (refusal()) {
            case NONE -> new GroupCoordinators.Views(Errors.NONE, groups.views());
            case NOT_COORDINATOR -> new GroupCoordinators.Views(Errors.NONE, List.of());
            default -> new GroupCoordinators.Views(refusal(), List.of());
        };
    }

    GroupCoordinators.View view(String group) {
        Errors refusal = refusal();
        return new GroupCoordinators.View(refusal, refusal == Errors.NONE ? groups.view(group) : null);
    }

    private void carryOut(Step step) {
        if (uncertain) {
            return;
        }
        step.answers().forEach(this::answer);
        List<Write> unwritable = new ArrayList<>();
        for (Write write : step.writes()) {
            if (!enqueue(write)) {
                unwritable.add(write);
            }
        }
        step.rebalances().forEach(this::tell);
        // Report these AFTER everything else was carried out, because new decisions follow from them.
        unwritable.forEach(write -> fail(write, Errors.UNKNOWN_SERVER_ERROR));
    }

    /**
     * Returns false if something does not fit into Kafka's record format. Then only this write fails, and all groups
     * continue.
     */
    private boolean enqueue(Write write) {
        try {
            queue.add(write, time.nowMs());
            return true;
        } catch (RuntimeException unwritable) {
            LOG.error("group={} cannot be written", write.group(), unwritable);
            return false;
        }
    }

    private void tell(Step.Rebalanced rebalanced) {
        Rebalance rebalance = rebalanced.rebalance();
        Event event = Event.of(EventKind.REBALANCE, time.nowMs(), rebalance.cause())
                .ofGroup(rebalanced.group())
                .took(rebalance.tookMs())
                .with("generation", rebalance.generation());
        events.tell(rebalance.by().isEmpty() ? event : event.with("by", rebalance.by()));
    }

    private void answer(Answer answer) {
        Ask ask = asked.remove(answer.ticket());
        if (ask != null) {
            refusals.tell(ask.request(), ask.origin(), answer.response(), time.nowMs());
            ask.reply().complete(answer.response());
        }
    }

    // Writing

    @Override
    public boolean proceed() {
        if (uncertain) {
            return !queue.isIdle();
        }
        AppendQueue.Append next = queue.next();
        while (next != null) {
            append(next);
            next = queue.next();
        }
        return true;
    }

    private void append(AppendQueue.Append next) {
        if (next instanceof AppendQueue.Batch batch) {
            lead.append(batch.records(), work, result -> appended(batch, result));
        } else if (next instanceof AppendQueue.End end) {
            work.whenDone(
                    lead.replica().endTransaction(end.request()),
                    (error, failure) -> ended(end, error != null ? error : Errors.UNKNOWN_SERVER_ERROR));
        }
    }

    /** Responds AFTER the groups have applied the end of the transaction (rule X37). */
    private void ended(AppendQueue.End end, Errors error) {
        queue.done(end);
        switch (error) {
            case NONE -> carryOut(
                    groups.transactionEnded(end.producerId(), end.request().commit(), time.nowMs()));
                // Nothing was written, or the epoch of this leader has ended.
            case NOT_LEADER_OR_FOLLOWER, TRANSACTION_COORDINATOR_FENCED, INVALID_PRODUCER_EPOCH -> {}
            default -> {
                // The marker may be in the log, or get there. The sender tries again.
                loadAgain(error, null);
                return;
            }
        }
        CompletableFuture<Errors> reply = ends.remove(end.ticket());
        if (reply != null) {
            reply.complete(error);
        }
    }

    private void loadAgain(Errors error, @Nullable String message) {
        uncertain = true;
        LOG.warn(
                "partition={} append failed error={} message={}, loading the groups again",
                lead.replica().topicPartition(),
                error,
                message);
    }

    private void appended(AppendQueue.Batch batch, ProduceResult result) {
        queue.done(batch);
        switch (result.error()) {
            case NONE -> committed(batch, result.baseOffset());
            case NOT_ENOUGH_REPLICAS -> batch.writes().forEach(write -> fail(write, Errors.COORDINATOR_NOT_AVAILABLE));
            case INVALID_PRODUCER_EPOCH -> batch.writes().forEach(write -> fail(write, result.error()));
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE -> batch.writes()
                    .forEach(write -> fail(write, Errors.INVALID_COMMIT_OFFSET_SIZE));
                // Nobody knows whether the batch was written.
            default -> loadAgain(result.error(), result.message());
        }
    }

    private void committed(AppendQueue.Batch batch, long baseOffset) {
        long offset = baseOffset;
        for (Write write : batch.writes()) {
            write.promises().forEach(this::answer);
            carryOut(groups.committed(write, offset, time.nowMs()));
            offset += write.records().size();
        }
    }

    /** Refuses the requests of a write of which nothing was appended. */
    private void fail(Write write, Errors error) {
        write.promises().forEach(promise -> {
            Ask ask = asked.remove(promise.ticket());
            if (ask != null) {
                Message refused = ask.request().refused(error);
                refusals.tell(ask.request(), ask.origin(), refused, time.nowMs());
                ask.reply().complete(refused);
            }
        });
        carryOut(groups.failed(write, error, time.nowMs()));
    }

    // Time

    @Override
    public void onTime() {
        if (time.isDue() && refusal() == Errors.NONE) {
            carryOut(groups.onTime(time.nowMs(), clock.trustedMillis().isPresent()));
        }
    }

    @Override
    public @Nullable Duration newlyDue() {
        return time.newlyDue(groups.dueMs(), refusal() == Errors.NONE);
    }

    @Override
    public void end(Errors error) {
        asked.values().forEach(ask -> ask.reply().complete(ask.request().refused(error)));
        asked.clear();
        ends.values().forEach(reply -> reply.complete(Errors.NOT_LEADER_OR_FOLLOWER));
        ends.clear();
    }
}
