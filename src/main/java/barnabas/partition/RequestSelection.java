package barnabas.partition;

import barnabas.log.producer.ProducerStates;
import barnabas.log.producer.ProducerStates.Accepted;
import barnabas.log.producer.ProducerStates.Duplicate;
import barnabas.transaction.EndRequest;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Moves waiting requests into a proposal, and answers those that must not or need not be appended. The caller passes
 * markers first, because a produce request may wait for a coordinator that waits for a marker (rule X15). Uses no actor,
 * no file and no clock, so that simulations can run it.
 */
final class RequestSelection {
    /** Answers a repeated batch when the original is committed (rule A5). */
    @FunctionalInterface
    interface Duplicates {
        void repeated(Produce request, Duplicate original);
    }

    private final ClientRequests requests;
    private final TransactionJoins joins;

    RequestSelection(ClientRequests requests, TransactionJoins joins) {
        this.requests = requests;
        this.joins = joins;
    }

    void elected(long nowMs) {
        requests.firstSequence().elected(nowMs);
    }

    /** Forgets permissions and refusals, which hold for one leadership only. */
    void leadershipLost() {
        joins.permissions().clear();
        requests.firstSequence().clear();
    }

    /**
     * Moves markers into the proposal, and answers the requests that need none (rule X14).
     *
     * @param producers the producers in the leader's log
     * @param endOffset where this log ends
     */
    void chooseMarkers(
            Proposal proposal, MarkerDecision.Leader leader, ProducerStates producers, long endOffset, long clockMs) {
        TransactionPermissions permissions = joins.permissions();
        for (PendingMarkers.Pending next : requests.markers().take()) {
            EndRequest request = next.request();
            long producerId = request.producerId();
            if (proposal.contains(producerId) || requests.hasCoordinatorsBatch(producerId)) {
                requests.markers().requeue(next);
                continue;
            }
            MarkerDecision decision =
                    MarkerDecision.of(request, leader, producers.find(producerId), permissions.transaction(producerId));
            if (decision.error() == Errors.NONE) {
                permissions.ended(producerId, request.transaction());
            }
            switch (decision) {
                case WRITE -> proposal.add(Marker.of(next, clockMs));
                case HAS_ENDED -> requests.markers().await(endOffset, next.reply());
                default -> next.reply().complete(decision.error());
            }
        }
    }

    /**
     * Moves batches into the proposal, in the order in which they came.
     *
     * @param producers the producers in the leader's log
     * @param tooFew why no batch with {@code acks=all} can be appended now; empty if it can
     */
    void chooseBatches(Proposal proposal, ProducerStates producers, String tooFew, long nowMs, Duplicates duplicates) {
        for (Produce next = requests.next(); next != null; next = requests.next()) {
            if (next.acks() == -1 && !tooFew.isEmpty()) {
                requests.removeNext();
                requests.refuseForNow(next, Errors.NOT_ENOUGH_REPLICAS, tooFew);
                continue;
            }
            if (next.by() instanceof TransactionalSender
                    && joins.permissions().isAsking(next.header().producerId())) {
                requests.holdNext();
                continue;
            }
            ProducerStates.Check check = proposal.check(next);
            if (check == null) {
                return;
            }
            if (check == Accepted.ACCEPTED && !proposal.contains(next.header().producerId())) {
                check = checkBeginning(next, producers, nowMs);
                if (check == null) {
                    requests.holdNext();
                    continue;
                }
            }
            requests.removeNext();
            if (check instanceof ProducerStates.Rejected rejected) {
                ClientRequests.refuse(next, rejected.error(), rejected.message());
            } else if (check instanceof Duplicate original) {
                duplicates.repeated(next, original);
            } else {
                proposal.add(next);
            }
        }
    }

    /**
     * Checks a batch that may be the first of its transaction or producer.
     *
     * @return null if the coordinator had to be asked. Then the batch must be held
     */
    private ProducerStates.@Nullable Check checkBeginning(Produce request, ProducerStates producers, long nowMs) {
        if (request.by() instanceof TransactionalSender by) {
            ProducerStates.Check joined = joins.check(request, by, producers);
            if (joined != Accepted.ACCEPTED) {
                return joined;
            }
        }
        // This check comes last, because it would mistake a held batch for a repeated one.
        return requests.firstSequence().check(request.header(), request.by(), producers, nowMs);
    }
}
