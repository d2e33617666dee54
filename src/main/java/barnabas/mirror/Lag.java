package barnabas.mirror;

import barnabas.metadata.CopyPosition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Follows how far one partition is behind its source (rule Y24). The lag in time is the time since the newest fetch was sent
 * whose high watermark is committed here, because a forced promotion would lose what the source has got since. Times are
 * milliseconds of a monotonic clock.
 */
public final class Lag {
    private static final int UNCOMMITTED_MAX = 64;
    private static final long TREND_MS = 5_000;

    /** A shorter time shows only the size of one response. */
    private static final long TREND_MIN_MS = 1_000;

    private record Fetch(long sentMs, long sourceEnd) {}

    private record Sample(long atMs, long offsets) {}

    private final List<Fetch> uncommitted = new ArrayList<>();
    private @Nullable Fetch committed;
    private long sourceStart = -1;
    private long sourceEnd = -1;
    private long endMovedMs;
    private long respondedMs;
    private long end;
    private @Nullable Sample older;
    private @Nullable Sample newer;

    public void onResponse(long sentMs, long nowMs, long logStart, long highWatermark) {
        endMovedMs = highWatermark == sourceEnd ? endMovedMs : nowMs;
        respondedMs = nowMs;
        sourceStart = logStart;
        sourceEnd = highWatermark;
        if (uncommitted.size() == UNCOMMITTED_MAX) {
            // A long copy keeps fetches at about even distances. Its lag then seems a little larger, but never smaller.
            uncommitted.remove(IntStream.range(1, UNCOMMITTED_MAX - 1)
                    .boxed()
                    .min(Comparator.comparingLong(
                            index -> uncommitted.get(index + 1).sentMs()
                                    - uncommitted.get(index - 1).sentMs()))
                    .orElseThrow()
                    .intValue());
        }
        uncommitted.add(new Fetch(sentMs, highWatermark));
    }

    /** Call this after each response, and before {@link #status}. */
    public void onCommitted(long highWatermark, long nowMs) {
        end = highWatermark;
        while (!uncommitted.isEmpty() && uncommitted.get(0).sourceEnd() <= highWatermark) {
            committed = uncommitted.remove(0);
        }
        if (sourceEnd >= 0 && (newer == null || nowMs - newer.atMs() >= TREND_MS)) {
            Sample now = new Sample(nowMs, CopyPosition.lag(sourceStart, sourceEnd, end));
            older = newer == null || nowMs - newer.atMs() > 2 * TREND_MS ? now : newer;
            newer = now;
        }
    }

    /** Empty until a fetch is committed. */
    public OptionalLong lagMs(long nowMs) {
        return committed == null ? OptionalLong.empty() : OptionalLong.of(nowMs - committed.sentMs());
    }

    /**
     * The state at this moment.
     *
     * @param lastRecordAgeMs stands in until a fetch is committed; -1 if there is no record
     */
    public CopyStatus status(@Nullable String waitsFor, long nowMs, long lastRecordAgeMs) {
        return new CopyStatus(
                waitsFor,
                sourceStart,
                sourceEnd,
                respondedMs - endMovedMs,
                offsetsPerSecond(nowMs),
                lagMs(nowMs).orElse(lastRecordAgeMs),
                nowMs - respondedMs,
                List.of());
    }

    /** Over the last five to ten seconds. Negative if the source grows faster than the copy. */
    private double offsetsPerSecond(long nowMs) {
        return older == null || nowMs - older.atMs() < TREND_MIN_MS
                ? 0
                : 1000.0 * (older.offsets() - CopyPosition.lag(sourceStart, sourceEnd, end)) / (nowMs - older.atMs());
    }
}
