package barnabas.broker;

import akka.actor.AbstractActor;
import akka.actor.ActorIdentity;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.ExtendedActorSystem;
import akka.actor.Identify;
import akka.actor.Props;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent;
import akka.cluster.ClusterEvent.MemberEvent;
import java.util.List;

/**
 * Stands between Akka's membership and this broker's shard regions. A region stops its entities as soon as it learns
 * that its own member is down or removed, but the replicas must hand over first (rule F9). So the regions get all
 * events but these two, and the broker stops them itself ({@link Shards#stop}). That is safe, because no other member
 * ever starts this broker's shards.
 */
final class RegionMembership extends AbstractActor {
    private final Cluster cluster = Cluster.get(getContext().getSystem());
    private final List<ActorRef> regions;

    private RegionMembership(List<ActorRef> regions) {
        this.regions = regions;
    }

    static void start(ActorSystem system, List<ActorRef> regions) {
        ((ExtendedActorSystem) system)
                .systemActorOf(
                        Props.create(RegionMembership.class, () -> new RegionMembership(regions)), "region-membership");
    }

    @Override
    public void preStart() {
        cluster.subscribe(getSelf(), ClusterEvent.initialStateAsEvents(), MemberEvent.class);
        // A region subscribes when it starts, which is BEFORE it answers.
        regions.forEach(region -> region.tell(new Identify(region), getSelf()));
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(ActorIdentity.class, started -> started.getActorRef().ifPresent(cluster::unsubscribe))
                .match(MemberEvent.class, this::onMemberEvent)
                .build();
    }

    private void onMemberEvent(MemberEvent event) {
        boolean ends = event instanceof ClusterEvent.MemberDowned || event instanceof ClusterEvent.MemberRemoved;
        if (!ends || !event.member().uniqueAddress().equals(cluster.selfUniqueAddress())) {
            regions.forEach(region -> region.tell(event, getSelf()));
        }
    }
}
