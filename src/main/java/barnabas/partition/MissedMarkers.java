package barnabas.partition;

import barnabas.log.producer.ProducerStates;
import barnabas.records.BatchHeader;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the source has removed the marker of a transaction that is open in the copy (rule Y11). The producer's
 * next marker would then decide that transaction too, and could commit aborted records.
 */
final class MissedMarkers {
    private MissedMarkers() {}

    /**
     * @param producers those of the log before this copy
     * @param isCompacted whether an earlier copy may have had a gap in place of the marker
     */
    static boolean arePossible(CopyTarget.Copy copy, ProducerStates producers, boolean isCompacted) {
        if (copy.missesRecords() && !producers.snapshot().inTransaction().isEmpty()) {
            return true;
        }
        Set<Long> seen = new HashSet<>();
        boolean followsGap = isCompacted;
        for (ByteBuffer batch : copy.batches()) {
            BatchHeader header = BatchHeader.read(batch, batch.position());
            followsGap |= header.isFiller();
            if (header.isTransactional()
                    && seen.add(header.producerId())
                    && showsCompactedMarker(header, producers.find(header.producerId()), followsGap)) {
                return true;
            }
        }
        return false;
    }

    /** Compaction empties a marker or removes it. Only the end of a transaction gives its producer a new epoch. */
    private static boolean showsCompactedMarker(
            BatchHeader next, ProducerStates.@Nullable Active producer, boolean followsGap) {
        if (producer == null || producer.transactionStart() < 0) {
            return false;
        }
        return next.isControl() ? next.recordCount() == 0 : followsGap && next.producerEpoch() > producer.epoch();
    }
}
