package barnabas.coordinator.group;

import barnabas.coordinator.CoordinatorRuntime;
import barnabas.coordinator.EncodedWrite;
import barnabas.coordinator.Lead;
import barnabas.coordinator.Origin;
import barnabas.coordinator.StateMachine;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.events.Events;
import barnabas.group.Caller;
import barnabas.group.CopiedOffsets;
import barnabas.group.GroupInput;
import barnabas.group.GroupRecord;
import barnabas.group.GroupRequest;
import barnabas.group.GroupSettings;
import barnabas.group.Groups;
import barnabas.group.Rebalance;
import barnabas.group.ShareStateRequest;
import barnabas.group.Step;
import barnabas.group.TransactionalProducer;
import barnabas.group.Write;
import barnabas.metadata.MetadataImage;
import barnabas.partition.TransactionCoordination;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches.EndMarker;
import barnabas.records.LogRecord;
import barnabas.transaction.EndRequest;
import barnabas.transaction.JoinRequest;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.jspecify.annotations.Nullable;

/** The state machine of one partition of {@code __consumer_offsets}. Carries out what {@link Groups} decides. */
public final class ActiveGroups implements StateMachine<GroupInput, Object, Write> {
    /** KIP-890: since this version, TxnOffsetCommit adds the group's partition to the transaction. */
    private static final short JOINS_SINCE = 5;

    /**
     * What all group coordinators of a broker share.
     *
     * @param image the metadata that this broker has now
     * @param events gets the rebalances and the refused requests
     * @param transactions reaches the coordinators of the transactions that commit offsets
     */
    public record Parts(
            GroupSettings settings, Supplier<MetadataImage> image, Events events, TransactionCoordination transactions)
            implements StateMachine.Factory {
        @Override
        public ActiveGroups create(Lead lead) {
            return new ActiveGroups(lead, this);
        }
    }

    private final Lead lead;
    private final Groups groups;
    private final Supplier<MetadataImage> image;
    private final Events events;
    private final GroupRefusals refusals;
    private final OffsetTransactions transactions;
    private final AppendQueue queue;
    private final CoordinatorRuntime<GroupInput, Object, Write> runtime;
    /** The ends of transactions that have no response yet. */
    private final Set<AppendQueue.End> pendingEnds = new LinkedHashSet<>();

    private ActiveGroups(Lead lead, Parts parts) {
        this.lead = lead;
        this.groups = new Groups(
                parts.settings(),
                new GroupTimes(parts.settings(), parts.image()),
                () -> UUID.randomUUID().toString(),
                ActiveGroups::newToken,
                new ImageTopics.Latest(parts.image())::get);
        this.image = parts.image();
        this.events = parts.events();
        this.refusals = new GroupRefusals(events);
        this.transactions = new OffsetTransactions(parts.transactions(), lead.work());
        this.queue = new AppendQueue(this::appendMarker);
        this.runtime = new CoordinatorRuntime<>("groups", this, queue, lead);
    }

    /** The variant of a UUID sets the highest bit, so this is never {@link CopiedOffsets#TOKEN}. */
    private static long newToken() {
        return UUID.randomUUID().getLeastSignificantBits();
    }

    @Override
    public CoordinatorRuntime<GroupInput, Object, Write> runtime() {
        return runtime;
    }

    /** Records of a transaction stay pending until its marker follows. */
    @Override
    public boolean replay(BatchHeader batch, LogRecord record) {
        GroupRecord decoded = GroupRecordCodec.decode(record);
        if (batch.isTransactional()) {
            TransactionalProducer producer = new TransactionalProducer(batch.producerId(), batch.producerEpoch());
            transactions.replay(producer);
            if (decoded != null) {
                groups.replay(decoded, producer);
            }
        } else if (decoded != null) {
            groups.replay(decoded);
        }
        return decoded != null;
    }

    @Override
    public void replayEnd(BatchHeader batch, EndMarker marker) {
        transactions.replayEnd(batch.producerId());
        groups.replayEnd(batch.producerId(), marker.commit());
    }

    @Override
    public void begin() {
        groups.serve(runtime.nowMs());
        followFeatureLevel();
    }

    void followFeatureLevel() {
        carryOut(groups.onFeatureLevel(image.get().featureLevel()));
    }

    // Requests

    @Override
    public void decide(long ticket, GroupInput input, Origin origin) {
        if (input instanceof ShareStateRequest request) {
            carryOut(groups.on(ticket, request));
        } else {
            decideForClient(ticket, (GroupRequest) input, origin);
        }
    }

    private void decideForClient(long ticket, GroupRequest request, Origin origin) {
        Caller caller = new Caller(ticket, origin.version(), origin.clientId(), origin.clientHost(), origin.mayKnow());
        if (request instanceof GroupRequest.CommitTransactionalOffsets commit) {
            transactions.join(joinRequest(commit, origin), error -> joined(caller, commit, error));
        } else {
            carryOut(groups.on(caller, request, runtime.nowMs()));
        }
    }

    @Override
    public void responding(GroupInput input, Origin origin, Object response) {
        if (input instanceof GroupRequest request
                && !(request instanceof GroupRequest.CopyOffsets)
                && response instanceof Message message) {
            refusals.report(request, origin, message, runtime.nowMs());
        }
    }

