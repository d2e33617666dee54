package barnabas.partition;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import barnabas.config.TopicSettings;
import barnabas.consensus.Input;
import barnabas.consensus.Message;
import barnabas.consensus.RaftNode;
import barnabas.consensus.ReplicaLoop;
import barnabas.consensus.Settings;
import barnabas.journal.OpenLog;
import barnabas.log.producer.Checkpoint;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.InternalTopicNames;
import barnabas.model.PartitionId;
import barnabas.partition.Replica.DeletedRecords;
import barnabas.partition.Replica.Producers;
import barnabas.records.CorruptBatchException;
import barnabas.replication.RaftLink;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Turns what a replica's actor receives while the log is open into inputs for consensus. {@link RaftOutputs} carries
 * out the outputs. Lives from the opening of the log until the replica stops, fails or resigns. Used by the replica's
 * actor only.
 */
final class RaftDriver {
    private final ReplicaContext shared;
    private final ReplicaStorage storage;
    private final PartitionId id;
    private final ReplicaMailbox mailbox;
    private final RaftLink link;
    private final RaftNode node;
    private final LogAppender appender;
    private final LogUpkeep upkeep;
    private final ClientRequests requests = new ClientRequests();
    private final RaftOutputs outputs;
    private final LeaderBatches leaderBatches;
    private final ReplicaLoop<BatchBytes> loop;
    private final Proposer proposer;
    private final LeadershipTransfers transfers;
    private final FlushChanges flushChanges;
    private final Tiering tiering;

    /** Null unless a mirror has created the partition. */
    private final @Nullable Copies copies;
    /** This replica will get {@link RaftCommand.Tick#PROPOSE}. */
    private boolean proposalScheduled;

    RaftDriver(
            ActorContext<ReplicaCommand> context,
            TimerScheduler<ReplicaCommand> timers,
            ReplicaContext shared,
            PartitionId id,
            LogAppender.Work work,
            ActorRef<LogWriter.Write> writer,
            ReplicaEvent.Ready ready,
            TopicSettings settings) {
        this.shared = shared;
        this.storage = new ReplicaStorage(shared, id);
        this.id = id;
        this.mailbox = new ReplicaMailbox(context, timers);
        this.link = shared.links().join(id.topicIdPartition(), new LinkMember(context.getSelf()));
        this.node = new RaftNode(ready.opened(), Settings.DEFAULT);
        long base = ready.opened().base().endOffset();
        this.appender = new LogAppender(storage, work, writer, ready, settings.flush());
        this.upkeep = new LogUpkeep(storage, mailbox, work, ready.open().log().reachesBelowStart() ? -1 : base);
        this.outputs = new RaftOutputs(storage, mailbox, link, node, appender, upkeep, requests, settings, base);
        this.leaderBatches = new LeaderBatches(shared.brokerId(), shared.clock(), node::membership);
        this.loop = new ReplicaLoop<>(node, outputs, leaderBatches);
        this.proposer = new Proposer(storage, mailbox, node, loop, outputs, appender, requests, leaderBatches);
        this.transfers = new LeadershipTransfers(shared.brokerId(), node, outputs, requests);
        this.flushChanges = new FlushChanges(storage, mailbox, appender);
        this.tiering = new Tiering(shared, id, mailbox, node, appender, outputs);
        this.copies = shared.eras().apply(id).isPresent() ? new Copies(node, loop, outputs, appender) : null;
    }

    /** From here on, readers see each change. */
    void publishTo(LocalReplica local) {
        outputs.readers().begin(local, link);
        learnEra();
        input(new Input.MinInsync(outputs.readers().settings().minInsyncReplicas()));
    }

    /** Rule Y2. */
    void learnEra() {
        shared.eras().apply(id).ifPresent(era -> input(new Input.Era(era.firstEpoch(), era.voters())));
    }

    private void input(Input input) {
        input(input, leaderBatches);
    }

    private void input(Input input, BatchBytes batches) {
        boolean led = leads();
        loop.input(input, batches);
        if (!led && leads()) {
            proposer.elected();
            loop.input(tombstones());
        }
        processPending();
    }

    /** A leader must know this to decide where its followers can continue (rule M7). */
    private Input tombstones() {
        return new Input.TombstonesRemoved(open().log().tombstonesBelow());
    }

    /** What any input can make possible. */
    private void processPending() {
        if (!requests.isLeaderKnown() && node.status(outputs.context()).leader().isPresent()) {
            outputs.successorKnown();
        }
        if (!leads()) {
            proposer.leadershipLost();
        }
        if (copies != null) {
            followSourceStart(copies.afterStep());
            promoteIfDue();
        }
        proposer.proposeWaiting();
        outputs.checkInSyncIfDue();
        tiering.afterStep();
    }

