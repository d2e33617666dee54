package barnabas.broker.queue;

import barnabas.model.ShareStatus;
import barnabas.model.TopicIdPartition;
import barnabas.queue.Redelivered;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.Errors;

/** The share partitions that this broker leads. Thread-safe. */
public final class Queues implements ShareLeaders {
    @Override
    public CompletionStage<Void> drop(String group, Set<TopicIdPartition> partitions) {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<Map<TopicIdPartition, ShareStatus>> status(
            String group, Map<TopicIdPartition, Long> startOffsets) {
        return CompletableFuture.completedFuture(Map.of());
    }

    @Override
    public CompletionStage<Redelivered> redeliver(String group, TopicIdPartition partition, List<Long> offsets) {
        return CompletableFuture.completedFuture(Redelivered.refused(Errors.NOT_LEADER_OR_FOLLOWER));
    }

    /** Called when a replica has announced itself as the leader of a partition of {@code __consumer_offsets}. */
    public void coordinatorFound() {}

    /** The number of share sessions. */
    public int sessions() {
        return 0;
    }

    /** What open records, delayed records and opened batches take (rule Q33). */
    public long memoryBytes() {
        return 0;
    }
}
