package barnabas.group;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The latest completed rebalances of a group, and the one that is under way. They are kept in memory, so a new
 * coordinator begins without them.
 */
final class Rebalances {
    private static final int KEPT_MAX = 20;
    private static final int CAUSE_CHARS_MAX = 300;

    private final Deque<Rebalance> history = new ArrayDeque<>();
    private String cause = "";
    private String by = "";
    private long startedMs = -1;

    /** Begins a rebalance. If one is under way, it continues and keeps its first cause. */
    void begin(String reason, String member, long nowMs) {
        if (startedMs < 0) {
            cause = reason.length() <= CAUSE_CHARS_MAX ? reason : reason.substring(0, CAUSE_CHARS_MAX);
            by = member;
            startedMs = nowMs;
        }
    }

    /** Ends the rebalance that is under way, and returns it. Null if there is none. */
    @Nullable Rebalance end(int generation, long nowMs) {
        if (startedMs < 0) {
            return null;
        }
        if (history.size() == KEPT_MAX) {
            history.removeFirst();
        }
        Rebalance last = new Rebalance(cause, by, startedMs, Math.max(0, nowMs - startedMs), generation);
        history.addLast(last);
        startedMs = -1;
        return last;
    }

    /** The oldest first. */
    List<Rebalance> all() {
        return List.copyOf(history);
    }
}
