package barnabas.queue;

/** When the record at an offset is due. Delayed records become open in this order (rule Q25). */
public record DueTime(long timeMs, long offset) implements Comparable<DueTime> {
    @Override
    public int compareTo(DueTime other) {
        return timeMs != other.timeMs ? Long.compare(timeMs, other.timeMs) : Long.compare(offset, other.offset);
    }
}
