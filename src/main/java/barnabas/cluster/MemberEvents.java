package barnabas.cluster;

import akka.cluster.ClusterEvent;
import akka.cluster.ClusterEvent.ClusterDomainEvent;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.UniqueAddress;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.model.BrokerId;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Turns changes of Akka's membership into events about the other brokers. A member's departure is one event, at its
 * first sign, so that the event is close to the elections that it causes. For a single thread.
 */
public final class MemberEvents {
    private final BrokerId self;

    /** The members whose departure has been reported, until they are removed. */
    private final Set<UniqueAddress> departing = new HashSet<>();

    public MemberEvents(BrokerId self) {
        this.self = self;
    }

    /** Empty for changes that concern this broker itself, or no broker. */
    public Optional<Event> of(ClusterDomainEvent event, long nowMs) {
        return switch (event) {
            case ClusterEvent.UnreachableMember unreachable ->
                of(EventKind.BROKER_DOUBTED, unreachable.member(), "it does not answer", nowMs);
            case ClusterEvent.ReachableMember reachable ->
                of(EventKind.BROKER_BACK, reachable.member(), "it answers again", nowMs);
            case ClusterEvent.MemberUp up ->
                of(EventKind.BROKER_JOINED, up.member(), "it has found the cluster", nowMs);
            case ClusterEvent.MemberLeft left -> departure(left.member(), false, nowMs);
            case ClusterEvent.MemberExited exited -> departure(exited.member(), false, nowMs);
            case ClusterEvent.MemberDowned downed -> departure(downed.member(), true, nowMs);
            case ClusterEvent.MemberRemoved removed -> {
                // Gossip can skip the steps before the removal.
                Optional<Event> departure =
                        departure(removed.member(), !removed.previousStatus().equals(MemberStatus.exiting()), nowMs);
                departing.remove(removed.member().uniqueAddress());
                yield departure;
            }
            default -> Optional.empty();
        };
    }

    private Optional<Event> departure(Member member, boolean down, long nowMs) {
        String cause = down
                ? "it was downed: its process is gone, it was silent for too long, or an operator has asked for it"
                : "it was told to stop";
        Optional<Event> event = of(EventKind.BROKER_LEFT, member, cause, nowMs);
        departing.add(member.uniqueAddress());
        return event.map(left -> left.with("member", down ? "down" : "leaving"));
    }

    private Optional<Event> of(EventKind kind, Member member, String cause, long nowMs) {
        return BrokerRoles.broker(member)
                .filter(broker -> !broker.equals(self) && !departing.contains(member.uniqueAddress()))
                .map(broker -> Event.of(kind, nowMs, cause)
                        .with("of", "broker " + broker)
                        .with("address", member.address().toString()));
    }
}
