package barnabas.group;

import barnabas.model.OpenedShare;
import barnabas.model.ShareState;
import barnabas.model.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;

/** A request of the leader of a share partition (rule Q7). It never waits for other requests of its group. */
public sealed interface ShareStateRequest extends GroupInput {
    /**
     * Fences all earlier leaders. The response is an {@link OpenedShare}.
     *
     * @param initialOffset where the share partition begins if it has no state
     */
    record Open(String group, TopicIdPartition partition, long initialOffset) implements ShareStateRequest {
        @Override
        public OpenedShare refused(Errors error) {
            return OpenedShare.refused(error);
        }
    }

    /** Stores the state of a share partition. The response is an {@link Errors}. */
    record Save(String group, TopicIdPartition partition, ShareState state) implements ShareStateRequest {
        @Override
        public Errors refused(Errors error) {
            return error;
        }
    }
}
