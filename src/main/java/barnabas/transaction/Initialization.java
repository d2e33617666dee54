package barnabas.transaction;

import barnabas.transaction.Identity.Validity;
import barnabas.transaction.Notice.Cause;
import barnabas.transaction.TransactionState.Status;
import barnabas.transaction.TransactionalId.Waiting;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Gives a producer its identity, and fences the producer that had the transactional id before. An open transaction is
 * aborted first, unless the client asks for it to complete a two-phase commit (rule X46). When an operator aborts a
 * transaction, the same happens as for a new producer.
 */
final class Initialization {
    private final StepContext context;
    private final TransactionalId id;

    Initialization(StepContext context) {
        this.context = context;
        this.id = context.id();
    }

    /** Whether the message itself is valid. */
    static Errors validate(InitProducerIdRequestData body, TransactionSettings settings) {
        boolean hasId = body.producerId() != TransactionState.NONE;
        boolean hasEpoch = body.producerEpoch() != TransactionState.NONE;
        if (body.transactionalId().isEmpty() || hasId != hasEpoch) {
            return Errors.INVALID_REQUEST;
        }
        boolean isAllowed = body.enable2Pc()
                || (body.transactionTimeoutMs() > 0
                        && body.transactionTimeoutMs() <= settings.timeoutMax().toMillis());
        return isAllowed ? Errors.NONE : Errors.INVALID_TRANSACTION_TIMEOUT;
    }

    /** Returns false if the request has to wait. */
    boolean initialize(Waiting request, boolean isFirst) {
        TransactionState state = id.state();
        if (id.isWriting()) {
            return false;
        } else if (state == null) {
            return create(request);
        }
        Identity requested = requestedIdentity(request);
        Validity validity = requested == null ? Validity.CURRENT : requested.validityIn(state);
        boolean takesOver = id.isTakingOver(request);
        boolean isOngoing = state.status() == Status.ONGOING;
        if (!takesOver && validity != Validity.CURRENT && validity != Validity.LAST) {
            // Clients expect no other error, even if the producer id is unknown.
            context.refuse(request, Validity.FENCED);
            return true;
        } else if (!isFirst || id.markers != null) {
            return false;
        } else if (takesOver || (validity == Validity.LAST && (!isOngoing || keepsPreparedTransaction(request)))) {
            // The identity was not given to anybody, or only to this producer.
            id.pendingTakeover = null;
            recordProducer(request);
            context.answer(request, response(request, state));
            return true;
        }
        OptionalLong spare = context.spareProducerId(state);
        if (spare.isEmpty()) {
            context.refuse(request, Errors.COORDINATOR_LOAD_IN_PROGRESS);
            return true;
        }
        boolean continues = requested != null;
        int timeoutMs = timeoutMs(request, state);
        if (isOngoing && keepsPreparedTransaction(request)) {
            writeAndAnswer(request, state.keepPrepared(spare.getAsLong(), continues, timeoutMs, context.nowMs()));
            return true;
        } else if (isOngoing) {
            id.pendingTakeover = request;
            id.cause = Cause.FENCED;
            id.write(
                    state.endingWithBump(
                            false, spare.getAsLong(), continues, timeoutMs, state.clientVersion(), context.nowMs()),
                    List.of(),
                    context.out());
            return false;
        }
        writeAndAnswer(request, state.initialized(spare.getAsLong(), continues, timeoutMs, context.nowMs()));
        return true;
    }

    private boolean create(Waiting request) {
        if (!(request.request() instanceof TransactionRequest.Init init)) {
            context.refuse(request, Errors.TRANSACTIONAL_ID_NOT_FOUND);
            return true;
        }
        OptionalLong producerId = context.producerIds().next();
        if (producerId.isEmpty()) {
            context.refuse(request, Errors.COORDINATOR_LOAD_IN_PROGRESS);
        } else {
            writeAndAnswer(
                    request, TransactionState.first(producerId.getAsLong(), timeoutMs(init.body()), context.nowMs()));
        }
        return true;
    }

    private void writeAndAnswer(Waiting request, TransactionState next) {
        recordProducer(request);
        Answer answer = new Answer(request.caller().ticket(), response(request, next));
        id.write(next, List.of(answer), context.out());
    }

    private void recordProducer(Waiting request) {
        context.recordConnection(request);
        id.producer = request.caller();
    }

    private static @Nullable Identity requestedIdentity(Waiting request) {
        return request.request() instanceof TransactionRequest.Init init
                        && init.body().producerId() != TransactionState.NONE
                ? new Identity(init.body().producerId(), init.body().producerEpoch())
                : null;
    }

    private static int timeoutMs(Waiting request, TransactionState state) {
        return request.request() instanceof TransactionRequest.Init init ? timeoutMs(init.body()) : state.timeoutMs();
    }

    private static int timeoutMs(InitProducerIdRequestData body) {
        // Without permission for two-phase commit, even the longest timeout ends.
        return body.enable2Pc()
                ? TransactionState.NO_TIMEOUT
                : Math.min(body.transactionTimeoutMs(), TransactionState.NO_TIMEOUT - 1);
    }

    /** Whether the client wants to end the open transaction itself. */
    private static boolean keepsPreparedTransaction(Waiting request) {
        return request.request() instanceof TransactionRequest.Init init
                && init.body().keepPreparedTxn();
    }

    private static Object response(Waiting request, TransactionState state) {
        if (!(request.request() instanceof TransactionRequest.Init)) {
            return Errors.NONE;
        }
        Identity identity = Identity.current(state);
        InitProducerIdResponseData response = new InitProducerIdResponseData()
                .setProducerId(identity.producerId())
                .setProducerEpoch(identity.epoch());
        if (state.isKeptPrepared()) {
            response.setOngoingTxnProducerId(state.producerId()).setOngoingTxnProducerEpoch(state.producerEpoch());
        }
        return response;
    }
}
