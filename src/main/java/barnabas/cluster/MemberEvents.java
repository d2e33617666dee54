package barnabas.cluster;

import akka.cluster.ClusterEvent;
import akka.cluster.ClusterEvent.ClusterDomainEvent;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.model.BrokerId;
import java.util.Optional;

/** Turns changes of Akka's membership into events about the other brokers. */
public final class MemberEvents {
    private MemberEvents() {}

    /** Empty for changes that concern this broker itself, or no broker. */
    public static Optional<Event> of(ClusterDomainEvent event, BrokerId self, long nowMs) {
        if (event instanceof ClusterEvent.UnreachableMember unreachable) {
            return of(EventKind.BROKER_DOUBTED, unreachable.member(), self, "its heartbeats have stopped", nowMs);
        } else if (event instanceof ClusterEvent.ReachableMember reachable) {
            return of(EventKind.BROKER_BACK, reachable.member(), self, "its heartbeats have resumed", nowMs);
        } else if (event instanceof ClusterEvent.MemberUp up) {
            return of(EventKind.BROKER_JOINED, up.member(), self, "it has found the cluster", nowMs);
        } else if (event instanceof ClusterEvent.MemberRemoved removed) {
            boolean down = removed.previousStatus().equals(MemberStatus.down());
            String reason = down
                    ? "it was removed from the cluster: its process is gone, or was silent for too long"
                    : "it was told to stop";
            return of(EventKind.BROKER_LEFT, removed.member(), self, reason, nowMs);
        }
        return Optional.empty();
    }

    private static Optional<Event> of(EventKind kind, Member member, BrokerId self, String cause, long nowMs) {
        return BrokerRoles.broker(member).filter(broker -> !broker.equals(self)).map(broker -> Event.of(
                        kind, nowMs, cause)
                .with("of", "broker " + broker)
                .with("address", member.address().toString()));
    }
}
