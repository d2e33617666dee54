package barnabas.metadata;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What is known of the copy of one partition (rule Y25). Each number can be {@link #UNKNOWN}. Times are of the wall clock.
 *
 * @param end the end of the copy. After its promotion, this stays as it was then
 * @param sourceStart until the copy has begun, the first one that was seen
 * @param seenMs when the source had this start and this end
 * @param levelMs the copy has all that the source had at this time
 * @param beganMs when the source was seen last while the copy had none of its records, or else first
 * @param schemaIds earlier ids of this cluster's registry that copied records use (rule R23)
 */
public record CopyPosition(
        int partition,
        long end,
        long sourceStart,
        long sourceEnd,
        long seenMs,
        long levelMs,
        long beganMs,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Integer> schemaIds) {
    public static final long UNKNOWN = -1;

    /** A few ids show the conflict. */
    public static final int SCHEMA_IDS_MAX = 10;

    public CopyPosition {
        schemaIds = schemaIds == null ? List.of() : List.copyOf(schemaIds);
    }

    /** One observation. */
    public CopyPosition(
            int partition,
            long end,
            long sourceStart,
            long sourceEnd,
            long seenMs,
            long levelMs,
            List<Integer> schemaIds) {
        this(partition, end, sourceStart, sourceEnd, seenMs, levelMs, seenMs, schemaIds);
    }

    public static CopyPosition unknown(int partition) {
        return new CopyPosition(partition, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, List.of());
    }

    /** The offsets that a copy with this end lacks. What the source had deleted before the copy began does not count. */
    public static long lag(long sourceStart, long sourceEnd, long end) {
        return Math.max(0, sourceEnd - (end > 0 ? end : sourceStart));
    }

    /** The offsets that the source had at {@link #seenMs}, and that the copy lacks. Empty if one of the ends is unknown. */
    public OptionalLong lag() {
        return end == UNKNOWN || sourceEnd == UNKNOWN
                ? OptionalLong.empty()
                : OptionalLong.of(lag(sourceStart, sourceEnd, end));
    }

    /** The newer of each figure, so that the order in which two observations arrive does not matter. */
    public CopyPosition merge(CopyPosition other) {
        CopyPosition newer = other.seenMs >= seenMs ? other : this;
        boolean hasNotBegun = Math.max(end, other.end) <= 0 && sourceStart != UNKNOWN && other.sourceStart != UNKNOWN;
        LongStream began = LongStream.of(beganMs, other.beganMs).filter(ms -> ms != UNKNOWN);
        return new CopyPosition(
                partition,
                Math.max(end, other.end),
                hasNotBegun ? Math.min(sourceStart, other.sourceStart) : newer.sourceStart,
                newer.sourceEnd,
                newer.seenMs,
                Math.max(levelMs, other.levelMs),
                (Math.max(end, other.end) <= newer.sourceStart ? began.max() : began.min()).orElse(UNKNOWN),
                Stream.concat(other.schemaIds.stream(), schemaIds.stream())
                        .distinct()
                        .limit(SCHEMA_IDS_MAX)
                        .sorted()
                        .toList());
    }
}
