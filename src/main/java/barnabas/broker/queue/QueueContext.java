package barnabas.broker.queue;

import barnabas.broker.MetadataCache;
import barnabas.events.Events;
import barnabas.log.WallClock;
import barnabas.metadata.TopicImage;
import barnabas.metrics.Meters;
import barnabas.model.PartitionId;
import barnabas.model.TopicIdPartition;
import barnabas.partition.Replica;
import barnabas.queue.LogState;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * What the share partitions of a broker use of it.
 *
 * @param coldReads runs reads that may wait for the disk, and opens batches
 */
public record QueueContext(
        MetadataCache metadata,
        Function<PartitionId, @Nullable Replica> replicas,
        QueueConfigs configs,
        ShareStore store,
        DeadLetters deadLetters,
        WallClock clock,
        Executor coldReads,
        Events events,
        Meters meters) {

    /** This broker's replica of a partition, with the id of that; null if it has none. */
    @Nullable Replica replica(TopicIdPartition partition) {
        TopicImage topic = metadata.image().topic(partition.topicId());
        return topic == null
                ? null
                : replicas.apply(new PartitionId(topic.name(), partition.partition(), partition.topicId()));
    }

    /** @param replica from {@link #replica} */
    LogState state(TopicIdPartition partition, @Nullable Replica replica) {
        // The metadata come first, because the replica of a deleted topic looks like a former leader.
        TopicImage topic = metadata.image().topic(partition.topicId());
        if (topic == null) {
            return LogState.refused(Errors.UNKNOWN_TOPIC_ID);
        }
        if (replica == null) {
            boolean exists = topic.partition(partition.partition()) != null;
            return LogState.refused(exists ? Errors.NOT_LEADER_OR_FOLLOWER : Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
        Replica.Snapshot now = replica.snapshot();
        if (!now.leading() && !replica.leads()) {
            return LogState.refused(Errors.NOT_LEADER_OR_FOLLOWER);
        }
        return new LogState(
                Errors.NONE,
                replica.topicPartition().topic(),
                now.leaderEpoch(),
                now.leading() && now.coversElection(),
                now.earliestOffset(),
                now.latestOffset(),
                now.lastStableOffset());
    }
}
