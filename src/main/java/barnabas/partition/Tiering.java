package barnabas.partition;

import barnabas.consensus.RaftNode;
import barnabas.log.ClosedSegment;
import barnabas.log.DamagedIndexException;
import barnabas.log.DamagedLogException;
import barnabas.log.LogView;
import barnabas.model.PartitionId;
import barnabas.store.StoreException;
import barnabas.tier.LogOffsets;
import barnabas.tier.RemotePartition;
import barnabas.tier.TieredStorage;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the leader of a tiered partition uploads and deletes segments. It has one request to the store at a
 * time, and nothing else in the replica waits for it. Used by the replica's actor only.
 */
final class Tiering {
    private static final long UNKNOWN = -1;

    /** After a local segment could not be read, for example because retention has just deleted it. */
    private static final Duration LOCAL_FAILURE_PAUSE = Duration.ofSeconds(5);

    private final TieredStorage storage;
    private final PartitionId id;
    private final ReplicaMailbox mailbox;
    private final RaftNode node;
    private final LogAppender appender;
    private final ReaderView readers;

    /** Null unless this replica leads a tiered partition, and has committed all that it has inherited. */
    private @Nullable RemotePartition remote;

    /** A request is under way, or the pause after its failure. */
    private boolean busy;

    private long nextUpload = UNKNOWN;

    /** The log start for which the deletion was tried. If it has failed, it waits for retention, so uploads go on. */
    private long deletionTried;

    Tiering(
            ReplicaContext shared,
            PartitionId id,
            ReplicaMailbox mailbox,
            RaftNode node,
            LogAppender appender,
            ReaderView readers) {
        this.storage = shared.tiering();
        this.id = id;
        this.mailbox = mailbox;
        this.node = node;
        this.appender = appender;
        this.readers = readers;
    }

    /** Begins what the last step of consensus has made possible. */
    void afterStep() {
        ReplicaStatus status = readers.status();
        boolean isNeeded =
                status.coversElection() && readers.settings().tiering().enabled();
        if (remote != null && (!isNeeded || remote.leaderEpoch() != status.leaderEpoch())) {
            end();
        }
        if (!isNeeded) {
            return;
        }
        long start = appender.view().startOffset();
        LogOffsets offsets = new LogOffsets(start, start, status.highWatermark());
        if (remote == null) {
            remote = storage.lead(id, node.leaderEpochs(), offsets);
        }
        remote.follow(offsets);
        if (!busy) {
            beginNext(remote, status);
        }
    }

    private void beginNext(RemotePartition leading, ReplicaStatus status) {
        if (status.recordedLogStart() > deletionTried) {
            deletionTried = status.recordedLogStart();
            await(leading, leading.deleteBelow(deletionTried), start -> new RaftCommand.RemoteDeleted(leading));
        } else if (nextUpload == UNKNOWN || isUploadDue()) {
            await(
                    leading,
                    leading.upload(appender.view(), readers.published().lastStableOffset()),
                    next -> new RaftCommand.Uploaded(leading, next));
        }
    }

    /** Rule U7: only then are all transactions in the segment decided. */
    private boolean isUploadDue() {
        LogView log = appender.view();
        ClosedSegment next = ClosedSegment.at(log, Math.max(nextUpload, log.startOffset()));
        return next != null && next.endOffset() <= readers.published().lastStableOffset();
    }

    private <T> void await(RemotePartition leading, CompletionStage<T> work, Function<T, RaftCommand.OfStore> done) {
        busy = true;
        mailbox.whenDone(
                work,
                (result, failure) -> result == null
                        ? new RaftCommand.StoreFailed(leading, Objects.requireNonNull(failure))
                        : done.apply(result));
    }

    /** The caller goes on with {@link #afterStep}. */
    void on(RaftCommand.OfStore result) {
        if (result.of() != remote) {
            return; // of an earlier leadership
        }
        if (result instanceof RaftCommand.StoreFailed failed) {
            onFailed(failed.cause());
            return;
        }
        busy = false;
        if (result instanceof RaftCommand.Uploaded uploaded) {
            nextUpload = uploaded.nextOffset();
        }
    }

    /** The store reports its own failures, once for all partitions. */
    private void onFailed(Throwable cause) {
        if (cause instanceof StoreException) {
            mailbox.startTimer(RaftCommand.Tick.STORE, storage.upkeepPause());
            return;
        }
        if (cause instanceof DamagedLogException || cause instanceof DamagedIndexException) {
            readers.reportUnreadable(cause);
        }
        mailbox.log().warn("partition={} cannot upload its next segment now: {}", id, cause.toString());
        mailbox.startTimer(RaftCommand.Tick.STORE, LOCAL_FAILURE_PAUSE);
    }

    void onPauseOver() {
        busy = false;
    }

    /** Looks at the store again, because retention runs. */
    void onRetention() {
        nextUpload = UNKNOWN;
        deletionTried = 0;
    }

    /** The leadership or the driver ends. */
    void end() {
        if (remote != null) {
            remote.end();
            remote = null;
            busy = false;
            mailbox.cancel(RaftCommand.Tick.STORE);
            onRetention();
        }
    }
}
