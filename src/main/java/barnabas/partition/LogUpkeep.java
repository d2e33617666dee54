package barnabas.partition;

import barnabas.config.TopicSettings;
import barnabas.consensus.RaftNode;
import barnabas.journal.OpenLog;
import barnabas.log.directory.ReplicaRecord;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Deletes and compacts the old parts of a replica's log. The replica calls it while the log is open. Results come back as
 * events. Used by the replica's actor only.
 */
final class LogUpkeep {
    private final ReplicaStorage storage;
    private final ReplicaCompaction compaction;
    private final ReplicaMailbox mailbox;
    private final LogAppender.Work work;
    private CompletionStage<?> stored = CompletableFuture.completedFuture(ReplicaRecord.NEW);
    private long appliedStart;
    private long recordedHighWatermark;
    private boolean compactable = true;

    /** @param localStart where the log begins; -1 if the files still contain something below that */
    LogUpkeep(ReplicaStorage storage, ReplicaMailbox mailbox, LogAppender.Work work, long localStart) {
        this.storage = storage;
        this.compaction = new ReplicaCompaction(storage.shared(), storage.id());
        this.mailbox = mailbox;
        this.work = work;
        this.appliedStart = localStart;
        this.recordedHighWatermark = storage.state().highWatermark();
    }

    /** The newest change of {@code state.log}, which can contain a new log start. */
    void setPendingStore(CompletionStage<?> newest) {
        stored = newest;
    }

    /** The log has been replaced by one that begins here. */
    void reset(long localStart) {
        appliedStart = localStart;
    }

    /** Deletes what is below the local start, once that is recorded. */
    void moveStart(OpenLog open, RaftNode node) {
        long localStart = node.starts().localStart();
        if (localStart > appliedStart) {
            appliedStart = localStart;
            mailbox.whenDone(
                    storage.deleteBelow(stored, open, node), (start, failure) -> new RaftCommand.StartMoved(failure));
        }
    }

    /** Records the high watermark for a restart, and looks for segments that retention may delete. */
    void applyRetention(OpenLog open, long highWatermark, TopicSettings.Tiering tiering) {
        if (open.log().reachesBelowStart()) {
            appliedStart = -1; // the start has passed a segment that was still active here
        }
        recordCommitted(highWatermark);
        work.pipe(storage.prepareRetention(open, highWatermark, tiering), due -> due);
    }

    /** Records the high watermark for a restart after a crash, if it has moved (rule A3). */
    void recordCommitted(long highWatermark) {
        if (highWatermark > recordedHighWatermark) {
            recordedHighWatermark = highWatermark;
            storage.storeHighWatermark(highWatermark);
        }
    }

    /** Begins a compaction, unless one is under way or has found damage. */
    void compact(OpenLog open, long lastStableOffset, TopicSettings.Compaction settings) {
        if (compactable) {
            compactable = false;
            work.pipe(compaction.clean(open, lastStableOffset, settings), cleaned -> cleaned);
        }
    }

    void compacted(ReplicaEvent.Cleaned cleaned) {
        compactable = cleaned.damage() == null;
    }

    /** The log is open again after a truncation or a reset. */
    void reopened() {
        compactable = true;
    }
}
