package barnabas.partition;

import barnabas.records.BatchHeader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The requests that a leader has not answered yet. Their number is limited, because the bytes of each count towards
 * {@code limits.inflight-bytes} until it is answered. Used by the replica's actor only.
 *
 * <pre>
 * waiting --proposed--> written, safe or committed, as its acks require --reached--> answered
 * waiting --begins a transaction--> held --coordinator has answered--> waiting, or refused
 * any     --leadership lost--> refused, as soon as clients can learn who leads now
 * any     --timeout--> refused
 * </pre>
 */
final class ClientRequests {
    /** The answer to a produce request, which is given when nothing can take it back. */
    private record Answer(CompletableFuture<ProduceResult> reply, ProduceResult result) {
        void give() {
            reply.complete(result);
        }

        void refuse(Errors error, String message) {
            reply.complete(ProduceResult.refused(error, message));
        }
    }

    private record Waiting(Produce request, long deadlineMs) {}

    private record Deletion(long offset, CompletableFuture<Replica.DeletedRecords> reply) {}

    private static final ProduceResult MAYBE_WRITTEN =
            ProduceResult.refused(Errors.NOT_LEADER_OR_FOLLOWER, "another replica leads, or is being elected");

    /** Not proposed yet: during a write, while the leader has no lease, or while it hands over. */
    private final Deque<Waiting> waiting = new ArrayDeque<>(1);
    /** For each producer that asks for permission to begin a transaction, its requests in order (rule X20). */
    private final Map<Long, List<Waiting>> held = new HashMap<>();

    private final PendingMarkers markers = new PendingMarkers();
    private final FirstSequenceCheck firstSequence = new FirstSequenceCheck();
    /** With acks=all: until the batch is committed, and on enough replicas (rule A4). */
    private final WaitingAcks<Answer> committed = new WaitingAcks<>();
    /** With acks=1: until the batch is safe on the leader's disk. */
    private final WaitingAcks<Answer> safe = new WaitingAcks<>();
    /** With acks=0: until the batch is written, so that a slow disk slows the producer down. */
    private final WaitingAcks<Answer> written = new WaitingAcks<>();
    /** Requests to a former leader. They are refused when clients can learn who leads now (rule C6). */
    private final List<Answer> refused = new ArrayList<>();

    private final List<Deletion> deletions = new ArrayList<>();

    /** A hand-over that a client or an operator has asked for. */
    private @Nullable CompletableFuture<Errors> transfer;
    /** False after a lost leadership, until the new leader is known. */
    private boolean leaderKnown = true;

    // produce requests

    void add(Produce request, long nowMs) {
        waiting.addLast(new Waiting(request, deadline(request, nowMs)));
    }

    private static long deadline(Produce request, long nowMs) {
        return nowMs + Math.max(0, request.timeoutMs());
    }

    /** The request that has waited longest to be proposed, or null. */
    @Nullable Produce next() {
        Waiting next = waiting.peekFirst();
        return next == null ? null : next.request();
    }

    void removeNext() {
        waiting.removeFirst();
    }

    /** Lets the first request wait until its producer may begin a transaction. */
    void holdNext() {
        Waiting next = waiting.removeFirst();
        held.computeIfAbsent(next.request().header().producerId(), id -> new ArrayList<>(1))
                .add(next);
    }

    /** Puts the held requests of a producer back in front of the others, in their order. */
    void release(long producerId) {
        List<Waiting> released = held.remove(producerId);
        if (released != null) {
            released.reversed().forEach(waiting::addFirst);
        }
    }

    /** Refuses the transactional requests of this epoch of a producer that were not proposed. */
    void refuseTransaction(long producerId, short epoch, Errors error, String message) {
        release(producerId);
        waiting.removeIf(next -> {
            BatchHeader header = next.request().header();
            boolean belongs = next.request().by() instanceof TransactionalSender
                    && header.producerId() == producerId
                    && header.producerEpoch() == epoch;
            if (belongs) {
                refuseForNow(next.request(), error, message);
            }
            return belongs;
        });
    }

    /** Whether a coordinator's batch with this producer id waits. The marker must come after it. */
    boolean hasCoordinatorsBatch(long producerId) {
        return waiting.stream()
                .map(Waiting::request)
                .anyMatch(
                        request -> request.isOfCoordinator() && request.header().producerId() == producerId);
    }

    PendingMarkers markers() {
        return markers;
    }

    FirstSequenceCheck firstSequence() {
        return firstSequence;
    }

    /** Puts requests back that could not be proposed, in their order. */
    void putBack(List<Produce> requests, long nowMs) {
        for (int i = requests.size() - 1; i >= 0; i--) {
            waiting.addFirst(new Waiting(requests.get(i), deadline(requests.get(i), nowMs)));
        }
    }

    /**
     * Gives the result when everything below {@code endOffset} is as safe as the request's {@code acks} demand.
     */
    void await(Produce request, long endOffset, ProduceResult result, long nowMs) {
        WaitingAcks<Answer> acks = request.acks() == 0 ? written : request.acks() == 1 ? safe : committed;
        acks.add(endOffset, deadline(request, nowMs), new Answer(request.reply(), result));
    }

    void answerWritten(long offset) {
        written.removeReached(offset).forEach(Answer::give);
    }

    /** False if no answer that needs the lease is due. That saves its check in most steps. */
    boolean mayHaveAnswers(long safeEnd, long ackThrough) {
        return safe.hasReached(safeEnd) || committed.hasReached(ackThrough) || !markers.isEmpty() || hasDeletions();
    }

    void answerSafe(long offset) {
        safe.removeReached(offset).forEach(Answer::give);
    }

