package barnabas.partition;

import akka.persistence.typed.internal.JournalFailureException;
import barnabas.consensus.RestoredState;
import barnabas.journal.OpenLog;
import barnabas.log.DamagedLogException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Something that happens to one incarnation of a replica's open log, see {@link PhaseCommand.WriterEvent}. */
sealed interface ReplicaEvent {
    /** The log is open, and its headers have been replayed. From here on, {@code replayed} belongs to the replica. */
    record Recovered(Replayed replayed, long sequenceNr) implements ReplicaEvent {}

    /** The log is flushed up to its end, and what consensus needs to know of it has been read. */
    record Ready(OpenLog open, Recovered recovered, RestoredState opened, ClientOffsets clientOffsets)
            implements ReplicaEvent {}

    /** The batches are in the log, but not flushed yet. */
    record Written(long endOffset, long sequenceNr) implements ReplicaEvent {}

    record Flushed(long endOffset) implements ReplicaEvent {}

    /** The log has been truncated or reset, and is closed. Another writer has to recover it. */
    record Rebuilt() implements ReplicaEvent {}

    /**
     * Retention has looked at the segments on this disk. An offset at or below their start means that none is due.
     *
     * @param byRetention where they should begin by the topic's retention
     * @param bySize in a tiered topic, the same without their age
     * @param byLocalRetention in a tiered topic, where they should begin by the local retention
     */
    record StartDue(long byRetention, long bySize, long byLocalRetention) implements ReplicaEvent {}

    /**
     * A compaction has ended.
     *
     * @param damage the damage that it has found, if any. After damage, the log is not compacted again until it is
     *     reopened
     */
    record Cleaned(@Nullable Throwable damage) implements ReplicaEvent {}

    /** A flush, an update of {@code state.log} or another change of the log has failed. */
    record Failed(Throwable cause) implements ReplicaEvent {}

    /** The writer has stopped. There is a cause if the log could not be opened or written. */
    record WriterStopped(@Nullable Throwable cause) implements ReplicaEvent {}

    /** The reason if this event reports a failure, otherwise null. */
    default @Nullable String failure() {
        if (this instanceof WriterStopped stopped) {
            return stopped.cause() == null ? "the actor that writes the log has stopped" : reason(stopped.cause());
        }
        return this instanceof Failed failed ? reason(failed.cause()) : null;
    }

    /** Whether this event reports that the log has lost something that it once held (rule L8). */
    default boolean isDamage() {
        if (this instanceof WriterStopped stopped) {
            return stopped.cause() != null && isDamage(stopped.cause());
        }
        return this instanceof Failed failed && isDamage(failed.cause());
    }

    static boolean isDamage(Throwable failure) {
        return cause(failure) instanceof DamagedLogException;
    }

    static String reason(Throwable failure) {
        return cause(failure).toString();
    }

    private static Throwable cause(Throwable failure) {
        Throwable cause = failure;
        while ((cause instanceof CompletionException
                        || cause instanceof JournalFailureException
                        || cause instanceof UncheckedIOException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }
}
