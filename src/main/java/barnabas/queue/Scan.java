package barnabas.queue;

import java.util.List;

/**
 * A question for the log: which records are there at these offsets? Control batches are no records.
 *
 * @param ranges ascending
 * @param maxRecords the scan may end when it has found so many. It may also end earlier
 * @param readCommitted whether aborted batches are no records either
 * @param needsKeysAndHeaders whether keys and headers are needed
 * @param isAtCursor false if the records were taken in before
 */
public record Scan(
        SharePartitionRef partition,
        List<OffsetRange> ranges,
        int maxRecords,
        boolean readCommitted,
        boolean needsKeysAndHeaders,
        boolean isAtCursor) {

    /**
     * The answer.
     *
     * @param failed whether the log is damaged, or its disk fails, at {@code end}
     * @param spans all records of the ranges below {@code end}, ascending
     * @param badTimes the records whose headers name no valid time (rule Q25)
     * @param suspectDelays what is wrong with the first few headers that their producers can hardly have meant
     */
    public record Result(boolean failed, List<Span> spans, long end, int badTimes, List<String> suspectDelays) {}

    public long from() {
        return ranges.get(0).first();
    }
}
