package barnabas.broker;

import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import org.apache.kafka.common.protocol.Errors;

/**
 * Decides whether a partition can and should get another leader when a client asks for it (ElectLeaders). The results
 * are Kafka's error codes.
 */
public final class LeaderElection {
    private LeaderElection() {}

    /**
     * Checks a preferred election. NONE means that the partition's first replica is to become the leader.
     * ELECTION_NOT_NEEDED means that it is the leader already, and PREFERRED_LEADER_NOT_AVAILABLE that it is not in
     * sync.
     */
    public static Errors preferred(PartitionImage partition, PartitionStatus status) {
        BrokerId preferred = partition.replicas().get(0);
        Leaders.Leader leader = status.leader();
        if (leader == null) {
            return Errors.PREFERRED_LEADER_NOT_AVAILABLE;
        }
        if (leader.broker().equals(preferred)) {
            return Errors.ELECTION_NOT_NEEDED;
        }
        return status.inSync().contains(preferred) ? Errors.NONE : Errors.PREFERRED_LEADER_NOT_AVAILABLE;
    }

    /** Refuses every unclean election (rule C4). A replica that is not in sync would lose acknowledged records. */
    public static Errors unclean(PartitionStatus status) {
        return status.leader() == null ? Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE : Errors.ELECTION_NOT_NEEDED;
    }
}
