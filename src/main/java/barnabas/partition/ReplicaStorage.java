package barnabas.partition;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.persistence.typed.PersistenceId;
import barnabas.config.TopicSettings;
import barnabas.consensus.HardState;
import barnabas.consensus.Membership;
import barnabas.consensus.Output;
import barnabas.consensus.RaftNode;
import barnabas.consensus.ReplicaId;
import barnabas.journal.OpenLog;
import barnabas.journal.OpenLogs;
import barnabas.journal.PartitionJournals;
import barnabas.journal.PartitionPersistenceId;
import barnabas.log.LogOptions;
import barnabas.log.LogOrigin;
import barnabas.log.LogStart;
import barnabas.log.directory.BootId;
import barnabas.log.directory.PartitionFolder;
import barnabas.log.directory.ReplicaRecord;
import barnabas.log.producer.Checkpoint;
import barnabas.log.producer.ProducerStates;
import barnabas.model.PartitionId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * Changes the files of one replica: its log, and its record in {@code state.log}. Each method is one change of several
 * steps, in an order that survives a crash after any of them. Never blocks the caller. Thread-safe.
 */
record ReplicaStorage(ReplicaContext shared, PartitionId id) {

    /** Creates the actor that opens and writes the log. */
    Behavior<LogWriter.Write> prepareWriter(TopicSettings settings, ActorRef<ReplicaCommand> replica) {
        ReplicaRecord state = state();
        openLogs()
                .prepare(
                        persistenceId(),
                        new OpenLogs.Opening(
                                logOptions(settings),
                                new LogStart(state.starts(), state.flushedOffset()),
                                shared.files(),
                                shared.flushLog()));
        return LogWriter.create(
                PersistenceId.ofUniqueId(persistenceId().value()),
                PartitionJournals.pluginIdOf(persistenceId()),
                () -> shared.producers().createStates(id),
                replica);
    }

    private PartitionPersistenceId persistenceId() {
        return new PartitionPersistenceId(shared.brokerId(), id.topic(), id.partition(), id.topicId());
    }

    private OpenLogs openLogs() {
        return OpenLogs.get(shared.system());
    }

    static LogOptions logOptions(TopicSettings settings) {
        // As in Kafka, a topic that is only compacted has no retention, and each of its batches is in a closed segment
        // by the time at which it must be compacted.
        boolean deletes = settings.cleanup().deletes();
        long segmentMs = settings.segmentAge().toMillis();
        return new LogOptions(
                settings.segmentBytes(),
                settings.cleanup().compacts()
                        ? Math.min(segmentMs, settings.compaction().maxCompactionLagMs())
                        : segmentMs,
                deletes ? settings.retentionBytes() : -1,
                deletes ? settings.retentionMs() : -1,
                settings.indexIntervalBytes());
    }

    /** The log that the writer has recovered. */
    OpenLog opened() {
        return openLogs()
                .find(persistenceId())
                .orElseThrow(() -> new IllegalStateException("partition=" + id + " recovered without a log"));
    }

    private static List<ReplicaRecord.Vote> voters(Membership membership) {
        return membership.voters().stream()
                .map(voter -> new ReplicaRecord.Vote(voter.broker(), voter.directoryId()))
                .toList();
    }

    // state.log: a change is flushed when its stage completes

    ReplicaRecord state() {
        return shared.stateLog().state(id.topicIdPartition());
    }

    CompletionStage<ReplicaRecord> update(UnaryOperator<ReplicaRecord> change) {
        return shared.stateLog().update(id.topicIdPartition(), change);
    }

    /** Stores epoch, vote and log start (rule T6). */
    CompletionStage<ReplicaRecord> store(HardState wanted) {
        return update(state -> {
            ReplicaRecord next = state.withTerm(wanted.term()).withStarts(wanted.starts());
            ReplicaId vote = wanted.vote();
            return vote == null
                    ? next
                    : next.withVote(wanted.term(), new ReplicaRecord.Vote(vote.broker(), vote.directoryId()));
        });
    }

