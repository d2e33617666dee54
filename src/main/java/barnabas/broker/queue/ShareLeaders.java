package barnabas.broker.queue;

import barnabas.model.ShareStatus;
import barnabas.model.TopicIdPartition;
import barnabas.queue.Redelivered;
import barnabas.queue.RedeliveryRequest;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Leaders of share partitions: those on one broker, or all. No method blocks, and no stage fails. Thread-safe. */
public interface ShareLeaders {
    /** Makes the leaders forget share partitions whose state was replaced or deleted (rule Q8). */
    CompletionStage<Void> drop(String group, Set<TopicIdPartition> partitions);

    /**
     * Asks the leaders about share partitions (rule Q9). A partition whose leader does not answer is left out.
     *
     * @param startOffsets as the coordinator has stored them. A leader uses them for share partitions that are not open
     */
    CompletionStage<Map<TopicIdPartition, ShareStatus>> status(String group, Map<TopicIdPartition, Long> startOffsets);

    /** Makes finished or failed records available again, or discards failed ones (rules Q31, Q42). */
    CompletionStage<Redelivered> redeliver(String group, TopicIdPartition partition, RedeliveryRequest request);
}
