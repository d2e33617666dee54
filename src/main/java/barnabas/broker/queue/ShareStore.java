package barnabas.broker.queue;

import barnabas.model.OpenedShare;
import barnabas.model.ShareState;
import barnabas.model.TopicIdPartition;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.Errors;

/** The coordinators of share groups, as a leader sees them. No method blocks, and no stage fails. Thread-safe. */
public interface ShareStore {
    /**
     * Fences all earlier leaders of a share partition, and returns its state (rule Q7).
     *
     * @param initialOffset where the share partition begins if it has no state
     * @return GROUP_ID_NOT_FOUND if there is no such share group, and UNKNOWN_MEMBER_ID if there is neither a state nor
     *     a member with this partition. Any other error is temporary
     */
    CompletionStage<OpenedShare> open(String group, TopicIdPartition partition, long initialOffset);

    /**
     * Stores the state of a share partition (rule Q18).
     *
     * @return NONE when the state is committed, and FENCED_STATE_EPOCH if the token is not the current one, also because
     *     the state or the group is deleted. After any other error, the save may have been committed or not
     */
    CompletionStage<Errors> save(String group, TopicIdPartition partition, ShareState state);
}
