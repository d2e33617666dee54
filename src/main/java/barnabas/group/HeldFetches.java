package barnabas.group;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * OffsetFetch requests that require stable offsets, and wait until the transactions of these offsets are decided (rule
 * X39). So a client needs not ask again and again.
 */
final class HeldFetches {
    /** Java's consumers ask again 100 ms after an error. */
    static final long WAIT_MS = 500;

    /** @param untilMs when the client gets a response in any case */
    record Held(Caller caller, GroupRequest.FetchOffsets request, long untilMs) {}

    /** In the order of their arrival, so the first one is due first. */
    private final Deque<Held> held = new ArrayDeque<>();

    void hold(Held fetch) {
        held.add(fetch);
    }

    /** Removes and returns all, so that they are checked again. */
    List<Held> take() {
        List<Held> all = List.copyOf(held);
        held.clear();
        return all;
    }

    /** When the first one is due. {@link Long#MAX_VALUE} if there is none. */
    long dueMs() {
        Held first = held.peek();
        return first == null ? Long.MAX_VALUE : first.untilMs();
    }
}
