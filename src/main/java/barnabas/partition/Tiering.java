package barnabas.partition;

import static barnabas.tier.RemotePartition.UNKNOWN;

import barnabas.config.TopicSettings.Tiering.Mode;
import barnabas.consensus.Input;
import barnabas.consensus.RaftNode;
import barnabas.consensus.ReplicaId;
import barnabas.log.ClosedSegment;
import barnabas.log.DamagedIndexException;
import barnabas.log.DamagedLogException;
import barnabas.log.LogOptions;
import barnabas.log.LogView;
import barnabas.log.WallClock;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.store.StoreException;
import barnabas.tier.LogOffsets;
import barnabas.tier.NotLoadedException;
import barnabas.tier.RemoteLog;
import barnabas.tier.RemotePartition;
import barnabas.tier.TieredStorage;
import java.time.Duration;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the leader of a tiered partition uploads segments, and when they leave the disks and the store. It has
 * one request to the store at a time, and nothing else in the replica waits for it. Used by the replica's actor only.
 */
final class Tiering {
    /** After a local segment could not be read, or the controller has not confirmed a switch. */
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(5);

    private final TieredStorage storage;
    private final WallClock clock;
    private final PartitionId id;
    private final ReplicaMailbox mailbox;
    private final RaftNode node;
    private final LogAppender appender;
    private final RaftOutputs outputs;
    private final ReaderView readers;

    /** Null unless this replica leads a tiered partition, and has committed all that it has inherited. */
    private @Nullable RemotePartition remote;

    /** A request is under way, or the pause after its failure. */
    private boolean busy;

    private long nextUpload = UNKNOWN;

    /** The log start for which the deletion was tried. If it has failed, it waits for retention, so uploads go on. */
    private long deletionTried;

    /** Where the local retention wants the local start. 0 when that has been tried, until retention runs again. */
    private long dropDue;

    /** Uploads go first, so that the local start moves once over all that is due. But they may never catch up. */
    private boolean dropIsOverdue;

    /** Whether the deletion of the copies after a switch off has been tried, until retention runs again. */
    private boolean copiesTried;

    /** Whether the topic was tiered at the last step. */
    private boolean wasEnabled;

    private boolean settingsAreCurrent;

    Tiering(
            ReplicaContext shared,
            PartitionId id,
            ReplicaMailbox mailbox,
            RaftNode node,
            LogAppender appender,
            RaftOutputs outputs) {
        this.storage = shared.tiering();
        this.clock = shared.clock();
        this.id = id;
        this.mailbox = mailbox;
        this.node = node;
        this.appender = appender;
        this.outputs = outputs;
        this.readers = outputs.readers();
    }

    /** Begins what the last step of consensus has made possible. */
    void afterStep() {
        ReplicaStatus status = readers.status();
        boolean isNeeded = status.coversElection() && (usesStore() || hasRemoteRecords());
        boolean isEnabled = readers.settings().tiering().enabled();
        // The log may have been compacted meanwhile, so its copies have to be compared again (rule U32).
        boolean isOnAgain = isEnabled && !wasEnabled;
        wasEnabled = isEnabled;
        if (remote != null && (!isNeeded || isOnAgain || remote.leaderEpoch() != status.leaderEpoch())) {
            end();
        }
        if (!isNeeded) {
            return;
        }
        if (remote == null) {
            remote = storage.lead(id, node.leaderEpochs(), offsets(), readers.waker());
            readers.publish(remote);
        }
        remote.follow(offsets());
        if (!busy) {
            beginNext(remote, status);
        }
    }

    private Mode mode() {
        return readers.settings().tiering().mode();
    }

    /** After a switch off, the store still has copies of local records, which have to be deleted. */
    private boolean usesStore() {
        return mode() == Mode.SWITCHED_OFF ? storage.hasStore() : mode() != Mode.OFF;
    }