    /** The replica has all records again that it had lost, or might have lost (rules L8, M5). */
    void markSound() {
        update(state -> state.sound(BootId.current()))
                .whenComplete(logFailure(
                        Level.WARN,
                        "has a complete log again and could not record it, "
                                + "so its vote does not count after a restart"));
    }

    /** Records whether acknowledgements rely on the disk or on the page cache (rule M5). */
    CompletionStage<ReplicaRecord> storeFlushMode(TopicSettings.Flush flush) {
        return update(state -> state.acking(ReplicaOpening.ackedFrom(flush), BootId.current()));
    }

    /** Records the high watermark, for a restart after a crash (rule A3). */
    void storeHighWatermark(long highWatermark) {
        update(state -> state.committed(highWatermark))
                .whenComplete(
                        logFailure(Level.WARN, "could not record its high watermark, so a crash would set it back"));
    }

    /** Records that a leader has contradicted committed records, so that a restart does not forget it (rule A1). */
    CompletionStage<ReplicaRecord> markContradicted() {
        return update(ReplicaRecord::asContradicted)
                .whenComplete(logFailure(Level.ERROR, "could not record that the leader's log contradicts it"));
    }

    /** Whether an operator has to decide which records are right (rule A1). */
    boolean isContradicted() {
        return state().contradicted();
    }

    // the log while it is open

    /** Truncates the log (rule L6). The lower flushed end is recorded first, so that this is not taken for damage. */
    CompletionStage<@Nullable Void> cut(OpenLog open, long endOffset) {
        return update(state -> state.truncated(endOffset)).thenCompose(recorded -> open.truncate(endOffset));
    }

    /**
     * Replaces the log by an empty one that begins at a later position (rule M6).
     *
     * @param producers the producers that are known from batches below this position
     */
    CompletionStage<@Nullable Void> reset(OpenLog open, Output.NewLog newLog, ProducerStates.Snapshot producers) {
        LogOrigin origin = new LogOrigin(newLog.start(), voters(newLog.membership()), newLog.explicitLogStart());
        return update(state -> (newLog.discardsCommitted() ? state.asIncomplete() : state)
                        .truncated(newLog.start().endOffset()))
                .thenCompose(recorded -> open.reset(origin, producers));
    }

    /** Flushes the log up to the checkpoint, and then keeps it. A restart reads only what follows. */
    void checkpoint(OpenLog open, Checkpoint due) {
        shared.flusher()
                .flush(open.log(), due.position().endOffset())
                .thenCompose(flushed ->
                        update(state -> state.withFlushed(due.position().endOffset())))
                .thenCompose(recorded -> open.checkpoint(due))
                .whenComplete(logFailure(Level.WARN, "could not write a checkpoint"));
    }

    /** Allows missing offsets below this one, because the leader's log is compacted (rule M7). */
    void allowGaps(OpenLog open, long belowOffset) {
        open.exclusively(log -> {
                    log.allowGapsBelow(belowOffset);
                    return belowOffset;
                })
                .whenComplete(logFailure(Level.WARN, "could not prepare its log for batches of a compacted leader"));
    }

    /**
     * Calculates where the log should start by its age and size. While the clock may be wrong, only the size counts.
     */
    CompletionStage<ReplicaEvent.StartDue> prepareRetention(
            OpenLog open, long highWatermark, TopicSettings.Tiering tiering) {
        return open.exclusively(log -> {
            OptionalLong now = shared.clock().trustedMillis();
            long due = now.isPresent()
                    ? log.prepareRetention(now.getAsLong(), highWatermark)
                    : log.prepareSizeRetention(highWatermark);
            if (!tiering.enabled()) {
                return new ReplicaEvent.StartDue(due, 0, 0);
            }
            long ageMs = now.isPresent() ? tiering.localRetentionMs() : -1;
            return new ReplicaEvent.StartDue(
                    due,
                    log.startDueBySize(highWatermark),
                    log.prepareLocalRetention(tiering.localRetentionBytes(), ageMs, now.orElse(0), highWatermark));
        });
    }

