package barnabas.model;

/**
 * The two starts of a partition's log, which are always sent and stored together (rule U5). The records between them
 * are only in the store of tiered topics. Each start only rises.
 *
 * @param localStart the first offset on the brokers' disks
 * @param explicitLogStart the first offset that clients can read, or {@link #SAME}. Never above the local start
 */
public record Starts(long localStart, long explicitLogStart) {
    /**
     * The log start is the local start, as in all data before {@link FeatureLevel#TIERING}. This loses against every
     * real value, so a replica that has lost its state cannot delete the remote log.
     */
    public static final long SAME = -1;

    public static final Starts ZERO = at(0);

    public Starts {
        explicitLogStart = Math.max(SAME, Math.min(explicitLogStart, localStart));
    }

    public static Starts at(long offset) {
        return new Starts(offset, SAME);
    }

    public boolean isExplicit() {
        return explicitLogStart != SAME;
    }

    /** The first offset that clients can read. */
    public long logStart() {
        return isExplicit() ? explicitLogStart : localStart;
    }

    /** Whether neither start is below that of {@code other}. */
    public boolean covers(Starts other) {
        return localStart >= other.localStart && explicitLogStart >= other.explicitLogStart;
    }

    /** The higher of each start. */
    public Starts max(Starts other) {
        return covers(other)
                ? this
                : new Starts(
                        Math.max(localStart, other.localStart), Math.max(explicitLogStart, other.explicitLogStart));
    }

    public Starts atMost(long offset) {
        return localStart <= offset ? this : new Starts(offset, explicitLogStart);
    }

    /**
     * After the records below an offset were deleted from both tiers (rule U6).
     *
     * @param explicitly false in a cluster below {@link FeatureLevel#TIERING}
     */
    public Starts deletedBelow(long offset, boolean explicitly) {
        return offset <= logStart() ? this : max(new Starts(offset, explicitly || isExplicit() ? offset : SAME));
    }

    /** After the records below an offset were deleted from the brokers' disks only (rule U6). */
    public Starts droppedBelow(long offset) {
        return offset <= localStart ? this : new Starts(offset, logStart());
    }
}