    /** They must stay readable also while the broker has outdated settings, after its start. */
    private boolean hasRemoteRecords() {
        return node.starts().logStart() < node.starts().localStart();
    }

    private LogOffsets offsets() {
        return new LogOffsets(
                node.starts().logStart(),
                node.starts().localStart(),
                readers.lastStableOffset(),
                readers.status().highWatermark());
    }

    private void beginNext(RemotePartition leading, ReplicaStatus status) {
        if (mode() == Mode.SWITCHED_OFF && hasRemoteRecords()) {
            // Noted BEFORE the question. These settings may be old, and the topic tiered again since (rule U20).
            long localStart = node.starts().localStart();
            await(
                    leading,
                    storage.confirmSwitchedOff(id.topicId()),
                    confirmed -> new RaftCommand.SwitchOffChecked(leading, confirmed, localStart));
        } else if (status.starts().isExplicit() && status.recordedLogStart() > deletionTried) {
            deletionTried = status.recordedLogStart();
            await(leading, leading.deleteBelow(deletionTried), start -> new RaftCommand.RemoteDeleted(leading));
        } else if (mode() == Mode.COPYING) {
            beginCopyOrDrop(leading, status);
        } else if (mode() == Mode.READ_ONLY && nextUpload == UNKNOWN) {
            await(leading, leading.list(appender.view()), next -> new RaftCommand.RemoteEndKnown(leading, next));
        } else if (!copiesTried && mayDeleteCopies()) {
            copiesTried = true;
            await(leading, leading.beginGeneration(), begun -> new RaftCommand.GenerationBegun(leading, begun));
        }
    }

    /** Rule U34: no later leader may have a log start below its local start. */
    private boolean mayDeleteCopies() {
        ReplicaStatus status = readers.status();
        return mode() == Mode.SWITCHED_OFF
                && !hasRemoteRecords()
                && node.knowsHighestLocalStart()
                && (!status.starts().isExplicit()
                        || status.recordedLogStart() >= status.starts().logStart());
    }

    /** Rule U34: the lease shows that each later leader lists the store after this generation has begun. */
    private void deleteCopiesBefore(RemotePartition leading, int generation) {
        RaftNode.Admission admission = node.admission(outputs.context());
        if (mayDeleteCopies() && (admission == RaftNode.Admission.OPEN || admission == RaftNode.Admission.READ_ONLY)) {
            await(
                    leading,
                    leading.deleteCopiesBefore(generation, appender.view()),
                    deleted -> new RaftCommand.RemoteDeleted(leading));
        }
    }

    private void beginCopyOrDrop(RemotePartition leading, ReplicaStatus status) {
        boolean uploads = nextUpload == UNKNOWN || isUploadDue();
        if (dropDue > status.starts().localStart() && (dropIsOverdue || !uploads || nextUpload >= dropDue)) {
            Set<BrokerId> replicas =
                    status.membership().voters().stream().map(ReplicaId::broker).collect(Collectors.toSet());
            await(
                    leading,
                    leading.confirmBelow(appender.view(), dropDue, replicas),
                    start -> new RaftCommand.Confirmed(leading, start));
            dropDue = 0;
        } else if (uploads) {
            await(
                    leading,
                    leading.upload(appender.view(), readers.lastStableOffset()),
                    next -> new RaftCommand.RemoteEndKnown(leading, next));
        }
    }

    /** Rule U7: only then are all transactions in the segment decided. */
    private boolean isUploadDue() {
        LogView log = appender.view();
        ClosedSegment next = ClosedSegment.at(log, Math.max(nextUpload, log.startOffset()));
        return next != null && next.endOffset() <= readers.lastStableOffset();
    }

    private <T> void await(RemotePartition leading, CompletionStage<T> work, Function<T, RaftCommand.OfStore> done) {
        busy = true;
        mailbox.whenDone(
                work,
                (result, failure) -> result == null
                        ? new RaftCommand.StoreFailed(leading, Objects.requireNonNull(failure))
                        : done.apply(result));
    }

