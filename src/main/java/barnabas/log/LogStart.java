package barnabas.log;

/**
 * What {@code StateLog} has recorded about a log: where it starts, and how far it was flushed (rule L4). Recovery needs
 * this to tell damage from a torn end.
 *
 * @param startOffset readers get nothing below it. The log keeps a record of its own, and the higher one counts
 * @param flushedOffset everything below it was flushed once. If it is missing or changed, that is damage (rule L8)
 */
public record LogStart(long startOffset, long flushedOffset) {
    /** For a log without a recorded state. */
    public static final LogStart NEW = new LogStart(0, 0);

    /** The same with a higher flushed offset, if more is known to be flushed. */
    LogStart flushedTo(long offset) {
        return new LogStart(startOffset, Math.max(flushedOffset, offset));
    }
}
