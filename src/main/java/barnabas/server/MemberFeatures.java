package barnabas.server;

import akka.cluster.Cluster;
import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.Member;
import barnabas.broker.Shards;
import barnabas.cluster.BrokerRoles;
import barnabas.cluster.ClusterFormationActor;
import barnabas.metadata.FeatureSupport;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** Tells which feature levels and how many replicas the brokers support, as they announce in their Akka cluster roles. */
record MemberFeatures(Cluster cluster) implements FeatureSupport {
    /**
     * The other brokers that are reachable and support a level. Empty until this broker has joined the Akka cluster,
     * because it does not know them before.
     */
    Optional<Set<BrokerId>> others(BrokerId self, int level) {
        if (!ClusterFormationActor.isAdmitted(cluster)) {
            return Optional.empty();
        }
        Set<BrokerId> others = new HashSet<>();
        for (Member member : cluster.state().getMembers()) {
            BrokerRoles.broker(member).filter(broker -> !broker.equals(self)).ifPresent(others::add);
        }
        others.removeIf(broker -> highestLevel(broker).orElse(FeatureLevel.FIRST) < level);
        return Optional.of(others);
    }

    @Override
    public OptionalInt highestLevel(BrokerId broker) {
        CurrentClusterState state = cluster.state();
        String role = Shards.role(broker);
        OptionalInt lowest = OptionalInt.empty();
        for (Member member : state.getMembers()) {
            if (member.hasRole(role)
                    && ClusterFormationActor.ADMITTED_STATUSES.contains(member.status())
                    && !state.getUnreachable().contains(member)) {
                int highest = BrokerRoles.highestLevel(member);
                // For a moment, a broker that has just restarted may be two members.
                lowest = OptionalInt.of(lowest.isPresent() ? Math.min(lowest.getAsInt(), highest) : highest);
            }
        }
        return lowest;
    }

    @Override
    public boolean isMember(BrokerId broker) {
        for (Member member : cluster.state().getMembers()) {
            if (BrokerRoles.broker(member).equals(Optional.of(broker))
                    && ClusterFormationActor.ADMITTED_STATUSES.contains(member.status())) {
                return true;
            }
        }
        return false;
    }

    @Override
    public int replicasMax(BrokerId broker) {
        for (Member member : cluster.state().getMembers()) {
            if (member.hasRole(Shards.role(broker))
                    && ClusterFormationActor.ADMITTED_STATUSES.contains(member.status())) {
                return BrokerRoles.replicasMax(member.getRoles()).orElse(Integer.MAX_VALUE);
            }
        }
        return Integer.MAX_VALUE;
    }
}
