package barnabas.partition;

import barnabas.config.TopicSettings;
import barnabas.consensus.LeaseCondition;
import barnabas.log.LogView;
import barnabas.tier.RemotePartition;
import barnabas.tier.RemoteStatus;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

/**
 * The state of a replica at one moment, as its readers see it (rule C5).
 *
 * @param leaderEpoch the epoch of the newest leader that it has known, or -1 (rule C1)
 * @param lease the condition of the leader's lease; null if this replica does not lead
 * @param coversElection whether the leader has committed everything that its log held at the election (rule C2)
 * @param lastStableOffset below it, all transactions are decided (rule X25)
 * @param logStart the first offset that can be read. Below the start of {@code log}, the records are in the store
 * @param earliestOffset where clients see the log begin, see {@link ClientOffsets}
 * @param earliestEpoch the epoch of the first batch on this disk; the leader's if there is none (rule C3)
 * @param latestOffset where clients see the log end
 * @param latestStableOffset where clients that read only committed records see it end
 * @param remote null unless this replica leads a tiered partition, and has committed all that it has inherited
 */
record Published(
        int leaderEpoch,
        @Nullable LeaseCondition lease,
        boolean coversElection,
        long highWatermark,
        long lastStableOffset,
        long logStart,
        long earliestOffset,
        int earliestEpoch,
        long latestOffset,
        long latestStableOffset,
        TopicSettings settings,
        LogView log,
        @Nullable RemotePartition remote) {
    boolean leads() {
        return lease != null;
    }

    /** Whether readers see the log begin and end where they did in {@code other}. */
    boolean showsSameOffsets(Published other) {
        return highWatermark == other.highWatermark
                && lastStableOffset == other.lastStableOffset
                && earliestOffset == other.earliestOffset
                && log.startOffset() == other.log.startOffset()
                && latestOffset == other.latestOffset
                && latestStableOffset == other.latestStableOffset;
    }

    Published withoutLead() {
        return new Published(
                leaderEpoch,
                null,
                false,
                highWatermark,
                lastStableOffset,
                logStart,
                earliestOffset,
                earliestEpoch,
                latestOffset,
                latestStableOffset,
                settings,
                log,
                null);
    }

    @Nullable RemoteStatus remoteStatus() {
        TopicSettings.Tiering tiering = settings.tiering();
        return remote == null || !tiering.enabled()
                ? null
                : remote.status(log, tiering.mode() == TopicSettings.Tiering.Mode.COPYING);
    }

    /** Whether a read from this offset begins below the local start (rule U10). */
    boolean isOnlyInStore(long offset) {
        return offset >= earliestOffset && Math.max(offset, logStart) < log.startOffset();
    }

    /**
     * The latest offset for a client that reads at {@code reader}. If the client has already passed control batches
     * at the end of the log, it must not seem to be beyond the end.
     */
    long latestOffset(long reader) {
        return Math.max(latestOffset, Math.min(reader, highWatermark));
    }

    /** The last stable offset for a client that reads at {@code reader}. */
    long latestStableOffset(long reader) {
        return Math.max(latestStableOffset, Math.min(reader, lastStableOffset));
    }

    /** Where a client with this isolation level sees the log end. */
    long end(IsolationLevel isolation) {
        return isolation == IsolationLevel.READ_COMMITTED ? latestStableOffset : latestOffset;
    }
}
