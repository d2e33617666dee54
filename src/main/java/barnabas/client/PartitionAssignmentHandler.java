package barnabas.client;

import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * Learns which partitions a source gets and gives up. See {@link AutoSubscription#withPartitionAssignmentHandler}.
 *
 * <p>The methods are called one after the other, in a thread of their own, and may block. Each gets only the partitions
 * that change: the source keeps the others during a rebalance. If a method throws, the source fails.
 */
public interface PartitionAssignmentHandler {
    /**
     * The source has stopped emitting the records of these partitions, and has waited for their commits. It releases
     * the partitions when this method returns.
     */
    void onRevoke(Set<TopicPartition> revoked, RestrictedConsumer consumer);

    /** The source begins to read these partitions when this method returns. */
    void onAssign(Set<TopicPartition> assigned, RestrictedConsumer consumer);

    /** Other members may already own these partitions, so their offsets can no longer be committed. */
    void onLost(Set<TopicPartition> lost, RestrictedConsumer consumer);

    /** The source is about to leave its group. {@link #onRevoke} follows, if it owns partitions. */
    void onStop(Set<TopicPartition> owned, RestrictedConsumer consumer);
}
