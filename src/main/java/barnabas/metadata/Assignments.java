package barnabas.metadata;

import barnabas.model.BrokerId;
import barnabas.model.Outcome;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;

/**
 * Validates the replicas that a client has assigned to brokers by hand. The error messages are those of Kafka's
 * ReplicationControlManager.
 */
final class Assignments {
    private Assignments() {}

    /**
     * Validates the replicas of several partitions together. Returns INVALID_REPLICA_ASSIGNMENT with the reason, or
     * {@link Outcome#DONE}.
     */
    static Outcome validate(Collection<List<BrokerId>> partitions, int replicationFactor, Set<BrokerId> registered) {
        for (List<BrokerId> brokers : partitions) {
            String fault = describeProblem(brokers, replicationFactor, registered);
            if (!fault.isEmpty()) {
                return Outcome.refused(Errors.INVALID_REPLICA_ASSIGNMENT, "The assignment has " + fault);
            }
        }
        return Outcome.DONE;
    }

    private static String describeProblem(List<BrokerId> brokers, int replicationFactor, Set<BrokerId> registered) {
        if (brokers.isEmpty()) {
            return "a partition without replicas.";
        }
        Set<BrokerId> seen = new HashSet<>();
        for (BrokerId broker : brokers) {
            if (!registered.contains(broker)) {
                return "a replica on broker " + broker + ", which is not in the cluster.";
            }
            if (!seen.add(broker)) {
                return "two replicas of a partition on broker " + broker + ".";
            }
        }
        if (brokers.size() != replicationFactor) {
            return brokers.size() + " replicas for one partition and " + replicationFactor + " for others.";
        }
        return "";
    }
}