    void topicDeleted(Uuid topicId) {
        carryOut(groups.topicDeleted(topicId, runtime.nowMs()));
    }

    GroupCoordinators.Views views() {
        Errors refusal = runtime.refusal();
        return switch (refusal) {
            case NONE -> new GroupCoordinators.Views(Errors.NONE, groups.views());
            case NOT_COORDINATOR -> new GroupCoordinators.Views(Errors.NONE, List.of());
            default -> new GroupCoordinators.Views(refusal, List.of());
        };
    }

    GroupCoordinators.View view(String group) {
        Errors refusal = runtime.refusal();
        return new GroupCoordinators.View(refusal, refusal == Errors.NONE ? groups.view(group) : null);
    }

    // Transactions

    /**
     * Replies with null if the client's connection has to be closed (rule X16). Newer clients need no such check, because each
     * of their transactions has an epoch of its own.
     */
    void commit(
            GroupRequest.CommitTransactionalOffsets commit, Origin origin, CompletableFuture<@Nullable Object> reply) {
        if (origin.version() < JOINS_SINCE
                && transactions.recordAndCheckStale(commit.producer(), origin.connection())) {
            reply.complete(null);
        } else {
            runtime.ask(commit, origin, reply);
        }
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

    private void joined(Caller caller, GroupRequest commit, Errors joinError) {
        Errors refusal = runtime.refusal();
        Errors error = refusal == Errors.NONE ? joinError : refusal;
        if (error == Errors.NONE) {
            carryOut(groups.on(caller, commit, runtime.nowMs()));
        } else {
            runtime.refuse(caller.ticket(), error);
        }
    }

    /** Ends a producer's transaction in this partition. {@link GroupCoordinators#endTransaction} describes the response. */
    void endTransaction(EndRequest request, CompletableFuture<Errors> reply) {
        boolean isForOtherEpoch = request.leaderEpoch() != EndRequest.UNKNOWN && request.leaderEpoch() != lead.epoch();
        if (isForOtherEpoch || runtime.refusal() != Errors.NONE) {
            reply.complete(Errors.NOT_LEADER_OR_FOLLOWER);
        } else if (transactions.isLate(request)) {
            reply.complete(Errors.NONE);
        } else {
            transactions.onEnding(request);
            AppendQueue.End end = new AppendQueue.End(request.withLeaderEpoch(lead.epoch()), reply);
            pendingEnds.add(end);
            queue.add(end);
        }
    }

    private void appendMarker(AppendQueue.End end) {
        lead.work()
                .whenDone(
                        lead.replica().endTransaction(end.request()),
                        (error, failure) -> markerAppended(end, error != null ? error : Errors.UNKNOWN_SERVER_ERROR));
    }

    /** Responds AFTER the groups have applied the end of the transaction (rule X37). */
    private void markerAppended(AppendQueue.End end, Errors error) {
        queue.done(end);
        switch (error) {
            case NONE ->
                carryOut(groups.transactionEnded(
                        end.request().producerId(), end.request().commit(), runtime.nowMs()));
            // Nothing was written, or the epoch of this leader has ended.
            case NOT_LEADER_OR_FOLLOWER, TRANSACTION_COORDINATOR_FENCED, INVALID_PRODUCER_EPOCH -> {}
            default -> {
                // The marker may be in the log, or get there. The sender tries again.
                runtime.loadAgain(error, null);
                return;
            }
        }
        pendingEnds.remove(end);
        end.reply().complete(error);
    }

    @Override
    public void end() {
        pendingEnds.forEach(end -> end.reply().complete(Errors.NOT_LEADER_OR_FOLLOWER));
        pendingEnds.clear();
    }

    // Steps and their writes

    private void carryOut(Step step) {
        runtime.carryOut(step, done -> done.rebalances().forEach(this::report));
    }

    private void report(Step.Rebalanced rebalanced) {
        Rebalance rebalance = rebalanced.rebalance();
        Event event = Event.of(EventKind.REBALANCE, runtime.nowMs(), rebalance.cause())
                .ofGroup(rebalanced.group())
                .took(rebalance.tookMs())
                .with("generation", rebalance.generation());
        events.emit(rebalance.by().isEmpty() ? event : event.with("by", rebalance.by()));
    }

    @Override
    public EncodedWrite<Write> encode(Write write, long timestamp) {
        return EncodedWrite.of(write, write.records(), record -> GroupRecordCodec.encode(record, timestamp));
    }

    @Override
    public String describe(Write write) {
        return "group=" + write.group();
    }

    @Override
    public void committed(Write write, long firstOffset) {
        carryOut(groups.committed(write, firstOffset, runtime.nowMs()));
    }

    @Override
    public void failed(Write write, Errors error) {
        carryOut(groups.failed(write, error, runtime.nowMs()));
    }

    @Override
    public @Nullable Errors refusalFor(Errors appendError) {
        return switch (appendError) {
            case INVALID_PRODUCER_EPOCH -> appendError;
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE -> Errors.INVALID_COMMIT_OFFSET_SIZE;
            default -> StateMachine.super.refusalFor(appendError);
        };
    }

    @Override
    public long dueMs() {
        return groups.dueMs();
    }

    @Override
    public void onTime(boolean mayExpire) {
        carryOut(groups.onTime(runtime.nowMs(), mayExpire));
    }
}
