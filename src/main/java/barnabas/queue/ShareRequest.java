package barnabas.queue;

import barnabas.model.LastDeliveryHint;
import barnabas.model.TopicIdPartition;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * A ShareFetch or a ShareAcknowledge.
 *
 * @param user the principal of the client
 * @param connection the number of the connection that it came on
 * @param epoch of the session: {@link #OPENS}, {@link #CLOSES}, or the next number (rule Q2)
 * @param fetch null for a ShareAcknowledge
 * @param mayRenew whether the request has {@code IsRenewAck}
 * @param mayRead whether the client may read the topic with this id
 */
public record ShareRequest(
        String member,
        String user,
        long connection,
        int epoch,
        @Nullable Fetch fetch,
        Map<TopicIdPartition, List<Acknowledgement.Batch>> acknowledgements,
        boolean mayRenew,
        Predicate<Uuid> mayRead) {
    public static final int OPENS = 0;
    public static final int CLOSES = -1;

    /**
     * What only a ShareFetch has.
     *
     * @param added to the session
     * @param forgotten by the session
     * @param maxRecords with 0, it locks nothing and only waits
     * @param wholeBatches whether it may exceed {@code maxRecords} for the rest of a batch (rule Q13)
     * @param hint what a share source says about last deliveries (rule Q39)
     */
    public record Fetch(
            List<TopicIdPartition> added,
            List<TopicIdPartition> forgotten,
            int maxRecords,
            int maxBytes,
            int maxWaitMs,
            boolean wholeBatches,
            LastDeliveryHint hint) {}
}
