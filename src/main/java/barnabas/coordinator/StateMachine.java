package barnabas.coordinator;

import barnabas.model.CoordinatorRequest;
import barnabas.model.CoordinatorStep;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches.EndMarker;
import barnabas.records.LogRecord;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * What one kind of coordinator keeps in a partition, and how it decides. A state machine lives for one {@link Lead}: it
 * replays the log, begins, and serves requests until it ends. It hands each decision to {@link CoordinatorRuntime#carryOut}.
 * Used by one actor.
 *
 * @param <Q> a request
 * @param <R> a response
 * @param <W> a write
 */
public interface StateMachine<Q extends CoordinatorRequest<R>, R, W extends CoordinatorStep.Records<R>> {
    /** Creates an empty state machine each time that a partition's log has to be read. */
    @FunctionalInterface
    interface Factory {
        StateMachine<?, ?, ?> create(Lead lead);
    }

    /** The runtime that the state machine has created for itself. */
    CoordinatorRuntime<Q, R, W> runtime();

    /** Replays a committed record. Returns whether this version knows its type. */
    boolean replay(BatchHeader batch, LogRecord record);

    /** Replays the marker that ends the transaction of the batch's producer. */
    default void replayEnd(BatchHeader batch, EndMarker marker) {}

    /** The log is replayed, and requests are served from now on. */
    default void begin() {}

    /** Decides on a request. It waits until an answer or a write's promise has its ticket. */
    void decide(long ticket, Q request, Origin origin);

    /** Throws if the write does not fit into the format of the records. Then only this write fails. */
    EncodedWrite<W> encode(W write, long timestamp);

    /** Names the subject of a write in a log line: {@code group=shop}. */
    String describe(W write);

    /** A write is committed, and its answers have been sent. */
    void committed(W write, long firstOffset);

    /** Nothing of a write was appended, and its requests have been refused. */
    void failed(W write, Errors error);

    /**
     * The error for the requests of a batch that the replica has refused. Null unless {@code appendError} proves that
     * nothing was written.
     */
    default @Nullable Errors refusalFor(Errors appendError) {
        return switch (appendError) {
            case NOT_ENOUGH_REPLICAS -> Errors.COORDINATOR_NOT_AVAILABLE;
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE -> Errors.UNKNOWN_SERVER_ERROR;
            default -> null;
        };
    }

    /** When {@link #onTime} has something to do. {@link Long#MAX_VALUE} for never. */
    default long dueMs() {
        return Long.MAX_VALUE;
    }

    /**
     * Handles what is due.
     *
     * @param mayExpire whether the broker's clock is trusted, so that old state may be deleted
     */
    default void onTime(boolean mayExpire) {}

    /** Sees the response to a request that was decided on, before the client gets it. */
    default void responding(Q request, Origin origin, R response) {}

    /** Called after each input, when the writes that follow from it have begun. */
    default void afterInput() {}

    /** The state is no longer served. The runtime has refused the requests that waited in it. */
    default void end() {}
}
