package barnabas.consensus;

import barnabas.model.Position;
import barnabas.model.Starts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What has to be done after an input. {@link ReplicaLoop} has it carried out in a fixed order, without waiting in
 * between: the replica itself keeps back the messages that must follow a flush of {@code state.log}, until it learns of
 * the flush.
 *
 * @param store append this to {@code state.log} and flush it, together with others; then input
 *     {@link Input.StateStored}
 * @param leadership announce on all links that this replica leads, or withdraw that, BEFORE anything below is done
 *     (rule T1)
 * @param cut truncate the log, through the same journal actor that writes it (rule L6); then input
 *     {@link Input.CutDone}
 * @param reset begin a new log in a new folder (rule M6); then input {@link Input.ResetDone}
 * @param persists pass these batches to the journal, in this order. While a write is under way, collect them for the
 *     next one. Then input {@link Input.Written} and, after the flush, {@link Input.Flushed}
 * @param batchSends appends that need batches: read them from the log, send the append, then input
 *     {@link Input.BatchesSent}
 * @param messages send these
 * @param highWatermark publish this to readers
 * @param ackThrough answer {@code acks=all} producers whose batches lie below this offset (rules A4, T2)
 * @param starts hide everything below the log start, and delete the segments below the local start
 * @param recordedLogStart answer DeleteRecords requests up to this offset (rule M6)
 * @param notices report these to people, in the broker's log and as events
 * @param wakeAtMs tick the replica at this time at the latest; {@link #NO_WAKE} if it waits for nothing
 */
public record Output(
        @Nullable Store store,
        @Nullable Leadership leadership,
        @Nullable Cut cut,
        @Nullable NewLog reset,
        List<Persist> persists,
        List<SendBatches> batchSends,
        List<Message> messages,
        long highWatermark,
        long ackThrough,
        Starts starts,
        long recordedLogStart,
        List<Notice> notices,
        long wakeAtMs) {
    public static final long NO_WAKE = Long.MAX_VALUE;

    /** A record for {@code state.log}. */
    public record Store(long sequence, HardState state) {}

    /** Announces that this replica leads in an epoch, or withdraws that. */
    public record Leadership(int epoch, boolean leads) {}

    /**
     * Truncates the log.
     *
     * @param generation identifies the log after the truncation. Results of writes and flushes before it are ignored
     *     (rule L6)
     * @param endOffset the new end of the log
     */
    public record Cut(long generation, long endOffset) {}

    /**
     * Replaces the log by an empty one that begins at the leader's local start.
     *
     * @param discardsCommitted whether the old log may have had committed batches above the start. The driver then stores
     *     {@link LogIntegrity#DAMAGED} BEFORE it discards the log (rule M7)
     */
    public record NewLog(
            long generation, Position start, Membership membership, long explicitLogStart, boolean discardsCommitted) {}

    /**
     * Batches for the journal. On a leader, they come from producers or from the leader itself. On a follower, they
     * come from the append that was just received.
     *
     * @param generation identifies the log. The answer has to repeat it
     * @param expectedEnd the offset at which the log must end before the write (rule L6)
     * @param gapsBelow offsets may be missing before a batch that begins at this offset or below (rule M7); 0 if none
     *     may be missing
     */
    public record Persist(long generation, long expectedEnd, List<Batch> batches, long gapsBelow) {}

    /**
     * Asks the driver to read batches from the log and to send them to a follower.
     *
     * @param head the append without its batches. They begin at its position
     * @param endOffset where to stop reading
     * @param maxBytes read no more than this, but at least one batch
     * @param tombstonesBelow when the replica decided this, compaction had removed tombstones below this offset. If it
     *     has removed later ones by the time of the read, and the batches begin below those, do not send them, but
     *     input {@link Input.TombstonesRemoved} (rule M7)
     */
    public record SendBatches(Message.Append head, long endOffset, int maxBytes, long tombstonesBelow) {}

    /** Something that operators should know. */
    public enum Notice {
        /**
         * Fewer than a majority of the voters were sound, and the one with the best log was elected. Acknowledged
         * records may be lost (rule M5).
         */
        DATA_MAY_BE_LOST,
        /**
         * The replica was not sound, and now has everything that its leader had. Its vote counts again (rules L8, M5).
         */
        SOUND_AGAIN,
        /**
         * The leader's log contradicts a committed record, because of a bug or a broken disk. The replica has stopped
         * (rule A1).
         */
        CONTRADICTION,
        /** The disk has not answered for too long. No replica of this broker leads if others can (rule T1). */
        DISK_HANGS,
        /** The disk has answered again. */
        DISK_ANSWERS,
        /** A hand-over has ended, and the other replica does not lead (rule C6). */
        TRANSFER_FAILED
    }
}
