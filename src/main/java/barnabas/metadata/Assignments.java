package barnabas.metadata;

import barnabas.model.BrokerId;
import barnabas.model.Outcome;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;

/**
 * Validates the replicas that a client or the balancer has assigned to brokers. Each method returns
 * INVALID_REPLICA_ASSIGNMENT with the reason, or {@link Outcome#DONE}.
 */
record Assignments(MetadataImage image, BalancePolicy policy) {
    Assignments(MetadataImage image) {
        this(image, BalancePolicy.of(image));
    }

    /** Validates the replicas of several new partitions together. */
    Outcome validateNew(Collection<List<BrokerId>> partitions, int replicationFactor) {
        for (List<BrokerId> brokers : partitions) {
            Outcome valid = validateChange(List.of(), brokers);
            if (!valid.succeeded()) {
                return valid;
            }
            if (brokers.size() != replicationFactor) {
                return invalid(
                        brokers.size() + " replicas for one partition and " + replicationFactor + " for others.");
            }
        }
        return Outcome.DONE;
    }

    /** A draining broker may keep a replica that it has, but gets no new one (rule W9). */
    Outcome validateChange(List<BrokerId> before, List<BrokerId> after) {
        if (after.isEmpty()) {
            return invalid("a partition without replicas.");
        }
        Set<BrokerId> seen = new HashSet<>();
        for (BrokerId broker : after) {
            if (!image.brokers().containsKey(broker) && !before.contains(broker)) {
                return invalid("a replica on broker " + broker + ", which is not in the cluster.");
            }
            if (policy.draining().contains(broker) && !before.contains(broker)) {
                return invalid("a new replica on broker " + broker + ", which is draining: choose another broker,"
                        + " or run 'barnabas cluster drain " + broker + " --cancel'.");
            }
            if (!seen.add(broker)) {
                return invalid("two replicas of a partition on broker " + broker + ".");
            }
        }
        return Outcome.DONE;
    }

    private static Outcome invalid(String fault) {
        return Outcome.refused(Errors.INVALID_REPLICA_ASSIGNMENT, "The assignment has " + fault);
    }
}
