package barnabas.tier;

/**
 * How far a leader's log reaches at one moment.
 *
 * @param logStart the first offset that clients can read
 * @param localStart the first offset on the leader's disk
 */
public record LogOffsets(long logStart, long localStart, long highWatermark) {}
