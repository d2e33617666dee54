package barnabas.partition;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/**
 * Answers that wait until the log has reached an offset, in the order of these offsets. Their number is limited,
 * because each belongs to a request whose bytes count towards {@code limits.inflight-bytes}.
 *
 * @param <R> an answer
 */
final class WaitingAcks<R> {
    /** An answer that can be given when everything below {@code endOffset} is safe. */
    record Waiting<R>(long endOffset, long deadlineMs, R reply) {}

    private final Deque<Waiting<R>> waiting = new ArrayDeque<>(1);

    /**
     * Adds an answer. Its {@code endOffset} is usually that of the newest append, but a repeated batch waits for the
     * original one (rule A5).
     */
    void add(long endOffset, long deadlineMs, R reply) {
        Waiting<R> added = new Waiting<>(endOffset, deadlineMs, reply);
        if (waiting.isEmpty() || waiting.getLast().endOffset() <= endOffset) {
            waiting.addLast(added);
        } else {
            insert(added);
        }
    }

    private void insert(Waiting<R> added) {
        Deque<Waiting<R>> later = new ArrayDeque<>();
        while (!waiting.isEmpty() && waiting.getLast().endOffset() > added.endOffset()) {
            later.addFirst(waiting.removeLast());
        }
        waiting.addLast(added);
        waiting.addAll(later);
    }

    /** Whether an answer waits for {@code offset} or less. */
    boolean hasReached(long offset) {
        return !waiting.isEmpty() && waiting.getFirst().endOffset() <= offset;
    }

    /** Removes and returns the answers that wait for {@code offset} or less. */
    List<R> removeReached(long offset) {
        if (!hasReached(offset)) {
            return List.of();
        }
        List<R> replies = new ArrayList<>();
        while (hasReached(offset)) {
            replies.add(waiting.removeFirst().reply());
        }
        return replies;
    }

    /** Removes and returns the answers whose deadline has passed. */
    List<R> removeExpired(long nowMs) {
        List<R> replies = new ArrayList<>();
        for (Iterator<Waiting<R>> all = waiting.iterator(); all.hasNext(); ) {
            Waiting<R> next = all.next();
            if (next.deadlineMs() <= nowMs) {
                replies.add(next.reply());
                all.remove();
            }
        }
        return replies;
    }

    List<R> removeAll() {
        return removeReached(Long.MAX_VALUE);
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }
}
