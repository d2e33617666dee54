package barnabas.log;

import barnabas.model.Starts;

/**
 * What {@code StateLog} has recorded about a log: where it starts, and how far it was flushed (rule L4). Recovery needs
 * this to tell damage from a torn end.
 *
 * @param starts the log has nothing below the local start. It keeps a record of its own, and the higher one counts
 * @param flushedOffset everything below it was flushed once. If it is missing or changed, that is damage (rule L8)
 */
public record LogStart(Starts starts, long flushedOffset) {
    /** For a log without a recorded state. */
    public static final LogStart NEW = new LogStart(0, 0);

    /** For a log that has no records in a store. */
    public LogStart(long startOffset, long flushedOffset) {
        this(Starts.at(startOffset), flushedOffset);
    }

    /** The same with a higher flushed offset, if more is known to be flushed. */
    LogStart flushedTo(long offset) {
        return new LogStart(starts, Math.max(flushedOffset, offset));
    }
}
