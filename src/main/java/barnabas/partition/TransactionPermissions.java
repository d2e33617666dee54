package barnabas.partition;

import barnabas.transaction.EndRequest;
import barnabas.transaction.JoinResult;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * What a leader has learned from the coordinators of transactions: which producers may begin a transaction in this
 * partition (rule X20). A permission is valid until the transaction has ended here, or this replica no longer leads.
 *
 * <pre>
 * unknown --{@link #ask}--> asking --{@link #answered}--> granted, or unknown after a refusal
 * asking  --{@link #ended}, then an answer for the same transaction--> unknown, so the leader asks again
 * granted --{@link #ended}--> unknown
 * </pre>
 *
 * <p>Markers and answers can overtake each other. The transaction's number shows whether an answer is older than a
 * marker (rule X8). A producer that begins its next transaction at once therefore needs only one request, although the
 * marker of the previous transaction arrives meanwhile.
 */
final class TransactionPermissions {
    /** The result of {@link #answered}. */
    enum Outcome {
        GRANTED,
        REFUSED,
        /** The transaction has ended meanwhile. Ask again if the producer still has batches. */
        VOID,
        /** The answer is for a former leadership. */
        IGNORED
    }

    /**
     * A permission.
     *
     * @param transaction the number of the transaction
     */
    record Granted(short epoch, long transaction) {}

    /** A request to a coordinator. */
    private static final class PendingJoin {
        private final long ticket;
        private final short epoch;
        /** The highest number of a transaction that has ended since the request was sent. */
        private long endedMeanwhile = EndRequest.UNKNOWN;

        PendingJoin(long ticket, short epoch) {
            this.ticket = ticket;
            this.epoch = epoch;
        }
    }

    private final Map<Long, PendingJoin> asking = new HashMap<>();
    private final Map<Long, Granted> granted = new HashMap<>();
    private long tickets;

    /** Whether a request for this producer is under way. Its batches wait meanwhile. */
    boolean isAsking(long producerId) {
        return asking.containsKey(producerId);
    }

    /** The permission for this epoch of a producer; null if there is none. */
    @Nullable Granted find(long producerId, short epoch) {
        Granted found = granted.get(producerId);
        return found != null && found.epoch() == epoch ? found : null;
    }

    /** The number of the producer's transaction, or {@link EndRequest#UNKNOWN}. */
    long transaction(long producerId) {
        Granted found = granted.get(producerId);
        return found == null ? EndRequest.UNKNOWN : found.transaction();
    }

    /** A request for this producer is being sent. Returns the ticket that belongs to its answer. */
    long ask(long producerId, short epoch) {
        tickets++;
        asking.put(producerId, new PendingJoin(tickets, epoch));
        return tickets;
    }

    Outcome answered(long producerId, long ticket, JoinResult answer) {
        PendingJoin pending = asking.get(producerId);
        if (pending == null || pending.ticket != ticket) {
            return Outcome.IGNORED;
        }
        asking.remove(producerId);
        if (answer.error() != Errors.NONE) {
            return Outcome.REFUSED;
        }
        if (answer.transaction() <= pending.endedMeanwhile) {
            return Outcome.VOID;
        }
        granted.put(producerId, new Granted(pending.epoch, answer.transaction()));
        return Outcome.GRANTED;
    }

    /**
     * A producer's transaction has ended here.
     *
     * @param transaction its number, or {@link EndRequest#UNKNOWN}. Then every earlier answer is void
     */
    void ended(long producerId, long transaction) {
        long upTo = transaction == EndRequest.UNKNOWN ? Long.MAX_VALUE : transaction;
        PendingJoin pending = asking.get(producerId);
        if (pending != null) {
            pending.endedMeanwhile = Math.max(pending.endedMeanwhile, upTo);
        }
        Granted found = granted.get(producerId);
        if (found != null && found.transaction() <= upTo) {
            granted.remove(producerId);
        }
    }

    /** This replica no longer leads. */
    void clear() {
        asking.clear();
        granted.clear();
    }
}
