package barnabas.broker;

import akka.actor.Address;
import akka.actor.RootActorPath;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import barnabas.model.BrokerId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Finds actors that every broker has under the same path. It derives their references from the members of the Akka
 * cluster and asks nobody over the network, so a new leader can use them at once. Thread-safe.
 */
public final class BrokerActors {
    private static final Set<MemberStatus> GONE = Set.of(MemberStatus.down(), MemberStatus.removed());
    private static final Set<MemberStatus> LEAVING = Set.of(MemberStatus.leaving(), MemberStatus.exiting());

    /** The oldest first. */
    private static final Comparator<Member> BY_AGE =
            (one, other) -> one.isOlderThan(other) ? -1 : other.isOlderThan(one) ? 1 : 0;

    private final ActorSystem<?> system;
    private final BrokerId self;

    public BrokerActors(ActorSystem<?> system, BrokerId self) {
        this.system = system;
        this.self = self;
    }

    /**
     * The actor {@code name} directly under the guardian of a broker's actor system. Null while that broker is no
     * member of the Akka cluster. If the actor does not exist, messages to it get lost.
     */
    public <M> @Nullable ActorRef<M> find(BrokerId broker, String name) {
        return address(broker)
                .map(address -> ActorRefResolver.get(system)
                        .<M>resolveActorRef(new RootActorPath(address, "/")
                                .child("user")
                                .child(name)
                                .toString()))
                .orElse(null);
    }

    private Optional<Address> address(BrokerId broker) {
        Cluster cluster = Cluster.get(system.classicSystem());
        if (broker.equals(self)) {
            return Optional.of(cluster.selfAddress());
        }
        CurrentClusterState state = cluster.state();
        return memberOf(broker, state.getMembers(), state.getUnreachable()).map(Member::address);
    }

    /**
     * The member that stands for a broker. Of several with its id, that is the oldest one that is alive, because the
     * younger ones will be refused (rule F6). If none is alive, it is the youngest.
     */
    public static Optional<Member> memberOf(BrokerId broker, Iterable<Member> members, Set<Member> unreachable) {
        String role = Shards.role(broker);
        List<Member> claimants = StreamSupport.stream(members.spliterator(), false)
                .filter(member -> member.hasRole(role) && !GONE.contains(member.status()))
                .toList();
        return claimants.stream()
                .filter(member -> !unreachable.contains(member) && !LEAVING.contains(member.status()))
                .min(BY_AGE)
                .or(() -> claimants.stream().max(BY_AGE));
    }
}
