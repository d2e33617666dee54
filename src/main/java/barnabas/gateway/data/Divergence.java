package barnabas.gateway.data;

import barnabas.partition.Replica.EpochEnd;
import org.apache.kafka.common.protocol.Errors;

/** How a client's log relates to the leader's, by the epoch of the client's last record (KIP-595, rule C3). */
enum Divergence {
    /** The fetch is answered like one without that epoch. */
    NONE,
    /** The client has records that the leader lacks. It gets the end of the epoch instead of batches. */
    FOUND,
    /** The leader does not know the epoch, so it cannot place the client's offset. */
    UNKNOWN_EPOCH;

    /**
     * @param end the replica's answer for the epoch of the client's last record
     * @param earliestOffset where clients see the log begin
     */
    static Divergence of(PartitionFetch fetch, EpochEnd end, long earliestOffset) {
        if (end.error() != Errors.NONE || fetch.offset() < earliestOffset) {
            return NONE; // the read finds the error itself, or a follower serves committed records
        }
        if (end.leaderEpoch() < 0) {
            return UNKNOWN_EPOCH;
        }
        return end.leaderEpoch() < fetch.lastFetchedEpoch() || end.endOffset() < fetch.offset() ? FOUND : NONE;
    }
}
