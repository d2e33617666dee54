package barnabas.queue;

import barnabas.model.PartitionId;
import barnabas.model.TopicIdPartition;

/**
 * Names a share partition from its opening until it is dropped. The work of a {@link QueueStep} carries it. It equals
 * only itself, so a late result never reaches a successor, even in the same leader epoch. Immutable.
 */
public final class SharePartitionRef {
    private final PartitionId id;
    private final TopicIdPartition topicIdPartition;
    private final int leaderEpoch;

    SharePartitionRef(TopicIdPartition partition, LogState log) {
        this.id = new PartitionId(log.topic(), partition.partition(), partition.topicId());
        this.topicIdPartition = partition;
        this.leaderEpoch = log.leaderEpoch();
    }

    public PartitionId id() {
        return id;
    }

    public TopicIdPartition topicIdPartition() {
        return topicIdPartition;
    }

    public int leaderEpoch() {
        return leaderEpoch;
    }

    @Override
    public String toString() {
        return id + "@" + leaderEpoch;
    }
}
