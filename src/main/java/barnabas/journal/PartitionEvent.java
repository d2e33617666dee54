package barnabas.journal;

import akka.actor.NoSerializationVerificationNeeded;
import barnabas.log.producer.Checkpoint;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches.EndMarker;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/**
 * The events that a partition's replica and its journal exchange through Akka Persistence. The replica persists
 * {@link BatchAppended}. During recovery, it gets {@link Restored} if there is a checkpoint, and then
 * {@link BatchesReplayed} with the headers of all batches after it. Records are never replayed. Sequence numbers count
 * batches, and an event for several batches has the number of the last one.
 */
public sealed interface PartitionEvent extends NoSerializationVerificationNeeded {
    /**
     * A batch that is to be appended unchanged. It already contains its offsets and its leader epoch.
     *
     * @param batch one whole batch, from the buffer's position to its limit; must not be changed any more
     * @param header the header of the batch
     * @param logEnd where the log must end before the write, which is refused otherwise (rule L6). That is the
     *     beginning of the batch, or a lower offset if compaction has left a gap in the leader's log (rule M7)
     */
    record BatchAppended(ByteBuffer batch, BatchHeader header, long logEnd) implements PartitionEvent {
        /** A batch that follows without a gap. */
        public BatchAppended(ByteBuffer batch, BatchHeader header) {
            this(batch, header, header.baseOffset());
        }

        public BatchAppended after(long endOffset) {
            return endOffset == logEnd ? this : new BatchAppended(batch, header, endOffset);
        }
    }

    /** The checkpoint, which stands for everything before it. */
    record Restored(Checkpoint checkpoint) implements PartitionEvent {}

    /**
     * Consecutive batches of the log. One event for each batch would cost more than reading it.
     *
     * @param markers the ends of transactions among these batches, by base offset. Their headers do not say whether they
     *     commit or abort (rule X31)
     */
    record BatchesReplayed(List<BatchHeader> headers, Map<Long, EndMarker> markers) implements PartitionEvent {
        public BatchesReplayed {
            headers = List.copyOf(headers);
            markers = Map.copyOf(markers);
        }
    }
}
