package barnabas.log;

import barnabas.log.producer.Checkpoint;
import barnabas.log.producer.CheckpointFile;
import barnabas.log.producer.ProducerLimits;
import barnabas.log.producer.ProducerStates;
import barnabas.model.Position;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches;
import barnabas.records.CorruptBatchException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the stored checkpoint of one log true to its batches (rule L9). Recovery replays what follows the checkpoint, so
 * no batch above it may be deleted, and none below it may change. Thread-safe. All methods block on the disk.
 */
public final class Checkpoints {
    private static final Logger LOG = LoggerFactory.getLogger(Checkpoints.class);

    private final Path folder;
    /** The end offset of the stored checkpoint; 0 if there is none. */
    private long storedEnd;

    public Checkpoints(Path folder) {
        this.folder = folder;
    }

    /** The checkpoint from which a replay of this log begins; {@link Checkpoint#NONE} if it begins at the first batch. */
    public synchronized Checkpoint load(LogView log) throws IOException {
        Checkpoint stored = CheckpointFile.read(folder).orElse(Checkpoint.NONE);
        if (stored.sequenceNr() > 0 && !fits(stored, log)) {
            delete();
            return Checkpoint.NONE;
        }
        storedEnd = stored.endOffset();
        return withoutEmptyTransactions(stored, log);
    }

    private static boolean fits(Checkpoint checkpoint, LogView log) throws IOException {
        // A crash may have removed batches that the checkpoint includes. What is written there next will be different.
        EpochEnd end = log.endOffsetFor(checkpoint.position().epoch());
        return checkpoint.endOffset() <= log.endOffset()
                && end.epoch() == checkpoint.position().epoch()
                && checkpoint.endOffset() <= end.endOffset();
    }

    /**
     * Rule X24: if the last batch of an open transaction is gone, its marker may be gone too. Nothing of the transaction
     * is left to hide from consumers, and a later batch opens it again.
     */
    private static Checkpoint withoutEmptyTransactions(Checkpoint stored, LogView log) throws IOException {
        ProducerStates.Snapshot producers = stored.producers();
        Set<Long> empty = new HashSet<>();
        for (ProducerStates.Active producer : producers.inTransaction()) {
            if (isGone(producer.lastOffset(), log)) {
                empty.add(producer.producerId());
            }
        }
        return empty.isEmpty()
                ? stored
                : new Checkpoint(
                        stored.position(),
                        stored.sequenceNr(),
                        producers.withoutTransactions(empty),
                        stored.voterOffsets());
    }

    private static boolean isGone(long lastOffset, LogView log) throws IOException {
        try {
            BatchHeader found = log.headerBelow(lastOffset + 1);
            return found == null || found.lastOffset() < lastOffset;
        } catch (DamagedLogException | NoSuchFileException unknown) {
            return false; // readers find the damage (rule L8)
        }
    }

    /** Stores a checkpoint whose position is committed, unless a later one has overtaken it. */
    public synchronized void store(PartitionLog log, Checkpoint checkpoint) throws IOException {
        if (checkpoint.endOffset() >= storedEnd) {
            log.flushTransactions(checkpoint.endOffset());
            CheckpointFile.write(folder, checkpoint);
            storedEnd = checkpoint.endOffset();
        }
    }

    /** Call this BEFORE the log is truncated. */
    public synchronized void beforeTruncation(long endOffset) throws IOException {
        if (endOffset < storedEnd) {
            delete();
        }
    }

    /** Resets the log (rule M6), and stores the producers that are known from batches below its new origin. */
    public synchronized void resetLog(PartitionLog log, LogOrigin origin, ProducerStates.Snapshot producers)
            throws IOException {
        delete();
        log.reset(origin);
        if (!producers.isEmpty()) {
            // Sequence number 1, because a checkpoint with number 0 counts as none.
            CheckpointFile.write(folder, new Checkpoint(origin.position(), 1, producers));
        }
        storedEnd = origin.position().endOffset();
    }

    private void delete() throws IOException {
        CheckpointFile.delete(folder);
        storedEnd = 0;
    }

    /**
     * Raises the log's start to a committed offset. A checkpoint at or above it is stored BEFORE segments are deleted.
     * Nothing may be appended meanwhile.
     */
    public synchronized void advanceStart(PartitionLog log, LogOrigin origin, ProducerLimits limits)
            throws IOException {
        log.advanceStart(origin, () -> checkpointAt(log, origin.position().endOffset(), limits));
    }

    /** Deleting is the way out of a full disk and of damaged segments, so it goes on without a checkpoint. */
    private void checkpointAt(PartitionLog log, long newStart, ProducerLimits limits) throws IOException {
        if (storedEnd >= newStart) {
            return;
        }
        try {
            Checkpoint atStart = replay(log.view(), newStart, limits.createUncounted());
            log.files().runWithReserve(() -> store(log, atStart));
        } catch (IOException | CorruptBatchException e) {
            LOG.warn(
                    "log={} deletes the batches below offset={} without a checkpoint, so a crash would make it forget"
                            + " their producers: {}",
                    folder,
                    newStart,
                    e.toString());
            delete(); // an unknown producer may continue with any sequence, and an outdated one may not
        }
    }

    /**
     * Continues the stored checkpoint with the headers of the batches that begin below an offset. Changes of the
     * membership below it are in the log's origin.
     */
    private Checkpoint replay(LogView log, long offset, ProducerStates producers) throws IOException {
        Checkpoint from = load(log);
        producers.restore(from.producers());
        long[] end = {offset};
        long[] sequenceNr = {from.sequenceNr()};
        log.forEachBatch(from.endOffset(), (header, batch) -> {
            if (header.baseOffset() >= offset) {
                return false;
            }
            producers.replay(header, header.isEndMarker() ? ControlBatches.readEndMarker(batch.read()) : null);
            end[0] = Math.max(offset, header.nextOffset());
            sequenceNr[0]++;
            return true;
        });
        return new Checkpoint(
                new Position(log.epochBelow(offset), end[0]), Math.max(1, sequenceNr[0]), producers.snapshot());
    }
}