    /**
     * Deletes the segments below the local start that consensus has now.
     *
     * @param recorded completes when the new start is in {@code state.log}. Nothing is deleted before that, so a
     *     restart never shows a later start than readers have seen
     */
    CompletionStage<@Nullable Void> deleteBelow(CompletionStage<?> recorded, OpenLog open, RaftNode node) {
        LogOrigin origin = new LogOrigin(
                node.positionAtStart(),
                voters(node.membershipAtStart()),
                node.starts().explicitLogStart());
        return recorded.thenCompose(stored -> open.advanceStart(origin, shared.producers()));
    }

    /** Applies changed sizes and ages of the topic. */
    void reconfigure(OpenLog open, TopicSettings settings) {
        open.exclusively(log -> {
                    log.reconfigure(logOptions(settings));
                    return log.endOffset();
                })
                .whenComplete(logFailure(Level.INFO, "is closed, and gets its new settings when it is opened again"));
    }

    // closing and deleting

    /**
     * Flushes the log, keeps a checkpoint, records that the log is clean, and closes it. Nothing may be under way.
     * Completes when the log is closed, also after a failure.
     */
    CompletionStage<ReplicaRecord> closeClean(OpenLog open, Optional<Checkpoint> end, long highWatermark) {
        CompletableFuture<ReplicaRecord> closed = new CompletableFuture<>();
        long endOffset = open.log().endOffset();
        shared.flusher()
                .flush(open.log(), endOffset)
                .thenCompose(flushed -> keepCheckpoint(open, end))
                .thenCompose(kept -> update(state -> state.closed(endOffset, highWatermark)))
                .whenComplete((state, failed) -> open.release().whenComplete((released, gone) -> {
                    if (failed == null) {
                        closed.complete(state);
                    } else {
                        closed.completeExceptionally(failed);
                    }
                }));
        return closed;
    }

    /** A log that was never written to has no folder for a checkpoint, and needs none. */
    private static CompletionStage<?> keepCheckpoint(OpenLog open, Optional<Checkpoint> end) {
        return end.isEmpty() || end.get().sequenceNr() == 0
                ? CompletableFuture.completedFuture(null)
                : open.checkpoint(end.get());
    }

    /** Closes the log if it is open. Never fails. */
    CompletionStage<?> release() {
        return openLogs()
                .find(persistenceId())
                // If it is being closed already, this answer comes after the first one.
                .<CompletionStage<?>>map(open -> open.release().exceptionally(closedBefore -> null))
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    /** Moves the files of a damaged log aside. The replica no longer votes until it has copied the log (rule L8). */
    CompletionStage<?> setAside() {
        boolean repairing = state().damaged();
        return update(ReplicaRecord::asDamaged)
                .thenCompose(recorded -> shared.directory()
                        .setAside(
                                PartitionFolder.of(id),
                                repairing,
                                shared.clock().millis(),
                                shared.blocking()));
    }

    /**
     * Deletes the files of a replica that was moved to another broker (rule M4). Its votes stay recorded. If the
     * partition comes back here, the replica must first copy the log (rule L8).
     */
    CompletionStage<?> removeMoved() {
        shared.producers().memory().release(id);
        return release()
                .thenCompose(released -> update(ReplicaRecord::asDamaged))
                .thenCompose(recorded -> deleteFolder());
    }

    /** Deletes everything of a replica whose topic is deleted. */
    CompletionStage<?> remove() {
        shared.producers().memory().release(id);
        return release()
                .thenCompose(released -> deleteFolder())
                .thenCompose(deleted -> shared.stateLog().remove(id.topicIdPartition()));
    }

    private CompletionStage<?> deleteFolder() {
        PartitionFolder folder = PartitionFolder.of(id);
        return shared.directory()
                .delete(folder, shared.blocking())
                .thenRun(() -> shared.files().deleted(shared.directory().folder(folder)));
    }

    private BiConsumer<Object, @Nullable Throwable> logFailure(Level level, String what) {
        return (result, failure) -> {
            if (failure != null) {
                shared.system().log().atLevel(level).log("partition={} {}: {}", id, what, failure.toString());
            }
        };
    }
}
