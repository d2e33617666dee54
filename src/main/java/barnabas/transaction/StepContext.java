package barnabas.transaction;

import barnabas.transaction.Identity.Validity;
import barnabas.transaction.TransactionalId.Waiting;
import java.util.OptionalLong;
import org.apache.kafka.common.protocol.Errors;

/** What decisions about one transactional id have in common while one input is handled. */
record StepContext(
        TransactionalId id, TransactionSettings settings, ProducerIdSource producerIds, long nowMs, StepBuilder out) {
    /** A new producer id if the current one is used up, {@link TransactionState#NONE} if not. Empty if none is left. */
    OptionalLong spareProducerId(TransactionState state) {
        return state.isExhausted() ? producerIds.next() : OptionalLong.of(TransactionState.NONE);
    }

    void answer(Waiting to, Object response) {
        out.answer(to.caller().ticket(), response);
    }

    void refuse(Waiting to, Errors error) {
        answer(to, to.request().refused(error));
    }

    /** Refuses a request that does not come from the current producer. */
    void refuse(Waiting to, Validity validity) {
        if (validity == Validity.UNKNOWN) {
            refuse(to, Errors.INVALID_PRODUCER_ID_MAPPING);
            return;
        }
        Caller producer = id.producer;
        // A batch is refused without an event, because its producer sends an EndTxn request next.
        boolean isBatch = to.request() instanceof TransactionRequest.Join;
        if (validity == Validity.FENCED && producer != null && !isBatch && id.cause != Notice.Cause.TIMED_OUT) {
            out.report(new Notice.Fenced(id.name, to.caller().client(), producer.client()));
        }
        refuse(to, fencedError(to));
    }

    /** The error for an older epoch, as far as the client knows it. */
    static Errors fencedError(Waiting to) {
        TransactionRequest request = to.request();
        int knownFrom = request instanceof TransactionRequest.Init ? 4 : 2;
        // After this error, the producer that has sent a batch can abort and continue.
        boolean isBatch = request instanceof TransactionRequest.Join;
        return isBatch || to.caller().version() < knownFrom ? Errors.INVALID_PRODUCER_EPOCH : Errors.PRODUCER_FENCED;
    }

    /** The current producer has sent this request, so older connections are obsolete (rule X16). */
    void recordConnection(Waiting request) {
        id.connection = Math.max(id.connection, request.caller().connection());
    }
}
