package barnabas.partition;

import barnabas.transaction.EndRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;

/**
 * The requests to end transactions that a leader has not answered yet. They wait behind no produce request, because a
 * produce request may wait for a coordinator that waits for this marker (rule X15). Used by the replica's actor only.
 */
final class PendingMarkers {
    record Pending(EndRequest request, CompletableFuture<Errors> reply) {
        void refuse(Errors error) {
            reply.complete(error);
        }
    }

    private final Deque<Pending> waiting = new ArrayDeque<>(1);
    private final WaitingAcks<CompletableFuture<Errors>> written = new WaitingAcks<>();

    void add(EndRequest request, CompletableFuture<Errors> reply) {
        waiting.addLast(new Pending(request, reply));
    }

    /** Whether a request has not been judged yet. */
    boolean areWaiting() {
        return !waiting.isEmpty();
    }

    /** Removes and returns the requests that have not been judged yet. */
    List<Pending> take() {
        List<Pending> taken = new ArrayList<>(waiting);
        waiting.clear();
        return taken;
    }

    /** Judges this request again after the next write. */
    void requeue(Pending later) {
        waiting.addLast(later);
    }

    /** Answers when everything below this offset is committed. */
    void await(long endOffset, CompletableFuture<Errors> reply) {
        written.add(endOffset, Long.MAX_VALUE, reply);
    }

    void answerCommitted(long highWatermark) {
        written.removeReached(highWatermark).forEach(reply -> reply.complete(Errors.NONE));
    }

    /** This replica does not lead, or hands over. The coordinator looks for the leader at once. */
    void refuseWaiting() {
        take().forEach(pending -> pending.refuse(Errors.NOT_LEADER_OR_FOLLOWER));
    }

    void refuseAll() {
        refuseWaiting();
        written.removeAll().forEach(reply -> reply.complete(Errors.NOT_LEADER_OR_FOLLOWER));
    }

    boolean isEmpty() {
        return waiting.isEmpty() && written.isEmpty();
    }
}
