package barnabas.partition;

import barnabas.config.TopicSettings;
import barnabas.consensus.Batch;
import barnabas.consensus.Input;
import barnabas.consensus.Message;
import barnabas.consensus.Output;
import barnabas.consensus.RaftNode;
import barnabas.consensus.ReplicaId;
import barnabas.consensus.ReplicaLoop;
import barnabas.consensus.StepContext;
import barnabas.journal.PartitionEvent.BatchAppended;
import barnabas.log.producer.Checkpoint;
import barnabas.log.producer.CheckpointFile;
import barnabas.log.producer.ProducerStates;
import barnabas.model.Eras;
import barnabas.model.PartitionId;
import barnabas.model.Position;
import barnabas.replication.RaftLink;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Carries out what consensus decides for one replica: on its log, {@code state.log} and the links, and for clients.
 * Used by the replica's actor only.
 */
final class RaftOutputs implements ReplicaLoop.Host<BatchBytes> {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0).asReadOnlyBuffer();

    /** From this feature level on, a reset contains the producers. */
    private static final int RESET_PRODUCERS_LEVEL = 2;

    /** Longer than an election takes, and shorter than clients wait before they try again. */
    private static final Duration SUCCESSOR_WAIT_MAX = Duration.ofMillis(500);

    /** How often waiting requests are checked for timeouts. */
    private static final Duration EXPIRY_CHECK = Duration.ofMillis(500);

    private final ReplicaContext shared;
    private final ReplicaStorage storage;
    private final PartitionId id;
    private final ReplicaMailbox mailbox;
    private final RaftLink link;
    private final RaftNode node;
    private final LogAppender appender;
    private final LogUpkeep upkeep;
    private final ClientRequests requests;
    private final RecentBatches recent;
    private final FollowerReads reads;
    private final InSyncAnnouncer inSync;
    private final RaftEvents events;
    private final ReaderView readers;
    private final WatchedBrokers watchedBrokers;

    private boolean led;
    private long ackedThrough;
    private @Nullable String failure;
    private boolean contradicted;
    private boolean expiryScheduled;
    private long wakeAtMs = Output.NO_WAKE;
    /** The producers that came with the last reset. */
    private ProducerStates.Snapshot resetProducers = ProducerStates.Snapshot.EMPTY;

    RaftOutputs(
            ReplicaStorage storage,
            ReplicaMailbox mailbox,
            RaftLink link,
            RaftNode node,
            LogAppender appender,
            LogUpkeep upkeep,
            ClientRequests requests,
            TopicSettings settings,
            long highWatermark) {
        this.shared = storage.shared();
        this.storage = storage;
        this.id = storage.id();
        this.mailbox = mailbox;
        this.link = link;
        this.node = node;
        this.appender = appender;
        this.upkeep = upkeep;
        this.requests = requests;
        this.recent = new RecentBatches(shared.feeds());
        this.reads = new FollowerReads(shared, id, link, mailbox, recent);
        this.events = new RaftEvents(shared.events(), id, shared.brokerId(), shared.clock());
        this.inSync = new InSyncAnnouncer(shared.brokerId(), link, events, mailbox);
        this.readers = new ReaderView(appender, mailbox, ReplicaStatus.opened(node, highWatermark), settings);
        this.watchedBrokers = new WatchedBrokers(shared.brokerId(), link);
    }

    ReplicaStatus status() {
        return readers.status();
    }

    FollowerReads reads() {
        return reads;
    }

    InSyncAnnouncer inSync() {
        return inSync;
    }

    RaftEvents events() {
        return events;
    }

    ReaderView readers() {
        return readers;
    }

    WatchedBrokers watchedBrokers() {
        return watchedBrokers;
    }

    /** The replica ends. */
    void end() {
        recent.clear();
    }

    /** The replica cannot go on, and has to be opened again. */
    void fail(String reason) {
        failure = reason;
    }

    /** Why the replica cannot go on; null if it can. */
    @Nullable String failure() {
        return failure == null && status().kind() == RaftNode.Kind.RESIGNED
                ? "the replica has stopped taking part in the partition"
                : failure;
    }

    /** Whether a leader has contradicted committed records (rule A1). */
    boolean isContradicted() {
        return contradicted;
    }

    // the outputs, in their order

    @Override
    public StepContext context() {
        long now = nowMs();
        return new StepContext(
                now,
                ThreadLocalRandom.current().nextLong(),
                link.at(now),
                shared.diskAnswers().get());
    }

    private long nowMs() {
        return shared.links().nowMs();
    }

    @Override
    public void processed(Input input, StepContext step) {
        events.reportChanges(input, node, step.links(), step.nowMs());
    }

    @Override
    public void notice(Output.Notice notice) {
        events.noticed(notice);
        switch (notice) {
            case SOUND_AGAIN -> {
                mailbox.log().info("partition={} has caught up with its leader, and its vote counts again", id);
                storage.markSound();
            }
            case DATA_MAY_BE_LOST ->
                mailbox.log()
                        .error(
                                "partition={} acknowledged records may be lost: after a power failure, too few voters are"
                                        + " certain to have kept all records",
                                id);
            case CONTRADICTION -> {
                contradicted = true;
                fail("the leader's log contradicts committed records");
                storage.markContradicted();
            }
            case DISK_HANGS -> link.reportDisk(true);
            case DISK_ANSWERS -> link.reportDisk(false);
            case TRANSFER_FAILED -> {
                mailbox.log().warn("partition={} leadership not handed over: the chosen replica did not take over", id);
                requests.completeTransfer(Errors.PREFERRED_LEADER_NOT_AVAILABLE);
            }
        }
    }

    @Override
    public void store(Output.Store store) {
        if (Eras.isMirrored(store.state().term())) {
            // Rule Y4: after a crash, no batch of a new leader may come that commits all this again.
            upkeep.recordCommitted(status().highWatermark());
        }
        CompletionStage<?> stored = storage.store(store.state());
        upkeep.setPendingStore(stored);
        mailbox.whenDone(stored, (state, failed) -> new RaftCommand.Stored(store.sequence(), failed));
    }

    @Override
    public void announce(Output.Leadership leadership) {
        if (leadership.leads()) {
            link.announceLeader(leadership.epoch());
        } else {
            link.withdraw(leadership.epoch());
        }
    }

    @Override
    public void publish(Output output) {
        readers.publish(ReplicaStatus.after(output, node));
    }

    @Override
    public void cut(Output.Cut cut) {
        long from = appender.end().endOffset();
        mailbox.log().info("partition={} log truncated from={} to={}", id, from, cut.endOffset());
        events.reportTruncation(from, cut.endOffset());
        appender.cut(cut);
    }

    @Override
    public void reset(Output.NewLog reset) {
        mailbox.log()
                .info("partition={} log discarded, copying the leader's log, which begins at={}", id, reset.start());
        long start = reset.start().endOffset();
        events.reportReset(start);
        upkeep.reset(start);
        appender.reset(reset, resetProducers);
        resetProducers = ProducerStates.Snapshot.EMPTY;
    }

    @Override
    public void persist(Output.Persist persist, BatchBytes batches) {
        List<BatchAppended> bytes = new ArrayList<>(persist.batches().size());
        for (Batch batch : persist.batches()) {
            bytes.add(batches.of(batch));
        }
        if (status().leads() && status().membership().size() > 1) {
            bytes.forEach(recent::add);
        }
        appender.persist(persist, bytes);
    }

    @Override
    public @Nullable Input sendBatches(Output.SendBatches feed) {
        try {
            return reads.feed(feed, status(), appender.open().log());
        } catch (IOException broken) {
            readers.reportUnreadable(broken);
            return null;
        }
    }

    @Override
    public void send(Message message) {
        link.send(message, message instanceof Message.Reset reset ? producersBelow(reset) : NOTHING);
    }

    /**
     * A follower that copies the log from a later start misses the batches that show the producers below it. Without
     * them, it could append a repeated batch twice. So a reset carries the producers (rule M6).
     */
    private ByteBuffer producersBelow(Message.Reset reset) {
        if (shared.directory().meta().formatVersion() < RESET_PRODUCERS_LEVEL) {
            return NOTHING;
        }
        Position start = reset.start();
        return CheckpointFile.encode(
                new Checkpoint(start, 1, appender.producers().snapshot().below(start.endOffset())));
    }

    /** The producers that a leader has sent with a reset, which consensus gets next. */
    void setResetProducers(ByteBuffer checkpoint) {
        resetProducers =
                CheckpointFile.parse(checkpoint).map(Checkpoint::producers).orElse(ProducerStates.Snapshot.EMPTY);
    }

    @Override
    public void acknowledge(Output output) {
        if (output.ackThrough() > ackedThrough) {
            // The leader had a lease when consensus decided this. It may have given it away in the same step.
            ackedThrough = output.ackThrough();
            requests.answerSafe(ackedThrough);
            requests.answerCommitted(ackedThrough);
        }
        if (status().leads() != led) {
            led = status().leads();
            if (led) {
                successorKnown();
                inSync.elected(appender.end().endOffset());
            } else {
                recent.clear();
                awaitSuccessor();
                inSync.stop();
            }
        }
        recent.dropCommitted(output.highWatermark());
        upkeep.moveStart(appender.open(), node);
        appender.onCommitted(output.highWatermark());
        watchedBrokers.membership(status().membership());
        answer();
        scheduleTick(output.wakeAtMs());
    }

    /** Answers the requests that no longer have to wait. Without a lease, a leader acknowledges nothing (rule T2). */
    void answer() {
        if (!status().leads() || (requests.isEmpty() && !requests.hasDeletions())) {
            return;
        }
        requests.answerWritten(appender.writtenEnd());
        if (requests.mayHaveAnswers(appender.safeEnd(), status().ackThrough()) && serves()) {
            requests.answerSafe(appender.safeEnd());
            requests.answerCommitted(status().ackThrough());
            // Rule X15: a marker needs a majority, but not min.insync.replicas.
            requests.markers().answerCommitted(status().highWatermark());
            requests.answerDeletions(
                    Math.min(status().recordedLogStart(), appender.view().startOffset()));
        }
        scheduleExpiry();
    }

    /** Whether this replica may answer as the leader at this moment (rule T2). */
    boolean serves() {
        long now = nowMs();
        return status().lease() != null && status().lease().holds(link.at(now), now);
    }

    void checkInSync() {
        inSync.check(nowMs(), appender.end().endOffset(), status().leaderEpoch(), node.followers(context()));
    }

    void checkInSyncIfDue() {
        if (inSync.isDue(nowMs())) {
            checkInSync();
        }
    }

    /** Rule C6. A replica that is cut off would wait in vain, while the others have a new leader already. */
    private void awaitSuccessor() {
        requests.leadershipLost();
        boolean hearsAnotherVoter = status().membership().voters().stream()
                .map(ReplicaId::broker)
                .anyMatch(broker -> !broker.equals(shared.brokerId()) && link.isAlive(broker));
        if (hearsAnotherVoter) {
            mailbox.startTimer(RaftCommand.Tick.SUCCESSOR, SUCCESSOR_WAIT_MAX);
        } else {
            successorKnown();
        }
    }

    /** Clients can learn who leads now, or have waited long enough for it. */
    void successorKnown() {
        mailbox.cancel(RaftCommand.Tick.SUCCESSOR);
        requests.leaderKnown();
    }

    /** Checks the requests for timeouts from now on, until all are answered. */
    void scheduleExpiry() {
        if (!expiryScheduled && !requests.isEmpty()) {
            expiryScheduled = true;
            mailbox.startTimer(RaftCommand.Tick.EXPIRY, EXPIRY_CHECK);
        }
    }

    void expire() {
        expiryScheduled = false;
        requests.expire(nowMs(), status().highWatermark(), serves());
        scheduleExpiry();
    }

    private void scheduleTick(long atMs) {
        if (atMs < wakeAtMs) {
            wakeAtMs = atMs;
            mailbox.startTimer(RaftCommand.Tick.TICK, Duration.ofMillis(Math.max(1, atMs - nowMs())));
        }
    }

    void onTickFired() {
        wakeAtMs = Output.NO_WAKE;
    }
}
