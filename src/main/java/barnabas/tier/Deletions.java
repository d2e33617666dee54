package barnabas.tier;

import barnabas.store.ObjectStore;
import barnabas.store.StoreException;
import org.jspecify.annotations.Nullable;

/**
 * Deletes objects one after the other, and goes on behind one that cannot be deleted. It gives up if the whole store
 * seems to fail. Each method blocks. For one thread.
 */
final class Deletions {
    private static final int FAILURES_MAX = 100;

    /** Each of these can take a minute, and a refusal comes at once. */
    private static final int UNANSWERED_IN_A_ROW_MAX = 2;

    private final ObjectStore store;
    private @Nullable StoreException firstFailure;
    private int failures;
    private int unansweredInARow;

    Deletions(ObjectStore store) {
        this.store = store;
    }

    /** Returns whether the object is gone. Throws an exception if further attempts are pointless. */
    boolean tryDelete(String key) throws StoreException {
        try {
            store.delete(key);
            unansweredInARow = 0;
            return true;
        } catch (StoreException failed) {
            firstFailure = firstFailure == null ? failed : firstFailure;
            unansweredInARow = failed.kind() == StoreException.Kind.REFUSED ? 0 : unansweredInARow + 1;
            if (++failures == FAILURES_MAX || unansweredInARow == UNANSWERED_IN_A_ROW_MAX) {
                throw failed;
            }
            return false;
        }
    }

    void requireNoFailure() throws StoreException {
        if (firstFailure != null) {
            throw firstFailure;
        }
    }
}
