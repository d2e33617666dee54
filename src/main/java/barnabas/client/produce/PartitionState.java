package barnabas.client.produce;

import barnabas.client.net.Backoff;
import barnabas.client.net.Metadata;

/**
 * What the sender knows of one partition: its queue, how long it pauses after a retriable error, and the leader epoch
 * of the last request.
 */
final class PartitionState {
    final PartitionQueue queue;
    final Backoff backoff;
    long notBeforeMs = Long.MIN_VALUE;
    int sentEpoch = Metadata.NO_EPOCH;

    PartitionState(PartitionQueue queue, Backoff backoff) {
        this.queue = queue;
        this.backoff = backoff;
    }

    /** KIP-320: once there is a leader of a newer epoch, responses of the old one are useless. */
    void requeueOnNewLeader(Metadata.Leader leader) {
        if (queue.hasInFlight() && leader.isKnown() && leader.epoch() > sentEpoch) {
            queue.requeueInFlight();
            notBeforeMs = Long.MIN_VALUE;
        }
    }
}
