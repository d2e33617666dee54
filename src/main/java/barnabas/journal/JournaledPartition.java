package barnabas.journal;

import akka.actor.ActorRef;
import akka.persistence.PersistentRepr;
import barnabas.journal.PartitionEvent.BatchAppended;
import barnabas.log.Checkpoints;
import barnabas.log.PartitionLog;
import barnabas.log.flush.FlushCounters;
import barnabas.log.producer.Checkpoint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Opens, recovers and writes the log of one partition for {@link PartitionJournalActor}. After each recovery, it admits
 * one writer, the persistent actor that was recovered:
 *
 * <pre>
 * recovering --recovered--> open for one writer --truncated, reset, released, or next recovery--> shut
 * </pre>
 *
 * <p>A write that arrives while the partition is shut comes from an earlier incarnation of that actor, and is refused
 * (rule L6).
 *
 * <p>The journal's actor calls {@link #fenceWriter} and {@link #accepts} at any time. The other methods may wait for
 * the disk. Except for {@link #storeCheckpoint}, only one of them runs at a time.
 */
final class JournaledPartition {
    private final PartitionPersistenceId id;
    private final Path folder;
    private final Checkpoints checkpoints;
    private final OpenLogs openLogs;
    private final ActorRef journal;
    /** The last writer before the partition was shut. */
    private volatile @Nullable String formerWriter;
    /** Set from the first recovery until the release. */
    private volatile @Nullable PartitionLog log;
    /** Null while the partition is shut. */
    private volatile @Nullable OpenLog open;
    /** Set from the first recovery on. */
    private volatile @Nullable FlushCounters counters;

    JournaledPartition(PartitionPersistenceId id, Path partitions, OpenLogs openLogs, ActorRef journal) {
        this.id = id;
        this.folder = partitions.resolve(id.folder().name());
        this.checkpoints = new Checkpoints(folder);
        this.openLogs = openLogs;
        this.journal = journal;
    }

    PartitionPersistenceId id() {
        return id;
    }

    void fenceWriter() {
        OpenLog before = open;
        open = null;
        if (before != null && before.writer() != null) {
            formerWriter = before.writer();
        }
        openLogs.gone(id);
    }

    /** A log that is shut after a truncation can still be released. */
    boolean accepts(OpenLog.Request request) {
        return request instanceof OpenLog.Release ? log == request.log().log() : open == request.log();
    }

    /**
     * Opens the log if necessary, replays it, and admits the next writer.
     *
     * @return the highest sequence number
     */
    long recover(EventRange range, Consumer<PersistentRepr> replayed) throws IOException {
        try {
            PartitionLog recovered = openLog();
            Checkpoint checkpoint = checkpoints.load(recovered.view());
            recovered.restoreTransactions(checkpoint);
            long sequenceNr = new PartitionReplay(id.value(), range, replayed).run(checkpoint, recovered);
            OpenLog next = new OpenLog(id, recovered, checkpoint, sequenceNr, formerWriter, journal);
            open = next;
            openLogs.recovered(next);
            return sequenceNr;
        } catch (IOException | RuntimeException failed) {
            closeLog(); // no replica has received this log, so none could release it
            throw failed;
        }
    }

    private PartitionLog openLog() throws IOException {
        PartitionLog before = log;
        if (before != null && !before.hasFailed()) {
            return before;
        }
        closeLog();
        OpenLogs.Opening opening = openLogs.opening(id)
                .orElseThrow(() -> new IllegalStateException(
                        "persistenceId=" + id.value() + " cannot recover, because its log was not prepared"));
        PartitionLog opened = PartitionLog.open(
                folder,
                opening.options(),
                opening.recorded(),
                opening.files(),
                InstantSource.system(),
                opening.flushLog());
        counters = opening.flushLog().counters();
        log = opened;
        return opened;
    }

    /** What an append will do. */
    enum Cost {
        MEMORY,
        PAGE_CACHE,
        MAY_WAIT
    }

    /** Call this only while no other work is under way for the partition. */
    Cost costOf(List<PersistentRepr> events) {
        OpenLog to = open;
        long bytes = 0;
        long endOffset = 0;
        boolean hasControl = false; // the marker of an abort writes an index
        for (PersistentRepr event : events) {
            if (event.payload() instanceof BatchAppended batch) {
                bytes += batch.header().sizeInBytes();
                endOffset = batch.header().nextOffset();
                hasControl |= batch.header().isControl();
            }
        }
        if (to == null) {
            return Cost.MEMORY; // It is refused.
        } else if (to.log().beginsFile(bytes)) {
            return Cost.MAY_WAIT;
        } else if (!hasControl && to.log().cachesAppend(bytes, events.size(), endOffset)) {
            return Cost.MEMORY;
        }
        return to.log().appendMayWait(bytes) ? Cost.MAY_WAIT : Cost.PAGE_CACHE;
    }

    /**
     * Appends all batches unchanged, with one write, and returns their size in bytes. If any of them is refused or
     * fails, the whole call fails, and none of them is acknowledged.
     *
     * @param requestedNanos when the journal got the request
     */
    int append(List<PersistentRepr> events, long requestedNanos) throws IOException {
        OpenLog to = open;
        if (to == null) {
            throw notOpen(id.value());
        }
        ByteBuffer[] batches = new ByteBuffer[events.size()];
        for (int i = 0; i < batches.length; i++) {
            batches[i] = batch(events.get(i)).batch().duplicate();
        }
        to.admit(events.get(0).writerUuid(), events.get(0).sequenceNr());
        int bytes = to.log().append(batches, batch(events.get(0)).logEnd()).bytes();
        to.wrote(batches.length);
        Objects.requireNonNull(counters).appended(System.nanoTime() - requestedNanos);
        return bytes;
    }

    static IllegalStateException notOpen(String persistenceId) {
        return new IllegalStateException(
                "persistenceId=" + persistenceId + " has no open log: rejected a write of an earlier incarnation");
    }

    private static BatchAppended batch(PersistentRepr event) {
        if (event.payload() instanceof BatchAppended appended) {
            return appended;
        }
        throw new IllegalArgumentException("persistenceId=" + event.persistenceId() + " can only persist batches, not "
                + event.payload().getClass().getName());
    }

    /** Stores a checkpoint. This touches no segment, so writes need not wait for it. */
    @Nullable Void storeCheckpoint(OpenLog.TakeCheckpoint take) throws IOException {
        checkpoints.store(take.log().log(), take.checkpoint());
        return null;
    }

    @Nullable Void truncate(OpenLog.Truncate cut) throws IOException {
        checkpoints.beforeTruncation(cut.endOffset());
        cut.log().log().truncateTo(cut.endOffset());
        return null;
    }

    @Nullable Void reset(OpenLog.BeginAnew anew) throws IOException {
        checkpoints.resetLog(anew.log().log(), anew.origin(), anew.producers());
        return null;
    }

    @Nullable Void advanceStart(OpenLog.AdvanceStart advance) throws IOException {
        checkpoints.advanceStart(advance.log().log(), advance.origin(), advance.producers());
        return null;
    }

    @Nullable Void close() {
        closeLog();
        openLogs.gone(id); // a recovery that was under way may have registered the log again
        return null;
    }

    private void closeLog() {
        PartitionLog closing = log;
        log = null;
        if (closing != null) {
            closing.close();
        }
    }
}
