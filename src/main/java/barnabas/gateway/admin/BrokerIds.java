package barnabas.gateway.admin;

import barnabas.model.BrokerId;
import barnabas.model.Outcome;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/** Checks and converts the broker ids of a replica assignment in a request. */
final class BrokerIds {
    private BrokerIds() {}

    /** Refuses numbers that no broker can have. */
    static Outcome validate(List<Integer> brokerIds) {
        for (int id : brokerIds) {
            if (id < 0) {
                return Outcome.refused(
                        Errors.INVALID_REPLICA_ASSIGNMENT,
                        "The assignment has a replica on broker " + id + ", which is not in the cluster.");
            }
        }
        return Outcome.DONE;
    }

    static List<BrokerId> of(List<Integer> brokerIds) {
        return brokerIds.stream().map(BrokerId::new).toList();
    }
}
