package barnabas.transaction;

import barnabas.model.TopicPartition;
import barnabas.transaction.Notice.Cause;
import barnabas.transaction.TransactionState.Status;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A transactional id: its stored state, the write that changes it, the markers that are missing, and the requests that
 * wait for either (rule X4).
 */
final class TransactionalId {
    /** A request that waits for the end of a transition. */
    record Waiting(Caller caller, TransactionRequest request, long sinceMs) {}

    /** The end of a transaction is written this late, unless the next record of the id comes earlier (rule X6). */
    private static final long COMPLETE_WITHIN_MS = 1000;

    /** Time between attempts of the coordinator itself. */
    static final long RETRY_MS = 1000;

    final String name;
    final Deque<Waiting> waiting = new ArrayDeque<>(1);

    /** The committed state. Null if there is none. */
    private @Nullable TransactionState stored;

    /** The state after the last marker, as long as it is not in the log. */
    private @Nullable TransactionState completed;

    /** When {@link #completed} has to be written. */
    private long completeDueMs = Long.MAX_VALUE;

    /** The write that is under way. There is one at most. */
    private @Nullable Write pendingWrite;

    /** The markers of the transaction that is ending. Null if none is missing. */
    @Nullable PendingMarkers markers;

    /** The request that has aborted the open transaction and gets the next identity when the markers are committed. */
    @Nullable Waiting pendingTakeover;

    /** The client that has initialized the producer. Null if it did so at a former coordinator. */
    @Nullable Caller producer;

    /** The newest connection over which the producer has sent a request (rule X16). */
    long connection = Caller.NO_CONNECTION;

    /** When the open transaction times out. */
    long deadlineMs = Long.MAX_VALUE;

    /** When the result of the last transaction was committed, and why it has ended. */
    long decidedMs;

    Cause cause = Cause.ABORTED;

    /** When the timer of this id is due. Timers with another time are obsolete. */
    long timerMs = Long.MAX_VALUE;

    TransactionalId(String name) {
        this.name = name;
    }

    /** The state by which requests are judged. */
    @Nullable TransactionState state() {
        return completed != null ? completed : stored;
    }

    void replay(@Nullable TransactionState state) {
        stored = state;
        completed = null;
        completeDueMs = Long.MAX_VALUE;
    }

    boolean isWriting() {
        return pendingWrite != null;
    }

    /** Whether the write that is under way may change the producer's identity or the result of the transaction. */
    boolean isDeciding() {
        if (pendingWrite == null) {
            return false;
        }
        TransactionState next = stateAfter(pendingWrite);
        return next == null || next.status() != Status.ONGOING || next.isKeptPrepared();
    }

    /** The partitions of the open transaction. If it is ending, only those without a marker. */
    Set<TopicPartition> openPartitions() {
        TransactionState state = state();
        if (markers != null) {
            return markers.partitions();
        }
        return state == null ? Set.of() : state.partitions();
    }

    /** Whether the id is being forgotten. */
    boolean isBeingDeleted() {
        return pendingWrite != null && stateAfter(pendingWrite) == null;
    }

    private static @Nullable TransactionState stateAfter(Write write) {
        return write.records().getLast().state();
    }

    boolean isIdle() {
        TransactionState state = state();
        return !isWriting() && waiting.isEmpty() && (state == null || !state.isOpen());
    }

    /** @param next null to forget the id */
    void write(@Nullable TransactionState next, List<Answer> answersOnCommit, StepBuilder out) {
        TransactionRecord record = new TransactionRecord(name, next);
        List<TransactionRecord> records = completed == null || completed.equals(next)
                ? List.of(record)
                : List.of(new TransactionRecord(name, completed), record);
        pendingWrite = new Write(name, records, answersOnCommit);
        out.write(pendingWrite);
    }

    void onWritten() {
        pendingWrite = null;
    }

    /** Nothing was written. Whatever is due by itself gets another attempt later. */
    void onWriteFailed(long nowMs) {
        pendingWrite = null;
        deadlineMs = Math.max(deadlineMs, nowMs + RETRY_MS);
        completeDueMs = Math.max(completeDueMs, nowMs + RETRY_MS);
    }

    boolean isTakingOver(Waiting request) {
        return pendingTakeover != null
                && pendingTakeover.caller().ticket() == request.caller().ticket();
    }

    /** All markers are committed. The record about it follows later. */
    void complete(long nowMs) {
        markers = null;
        if (stored != null) {
            completed = stored.completed(nowMs);
            completeDueMs = nowMs + COMPLETE_WITHIN_MS;
        }
    }

    /** Writes the end of the last transaction, if it is not in the log yet. */
    void writeCompleted(StepBuilder out) {
        if (completed != null && !isWriting()) {
            write(completed, List.of(), out);
        }
    }

    boolean isCompletedDue(long nowMs) {
        return completeDueMs <= nowMs;
    }

    long dueMs(long waitMaxMs) {
        long due = Math.min(deadlineMs, completeDueMs);
        if (isWriting()) {
            // The end of the write sets the timer again.
            due = Long.MAX_VALUE;
        }
        if (markers != null) {
            due = Math.min(due, markers.dueMs());
        }
        Waiting eldest = waiting.peek();
        return eldest == null ? due : Math.min(due, eldest.sinceMs() + waitMaxMs);
    }
}
