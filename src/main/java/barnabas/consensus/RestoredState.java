package barnabas.consensus;

import barnabas.model.Position;
import java.util.NavigableMap;

/**
 * What a replica starts with: the content of {@code state.log} and the extent of its log, as the driver found them on
 * the disk. The driver has flushed the log up to its end (rule L5).
 *
 * @param self the broker and its data directory
 * @param stored the content of {@code state.log}
 * @param base the log start, and the epoch of what was before it
 * @param endOffset the end of the log
 * @param epochs the first offset of each epoch in the log
 * @param commitPoint an offset below which everything is committed, from a clean stop or a checkpoint (rule L9); at
 *     least the log start
 * @param first the voters with which the partition was created, or those at the log start; empty if unknown
 * @param memberships the memberships in the log, by the offset of their batch
 */
public record RestoredState(
        ReplicaId self,
        HardState stored,
        Position base,
        long endOffset,
        NavigableMap<Long, Integer> epochs,
        long commitPoint,
        Membership first,
        NavigableMap<Long, Membership> memberships,
        LogIntegrity integrity) {}