    /** Rule Y10. */
    private void followSourceStart(long logStart) {
        if (logStart > 0) {
            loop.input(deletionBelow(logStart));
        }
    }

    /** Rule Y17. */
    private void promoteIfDue() {
        if (!node.logNamesVoters() && node.awaitsPromotionBatch(outputs.context())) {
            PromotionBatches promotion = new PromotionBatches(appender.producers(), leaderBatches);
            loop.input(promotion.input(), promotion);
        }
    }

    // what the actor asks

    Published published() {
        return outputs.readers().published();
    }

    OpenLog open() {
        return appender.open();
    }

    RaftLink link() {
        return link;
    }

    boolean leads() {
        return outputs.status().leads();
    }

    /** Whether this replica leads and is the only voter, so that nobody else can lead while its log is not open. */
    boolean leadsAsOnlyVoter() {
        return leads() && voters() == 1;
    }

    int voters() {
        return outputs.status().membership().size();
    }

    long highWatermark() {
        return outputs.status().highWatermark();
    }

    /** Why the replica cannot go on; null if it can. */
    @Nullable String failure() {
        return outputs.failure();
    }

    /** Whether a leader has contradicted committed records (rule A1). */
    boolean isContradicted() {
        return outputs.isContradicted();
    }

    /** Whether everything is written and flushed, and all requests are answered. */
    boolean isIdle() {
        return appender.isIdle() && requests.isEmpty();
    }

    /** Whether everything is written and flushed. */
    boolean isFlushed() {
        return appender.isIdle();
    }

    /** The state at the end of the log; none if not all of it is committed (rule L9). */
    Optional<Checkpoint> finalCheckpoint() {
        return appender.end().endOffset() <= highWatermark()
                ? Optional.of(appender.finalCheckpoint())
                : Optional.empty();
    }

    /** Refuses all requests. The caller decides what becomes of the {@link #link}. */
    void end(Errors error, String message) {
        for (RaftCommand.Tick timer : RaftCommand.Tick.values()) {
            mailbox.cancel(timer);
        }
        requests.refuseAll(error, message);
        requests.completeTransfer(Errors.NOT_LEADER_OR_FOLLOWER);
        appender.abandon();
        tiering.end();
        if (copies != null) {
            copies.end();
        }
        outputs.end();
    }

    // commands

    void handle(RaftCommand command) {
        switch (command) {
            case RaftCommand.Received incoming -> onReceived(incoming);
            case RaftCommand.Tick timer -> onTimer(timer);
            case RaftCommand.Later later -> {
                if (later.to() == mailbox) {
                    handle(later.result());
                }
            }
            case RaftCommand.Stored stored -> stored(stored);
            case RaftCommand.FeedRead read -> feedRead(read);
            case RaftCommand.Announced announced ->
                input(new Input.LeaderAnnounced(announced.leader(), announced.epoch()));
            case RaftCommand.FlushChanging changing ->
                flushChanges
                        .finish(changing, outputs.readers().settings().flush())
                        .forEach(this::input);
            case RaftCommand.StartMoved moved -> startMoved(moved);
            case RaftCommand.OfStore result -> {
                inputIfAny(tiering.on(result));
                processPending();
            }
            case RaftCommand.DeleteRecords delete -> deleteRecords(delete);
            case RaftCommand.Transfer transfer -> transfer(transfers.transferTo(transfer.to(), transfer.reply()));
            case RaftCommand.HandOver handOver -> handOver(handOver.reply());
            case RaftCommand.EndTransaction end -> {
                requests.markers().add(end.request(), end.reply());
                scheduleProposal();
            }
            case RaftCommand.Joined joined -> {
                proposer.joined(joined);
                processPending();
            }
            case RaftCommand.CommittedVoters asked -> asked.reply().complete(committedVoters());
            case RaftCommand.DescribeProducers describe ->
                describe.reply()
                        .complete(
                                new Producers(Errors.NONE, appender.producers().active()));
            case RaftCommand.OfMirror ofMirror -> handleOfMirror(ofMirror);
        }
    }

    private void handleOfMirror(RaftCommand.OfMirror command) {
        if (copies == null) {
            RaftCommand.refuse(command, Errors.NOT_LEADER_OR_FOLLOWER);
        } else if (command instanceof RaftCommand.FindCopyEnd find) {
            find.reply().complete(copies.writtenLog());
        } else if (command instanceof RaftCommand.FindNextVoters find) {
            input(new Input.Tick());
            find.reply().complete(node.nextVoters().map(next -> new CopyTarget.NextVoters(node.term(), next.voters())));
        } else if (command instanceof RaftCommand.Copy copy) {
            copies.append(
                    copy.copy(),
                    shared.directory().meta().formatVersion() >= FeatureLevel.PURGED_TRANSACTIONS,
                    copy.reply());
            processPending();
        }
    }

