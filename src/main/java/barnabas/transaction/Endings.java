package barnabas.transaction;

import barnabas.transaction.Identity.Validity;
import barnabas.transaction.Notice.Cause;
import barnabas.transaction.TransactionState.Status;
import barnabas.transaction.TransactionalId.Waiting;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.protocol.Errors;

/** Commits and aborts transactions. */
final class Endings {
    /** From this version of EndTxn on, the response contains the identity with which the producer continues. */
    static final int IDENTITY_SINCE = 5;

    private static final int ABORTABLE_SINCE = 4;

    private final StepContext context;
    private final TransactionalId id;

    Endings(StepContext context) {
        this.context = context;
        this.id = context.id();
    }

    /** Handles an EndTxn request. Returns false if it has to wait. */
    boolean end(Waiting request, boolean isFirst) {
        var body = ((TransactionRequest.End) request.request()).body();
        TransactionState state = id.state();
        if (id.isWriting()) {
            return false;
        } else if (state == null) {
            context.refuse(request, Validity.UNKNOWN);
            return true;
        }
        Validity validity = new Identity(body.producerId(), body.producerEpoch()).validityIn(state);
        boolean hasEnded = state.status() != Status.EMPTY && state.status() != Status.ONGOING;
        if (validity == Validity.LAST && state.isV2() && hasEnded) {
            context.recordConnection(request);
            answer(request, resultOfV2Retry(request, state, body.committed()), state);
            return true;
        } else if (validity != Validity.CURRENT) {
            context.refuse(request, validity == Validity.LAST ? Validity.FENCED : validity);
            return true;
        }
        context.recordConnection(request);
        if (state.status() == Status.ONGOING) {
            return isFirst && endOngoing(request, state, body.committed());
        } else if (request.caller().version() >= IDENTITY_SINCE) {
            return isFirst && id.markers == null && endEmpty(request, state, body.committed());
        }
        answer(request, resultWithoutTxn(state, body.committed()), state);
        return true;
    }

    /** The result for a producer that has not received its next identity. */
    private static Errors resultOfV2Retry(Waiting request, TransactionState state, boolean commit) {
        if (commit == state.status().isCommit()) {
            return Errors.NONE;
        }
        // The transaction has timed out. The producer can abort it and continue (rule X13).
        return commit && request.caller().version() >= ABORTABLE_SINCE
                ? Errors.TRANSACTION_ABORTABLE
                : Errors.INVALID_TXN_STATE;
    }

    /** The result for a V1 producer without an open transaction. */
    private static Errors resultWithoutTxn(TransactionState state, boolean commit) {
        if (state.status() == Status.EMPTY) {
            return commit ? Errors.INVALID_TXN_STATE : Errors.NONE;
        }
        // A V2 transaction would have changed the identity. So this is not a retry, but the end of an empty
        // transaction.
        return state.isV2() || commit == state.status().isCommit() ? Errors.NONE : Errors.INVALID_TXN_STATE;
    }

    private boolean endOngoing(Waiting request, TransactionState state, boolean commit) {
        // After a restart, a client may end a V2 transaction with a V1 request (rule X3).
        boolean raises = state.isV2() || request.caller().version() >= IDENTITY_SINCE;
        TransactionState next;
        if (raises) {
            OptionalLong spare = context.spareProducerId(state);
            if (spare.isEmpty()) {
                context.refuse(request, Errors.COORDINATOR_LOAD_IN_PROGRESS);
                return true;
            }
            next = state.endingWithBump(
                    commit, spare.getAsLong(), true, state.timeoutMs(), TransactionState.V2, context.nowMs());
        } else {
            next = state.ending(commit, context.nowMs());
        }
        id.cause = commit ? Cause.COMMITTED : Cause.ABORTED;
        writeAndAnswer(request, next);
        return true;
    }

    private boolean endEmpty(Waiting request, TransactionState state, boolean commit) {
        OptionalLong spare = context.spareProducerId(state);
        if (spare.isEmpty()) {
            context.refuse(request, Errors.COORDINATOR_LOAD_IN_PROGRESS);
        } else {
            writeAndAnswer(request, state.endedEmpty(commit, spare.getAsLong(), context.nowMs()));
        }
        return true;
    }

    private void writeAndAnswer(Waiting request, TransactionState next) {
        Answer answer = new Answer(request.caller().ticket(), response(request, Errors.NONE, next));
        id.write(next, List.of(answer), context.out());
    }

    private void answer(Waiting request, Errors error, TransactionState state) {
        context.answer(request, response(request, error, state));
    }

    private static EndTxnResponseData response(Waiting request, Errors error, TransactionState state) {
        EndTxnResponseData response = new EndTxnResponseData().setErrorCode(error.code());
        if (error == Errors.NONE && request.caller().version() >= IDENTITY_SINCE) {
            Identity next = Identity.current(state);
            response.setProducerId(next.producerId()).setProducerEpoch(next.epoch());
        }
        return response;
    }

    /**
     * Aborts a transaction that has timed out. A V2 producer learns of it, gets its next identity, and continues (rule
     * X13). Returns false if that is not possible yet.
     */
    boolean timeOut(TransactionState state) {
        OptionalLong spare = context.spareProducerId(state);
        if (spare.isEmpty()) {
            return false;
        }
        id.cause = Cause.TIMED_OUT;
        id.write(
                state.endingWithBump(
                        false,
                        spare.getAsLong(),
                        state.isV2(),
                        state.timeoutMs(),
                        state.clientVersion(),
                        context.nowMs()),
                List.of(),
                context.out());
        return true;
    }
}
