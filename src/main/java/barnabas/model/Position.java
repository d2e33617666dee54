package barnabas.model;

/**
 * An offset in a log, and the epoch of the last batch before it. Voters compare the ends of two logs in this form:
 * first the epoch, then the offset (rule L1; Raft, section 5.4.1). A new log ends at {@link #START}.
 */
public record Position(int epoch, long endOffset) implements Comparable<Position> {
    /** The epoch of an empty log. */
    public static final int NO_EPOCH = -1;

    /**
     * A forced recovery raises the epoch by so much. The lost brokers may have used the next epochs, and two histories
     * must not share a position (rule U4).
     */
    public static final int EPOCHS_PER_RECOVERY = 10_000;

    public static final Position START = new Position(NO_EPOCH, 0);

    /** A number that each forced recovery raises, and that elections hardly ever do (rule U4). */
    public static int recoveriesBefore(int epoch) {
        return epoch / EPOCHS_PER_RECOVERY;
    }

    @Override
    public int compareTo(Position other) {
        int byEpoch = Integer.compare(epoch, other.epoch);
        return byEpoch != 0 ? byEpoch : Long.compare(endOffset, other.endOffset);
    }
}
