package barnabas.partition;

import barnabas.log.producer.ProducerStates.Active;
import barnabas.transaction.EndRequest;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** What a leader does with a request to end a transaction (rule X14). */
enum MarkerDecision {
    /** Write the marker, and answer when it is committed. */
    WRITE(Errors.NONE),
    /** The transaction has ended. Write nothing, and answer when everything in the log is committed. */
    HAS_ENDED(Errors.NONE),
    /** This is a late copy of a request for an earlier transaction. Write nothing, and answer at once. */
    IS_LATE(Errors.NONE),
    /** Another leader has to decide, or this one in its next epoch. */
    NOT_LEADER(Errors.NOT_LEADER_OR_FOLLOWER),
    /** The request is from a former coordinator. */
    OLD_COORDINATOR(Errors.TRANSACTION_COORDINATOR_FENCED),
    /** The open transaction has a later producer epoch. */
    OLD_EPOCH(Errors.INVALID_PRODUCER_EPOCH),
    /** The producer has sent more batches, so it may have begun another transaction. */
    HAS_GROWN(Errors.INVALID_PRODUCER_EPOCH);

    private final Errors error;

    MarkerDecision(Errors error) {
        this.error = error;
    }

    /** The response for the coordinator. */
    Errors error() {
        return error;
    }

    /**
     * A leader that has a lease.
     *
     * @param epoch its leader epoch
     * @param hasWritten whether its log contains a batch of this epoch, or no other replica can become leader. Otherwise
     *     another replica can win the next election with a longer log, in which a batch of the transaction reappears
     *     (rule L2)
     * @param logStart where its log begins
     */
    record Leader(int epoch, boolean hasWritten, long logStart) {}

    /**
     * Decides in the order of rule X14. A transaction that the leader itself ends must not have changed (rule X43).
     *
     * @param known the producer's state in the leader's log; null if there is none
     * @param transaction the number of the producer's transaction here, or {@link EndRequest#UNKNOWN}
     */
    static MarkerDecision of(EndRequest request, Leader leader, @Nullable Active known, long transaction) {
        if (request.leaderEpoch() != EndRequest.UNKNOWN && request.leaderEpoch() != leader.epoch()) {
            return NOT_LEADER;
        }
        if (known == null) {
            return leader.hasWritten() ? HAS_ENDED : WRITE;
        }
        if (request.coordinatorEpoch() < known.coordinatorEpoch()) {
            return OLD_COORDINATOR;
        }
        if (known.transactionStart() < 0) {
            // Rule X24: only this replica may have dropped a transaction whose batches are all deleted.
            boolean deleted = known.lastOffset() >= 0 && known.lastOffset() < leader.logStart();
            // A marker with an older epoch would let a fenced producer continue. It is not necessary either: no log
            // contains a batch of that epoch after a later one.
            return (leader.hasWritten() && !deleted) || request.producerEpoch() < known.epoch() ? HAS_ENDED : WRITE;
        }
        if (request.transaction() != EndRequest.UNKNOWN && request.transaction() < transaction) {
            return IS_LATE;
        }
        boolean old = request.raisesEpoch()
                ? request.producerEpoch() <= known.epoch()
                : request.producerEpoch() < known.epoch();
        if (old) {
            return OLD_EPOCH;
        }
        return request.lastOffset() != EndRequest.UNKNOWN && request.lastOffset() != known.lastOffset()
                ? HAS_GROWN
                : WRITE;
    }
}
