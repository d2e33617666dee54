package barnabas.mirror;

/**
 * What the leader of a mirror's partition says about it.
 *
 * @param end the latest offset
 * @param isPromoted whether its promotion batch is committed
 */
public record PartitionReport(
        String topic,
        int partition,
        int leaderEpoch,
        long end,
        long lastStableOffset,
        boolean isPromoted,
        CopyStatus copy) {}