    void answerCommitted(long offset) {
        committed.removeReached(offset).forEach(Answer::give);
    }

    /**
     * Refuses requests that have waited too long.
     *
     * @param highWatermark batches below it are committed, but not on enough replicas (rule A4)
     * @param serves whether this replica still answers as the leader
     */
    void expire(long nowMs, long highWatermark, boolean serves) {
        for (Answer late : committed.removeExpired(nowMs)) {
            boolean tooFew = late.result().baseOffset() < highWatermark;
            late.refuse(
                    tooFew ? Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND : Errors.REQUEST_TIMED_OUT,
                    tooFew
                            ? "the batch is committed, but on fewer replicas than min.insync.replicas"
                            : "not committed in time");
        }
        safe.removeExpired(nowMs).forEach(late -> late.refuse(Errors.REQUEST_TIMED_OUT, "not stored in time"));
        written.removeExpired(nowMs).forEach(late -> late.refuse(Errors.REQUEST_TIMED_OUT, "not written in time"));
        refuseLate(
                waiting,
                nowMs,
                serves ? Errors.REQUEST_TIMED_OUT : Errors.NOT_LEADER_OR_FOLLOWER,
                serves
                        ? "the disk has not taken earlier batches in time"
                        : "the leader had no connection to a majority of the voters, or was handing over");
        for (List<Waiting> requests : held.values()) {
            refuseLate(
                    requests,
                    nowMs,
                    serves ? Errors.COORDINATOR_NOT_AVAILABLE : Errors.NOT_LEADER_OR_FOLLOWER,
                    "the coordinator of the transaction has not answered in time");
        }
        held.values().removeIf(List::isEmpty);
    }

    private void refuseLate(Collection<Waiting> requests, long nowMs, Errors error, String message) {
        requests.removeIf(request -> {
            boolean late = request.deadlineMs() <= nowMs;
            if (late) {
                refuseForNow(request.request(), error, message);
            }
            return late;
        });
    }

    /** Refuses the requests that were not proposed. */
    void refuseWaiting() {
        waiting.forEach(next -> next.request().reply().complete(ProduceResult.NOT_WRITTEN));
        waiting.clear();
    }

    /** Refuses a request that was not proposed, for a cause that can be gone when its producer's next one comes. */
    void refuseForNow(Produce request, Errors error, String message) {
        firstSequence.refusedForAnotherCause(request.header(), request.by());
        refuse(request, error, message);
    }

    /** Refuses a request that was not proposed. */
    static void refuse(Produce request, Errors error, String message) {
        request.reply().complete(ProduceResult.unwritten(error, message));
    }

    boolean isEmpty() {
        return waiting.isEmpty()
                && committed.isEmpty()
                && safe.isEmpty()
                && written.isEmpty()
                && refused.isEmpty()
                && held.isEmpty()
                && markers.isEmpty();
    }

    // deletions

    void awaitDeletion(long offset, CompletableFuture<Replica.DeletedRecords> reply) {
        deletions.add(new Deletion(offset, reply));
    }

    /** Answers deletions when a majority has recorded the log start, and readers here see it (rule M6). */
    void answerDeletions(long offset) {
        for (Iterator<Deletion> all = deletions.iterator(); all.hasNext(); ) {
            Deletion next = all.next();
            if (next.offset() <= offset) {
                all.remove();
                next.reply().complete(new Replica.DeletedRecords(Errors.NONE, offset));
            }
        }
    }

    boolean hasDeletions() {
        return !deletions.isEmpty();
    }

    // the end of a leadership

    /** Whether a hand-over was begun for another caller. */
    boolean isTransferring() {
        return transfer != null;
    }

    void awaitTransfer(CompletableFuture<Errors> reply) {
        transfer = reply;
    }

    void completeTransfer(Errors result) {
        CompletableFuture<Errors> waitsForIt = transfer;
        transfer = null;
        if (waitsForIt != null) {
            waitsForIt.complete(result);
        }
    }

    boolean isLeaderKnown() {
        return leaderKnown;
    }

    /**
     * This replica no longer leads. The results of all requests are unknown, or a matter of the new leader. The
     * refusals wait until clients can learn who that is, so that they do not come back here (rule C6).
     */
    void leadershipLost() {
        leaderKnown = false;
        markers.refuseAll();
        refuseLater();
    }

    private void refuseLater() {
        for (WaitingAcks<Answer> acks : List.of(committed, safe, written)) {
            acks.removeAll().forEach(answer -> refused.add(new Answer(answer.reply(), MAYBE_WRITTEN)));
        }
        refuseWaitingLater();
    }

    /** This replica does not lead, so requests that were not proposed are refused when the leader is known. */
    void refuseWaitingLater() {
        held.values().forEach(waiting::addAll);
        waiting.forEach(next -> refused.add(new Answer(next.request().reply(), ProduceResult.NOT_WRITTEN)));
        waiting.clear();
        held.clear();
    }

    /** The new leader is known, or clients have waited long enough. */
    void leaderKnown() {
        refuseAll(Errors.NOT_LEADER_OR_FOLLOWER, Answer::give);
        completeTransfer(Errors.NONE);
    }

    void refuseAll(Errors error, String message) {
        refuseAll(error, answer -> answer.refuse(error, message));
    }

    private void refuseAll(Errors error, Consumer<Answer> refuse) {
        leaderKnown = true;
        markers.refuseAll();
        refuseLater();
        refused.forEach(refuse);
        refused.clear();
        deletions.forEach(deletion -> deletion.reply().complete(new Replica.DeletedRecords(error, -1)));
        deletions.clear();
    }
}
