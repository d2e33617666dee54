package barnabas.mirror;

import barnabas.config.TopicSettings;
import barnabas.metadata.CopyPosition;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a copy is so far behind that its source may have removed a tombstone or a marker that it lacks (rule Y11).
 * The source keeps these for {@code delete.retention.ms} after it has removed the records that they end. Times are of the wall clock.
 */
public final class TombstoneDeadline {
    /** A topic can keep its tombstones so briefly that no reader is sure to see them. It could not be copied at all otherwise. */
    static final long RETENTION_MIN_MS = Duration.ofHours(1).toMillis();

    /** After a break, the rounds of rule Y14 bring the source's settings later than its first batches arrive. */
    private static final long SETTINGS_WITHIN_MS = Duration.ofMinutes(1).toMillis();

    private final long leadsSinceMs;

    /** When this leader last knew that no record of the copy needs a tombstone that the source had. */
    private long safeMs = CopyPosition.UNKNOWN;

    /** The largest lag with which a recent gap was fetched, and when. */
    private long lagAtGapMs;

    private long gapMs;

    public TombstoneDeadline(long leadsSinceMs) {
        this.leadsSinceMs = leadsSinceMs;
    }

    /** At this time, the copy had all that the source had, or no record that the source still has. */
    public void onSafeAt(long timeMs) {
        safeMs = Math.max(safeMs, timeMs);
    }

    /**
     * The source has responded with a gap.
     *
     * @param stored what earlier leaders have found. Without that, only this leadership counts
     */
    public void onGap(CopyPosition stored, long nowMs) {
        long beforeMs =
                stored.beganMs() == CopyPosition.UNKNOWN ? leadsSinceMs : Math.max(stored.beganMs(), stored.levelMs());
        long lagMs = nowMs - Math.max(safeMs, beforeMs);
        if (lagMs >= lagAtGapMs || nowMs - gapMs > SETTINGS_WITHIN_MS) {
            lagAtGapMs = lagMs;
            gapMs = nowMs;
        }
    }

    /** Why the copy has to stop; null if it need not. */
    public @Nullable String stop(TopicSettings topic, long nowMs) {
        boolean isMissed = topic.cleanup().compacts()
                && nowMs - gapMs <= SETTINGS_WITHIN_MS
                && lagAtGapMs > Math.max(RETENTION_MIN_MS, topic.compaction().deleteRetentionMs());
        return isMissed
                ? "the copy was further behind than delete.retention.ms, and the source's offsets have gaps, so compaction may have"
                        + " removed tombstones or the ends of transactions"
                : null;
    }
}
