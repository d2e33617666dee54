package barnabas.partition;

import barnabas.journal.PartitionEvent.BatchAppended;
import barnabas.log.producer.Checkpoint;
import barnabas.log.producer.ProducerStates;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches;
import barnabas.records.ControlBatches.EndMarker;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What follows from the headers of a log: the states of its producers, and the offsets of its control batches. Below
 * the checkpoint, only the control batches that change the membership are known.
 */
record Replayed(ProducerStates producers, List<Long> controlOffsets) {
    Replayed(ProducerStates none) {
        this(none, new ArrayList<>());
    }

    Replayed restore(Checkpoint checkpoint) {
        producers.restore(checkpoint.producers());
        controlOffsets.addAll(checkpoint.voterOffsets());
        return this;
    }

    /** Adds a batch that this replica is about to write. */
    void appended(BatchAppended batch) {
        BatchHeader header = batch.header();
        producers.replay(header, header.isEndMarker() ? ControlBatches.readEndMarker(batch.batch()) : null);
        if (header.isRaftControl() && ControlBatches.kind(batch.batch()) == ControlBatches.Kind.VOTERS) {
            controlOffsets.add(header.baseOffset());
        }
    }

    /** Forgets all control batches but these, which change the membership. */
    void retainControlOffsets(Set<Long> voterOffsets) {
        controlOffsets.retainAll(voterOffsets);
    }

    /**
     * Adds a batch that recovery has found. Only its header is known.
     *
     * @param marker the end of a transaction that the batch contains; null for all other batches
     */
    void found(BatchHeader header, @Nullable EndMarker marker) {
        producers.replay(header, marker);
        if (header.isRaftControl()) {
            controlOffsets.add(header.baseOffset());
        }
    }
}
