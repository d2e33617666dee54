package barnabas.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the leader of a partition knows about a share group there (rules Q9, Q37).
 *
 * @param latestOffset where the partition ends, also behind an open transaction
 * @param oldestDueMs when the oldest unfinished record that is due became due, by its timestamp; or
 *     {@link #NONE_DUE}, or {@link #AGE_UNKNOWN}
 * @param records null if the share partition is not open on the leader
 * @param full why the cursor waits at a limit (rules Q32, Q33); null if it does not
 * @param deadLettersBlocked why dead letters cannot be written (rule Q30); null if they can
 */
public record ShareStatus(
        long earliestOffset,
        long latestOffset,
        long oldestDueMs,
        @Nullable Records records,
        @Nullable String full,
        @Nullable String deadLettersBlocked,
        List<ShareWait> waits) {
    public static final long NONE_DUE = -1;
    public static final long AGE_UNKNOWN = -2;

    /** The unfinished records below the cursor, by state. */
    public record Records(
            long startOffset, long cursor, long available, long locked, long waiting, long delayed, long dead) {
        public long unfinished() {
            return available + locked + waiting + delayed + dead;
        }
    }

    /** The lag of a share partition with this cursor and so many unfinished records below it (rule Q9). */
    public long lag(long cursor, long unfinished) {
        return unfinished + Math.max(0, latestOffset - Math.max(cursor, earliestOffset));
    }

    public ShareStatus withWaits(List<ShareWait> newWaits) {
        return new ShareStatus(earliestOffset, latestOffset, oldestDueMs, records, full, deadLettersBlocked, newWaits);
    }
}
