package barnabas.consensus;

import barnabas.model.BrokerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The voters of a partition (rule L3), in assignment order. In this order, they try to be elected (rule T5). A replica
 * uses the newest membership in its log, committed or not (rule T6; dissertation, section 4.1). A change adds or
 * removes one replica.
 */
public record Membership(List<ReplicaId> voters) {
    public static final Membership NONE = new Membership(List.of());

    public Membership {
        voters = List.copyOf(voters);
        long brokers = voters.stream().distinct().count();
        if (brokers != voters.size()) {
            throw new IllegalArgumentException("voters=" + voters + " contains a replica twice");
        }
    }

    public boolean contains(ReplicaId replica) {
        return voters.contains(replica);
    }

    public int size() {
        return voters.size();
    }

    /** How many voters are a majority. */
    public int majority() {
        return Quorum.majority(voters.size());
    }

    /**
     * Another voter on the same broker. There is one only while a new replica replaces that of a wiped disk (rule M1).
     */
    public Optional<ReplicaId> otherVoterOn(BrokerId broker, ReplicaId than) {
        return voters.stream()
                .filter(voter -> voter.broker().equals(broker) && !voter.equals(than))
                .findFirst();
    }

    Membership with(ReplicaId added) {
        List<ReplicaId> next = new ArrayList<>(voters);
        next.add(added);
        return new Membership(next);
    }

    Membership without(ReplicaId removed) {
        return new Membership(
                voters.stream().filter(voter -> !voter.equals(removed)).toList());
    }
}
