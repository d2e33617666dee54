package barnabas.log.directory;

import barnabas.model.BrokerId;
import barnabas.model.Starts;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The state that a replica must not forget when it restarts: its term and vote in Raft, and what is known of its log.
 * Stored in {@link StateLog}. The methods are the legal transitions.
 *
 * @param term the latest epoch that the replica has seen. It begins at 0 and never goes down
 * @param vote the candidate that the replica voted for in that epoch, or null
 * @param starts where the log begins, for readers and on this disk
 * @param flushedOffset the log was flushed up to here when this was recorded. A wrong CRC below it is damage (rule L8)
 * @param highWatermark an offset up to which the log is known to be committed. After a clean stop it is the high
 *     watermark
 * @param clean whether everything acknowledged was flushed at the last stop. Cleared before the first append (rule M5)
 * @param damaged whether the log was found damaged or was discarded, and was not copied from a leader yet (rules L8,
 *     M7)
 * @param contradicted whether a leader has contradicted committed records. The replica then stays offline until an
 *     operator decides (rule A1)
 * @param ackedFrom where batches had to be before they were acknowledged, since the log was opened (rule M5)
 * @param bootId the machine's boot in which the log was last opened for appends: see {@link BootId}
 */
public record ReplicaRecord(
        int term,
        @Nullable Vote vote,
        Starts starts,
        long flushedOffset,
        long highWatermark,
        boolean clean,
        boolean damaged,
        boolean contradicted,
        AckedFrom ackedFrom,
        Uuid bootId) {
    /** For a replica without a recorded state. */
    public static final ReplicaRecord NEW =
            new ReplicaRecord(0, null, Starts.ZERO, 0, 0, true, false, false, AckedFrom.UNKNOWN, Uuid.ZERO_UUID);

    /** A vote for a broker's data directory. The same broker with an empty disk is another voter (rule M1). */
    public record Vote(BrokerId broker, Uuid directoryId) {}

    /** Where a batch has to be before it is acknowledged. */
    public enum AckedFrom {
        /** Recorded by a version that did not have this field. The topic's settings decide instead. */
        UNKNOWN,
        DISK,
        /** At least some batches were acknowledged from here, so a power failure can have taken them. */
        PAGE_CACHE
    }

    private ReplicaRecord with(int newTerm, @Nullable Vote newVote) {
        return new ReplicaRecord(
                newTerm,
                newVote,
                starts,
                flushedOffset,
                highWatermark,
                clean,
                damaged,
                contradicted,
                ackedFrom,
                bootId);
    }

    private ReplicaRecord with(Starts newStarts, long newFlushed, long newHighWatermark) {
        return new ReplicaRecord(
                term, vote, newStarts, newFlushed, newHighWatermark, clean, damaged, contradicted, ackedFrom, bootId);
    }

    private ReplicaRecord marked(
            boolean nowClean, boolean nowDamaged, boolean nowContradicted, AckedFrom from, Uuid inBoot) {
        return new ReplicaRecord(
                term, vote, starts, flushedOffset, highWatermark, nowClean, nowDamaged, nowContradicted, from, inBoot);
    }

    /**
     * Records a later epoch, in which the replica has not voted yet. An earlier epoch, or the same one, changes
     * nothing.
     */
    public ReplicaRecord withTerm(int newTerm) {
        return newTerm <= term ? this : with(newTerm, null);
    }

    /**
     * Records a vote. A replica votes once in an epoch. Throws if the epoch is over, or if the vote in it went to
     * another candidate.
     */
    public ReplicaRecord withVote(int inTerm, Vote candidate) {
        if (inTerm < term || (inTerm == term && vote != null && !vote.equals(candidate))) {
            throw new IllegalStateException("vote in term=" + inTerm + " for=" + candidate + " after " + this);
        }
        return with(inTerm, candidate);
    }

    /** Records that the beginning of the log was deleted. Neither start ever goes down. */
    public ReplicaRecord withStarts(Starts moved) {
        return with(starts.max(moved), flushedOffset, highWatermark);
    }

    /**
     * Records that the log was flushed up to an offset. This never lowers the flushed offset: see {@link #truncated}.
     */
    public ReplicaRecord withFlushed(long offset) {
        return with(starts, Math.max(flushedOffset, offset), highWatermark);
    }

    /** Must be recorded BEFORE the log is truncated. Otherwise the truncation would look like damage. */
    public ReplicaRecord truncated(long endOffset) {
        return with(starts, Math.min(flushedOffset, endOffset), highWatermark);
    }

    /** Must be recorded BEFORE the first append (rule M5). */
    public ReplicaRecord opened(Uuid currentBootId, AckedFrom from) {
        return marked(false, damaged, contradicted, from, currentBootId);
    }

    /**
     * Records where batches have to be before they are acknowledged from now on (rule M5). Must be recorded BEFORE the
     * first acknowledgement that relies on the page cache, or AFTER all such batches were flushed. If the replica may
     * have lost batches in an earlier boot, it remains in doubt and nothing changes.
     */
    public ReplicaRecord acking(AckedFrom from, Uuid currentBootId) {
        boolean inDoubt = ackedFrom == AckedFrom.PAGE_CACHE && !bootId.equals(currentBootId);
        return inDoubt ? this : marked(clean, damaged, contradicted, from, bootId);
    }

    /**
     * Records that acknowledged batches may be lost, although they were on disk (rule B8). That looks like a log that
     * relied on the page cache of another boot (rule M5).
     */
    public ReplicaRecord inDoubt() {
        return marked(false, damaged, contradicted, AckedFrom.PAGE_CACHE, Uuid.ZERO_UUID);
    }

    /** Records that the log is committed up to an offset. The high watermark never goes down (rule A3). */
    public ReplicaRecord committed(long offset) {
        return with(starts, flushedOffset, Math.max(highWatermark, offset));
    }

    /** For a forced recovery of a log that lacks committed batches, because other batches will get their offsets. */
    public ReplicaRecord committedAtMost(long endOffset) {
        return with(starts, flushedOffset, Math.min(highWatermark, endOffset));
    }

    /**
     * Records that the log is damaged and will be copied from a leader. Must be recorded BEFORE anything in the log is
     * changed. What was known of the log no longer holds, but epoch and vote do (rule L8).
     */
    public ReplicaRecord asDamaged() {
        return with(Starts.ZERO, 0, 0).marked(false, true, false, ackedFrom, bootId);
    }

    /** Must be recorded BEFORE a reset discards committed batches. The starts still hold (rule M7). */
    public ReplicaRecord asIncomplete() {
        return marked(false, true, contradicted, ackedFrom, bootId);
    }

    /**
     * Records that a leader has contradicted committed records (rule A1). {@link #asDamaged} and {@link #sound} are the
     * two ways to decide.
     */
    public ReplicaRecord asContradicted() {
        return marked(clean, damaged, true, ackedFrom, bootId);
    }

    /** Records that the log again holds everything up to the end that a leader named (rules L8, M5). */
    public ReplicaRecord sound(Uuid currentBootId) {
        return marked(false, false, false, ackedFrom, currentBootId);
    }

    /** Records that the replica has stopped, and that its whole log is flushed. */
    public ReplicaRecord closed(long endOffset, long commitOffset) {
        return with(starts, endOffset, commitOffset).marked(true, damaged, contradicted, ackedFrom, bootId);
    }

    /**
     * Whether batches that were acknowledged from the page cache may be lost, because the machine has restarted since
     * (rule M5).
     *
     * @param topicAcksFromPageCache what the topic's settings say. They may be outdated, so they count only if nothing
     *     better was recorded
     */
    public boolean mayHaveLost(Uuid currentBootId, boolean topicAcksFromPageCache) {
        boolean reliedOnPageCache =
                ackedFrom == AckedFrom.PAGE_CACHE || (ackedFrom == AckedFrom.UNKNOWN && topicAcksFromPageCache);
        return reliedOnPageCache && !clean && !bootId.equals(currentBootId);
    }
}