    /** Returns what consensus is to do. The caller goes on with {@link #afterStep}. */
    @Nullable Input on(RaftCommand.OfStore result) {
        if (result.leadership() != remote) {
            return null; // of an earlier leadership
        }
        if (result instanceof RaftCommand.StoreFailed failed) {
            onFailed(failed.leadership(), failed.cause());
            return null;
        }
        if (result instanceof RaftCommand.SwitchOffChecked checked && !checked.isConfirmed()) {
            mailbox.startTimer(RaftCommand.Tick.STORE, RETRY_PAUSE);
            return null;
        }
        busy = false;
        if (result instanceof RaftCommand.RemoteEndKnown known) {
            nextUpload = known.nextOffset();
        } else if (result instanceof RaftCommand.Confirmed confirmed) {
            nextUpload = UNKNOWN; // the store may have lost segments
            return mode() == Mode.COPYING ? new Input.DropLocal(confirmed.localStart()) : null;
        } else if (result instanceof RaftCommand.SwitchOffChecked checked) {
            return new Input.DeleteRecords(checked.localStart(), true);
        } else if (result instanceof RaftCommand.GenerationBegun begun) {
            begun.generation().ifPresent(generation -> deleteCopiesBefore(begun.leadership(), generation));
        }
        return null;
    }

    /** The store reports its own failures, once for all partitions. */
    private void onFailed(RemotePartition leading, Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof StoreException) {
            mailbox.startTimer(RaftCommand.Tick.STORE, leading.upkeepPause());
            return;
        }
        if (cause instanceof DamagedLogException || cause instanceof DamagedIndexException) {
            readers.reportUnreadable(cause);
        }
        mailbox.log().warn("partition={} cannot upload its next segment now: {}", id, cause.toString());
        mailbox.startTimer(RaftCommand.Tick.STORE, RETRY_PAUSE);
    }

    void onPauseOver() {
        busy = false;
    }

    void setSettingsAreCurrent(boolean areCurrent) {
        settingsAreCurrent = areCurrent;
    }

    /** Looks at the store again, and returns where the log should start (rules U8, U17). 0 if nothing is due. */
    long onRetention(ReplicaEvent.StartDue due) {
        long localStart = node.starts().localStart();
        nextUpload = UNKNOWN;
        deletionTried = 0;
        copiesTried = false;
        dropIsOverdue = dropDue > localStart;
        // Control batches at the end stay, because clients see the log end before them, also after a restart.
        // So does the last batch of a mirrored partition, which a new leader compares with the source (rule Y12).
        long keptFrom = readers.published().latestStableOffset() - (node.logNamesVoters() ? 0 : 1);
        dropDue = Math.min(due.byLocalRetention(), keptFrom);
        if (!hasRemoteRecords()) {
            return due.byRetention();
        }
        if (remote == null || !settingsAreCurrent) {
            return 0;
        }
        try {
            return remote.startDue(retention(), offsets(), appender.view().sizeBytes(), due.byRetention());
        } catch (NotLoadedException withoutList) {
            return due.bySize() > localStart ? due.bySize() : 0;
        }
    }

    private RemoteLog.Retention retention() {
        LogOptions limits = ReplicaStorage.logOptions(readers.settings());
        OptionalLong now = clock.trustedMillis();
        boolean byAge = limits.retentionAgeMs() >= 0 && now.isPresent();
        return new RemoteLog.Retention(limits.retentionBytes(), byAge ? now.getAsLong() - limits.retentionAgeMs() : -1);
    }

    /** The leadership or the driver ends. */
    void end() {
        if (remote != null) {
            remote.end();
            remote = null;
            readers.forgetRemote();
            busy = false;
            mailbox.cancel(RaftCommand.Tick.STORE);
            nextUpload = UNKNOWN;
            deletionTried = 0;
            copiesTried = false;
            dropDue = 0;
        }
    }
}
