package barnabas.transaction;

import java.util.Iterator;
import java.util.List;

/** Chooses the transactional ids that are deleted, because they were idle for too long or because there are too many. */
final class IdExpiry {
    static final long CHECK_INTERVAL_MS = 10 * 60 * 1000;

    /** A step deletes at most this many, so that other messages get their turn. */
    private static final int STEP_MAX = 1000;

    private IdExpiry() {}

    /** @param eldestFirst the transactional ids, in the order of their last transition */
    static void expire(
            Iterable<TransactionalId> eldestFirst,
            int count,
            TransactionSettings settings,
            long nowMs,
            StepBuilder out) {
        long idleSinceMs = nowMs - settings.idExpiry().toMillis();
        int tooMany = count - settings.idsMax();
        Iterator<TransactionalId> all = eldestFirst.iterator();
        for (int checked = 0; checked < STEP_MAX && all.hasNext(); checked++) {
            TransactionalId id = all.next();
            TransactionState state = id.state();
            boolean isExpired = state != null && state.lastUpdateMs() <= idleSinceMs;
            if (tooMany <= 0 && !isExpired) {
                return;
            }
            if (state != null && id.isIdle()) {
                id.write(null, List.of(), out);
            }
            if (id.isBeingDeleted()) {
                tooMany--;
            }
        }
    }
}
