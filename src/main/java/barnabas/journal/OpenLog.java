package barnabas.journal;

import akka.actor.ActorRef;
import barnabas.log.LogOrigin;
import barnabas.log.PartitionLog;
import barnabas.log.producer.Checkpoint;
import barnabas.log.producer.ProducerLimits;
import barnabas.log.producer.ProducerStates;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A replica's access to its own log. The replica's persistent child actor appends to the log, and each recovery of this
 * actor creates a new instance, which replaces the former one (rule L6). {@link #log} may be used directly for reading
 * and flushing. Everything that must not overlap with a write goes through the journal actor, which does it on its
 * blocking pool.
 */
public final class OpenLog {
    /** Work on a log while nothing is appended to it. */
    @FunctionalInterface
    public interface Work<T> {
        T on(PartitionLog log) throws IOException;
    }

    /** A request of the replica to the journal actor. */
    sealed interface Request {
        OpenLog log();

        CompletableFuture<?> done();
    }

    record Exclusive<T>(OpenLog log, Work<T> work, CompletableFuture<T> done) implements Request {}

    record Truncate(OpenLog log, long endOffset, CompletableFuture<@Nullable Void> done) implements Request {}

    record BeginAnew(
            OpenLog log, LogOrigin origin, ProducerStates.Snapshot producers, CompletableFuture<@Nullable Void> done)
            implements Request {}

    record AdvanceStart(OpenLog log, LogOrigin origin, ProducerLimits producers, CompletableFuture<@Nullable Void> done)
            implements Request {}

    record TakeCheckpoint(OpenLog log, Checkpoint checkpoint, CompletableFuture<@Nullable Void> done)
            implements Request {}

    record Release(OpenLog log, CompletableFuture<@Nullable Void> done) implements Request {}

    private final PartitionPersistenceId id;
    private final PartitionLog log;
    private final Checkpoint checkpoint;
    private final ActorRef journal;
    private final @Nullable String formerWriter;
    private final long batchesReplayed;
    /** This field and the next belong to the current write. There is one at most. */
    private long sequenceNr;

    private @Nullable String writer;

    OpenLog(
            PartitionPersistenceId id,
            PartitionLog log,
            Checkpoint checkpoint,
            long sequenceNr,
            @Nullable String formerWriter,
            ActorRef journal) {
        this.id = id;
        this.log = log;
        this.checkpoint = checkpoint;
        this.sequenceNr = sequenceNr;
        this.batchesReplayed = sequenceNr - checkpoint.sequenceNr();
        this.formerWriter = formerWriter;
        this.journal = journal;
    }

    public PartitionPersistenceId id() {
        return id;
    }

    /** For reading and flushing. Only the child actor appends, by persisting events. */
    public PartitionLog log() {
        return log;
    }

    /**
     * Does something that must not overlap with an append, such as closing a segment or changing
     * options. It runs on the journal's blocking pool, and writes that arrive meanwhile wait for it.
     */
    public <T> CompletionStage<T> exclusively(Work<T> work) {
        return ask(done -> new Exclusive<>(this, work, done));
    }

    /**
     * Raises the log's start to a committed offset, and deletes the segments below it. A recovery still knows their
     * producers (rule L9). Writes that arrive meanwhile wait for this.
     */
    public CompletionStage<@Nullable Void> advanceStart(LogOrigin origin, ProducerLimits producers) {
        return ask(done -> new AdvanceStart(this, origin, producers, done));
    }

    /**
     * Truncates the log. Call this only when no write is under way. From now on, writes are refused until a new child
     * actor has recovered the log.
     */
    public CompletionStage<@Nullable Void> truncate(long endOffset) {
        return ask(done -> new Truncate(this, endOffset, done));
    }

    /**
     * Discards the log, and begins a new one at another origin (rule M6). The condition and the consequence are the
     * same as for {@link #truncate}.
     */
    public CompletionStage<@Nullable Void> reset(LogOrigin origin, ProducerStates.Snapshot producers) {
        return ask(done -> new BeginAnew(this, origin, producers, done));
    }

    /**
     * Stores a checkpoint beside the segments, in place of the previous one. Its position must be committed (rule L9).
     */
    public CompletionStage<@Nullable Void> checkpoint(Checkpoint taken) {
        return ask(done -> new TakeCheckpoint(this, taken, done));
    }

    /** Closes the log, because the replica is gone. Late writes are refused. */
    public CompletionStage<@Nullable Void> release() {
        return ask(done -> new Release(this, done));
    }

    /**
     * How many batches the recovery has found after its checkpoint. Unless there is a new checkpoint, the next recovery
     * reads them again.
     */
    public long batchesReplayed() {
        return batchesReplayed;
    }

    /** The checkpoint with which the recovery began, or {@link Checkpoint#NONE}. */
    public Checkpoint recoveredFrom() {
        return checkpoint;
    }

    @Nullable String writer() {
        return writer;
    }

    /**
     * Checks that a write comes from the current incarnation of the writer. That is the first one to write after the
     * recovery, unless it also wrote before it.
     *
     * @throws IllegalStateException if another incarnation writes, or if the sequence number is not the next one
     */
    void admit(String writerUuid, long nextSequenceNr) {
        if (writer == null && !writerUuid.equals(formerWriter)) {
            writer = writerUuid;
        }
        if (!writerUuid.equals(writer)) {
            throw new IllegalStateException("persistenceId=" + id.value()
                    + " rejected a late write of an earlier incarnation writer=" + writerUuid);
        }
        if (nextSequenceNr != sequenceNr + 1) {
            throw new IllegalStateException("persistenceId=" + id.value() + " sequenceNr=" + nextSequenceNr
                    + " does not follow sequenceNr=" + sequenceNr);
        }
    }

    void wrote(int events) {
        sequenceNr += events;
    }

    private <T extends @Nullable Object> CompletionStage<T> ask(Function<CompletableFuture<T>, Request> request) {
        CompletableFuture<T> done = new CompletableFuture<>();
        journal.tell(request.apply(done), ActorRef.noSender());
        return done;
    }
}
