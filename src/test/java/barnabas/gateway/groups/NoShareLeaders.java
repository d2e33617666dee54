package barnabas.gateway.groups;

import barnabas.broker.queue.ShareLeaders;
import barnabas.model.ShareStatus;
import barnabas.model.TopicIdPartition;
import barnabas.queue.Redelivered;
import barnabas.queue.RedeliveryRequest;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.Errors;

/** A cluster in which no leader of a share partition answers. */
class NoShareLeaders implements ShareLeaders {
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
    public CompletionStage<Redelivered> redeliver(String group, TopicIdPartition partition, RedeliveryRequest request) {
        return CompletableFuture.completedFuture(Redelivered.refused(Errors.NOT_LEADER_OR_FOLLOWER));
    }
}
