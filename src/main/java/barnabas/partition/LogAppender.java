package barnabas.partition;

import akka.actor.typed.ActorRef;
import barnabas.config.TopicSettings.Flush;
import barnabas.consensus.Input;
import barnabas.consensus.Output;
import barnabas.journal.OpenLog;
import barnabas.journal.PartitionEvent.BatchAppended;
import barnabas.log.LogView;
import barnabas.log.producer.Checkpoint;
import barnabas.log.producer.ProducerStates;
import barnabas.model.PartitionId;
import barnabas.model.Position;
import barnabas.records.BatchHeader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes and flushes a replica's log, one write and one flush at a time. Batches that arrive during a write share the
 * next one. Knows the state that follows from the batches: where the log ends, and the producers. Its methods return
 * what consensus has to learn. Used by the replica's actor only.
 */
final class LogAppender {
    /** The largest write. A single batch may be larger. */
    static final int WRITE_BYTES_MAX = 8 * 1024 * 1024;

    /** The replica keeps a checkpoint after this much was written, so that a restart never reads more than that. */
    static final long CHECKPOINT_BYTES = 128L * 1024 * 1024;

    /**
     * Or after this many batches. A restart reads the header of each, which takes a fresh JVM some tenths of a second.
     */
    static final long CHECKPOINT_BATCHES = 50_000;

    /**
     * The segments are flushed in the background after this much was written, at the latest. That is with {@code flush
     * = os}, or if the paced flushes are behind (rule V8). An append may have to wait for a flush, which is long if it
     * writes all that lies between two checkpoints.
     */
    static final long BACKGROUND_FLUSH_BYTES = 8L * 1024 * 1024;

    /** Turns the result of asynchronous work into an event of the current {@link LogWriter}. */
    interface Work {
        <T> void pipe(CompletionStage<T> work, Function<T, ReplicaEvent> done);
    }

    /** Received bytes, which count towards the limit of the links until they are written. */
    private record Held(long endOffset, Runnable release) {}

    private final ReplicaContext shared;
    private final ReplicaStorage storage;
    private final PartitionId id;
    private final Work work;
    // Queues of a replica begin small. A broker may have tens of thousands of replicas, and most of them are idle.
    private final Deque<BatchAppended> waiting = new ArrayDeque<>(1);
    private final Deque<Held> held = new ArrayDeque<>(1);
    private final ClientOffsets clientOffsets;
    private OpenLog open;
    private @Nullable ActorRef<LogWriter.Write> writer;
    private Replayed replayed;
    private Flush flush;
    private Position end;
    private long writtenEnd;
    private long flushedEnd;
    private long safeEnd;
    private long generation;
    private long sequenceNr;
    private boolean writing;
    private boolean flushing;

    private long bytesSinceCheckpoint;
    private long batchesSinceCheckpoint;
    private @Nullable Checkpoint dueCheckpoint;
    private long gapsBelow;
    /** What consensus has to learn when the log is open again after a truncation or a reset. */
    private @Nullable Input whenRebuilt;

    LogAppender(
            ReplicaStorage storage,
            Work work,
            ActorRef<LogWriter.Write> writer,
            ReplicaEvent.Ready ready,
            Flush flush) {
        this.shared = storage.shared();
        this.storage = storage;
        this.id = storage.id();
        this.work = work;
        this.writer = writer;
        this.open = ready.open();
        this.replayed = ready.recovered().replayed();
        this.clientOffsets = ready.clientOffsets();
        this.sequenceNr = ready.recovered().sequenceNr();
        this.flush = flush;
        this.end = open.log().position();
        adoptLog();
    }

    private void adoptLog() {
        open.log().allowWriteCache(flush != Flush.OS);
        work.pipe(open.log().writeOutFailure(), ReplicaEvent.Failed::new);
        writtenEnd = end.endOffset();
        flushedEnd = end.endOffset();
        safeEnd = end.endOffset();
        gapsBelow = open.log().gapsBelow();
        batchesSinceCheckpoint = open.batchesReplayed();
    }

    OpenLog open() {
        return open;
    }

    LogView view() {
        return open.log().view();
    }

    ProducerStates producers() {
        return replayed.producers();
    }

    ClientOffsets clientOffsets() {
        return clientOffsets;
    }

