package barnabas.client.consume;

/** Where to begin to read a partition. */
public sealed interface Start {
    /**
     * At an offset.
     *
     * @param leaderEpoch epoch of the record before this offset, or -1 if it is unknown. With the epoch, the consumer
     *     notices if the log was truncated (KIP-320)
     */
    record AtOffset(long offset, int leaderEpoch) implements Start {}

    /**
     * At the first record with this timestamp, in milliseconds, or a later one. Without such a record, at the
     * partition's end.
     */
    record AtTime(long timestamp) implements Start {}

    /** Where the reset policy says. */
    record ByPolicy() implements Start {}
}
