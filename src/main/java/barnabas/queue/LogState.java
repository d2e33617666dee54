package barnabas.queue;

import org.apache.kafka.common.protocol.Errors;

/**
 * This broker's replica of a partition at one moment.
 *
 * @param error NONE if the replica leads. Otherwise all other fields are meaningless
 * @param canServe whether the leader has a lease and knows the latest offset (rules T2, C2)
 */
public record LogState(
        Errors error,
        String topic,
        int leaderEpoch,
        boolean canServe,
        long earliestOffset,
        long latestOffset,
        long lastStable) {
    public static LogState refused(Errors error) {
        return new LogState(error, "", -1, false, -1, -1, -1);
    }

    /** Where the log ends for a group. */
    public long readableEnd(QueueSettings settings) {
        return settings.readCommitted() ? lastStable : latestOffset;
    }

    boolean isUnknown() {
        return error == Errors.UNKNOWN_TOPIC_ID || error == Errors.UNKNOWN_TOPIC_OR_PARTITION;
    }
}