    private void onReceived(RaftCommand.Received incoming) {
        Message message = incoming.message();
        ByteBuffer records = incoming.records();
        if (message instanceof Message.Reset) {
            outputs.setResetProducers(records);
        }
        if (!(message instanceof Message.Append append) || !records.hasRemaining()) {
            input(new Input.Received(message, incoming.session()));
            if (message instanceof Message.AppendReply) {
                outputs.inSync().onReply(message.from().broker());
            }
            incoming.done().run();
            return;
        }
        ReceivedBatches received;
        try {
            received = ReceivedBatches.of(records);
        } catch (CorruptBatchException damaged) {
            mailbox.log().warn("partition={} append from={} dropped: {}", id, append.from(), damaged.getMessage());
            incoming.done().run();
            return;
        }
        input(new Input.Received(append.with(received.descriptors()), incoming.session()), received);
        if (appender.end().endOffset() > appender.writtenEnd()) {
            appender.holdUntilWritten(appender.end().endOffset(), incoming.done());
        } else {
            incoming.done().run();
        }
    }

    private void onTimer(RaftCommand.Tick timer) {
        switch (timer) {
            case PROPOSE -> {
                proposalScheduled = false;
                processPending();
            }
            case TICK -> {
                outputs.onTickFired();
                tick();
            }
            case LINK_CHANGED -> {
                tick();
                outputs.checkInSync();
            }
            case CHECK_IN_SYNC -> {
                outputs.inSync().onTimerFired();
                outputs.checkInSync();
            }
            case SUCCESSOR -> outputs.successorKnown();
            case HELD ->
                outputs.reads().takeHeld(outputs.status()).forEach(feed -> inputIfAny(outputs.sendBatches(feed)));
            case STORE -> {
                tiering.onPauseOver();
                processPending();
            }
            case EXPIRY -> {
                // What requests wait for may have changed without any input, for example a link.
                if (!requests.isEmpty() || requests.hasDeletions()) {
                    input(new Input.Tick());
                }
                outputs.expire();
            }
        }
    }

    /** Rule A1: the next leader may contradict what is committed here, and a crash must not hide that. */
    private void tick() {
        input(new Input.Tick());
        if (node.status(outputs.context()).leader().isEmpty()) {
            upkeep.recordCommitted(highWatermark());
        }
    }

    /** Carries out what a command or an event has made possible. */
    private void inputIfAny(@Nullable Input next) {
        if (next != null) {
            input(next);
        }
    }

    private void stored(RaftCommand.Stored stored) {
        if (stored.failure() == null) {
            shared.diskAnswers().incrementAndGet();
            input(new Input.StateStored(stored.sequence()));
        } else {
            outputs.fail(stored.failure().toString());
        }
    }

    private void feedRead(RaftCommand.FeedRead read) {
        if (!FollowerReads.isCurrent(read.feed(), outputs.status())) {
            return;
        }
        if (read.failure() != null) {
            outputs.readers().reportUnreadable(read.failure());
        } else {
            inputIfAny(outputs.reads().send(read.feed(), read.records(), outputs.status(), open().log()));
        }
    }

    private void startMoved(RaftCommand.StartMoved moved) {
        if (moved.failure() == null) {
            outputs.readers().publish();
            outputs.answer();
        } else {
            outputs.fail(moved.failure().toString());
        }
    }

    /** The voters; none if this replica may not answer as the leader, or if a change is under way (rules M4, Y5). */
    private Set<BrokerId> committedVoters() {
        learnEra(); // The caller must not get the voters of an era that is over in its own image.
        Set<BrokerId> voters = new HashSet<>();
        if (outputs.serves() && (node.logNamesVoters() ? node.membershipCommitted() : node.hasSettledEra())) {
            node.membership().voters().forEach(voter -> voters.add(voter.broker()));
        }
        return voters;
    }

    // requests of clients

    /** Requests that arrive during this one's write share the next step of consensus, and the next write. */
    void produce(Produce request) {
        requests.add(request, shared.links().nowMs());
        processPending();
    }

    private void scheduleProposal() {
        if (!proposalScheduled) {
            proposalScheduled = true;
            mailbox.tell(RaftCommand.Tick.PROPOSE);
        }
    }

