package barnabas.cluster;

import barnabas.model.BrokerId;
import barnabas.replication.ReplicationLinks.Contact;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides which members are removed from the Akka cluster (rule F2). A broker decides only while its links connect it
 * to a majority of the metadata's voters, and it never removes a broker that it reaches, also through another member.
 * So the two sides of a network partition do not remove each other, and if two of three brokers die, the third one
 * stays a member.
 *
 * <p>For a single thread, with a monotonic clock.
 */
final class Downing {
    /**
     * Another member.
     *
     * @param node distinguishes two processes of the same broker
     * @param unreachable according to Akka
     * @param upAndLinked whether its broker's link leads to the process of a member that is Up or later
     */
    record Peer(String node, BrokerId broker, boolean unreachable, boolean upAndLinked, Detour detour) {}

    /** What is known about the other brokers at one moment. */
    record ClusterView(Set<BrokerId> voters, Map<BrokerId, Contact> contacts, Collection<Peer> peers, long nowMs) {}

    /** @param nodes the other members to remove now */
    record Decision(Set<String> nodes, boolean downsItself) {}

    private static final long DEAD_MS = 3_000;
    private static final long SILENT_MS = 60_000;
    private static final long SILENT_WHILE_OTHERS_WAIT_MS = 10_000;

    /** Short, so that the other side is fenced before it decides anything (rule F9). */
    private static final long BEHIND_JOINING_MEMBER_MS = 3_000;

    /** A longer time between two decisions is a pause of this broker. */
    private static final long PAUSE_MS = 2_000;

    private final BrokerId self;
    private final Map<String, Long> unreachableSince = new HashMap<>();

    /** Since when this broker has run and had a majority. What it has missed before is no silence of the others. */
    private long observingSinceMs;

    /** The time of the last decision, if this broker had a majority then. */
    private OptionalLong observedMs = OptionalLong.empty();

    Downing(BrokerId self) {
        this.self = self;
    }

    /** Call this at least once a second. {@code view.peers} must contain all other brokers, but not this one. */
    Decision decide(ClusterView view) {
        Set<String> unreachable =
                view.peers().stream().filter(Peer::unreachable).map(Peer::node).collect(Collectors.toSet());
        unreachableSince.keySet().retainAll(unreachable);
        unreachable.forEach(node -> unreachableSince.putIfAbsent(node, view.nowMs()));
        if (!isConnectedToMajority(view)) {
            observedMs = OptionalLong.empty();
            return new Decision(Set.of(), false);
        }
        if (observedMs.isEmpty() || view.nowMs() - observedMs.getAsLong() > PAUSE_MS) {
            observingSinceMs = view.nowMs();
        }
        observedMs = OptionalLong.of(view.nowMs());
        long silentMs = isAnotherJoining(view) ? SILENT_WHILE_OTHERS_WAIT_MS : SILENT_MS;
        List<Peer> gone = view.peers().stream()
                .filter(peer -> peer.unreachable() && isGone(peer, view, silentMs))
                .toList();
        return gone.stream().anyMatch(peer -> peer.detour() == Detour.THROUGH_OUTSIDER) && yieldsToOtherSide(view)
                ? new Decision(Set.of(), true)
                : new Decision(gone.stream().map(Peer::node).collect(Collectors.toSet()), false);
    }

    /**
     * If the only broker between two sides restarts, no gossip passes, and Akka may admit it only when one side is
     * gone. Both sides may have a majority with it. The side with more voters stays, or else that with the lowest id.
     */
    private boolean yieldsToOtherSide(ClusterView view) {
        SortedSet<BrokerId> thisSide = new TreeSet<>(Set.of(self));
        SortedSet<BrokerId> otherSide = new TreeSet<>();
        for (Peer peer : view.peers()) {
            if (peer.detour() == Detour.THROUGH_OUTSIDER) {
                otherSide.add(peer.broker());
            } else if (!peer.unreachable()) {
                thisSide.add(peer.broker());
            }
        }
        long lead = thisSide.stream().filter(view.voters()::contains).count()
                - otherSide.stream().filter(view.voters()::contains).count();
        return lead < 0 || (lead == 0 && otherSide.first().compareTo(thisSide.first()) < 0);
    }

    private boolean isConnectedToMajority(ClusterView view) {
        long connected = view.voters().stream()
                .filter(voter -> voter.equals(self) || isConnected(view, voter))
                .count();
        return connected > view.voters().size() / 2;
    }

    private static boolean isConnected(ClusterView view, BrokerId broker) {
        Contact contact = view.contacts().get(broker);
        return contact != null && contact.connected();
    }

    /** Whether a connected broker waits to be admitted. It cannot serve clients as long as a silent member stays. */
    private static boolean isAnotherJoining(ClusterView view) {
        return view.contacts().entrySet().stream()
                .filter(contact -> contact.getValue().connected())
                .anyMatch(contact -> view.peers().stream()
                        .noneMatch(peer -> peer.broker().equals(contact.getKey()) && peer.upAndLinked()));
    }

    private boolean isGone(Peer peer, ClusterView view, long silentMs) {
        long unreachableMs = view.nowMs() - unreachableSince.getOrDefault(peer.node(), view.nowMs());
        Contact contact = view.contacts().get(peer.broker());
        if (isReplaced(peer, view)) {
            return unreachableMs >= DEAD_MS;
        }
        long missedMs = Math.min(unreachableMs, view.nowMs() - observingSinceMs);
        if (peer.detour() == Detour.THROUGH_MEMBER) {
            return false;
        }
        if (peer.detour() == Detour.THROUGH_JOINING_MEMBER) {
            return missedMs >= BEHIND_JOINING_MEMBER_MS;
        }
        if (contact == null) {
            return missedMs >= silentMs;
        }
        long sinceMs = view.nowMs() - contact.sinceMs();
        return !contact.connected()
                && ((contact.knownDead() && sinceMs >= DEAD_MS) || Math.min(sinceMs, missedMs) >= silentMs);
    }

    /** Whether the broker has started again at another address. If so, the connection belongs to the new process. */
    private static boolean isReplaced(Peer peer, ClusterView view) {
        return view.peers().stream().anyMatch(other -> other.broker().equals(peer.broker()) && !other.unreachable());
    }
}
