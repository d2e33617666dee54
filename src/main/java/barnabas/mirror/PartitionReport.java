package barnabas.mirror;

import org.jspecify.annotations.Nullable;

/**
 * What the leader of a mirror's partition says about it.
 *
 * @param end the latest offset
 * @param isPromoted whether its promotion batch is committed
 * @param isRetentionDue whether retention would delete records at once; null if nobody has asked, or if that is unknown
 */
public record PartitionReport(
        String topic,
        int partition,
        int leaderEpoch,
        long end,
        long lastStableOffset,
        boolean isPromoted,
        CopyStatus copy,
        @Nullable Boolean isRetentionDue) {}