    /** Where the log will end when everything that waits is written. */
    Position end() {
        return end;
    }

    long writtenEnd() {
        return writtenEnd;
    }

    /** Up to here, the log is as safe on this disk as the topic's {@code barnabas.flush} requires. */
    long safeEnd() {
        return safeEnd;
    }

    /** Whether nothing can be written now, because the log is being truncated or reset. */
    boolean isSuspended() {
        return writer == null;
    }

    boolean isWriting() {
        return writing;
    }

    /** Whether the log can be closed now without losing anything. */
    boolean isIdle() {
        return !isSuspended() && !writing && !flushing && waiting.isEmpty() && safeEnd == end.endOffset();
    }

    // writing

    /** Writes batches, which already contain their offsets and epochs. */
    void persist(Output.Persist persist, List<BatchAppended> batches) {
        if (persist.expectedEnd() != end.endOffset() || persist.generation() != generation) {
            throw new IllegalStateException("partition=" + id + " persist at=" + persist.expectedEnd() + " generation="
                    + persist.generation() + " while the log's end=" + end + " generation=" + generation);
        }
        for (BatchAppended batch : batches) {
            replayed.appended(batch);
            clientOffsets.appended(batch.header());
            // Rule Y8: above the leader's high watermark, only a mirror's source can have removed records.
            boolean isCompacted = batch.header().hasGaps() && batch.header().baseOffset() < persist.gapsBelow();
            if (batch.header().baseOffset() > end.endOffset() || isCompacted) {
                allowGapsBelow(persist.gapsBelow());
            }
            waiting.addLast(batch.after(end.endOffset()));
            end = new Position(batch.header().leaderEpoch(), batch.header().nextOffset());
        }
        write();
    }

    /** The journal records this before the next write. If that fails, so does the write (rule M7). */
    private void allowGapsBelow(long offset) {
        if (offset > gapsBelow) {
            gapsBelow = offset;
            storage.allowGaps(open, offset);
        }
    }

    /** Runs {@code release} when everything below the offset is written, or never will be. */
    void holdUntilWritten(long endOffset, Runnable release) {
        held.addLast(new Held(endOffset, release));
    }

    private void write() {
        ActorRef<LogWriter.Write> to = writer;
        if (writing || to == null || waiting.isEmpty()) {
            return;
        }
        List<BatchAppended> batches = new ArrayList<>(waiting.size());
        long bytes = 0;
        while (!waiting.isEmpty()
                && (batches.isEmpty() || fitsIntoWrite(waiting.getFirst().header(), bytes))) {
            BatchAppended next = waiting.removeFirst();
            bytes += next.header().sizeInBytes();
            batches.add(next);
        }
        trackWrite(bytes, batches.size());
        writing = true;
        to.tell(new LogWriter.Write(batches));
    }

    /** A write goes into one segment, whose index has 31 bits for an offset (rule Y8). */
    private boolean fitsIntoWrite(BatchHeader next, long bytesBefore) {
        return bytesBefore + next.sizeInBytes() <= WRITE_BYTES_MAX
                && next.nextOffset() - writtenEnd <= Integer.MAX_VALUE;
    }

    private void trackWrite(long bytes, int batches) {

        bytesSinceCheckpoint += bytes;
        batchesSinceCheckpoint += batches;
        boolean due = bytesSinceCheckpoint >= CHECKPOINT_BYTES || batchesSinceCheckpoint >= CHECKPOINT_BATCHES;
        if (due && dueCheckpoint == null && waiting.isEmpty()) {
            // Nothing follows this write yet, so the state of the producers is that at its end.
            dueCheckpoint = new Checkpoint(
                    end, sequenceNr + batches, replayed.producers().snapshot(), replayed.controlOffsets());
            bytesSinceCheckpoint = 0;
            batchesSinceCheckpoint = 0;
        }
    }

    List<Input> written(ReplicaEvent.Written written) {
        writing = false;
        sequenceNr = written.sequenceNr();
        writtenEnd = written.endOffset();
        releaseUpTo(writtenEnd);
        flushInBackground();
        write();
        List<Input> flushed = flush();
        return flushed.isEmpty() ? List.of(new Input.Written(generation, writtenEnd)) : flushed;
    }

