package barnabas.mirror;

import barnabas.config.TopicSettings;
import barnabas.metadata.CopyPosition;
import java.time.Duration;

/**
 * Finds out whether a copy is so far behind that its source may have removed a tombstone or a marker that it lacks (rule Y11).
 * The source keeps these for {@code delete.retention.ms} after it has removed the records that they end. Times are of the wall clock.
 */
public final class TombstoneDeadline {
    /** A topic can keep its tombstones so briefly that no reader is sure to see them. It could not be copied at all otherwise. */
    static final long RETENTION_MIN_MS = Duration.ofHours(1).toMillis();

    private final long leadsSinceMs;

    /** When this leader last knew that no record of the copy needs a tombstone that the source had. */
    private long safeMs = CopyPosition.UNKNOWN;

    public TombstoneDeadline(long leadsSinceMs) {
        this.leadsSinceMs = leadsSinceMs;
    }

    /** At this time, the copy had all that the source had, or no record that the source still has. */
    public void onSafeAt(long timeMs) {
        safeMs = Math.max(safeMs, timeMs);
    }

    /** @param stored what earlier leaders have found. Without that, only this leadership counts */
    public boolean hasPassed(TopicSettings topic, CopyPosition stored, long nowMs) {
        long beforeMs = stored.firstSeenMs() == CopyPosition.UNKNOWN
                ? leadsSinceMs
                : Math.max(stored.firstSeenMs(), stored.levelMs());
        return topic.cleanup().compacts()
                && nowMs - Math.max(safeMs, beforeMs)
                        > Math.max(RETENTION_MIN_MS, topic.compaction().deleteRetentionMs());
    }
}
