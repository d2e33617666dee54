package barnabas.broker.balance;

import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.Errors;

/** Moves leaderships from one broker to another on request (rule C6). Thread-safe. */
public interface Transfers {
    /** Makes the replica on broker {@code to} the partition's leader. */
    record LeaderTransfer(PartitionId partition, BrokerId to) {}

    /**
     * Moves the leaderships, and returns the outcomes in the order of {@code moves}. Never fails.
     *
     * <p>NONE means that {@code to} is the leader and that this broker knows it. After LEADER_NOT_AVAILABLE,
     * NOT_LEADER_OR_FOLLOWER and REQUEST_TIMED_OUT the caller can try again.
     * {@link barnabas.partition.Replica#transfer} describes the other outcomes.
     */
    CompletionStage<List<Errors>> transfer(List<LeaderTransfer> moves, Duration timeout);
}