    /** Deletes records up to an offset, which can be the high watermark at most; -1 stands for the latest offset. */
    private void deleteRecords(RaftCommand.DeleteRecords delete) {
        long offset = delete.offset() == -1 ? outputs.readers().latestOffset() : delete.offset();
        if (!outputs.serves()) {
            delete.reply().complete(new DeletedRecords(Errors.NOT_LEADER_OR_FOLLOWER, -1));
        } else if (!node.logNamesVoters()) {
            delete.reply().complete(new DeletedRecords(Errors.POLICY_VIOLATION, -1)); // rule Y9
        } else if (offset < 0 || offset > highWatermark()) {
            delete.reply().complete(new DeletedRecords(Errors.OFFSET_OUT_OF_RANGE, -1));
        } else {
            requests.awaitDeletion(offset, delete.reply());
            input(deletionBelow(offset));
        }
    }

    /** Rule U6. The broker's own logs are never tiered, and keep their one start. */
    private Input deletionBelow(long logStart) {
        boolean mayBeTiered = shared.directory().meta().formatVersion() >= FeatureLevel.TIERING
                && !InternalTopicNames.isInternal(id.topic())
                && !id.equals(PartitionId.METADATA);
        return new Input.DeleteRecords(logStart, mayBeTiered);
    }

    /** Hands the leadership to the follower that has most of the log. */
    void handOver(CompletableFuture<Errors> reply) {
        transfer(transfers.toMostComplete(reply));
    }

    /** Does the same before a stop. Returns false if this replica does not lead, or no other can. */
    boolean handOver() {
        return transfer(transfers.beforeStop());
    }

    private boolean transfer(@Nullable Input transfer) {
        if (transfer == null) {
            return false;
        }
        proposer.proposeAtOnce();
        input(transfer);
        return true;
    }

    // events of the log

    void on(ReplicaEvent event) {
        if (event instanceof ReplicaEvent.Written written) {
            appender.written(written).forEach(this::afterWrite);
        } else if (event instanceof ReplicaEvent.Flushed flushed) {
            shared.diskAnswers().incrementAndGet();
            appender.flushed(flushed.endOffset()).forEach(this::input);
        } else if (event instanceof ReplicaEvent.StartDue due && leads()) {
            long logStart = tiering.onRetention(due);
            input(deletionBelow(node.logNamesVoters() ? logStart : 0)); // rule Y10
        } else if (event instanceof ReplicaEvent.Cleaned cleaned) {
            upkeep.compacted(cleaned);
            if (cleaned.damage() != null) {
                outputs.readers().reportUnreadable(cleaned.damage());
            }
            input(tombstones());
        }
    }

    /**
     * Only a leader with followers has a use for batches that are written but not flushed, and the flush says both. That
     * saves all other replicas a step of consensus for each batch. So for them, only a flush shows that the disk does not hang.
     */
    private void afterWrite(Input input) {
        if (input instanceof Input.Written && (!leads() || voters() == 1)) {
            outputs.answer();
            if (copies != null || requests.next() != null || requests.markers().areWaiting()) {
                processPending();
            }
        } else {
            input(input);
        }
    }

    /** Another writer has recovered the log after a truncation or a reset. */
    void resume(ActorRef<LogWriter.Write> writer, ReplicaEvent.Recovered recovered) {
        Input rebuilt = appender.resume(writer, storage.opened(), recovered);
        upkeep.reopened();
        storage.reconfigure(open(), outputs.readers().settings()); // they may have changed meanwhile
        input(rebuilt);
    }

    /** Looks for old segments to delete, and for producers to forget. */
    void applyRetention(boolean settingsAreCurrent) {
        tiering.setSettingsAreCurrent(settingsAreCurrent);
        outputs.readers().publish(); // replaced segments can be closed when no reader sees them any more
        shared.clock().trustedMillis().ifPresent(appender.producers()::expire);
        if (!appender.isSuspended()) {
            upkeep.applyRetention(
                    open(), highWatermark(), outputs.readers().settings().tiering());
            upkeep.moveStart(open(), node);
        }
    }

    void compact() {
        if (outputs.readers().settings().cleanup().compacts() && !appender.isSuspended()) {
            long lastStableOffset = appender.producers().lastStableOffset(highWatermark());
            upkeep.compact(
                    open(), lastStableOffset, outputs.readers().settings().compaction());
        }
    }

    // settings and membership

    /** Sets the replicas that the partition is to have (rule M4). */
    void retarget(ReplicaCommand.Retarget wanted) {
        Input.Target target = new Input.Target(wanted.voters(), wanted.learners(), wanted.draining());
        outputs.watchedBrokers().retarget(target);
        input(target);
    }

    void reconfigure(TopicSettings changed) {
        TopicSettings before = outputs.readers().settings();
        if (changed.equals(before)) {
            return;
        }
        outputs.readers().settings(changed);
        storage.reconfigure(open(), changed);
        if (changed.flush() != before.flush()) {
            flushChanges.begin(changed.flush()).forEach(this::input);
        }
        input(new Input.MinInsync(changed.minInsyncReplicas()));
    }
}
