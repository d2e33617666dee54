package barnabas.cli.cluster;

import barnabas.cli.common.Durations;

/** Describes how far a drain is. The time left follows from the rate so far. */
final class DrainProgress {
    /** Before this, the rate mostly shows how long the first moves take to begin. */
    private static final long ESTIMATE_AFTER_MS = 5_000;

    private final long begunMs;
    private long totalBytes;

    DrainProgress(long totalBytes, long nowMs) {
        this.totalBytes = totalBytes;
        this.begunMs = nowMs;
    }

    String describe(int leftReplicas, long leftBytes, long nowMs) {
        totalBytes = Math.max(totalBytes, leftBytes); // producers continue
        long copiedBytes = totalBytes - leftBytes;
        String line =
                BalanceText.count(leftReplicas, "replica") + " left, " + BalanceText.copied(copiedBytes, totalBytes);
        long seconds = copiedBytes == 0 ? 0 : Math.round((nowMs - begunMs) / 1000.0 * leftBytes / copiedBytes);
        return seconds == 0 || nowMs - begunMs < ESTIMATE_AFTER_MS
                ? line
                : line + ", about " + Durations.rounded(seconds);
    }
}
