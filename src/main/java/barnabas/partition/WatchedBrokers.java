package barnabas.partition;

import barnabas.consensus.Input;
import barnabas.consensus.Membership;
import barnabas.model.BrokerId;
import barnabas.replication.RaftLink;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Tells the links which brokers a replica must hear of: those that have a replica of the partition, or are to get one.
 * Used by the replica's actor only.
 */
final class WatchedBrokers {
    private final BrokerId self;
    private final RaftLink link;
    private Membership membership = Membership.NONE;
    private Input.Target target = new Input.Target(List.of(), Set.of());

    WatchedBrokers(BrokerId self, RaftLink link) {
        this.self = self;
        this.link = link;
    }

    void retarget(Input.Target changed) {
        if (!changed.equals(target)) {
            target = changed;
            update();
        }
    }

    /** Called after every step, but few change the membership. */
    void membership(Membership changed) {
        if (!changed.equals(membership)) {
            membership = changed;
            update();
        }
    }

    private void update() {
        Set<BrokerId> brokers = new HashSet<>();
        membership.voters().forEach(voter -> brokers.add(voter.broker()));
        target.voters().forEach(voter -> brokers.add(voter.broker()));
        target.learners().forEach(learner -> brokers.add(learner.broker()));
        brokers.remove(self);
        link.watchBrokers(brokers);
    }
}
