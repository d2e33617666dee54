package barnabas.mirror;

import org.jspecify.annotations.Nullable;

/** Finds how fast the lag of one partition shrinks, over the last five to ten seconds. Not thread-safe. */
public final class LagTrend {
    private static final long WINDOW_MS = 5_000;

    /** A shorter time shows only the size of one response. */
    private static final long MEASURED_MIN_MS = 1_000;

    private record Sample(long atMs, long lag) {}

    private @Nullable Sample older;
    private @Nullable Sample newer;

    public void add(long nowMs, long lag) {
        if (newer == null || nowMs - newer.atMs() >= WINDOW_MS) {
            Sample now = new Sample(nowMs, lag);
            older = newer == null ? now : newer;
            newer = now;
        }
    }

    /** Negative if the source grows faster than the copy, and 0 if that is not known yet. */
    public double offsetsPerSecond(long nowMs, long lag) {
        return older == null || nowMs - older.atMs() < MEASURED_MIN_MS
                ? 0
                : 1000.0 * (older.lag() - lag) / (nowMs - older.atMs());
    }
}
