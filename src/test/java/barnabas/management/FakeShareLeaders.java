package barnabas.management;

import barnabas.broker.queue.ShareLeaders;
import barnabas.model.ShareStatus;
import barnabas.model.TopicIdPartition;
import barnabas.queue.Redelivered;
import barnabas.queue.RedeliveryRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;

/** Leaders of share partitions that report what the test has set, for any group. */
public final class FakeShareLeaders implements ShareLeaders {
    /** The leaders of other partitions do not answer. */
    public final Map<TopicIdPartition, ShareStatus> statuses = new ConcurrentHashMap<>();

    public volatile Function<List<Long>, CompletionStage<Redelivered>> onRedeliver =
            offsets -> CompletableFuture.completedFuture(Redelivered.refused(Errors.NOT_LEADER_OR_FOLLOWER));

    @Override
    public CompletionStage<Void> drop(String group, Set<TopicIdPartition> partitions) {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<Map<TopicIdPartition, ShareStatus>> status(
            String group, Map<TopicIdPartition, Long> startOffsets) {
        return CompletableFuture.completedFuture(Map.copyOf(statuses));
    }

    @Override
    public CompletionStage<Redelivered> redeliver(String group, TopicIdPartition partition, RedeliveryRequest request) {
        return onRedeliver.apply(((RedeliveryRequest.Offsets) request).offsets());
    }
}