    private void releaseUpTo(long offset) {
        while (!held.isEmpty() && held.getFirst().endOffset() <= offset) {
            held.removeFirst().release().run();
        }
    }

    // flushing

    private List<Input> flush() {
        // Right after a change of the setting, the write cache may have batches that the page cache lacks (rule V7).
        if (flush == Flush.OS && !open.log().hasCachedBytes()) {
            return advanceSafeEnd(writtenEnd); // rule B11
        }
        if (!flushing && !isSuspended() && flushedEnd < writtenEnd) {
            flushing = true;
            work.pipe(
                    shared.flusher()
                            .makeDurable(open.log(), writtenEnd, shared.system().executionContext()),
                    ReplicaEvent.Flushed::new);
        }
        return List.of();
    }

    /** Nobody waits for this. If it fails, so does the next write. */
    private void flushInBackground() {
        if (open.log().bytesSinceFlush() >= BACKGROUND_FLUSH_BYTES) {

            shared.flusher().flush(open.log(), writtenEnd);
        }
    }

    List<Input> flushed(long endOffset) {
        if (isSuspended()) {
            return List.of(); // this end belongs to the log before the truncation
        }
        flushing = false;
        flushedEnd = Math.max(flushedEnd, Math.min(endOffset, writtenEnd));
        List<Input> inputs = advanceSafeEnd(flushedEnd);
        List<Input> further = flush();
        return further.isEmpty() ? inputs : further;
    }

    private List<Input> advanceSafeEnd(long endOffset) {
        if (endOffset <= safeEnd) {
            return List.of();
        }
        safeEnd = endOffset;
        return List.of(new Input.Flushed(generation, endOffset));
    }

    /** Applies a changed {@code barnabas.flush} of the topic. */
    List<Input> setFlushMode(Flush changed) {
        flush = changed;
        open.log().allowWriteCache(changed != Flush.OS);
        return flush();
    }

    // truncating and resetting: nothing is written until another writer has recovered the log

    /** Truncates the log while nothing is being written (rule L6). */
    void cut(Output.Cut cut) {
        suspend(cut.generation());
        clientOffsets.cut(cut.endOffset());
        whenRebuilt = new Input.CutDone(cut.generation());
        work.pipe(storage.cut(open, cut.endOffset()), done -> new ReplicaEvent.Rebuilt());
    }

    /** Replaces the log by an empty one that begins at a later position (rule M6). */
    void reset(Output.NewLog newLog, ProducerStates.Snapshot producers) {
        suspend(newLog.generation());
        clientOffsets.reset();
        end = newLog.start();
        whenRebuilt = new Input.ResetDone(newLog.generation());
        work.pipe(storage.reset(open, newLog, producers), done -> new ReplicaEvent.Rebuilt());
    }

    private void suspend(long nextGeneration) {
        if (writing || !waiting.isEmpty()) {
            throw new IllegalStateException("partition=" + id + " cannot be truncated during a write (rule L6)");
        }
        generation = nextGeneration;
        writer = null;
        flushing = false;
        dueCheckpoint = null;
    }

    /** Another writer has recovered the log as it is now. */
    Input resume(ActorRef<LogWriter.Write> newWriter, OpenLog newOpen, ReplicaEvent.Recovered recovered) {
        writer = newWriter;
        open = newOpen;
        replayed = recovered.replayed();
        sequenceNr = recovered.sequenceNr();
        end = open.log().position();
        adoptLog();
        return Objects.requireNonNull(whenRebuilt);
    }

    /** The replica will not write what waits. */
    void abandon() {
        waiting.clear();
        releaseUpTo(Long.MAX_VALUE);
    }

    // checkpoints

    /** Keeps a checkpoint as soon as its position is committed (rule L9). */
    void onCommitted(long highWatermark) {
        clientOffsets.prune(view().startOffset(), producers().lastStableOffset(highWatermark));
        Checkpoint due = dueCheckpoint;
        if (due != null && due.position().endOffset() <= highWatermark) {
            dueCheckpoint = null;
            storage.checkpoint(open, due);
        }
    }

    /** The state at the end of the log, which must be idle. */
    Checkpoint finalCheckpoint() {
        return new Checkpoint(end, sequenceNr, replayed.producers().snapshot(), replayed.controlOffsets());
    }
}
