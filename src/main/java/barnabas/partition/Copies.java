package barnabas.partition;

import barnabas.consensus.Batch;
import barnabas.consensus.Input;
import barnabas.consensus.RaftNode;
import barnabas.consensus.ReplicaLoop;
import barnabas.journal.PartitionEvent.BatchAppended;
import barnabas.log.LogView;
import barnabas.partition.CopyTarget.Result;
import barnabas.records.BatchHeader;
import barnabas.records.Fillers;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Appends the batches of a mirror's source on a leader, and lets the log start follow the source's (rules Y6 to Y11). It
 * checks nothing that the source has checked (rule Y7). Used by the replica's actor only.
 */
final class Copies {
    /** The log of a leader that has written all that it has accepted. */
    record WrittenLog(int epoch, LogView log) {}

    private final RaftNode node;
    private final ReplicaLoop<BatchBytes> loop;
    private final RaftOutputs outputs;
    private final LogAppender appender;

    /** The copier limits their bytes (rule Y13). */
    private final WaitingAcks<CompletableFuture<Result>> uncommitted = new WaitingAcks<>();

    /** The epoch of the copies, and of {@link #sourceStart}. */
    private int epoch = -1;

    private long sourceStart;

    Copies(RaftNode node, ReplicaLoop<BatchBytes> loop, RaftOutputs outputs, LogAppender appender) {
        this.node = node;
        this.loop = loop;
        this.outputs = outputs;
        this.appender = appender;
    }

    Optional<WrittenLog> writtenLog() {
        boolean isWritten = appender.writtenEnd() == appender.end().endOffset();
        return isWritten && node.mayCopy(outputs.context())
                ? Optional.of(new WrittenLog(node.term(), appender.view()))
                : Optional.empty();
    }

    /** @param mayPurge whether all replicas know what a purge means */
    void append(CopyTarget.Copy copy, boolean mayPurge, CompletableFuture<Result> reply) {
        if (!node.mayCopy(outputs.context())
                || copy.epoch() != node.term()
                || copy.expectedEnd() != appender.end().endOffset()) {
            reply.complete(Result.REFUSED);
        } else if (mayPurge && copy.missesRecords()) {
            purge(copy, reply);
        } else if (MissedMarkers.arePossible(
                copy,
                appender.producers(),
                outputs.readers().settings().cleanup().compacts())) {
            reply.complete(Result.MAY_MISS_MARKER);
        } else {
            accept(copy, reply);
        }
    }

    /**
     * Rule Y11: the source has deleted all that we have. Open transactions are forgotten only AFTER a majority has stored a log
     * start above their records, so that no later leader serves those as committed. Another replica can still have a transaction
     * that this one has dropped with its records (rule X24), so a purge is written in any case. The records of such a
     * transaction lie below this leader's start.
     */
    private void purge(CopyTarget.Copy copy, CompletableFuture<Result> reply) {
        boolean hasTransactions =
                !appender.producers().snapshot().inTransaction().isEmpty();
        if (outputs.status().recordedLogStart()
                >= (hasTransactions ? copy.expectedEnd() : node.starts().logStart())) {
            Fillers.markAsPurge(copy.batches().getFirst());
            accept(copy, reply);
        } else {
            followStartOf(copy);
            reply.complete(Result.REFUSED); // the copier fetches the batches again
        }
    }

    private void accept(CopyTarget.Copy copy, CompletableFuture<Result> reply) {
        if (copy.batches().isEmpty() || appendBatches(copy, reply)) {
            followStartOf(copy);
            uncommitted.add(copy.batches().isEmpty() ? 0 : appender.end().endOffset(), Long.MAX_VALUE, reply);
        } else {
            reply.complete(Result.REFUSED); // the lease has ended since it was checked
        }
    }

    private void followStartOf(CopyTarget.Copy copy) {
        epoch = copy.epoch();
        sourceStart = copy.sourceStart();
    }

    private boolean appendBatches(CopyTarget.Copy copy, CompletableFuture<Result> reply) {
        List<Integer> offsetCounts = new ArrayList<>(copy.batches().size());
        int bytes = 0;
        for (ByteBuffer batch : copy.batches()) {
            offsetCounts.add(BatchHeader.read(batch, batch.position()).lastOffsetDelta() + 1);
            bytes += batch.remaining();
        }
        Iterator<ByteBuffer> batches = copy.batches().iterator();
        try {
            loop.input(
                    new Input.Copy(copy.epoch(), copy.expectedEnd(), offsetCounts),
                    place -> stamped(batches.next(), place));
        } catch (RuntimeException bug) {
            reply.complete(Result.REFUSED); // the copier keeps the bytes until it has an answer
            throw bug;
        }
        boolean isAppended = !batches.hasNext();
        if (isAppended) {
            outputs.readers().countAppended(bytes);
        }
        return isAppended;
    }

    private static BatchAppended stamped(ByteBuffer batch, Batch place) {
        BatchHeader.stampEpoch(batch, batch.position(), place.epoch());
        BatchHeader header = BatchHeader.read(batch, batch.position());
        if (header.baseOffset() != place.baseOffset()) {
            throw new IllegalStateException(
                    "a batch of the source with offset=" + header.baseOffset() + " at offset=" + place.baseOffset());
        }
        return new BatchAppended(batch, header);
    }

    /** Answers the copies that are decided. Returns where the log should start now; 0 if it should stay. */
    long afterStep() {
        ReplicaStatus status = outputs.status();
        if (!status.leads() || status.leaderEpoch() != epoch) {
            end();
            return 0;
        }
        uncommitted.removeReached(status.highWatermark()).forEach(reply -> reply.complete(Result.COMMITTED));
        long due = Math.min(sourceStart, status.highWatermark());
        return due > node.starts().logStart() ? due : 0;
    }

    /** The leadership or the driver ends. */
    void end() {
        uncommitted.removeAll().forEach(reply -> reply.complete(Result.REFUSED));
    }
}
