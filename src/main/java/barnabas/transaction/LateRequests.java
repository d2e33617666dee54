package barnabas.transaction;

/**
 * Recognizes requests that have arrived late, after their client has sent others over a newer connection. Nobody waits
 * for the response, and the request may belong to an earlier transaction (rule X16).
 */
final class LateRequests {
    private final long lastConnection;

    /** @param lastConnection the last connection that was accepted before the takeover */
    LateRequests(long lastConnection) {
        this.lastConnection = lastConnection;
    }

    boolean isLate(Caller caller, TransactionRequest request, TransactionalId id) {
        boolean isEnd = request instanceof TransactionRequest.End;
        // A V2 client needs no such check, because each of its transactions has an epoch of its own.
        boolean isV2 = isEnd && caller.version() >= Endings.IDENTITY_SINCE;
        if (caller.connection() == Caller.NO_CONNECTION || isV2) {
            return false;
        } else if (isEnd && caller.connection() <= lastConnection) {
            // A new coordinator does not know which of the earlier connections are obsolete. It trusts only the one
            // over which the producer's last request has come.
            return caller.connection() != id.connection;
        }
        return caller.connection() < id.connection;
    }
}
