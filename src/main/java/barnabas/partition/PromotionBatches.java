package barnabas.partition;

import barnabas.consensus.Batch;
import barnabas.consensus.Control;
import barnabas.consensus.Input;
import barnabas.journal.PartitionEvent.BatchAppended;
import barnabas.log.producer.ProducerStates;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The batches with which a leader promotes a mirrored partition (rule Y17): an abort marker for each open transaction, and
 * then the promotion batch. Used for one step of consensus.
 */
final class PromotionBatches implements BatchBytes {
    private final Deque<ProducerStates.Active> open;
    private final LeaderBatches leaderBatches;
    private boolean isPromoted;

    /** @param leaderBatches the leader's further batches, which it may write in the same step */
    PromotionBatches(ProducerStates producers, LeaderBatches leaderBatches) {
        this.open = new ArrayDeque<>(producers.snapshot().inTransaction());
        this.leaderBatches = leaderBatches;
    }

    Input input() {
        return new Input.Promote(open.size());
    }

    @Override
    public BatchAppended of(Batch place) {
        if (isPromoted) {
            return leaderBatches.of(place);
        }
        long nowMs = leaderBatches.clock().millis();
        ByteBuffer bytes;
        if (place.control() instanceof Control.Voters voters) {
            isPromoted = true;
            bytes = ControlBatches.promotion(
                    place.baseOffset(), place.epoch(), nowMs, LeaderBatches.ofBatch(voters.membership()));
        } else {
            ProducerStates.Active producer = open.removeFirst();
            bytes = ControlBatches.abortMarker(
                    place.baseOffset(), place.epoch(), nowMs, producer.producerId(), producer.epoch());
        }
        return new BatchAppended(bytes, BatchHeader.read(bytes, bytes.position()));
    }
}
