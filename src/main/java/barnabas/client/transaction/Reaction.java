package barnabas.client.transaction;

import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** What a producer does after the response to a request of its transaction. */
public enum Reaction {
    /** The request has succeeded. */
    CONTINUE,
    /** The same request can succeed soon. */
    REPEAT,
    /** The transaction must be aborted. The next one can succeed. */
    ABORT,
    /** The transaction must be aborted, and the next one would fail, too. */
    GIVE_UP,
    /** Another producer has taken over the transactional id, or the transaction has timed out. */
    FENCED;

    /** The reaction to a response of this API. */
    public static Reaction to(ApiKeys api, Errors error) {
        return switch (error) {
            case NONE -> CONTINUE;
            // A partition leader cannot tell why the epoch is old. The response to the abort will.
            case INVALID_PRODUCER_EPOCH -> api == ApiKeys.PRODUCE ? ABORT : FENCED;
            case PRODUCER_FENCED -> FENCED;
            // The member has just got another epoch. The next attempt will contain it.
            case ILLEGAL_GENERATION, STALE_MEMBER_EPOCH -> REPEAT;
            case TRANSACTION_ABORTABLE,
                    INVALID_TXN_STATE,
                    INVALID_PRODUCER_ID_MAPPING,
                    UNKNOWN_PRODUCER_ID,
                    OUT_OF_ORDER_SEQUENCE_NUMBER,
                    UNKNOWN_MEMBER_ID,
                    FENCED_INSTANCE_ID -> ABORT;
            default -> error.exception() instanceof RetriableException ? REPEAT : GIVE_UP;
        };
    }
}
