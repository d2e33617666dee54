package barnabas.queue;

import barnabas.model.LastDeliveryHint;
import barnabas.model.Outcome;
import barnabas.model.TopicIdPartition;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;

/**
 * The answer to a {@link ShareRequest}.
 *
 * @param outcome of the whole request
 * @param partitions those that have acknowledgements, records or an error
 */
public record ShareResponse(
        long ticket, Outcome outcome, long lockMs, Map<TopicIdPartition, Partition> partitions, LastDeliveryHint hint) {
    public static final Outcome NO_SESSION =
            Outcome.refused(Errors.SHARE_SESSION_NOT_FOUND, "The member has no session of this user.");

    public static ShareResponse refused(long ticket, Outcome outcome) {
        return new ShareResponse(ticket, outcome, 0, Map.of(), LastDeliveryHint.NONE);
    }

    /**
     * What the response says about one partition.
     *
     * @param error of the fetch (rule Q3)
     * @param acknowledged the outcome of its acknowledgements
     * @param delivered ascending
     */
    public record Partition(Errors error, Outcome acknowledged, List<Delivered> delivered) {
        static final Partition NOTHING = new Partition(Errors.NONE, Outcome.DONE, List.of());
    }

    /** Records that the member has locked now. */
    public record Delivered(long first, long last, int deliveryCount) {}
}
