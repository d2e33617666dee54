package barnabas.client;

import akka.actor.ActorRef;
import barnabas.client.consume.Subscribed;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A subscription to topics. The consumer group distributes their partitions among its members. See
 * {@link Subscriptions}.
 */
public final class AutoSubscription implements Subscription {
    private final Subscribed subscribed;
    private final @Nullable ActorRef listener;
    private final @Nullable PartitionAssignmentHandler handler;

    AutoSubscription(Subscribed subscribed) {
        this(subscribed, null, null);
    }

    private AutoSubscription(
            Subscribed subscribed, @Nullable ActorRef listener, @Nullable PartitionAssignmentHandler handler) {
        this.subscribed = subscribed;
        this.listener = listener;
        this.handler = handler;
    }

    @Nullable ActorRef listener() {
        return listener;
    }

    @Nullable PartitionAssignmentHandler handler() {
        return handler;
    }

    /**
     * Sends this actor a {@link TopicPartitionsAssigned} or {@link TopicPartitionsRevoked} whenever the source's
     * partitions change. The source does not wait for the actor.
     */
    public AutoSubscription withRebalanceListener(ActorRef newListener) {
        return new AutoSubscription(subscribed, newListener, handler);
    }

    /** Calls this handler whenever the source's partitions change. The change waits for it. */
    public AutoSubscription withPartitionAssignmentHandler(PartitionAssignmentHandler newHandler) {
        return new AutoSubscription(subscribed, listener, newHandler);
    }

    Subscribed subscribed() {
        return subscribed;
    }

    /**
     * Ends this subscription at the given offsets. The source emits the records before them, and completes when it has
     * reached the end of every partition that it owns. It reads nothing from partitions without an end offset. A source
     * that owns no partition does not complete, but waits for one.
     *
     * <p>When the source has completed, the stream has {@code stop-timeout} to commit the last records, or
     * {@code revocation-timeout} if that is longer. Later commits fail.
     *
     * <p>Only sources of records support this. Partitioned sources fail.
     *
     * @param ends by partition, the offset after the last record to read
     */
    public AutoSubscription until(Map<TopicPartition, Long> ends) {
        return new AutoSubscription(subscribed.until(ends), listener, handler);
    }
}
