package barnabas.queue;

import java.util.List;

/**
 * The batches to read for one response, whose records are locked (rule Q14).
 *
 * @param maxBytes for all parts together. The first batch may be larger
 */
public record Read(long ticket, int maxBytes, List<Part> parts) {
    /** The offsets of one partition, ascending. */
    public record Part(SharePartitionRef partition, List<OffsetRange> ranges) {}

    /**
     * What the read of one part has found. The offsets in neither list were not reached, and follow all others.
     *
     * @param failed whether the log is damaged, or its disk fails
     * @param inResponse the offsets whose records are in the response, ascending
     * @param gone the offsets that have no records any more
     */
    public record Found(boolean failed, List<OffsetRange> inResponse, List<OffsetRange> gone) {}
}
