package barnabas.balance;

import barnabas.metadata.MetadataImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The cluster at one moment, as the controller's broker sees it.
 *
 * @param voters the brokers that are to vote on the metadata
 * @param reachable the brokers within reach, also over a third one
 * @param up the brokers whose members of the Akka cluster are up
 * @param leaders gives null for a partition without a leader
 */
public record Observation(
        MetadataImage image,
        List<BrokerId> voters,
        Set<BrokerId> reachable,
        Set<BrokerId> up,
        Function<PartitionId, @Nullable Leadership> leaders) {

    /** The leader of a partition, and the replicas in sync with it, its own included. */
    public record Leadership(BrokerId leader, Set<BrokerId> inSync) {}

    /** Null if the partition has no leader. */
    @Nullable BrokerId leader(PartitionId partition) {
        Leadership leadership = leaders.apply(partition);
        return leadership == null ? null : leadership.leader();
    }

    Set<BrokerId> inSync(PartitionId partition) {
        Leadership leadership = leaders.apply(partition);
        return leadership == null ? Set.of() : leadership.inSync();
    }
}
