package barnabas.log.producer;

import barnabas.model.Position;
import java.util.List;

/**
 * A replica's state at a committed position, so that recovery need not read the log below it (rule L9). Epochs are not
 * part of it, because {@code LogView.endOffsetFor} finds them in the log.
 *
 * @param position the checkpoint covers everything below the end offset of this position
 * @param sequenceNr the journal's sequence number at this point: the number of batches persisted so far
 * @param producers the idempotent producers at this point
 * @param voterOffsets the offsets of the batches that changed the partition's membership (rule L3), in order
 */
public record Checkpoint(
        Position position, long sequenceNr, ProducerStates.Snapshot producers, List<Long> voterOffsets) {
    /** For a log without a checkpoint. */
    public static final Checkpoint NONE = new Checkpoint(Position.START, 0, ProducerStates.Snapshot.EMPTY);

    public Checkpoint {
        voterOffsets = List.copyOf(voterOffsets);
    }

    /** For a log whose initial voters still vote. */
    public Checkpoint(Position position, long sequenceNr, ProducerStates.Snapshot producers) {
        this(position, sequenceNr, producers, List.of());
    }

    /** The first offset that the checkpoint does not cover. */
    public long endOffset() {
        return position.endOffset();
    }
}
