package barnabas.replication;

import barnabas.model.BrokerId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Passes on the announcements of leaders between brokers that are not connected to each other. So two brokers that are
 * cut off from each other still know each other's leaders through a third one. For this, each broker tells some others
 * which brokers it is not connected to, as {@link RelayChoice} decides. Thread-safe.
 */
final class Relay {
    /**
     * What is relayed to one broker: {@code unreachable} are the brokers that it is not connected to, and
     * {@code relayed} those whose announcements it gets. {@code requested} are those that this broker has asked it for.
     */
    private static final class Listener {
        private Set<BrokerId> unreachable = Set.of();
        private final Set<BrokerId> relayed = new HashSet<>();
        private final BrokerId broker;
        private Set<BrokerId> requested = Set.of();

        Listener(BrokerId broker) {
            this.broker = broker;
        }
    }

    private final Function<BrokerId, List<Frame.InSync>> announcementsOf;
    private final Map<LinkSession, Listener> listeners = new HashMap<>();
    private Set<BrokerId> connected = Set.of();
    private Map<BrokerId, Set<BrokerId>> requests = Map.of();

    /** @param announcementsOf returns what a connected broker leads */
    Relay(Function<BrokerId, List<Frame.InSync>> announcementsOf) {
        this.announcementsOf = announcementsOf;
    }

    /** A session begins. This broker's own list has already been sent on it. */
    synchronized void addSession(BrokerId broker, LinkSession session) {
        Listener listener = new Listener(broker);
        listeners.put(session, listener);
        updateRequested(session, listener);
    }

    synchronized void removeSession(LinkSession session) {
        listeners.remove(session);
    }

    /** Updates which brokers this one is connected to, and which of them it asks for which missing ones. */
    synchronized void update(Set<BrokerId> nowConnected, Map<BrokerId, Set<BrokerId>> nowRequests) {
        if (!nowRequests.equals(requests)) {
            requests = nowRequests;
            listeners.forEach(this::updateRequested);
        }
        if (!nowConnected.equals(connected)) {
            connected = Set.copyOf(nowConnected);
            listeners.forEach(this::updateRelayed);
        }
    }

    /** The broker at the other end of a connection is not connected to these. */
    synchronized void onUnreachable(LinkSession session, Set<BrokerId> brokers) {
        Listener listener = listeners.get(session);
        if (listener != null) {
            listener.unreachable = Set.copyOf(brokers);
            updateRelayed(session, listener);
        }
    }

    private void updateRequested(LinkSession session, Listener listener) {
        Set<BrokerId> requested = requests.getOrDefault(listener.broker, Set.of());
        if (!requested.equals(listener.requested)) {
            listener.requested = requested;
            session.sendControl(new Frame.Unreachable(requested));
        }
    }

    private void updateRelayed(LinkSession session, Listener listener) {
        for (BrokerId origin : Set.copyOf(listener.relayed)) {
            if (!listener.unreachable.contains(origin) || !connected.contains(origin)) {
                listener.relayed.remove(origin);
                session.sendControl(new Frame.RelayEnded(origin));
            }
        }
        for (BrokerId origin : listener.unreachable) {
            if (connected.contains(origin) && listener.relayed.add(origin)) {
                relayLeaderList(session, origin);
            }
        }
    }

    private void relayLeaderList(LinkSession session, BrokerId origin) {
        Frame.LeaderList.parts(announcementsOf.apply(origin))
                .forEach(part -> session.sendControl(new Frame.Relayed(origin, part)));
    }

    /** A new session with a broker has begun, with a new list. */
    synchronized void onLeaderList(BrokerId origin) {
        listeners.forEach((session, listener) -> {
            if (listener.relayed.contains(origin)) {
                relayLeaderList(session, origin);
            }
        });
    }

    /** A broker has announced this. */
    synchronized void relay(BrokerId origin, Frame announcement) {
        listeners.forEach((session, listener) -> {
            if (listener.relayed.contains(origin)) {
                session.sendControl(new Frame.Relayed(origin, announcement));
            }
        });
    }
}
