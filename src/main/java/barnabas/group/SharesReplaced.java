package barnabas.group;

import barnabas.model.TopicIdPartition;
import java.util.Set;
import org.apache.kafka.common.protocol.Message;

/**
 * Stands in for the response to a request that has reset or deleted share partitions. Their leaders have to drop them
 * BEFORE the client gets the response (rule Q8).
 */
public record SharesReplaced(Message response, Set<TopicIdPartition> partitions) {
    public SharesReplaced {
        partitions = Set.copyOf(partitions);
    }
}
