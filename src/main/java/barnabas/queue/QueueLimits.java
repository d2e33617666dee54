package barnabas.queue;

/**
 * The bounds of one share partition. Only tests use others than {@link #DEFAULT}.
 *
 * @param openMax open records (rule Q32)
 * @param openMaxWithoutMemory the records that it may take in although the broker has no memory left (rule Q33)
 * @param delayedMax delayed records (rule Q32)
 * @param intervalsMax the intervals that cover the delayed records (rule Q26)
 * @param headBytesMax the ranges in a head (rule Q6)
 * @param scanRecordsMax the records that one scan of the log looks at
 * @param failedRangesMax the ranges of failed records at which the cursor waits (rule Q42)
 */
public record QueueLimits(
        int openMax,
        int openMaxWithoutMemory,
        int delayedMax,
        int intervalsMax,
        int headBytesMax,
        int scanRecordsMax,
        int failedRangesMax) {
    public static final QueueLimits DEFAULT = new QueueLimits(10_000, 100, 1_000_000, 256, 1024, 4096, 10_000);
}
