package barnabas.replication;

import barnabas.consensus.Links;
import barnabas.model.BrokerId;
import barnabas.model.TopicIdPartition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Announces to all other brokers which partitions this broker leads (rule T1). Each session begins with the whole list
 * and gets every change from then on. All sessions get the changes in the same order. Thread-safe.
 */
final class Announcements {
    private final BrokerId self;
    private final Map<TopicIdPartition, Frame.InSync> announced = new HashMap<>();
    private final Set<LinkSession> sessions = new HashSet<>();
    private final FormerLeaders formerLeaders;

    Announcements(BrokerId self, FormerLeaders formerLeaders) {
        this.self = self;
        this.formerLeaders = formerLeaders;
    }

    /** Sends the whole list on a connection, and from then on every change. */
    synchronized void addSession(LinkSession session) {
        Frame.LeaderList.parts(announced.values()).forEach(session::sendControl);
        sessions.add(session);
    }

    synchronized void removeSession(LinkSession session) {
        sessions.remove(session);
    }

    synchronized void announce(TopicIdPartition partition, int epoch) {
        if (epoch(partition) >= epoch) {
            return;
        }
        announced.put(partition, new Frame.InSync(partition, epoch, Set.of(self)));
        broadcast(new Frame.Lead(partition, epoch));
    }

    /** Announces the in-sync replicas of a partition, provided that this broker leads it in this epoch. */
    synchronized void announceInSync(TopicIdPartition partition, int epoch, Set<BrokerId> brokers) {
        Frame.InSync updated = new Frame.InSync(partition, epoch, brokers);
        if (epoch(partition) == epoch && !updated.equals(announced.get(partition))) {
            announced.put(partition, updated);
            broadcast(updated);
        }
    }

    synchronized void withdraw(TopicIdPartition partition, int epoch) {
        Frame.InSync last = announced.get(partition);
        if (last != null && last.epoch() <= epoch) {
            announced.remove(partition);
            if (epoch != RaftEndpoint.ALL_EPOCHS) {
                formerLeaders.record(self, last);
            }
            broadcast(new Frame.Withdraw(partition, epoch));
        }
    }

    synchronized Frame.@Nullable InSync announcement(TopicIdPartition partition) {
        return announced.get(partition);
    }

    /** The epoch in which this broker announces that it leads a partition, or {@link Links#NO_EPOCH}. */
    synchronized int epoch(TopicIdPartition partition) {
        Frame.InSync announcement = announced.get(partition);
        return announcement == null ? Links.NO_EPOCH : announcement.epoch();
    }

    private void broadcast(Frame frame) {
        sessions.forEach(session -> session.sendControl(frame));
    }
}
