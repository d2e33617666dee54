package barnabas.cluster;

import barnabas.model.BrokerId;
import barnabas.replication.ReplicationLinks.Contact;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which members are removed from the Akka cluster (rule F2). A broker decides only while its links connect it
 * to a majority of the metadata's voters, and it never removes a broker to which it is connected. So the two sides of a
 * network partition do not remove each other, and if two of three brokers die, the third one stays a member.
 *
 * <p>For a single thread, with a monotonic clock.
 */
final class Downing {
    /**
     * Another member.
     *
     * @param node distinguishes two processes of the same broker
     * @param unreachable according to Akka
     * @param up whether Akka has admitted it, which it does only while all members are reachable
     */
    record Peer(String node, BrokerId broker, boolean unreachable, boolean up) {}

    /** What is known about the other brokers at one moment. */
    record ClusterView(Set<BrokerId> voters, Map<BrokerId, Contact> contacts, Collection<Peer> peers, long nowMs) {}

    private static final long DEAD_MS = 3_000;
    private static final long SILENT_MS = 60_000;
    private static final long SILENT_WHILE_OTHERS_WAIT_MS = 10_000;

    private final BrokerId self;
    private final Map<String, Long> unreachableSince = new HashMap<>();

    Downing(BrokerId self) {
        this.self = self;
    }

    /** The nodes to remove now. {@code view.peers} must contain all other brokers, but not this one. */
    Set<String> toDown(ClusterView view) {
        Set<String> unreachable =
                view.peers().stream().filter(Peer::unreachable).map(Peer::node).collect(Collectors.toSet());
        unreachableSince.keySet().retainAll(unreachable);
        unreachable.forEach(node -> unreachableSince.putIfAbsent(node, view.nowMs()));
        if (!isConnectedToMajority(view)) {
            return Set.of();
        }
        long silentMs = isAnotherJoining(view) ? SILENT_WHILE_OTHERS_WAIT_MS : SILENT_MS;
        return view.peers().stream()
                .filter(Peer::unreachable)
                .filter(peer -> isGone(peer, view, silentMs))
                .map(Peer::node)
                .collect(Collectors.toSet());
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
                        .noneMatch(peer -> peer.broker().equals(contact.getKey()) && !peer.unreachable() && peer.up()));
    }

    private boolean isGone(Peer peer, ClusterView view, long silentMs) {
        long unreachableMs = view.nowMs() - unreachableSince.getOrDefault(peer.node(), view.nowMs());
        Contact contact = view.contacts().get(peer.broker());
        if (isReplaced(peer, view)) {
            return unreachableMs >= DEAD_MS;
        }
        if (contact == null) {
            return unreachableMs >= silentMs;
        }
        long sinceMs = view.nowMs() - contact.sinceMs();
        return !contact.connected()
                && ((contact.knownDead() && sinceMs >= DEAD_MS) || (sinceMs >= silentMs && unreachableMs >= silentMs));
    }

    /** Whether the broker has started again at another address. If so, the connection belongs to the new process. */
    private static boolean isReplaced(Peer peer, ClusterView view) {
        return view.peers().stream().anyMatch(other -> other.broker().equals(peer.broker()) && !other.unreachable());
    }
}
