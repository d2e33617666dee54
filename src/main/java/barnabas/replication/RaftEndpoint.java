package barnabas.replication;

import barnabas.consensus.Links;
import barnabas.consensus.Message;
import barnabas.consensus.ReplicaId;
import barnabas.model.BrokerId;
import barnabas.model.TopicIdPartition;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A local replica's endpoint on the links. It sends for the replica, and notifies it of messages, leaders and changes.
 * The bytes of a received message count towards the links' limit until the replica has processed them or leaves.
 */
final class RaftEndpoint implements RaftLink {
    private static final Logger LOG = LoggerFactory.getLogger(RaftEndpoint.class);

    /** Takes the place of an epoch if the replica ends, perhaps because its topic was deleted. */
    static final int ALL_EPOCHS = Integer.MAX_VALUE;

    private final LinkRouter router;
    private final TopicIdPartition partition;
    private final RaftMember member;
    private final Set<HeldBytes> held = ConcurrentHashMap.newKeySet();
    private volatile Set<BrokerId> watchedBrokers = Set.of();
    private volatile int announcedEpoch = NO_EPOCH;
    private volatile boolean left;

    RaftEndpoint(LinkRouter router, TopicIdPartition partition, RaftMember member) {
        this.router = router;
        this.partition = partition;
        this.member = member;
    }

    @Override
    public boolean isAlive(BrokerId broker) {
        return snapshot(broker, router.nowAfterPauseCheckMs()).alive();
    }

    @Override
    public long session(BrokerId broker) {
        return snapshot(broker, router.nowAfterPauseCheckMs()).session();
    }

    @Override
    public long echoedMs(BrokerId broker) {
        return snapshot(broker, router.nowAfterPauseCheckMs()).echoedMs();
    }

    @Override
    public int announcedEpoch(BrokerId broker) {
        return snapshot(broker, router.nowAfterPauseCheckMs()).announcedEpoch();
    }

    @Override
    public int ownAnnouncedEpoch() {
        return announcedEpoch;
    }

    @Override
    public long silenceTimeoutMs() {
        return router.silenceTimeoutMs();
    }

    @Override
    public long observedSinceMs() {
        return router.observedSinceMs();
    }

    @Override
    public boolean diskHangs() {
        return router.diskHangs();
    }

    @Override
    public void reportDisk(boolean hangs) {
        router.reportDisk(this, hangs);
    }

    @Override
    public Links at(long nowMs) {
        router.nowAfterPauseCheckMs();
        return new LinksSnapshot(nowMs);
    }

    private Peer.Snapshot snapshot(BrokerId broker, long nowMs) {
        Peer peer = router.find(broker);
        return peer == null ? Peer.Snapshot.NOT_CONNECTED : peer.snapshot(partition, nowMs);
    }

    @Override
    public void watchBrokers(Set<BrokerId> brokers) {
        watchedBrokers = Set.copyOf(brokers);
    }

    @Override
    public synchronized void announceLeader(int epoch) {
        if (!left && epoch > announcedEpoch) {
            router.announcements().announce(partition, epoch);
            announcedEpoch = epoch;
            router.notifyLeaderListeners(partition);
        }
    }

    @Override
    public synchronized void announceInSync(int epoch, Set<BrokerId> brokers) {
        if (!left) {
            router.announcements().announceInSync(partition, epoch, brokers);
        }
    }

    @Override
    public synchronized void withdraw(int epoch) {
        if (announcedEpoch != NO_EPOCH && announcedEpoch <= epoch) {
            announcedEpoch = NO_EPOCH;
            router.announcements().withdraw(partition, epoch);
        }
    }

    @Override
    public boolean send(Message message, ByteBuffer records) {
        return !left && router.send(partition, message, records);
    }

    @Override
    public void leave() {
        router.leave(partition, this);
        detach();
    }

    /** From now on, the replica gets no notifications and sends nothing. */
    void detach() {
        synchronized (this) {
            withdraw(ALL_EPOCHS);
            left = true;
        }
        held.forEach(HeldBytes::run);
        router.reportDisk(this, false);
    }

    boolean watches(BrokerId broker) {
        return !left && watchedBrokers.contains(broker);
    }

    boolean isLeader() {
        return announcedEpoch != NO_EPOCH;
    }

    void linkChanged() {
        notifyMember(member::linkChanged);
    }

    void onAnnounced(ReplicaId leader, int epoch) {
        notifyMember(() -> member.announced(leader, epoch));
    }

    /** Notifies the replica. If that fails, the other replicas must not lose their link. */
    private void notifyMember(Runnable what) {
        try {
            if (!left) {
                what.run();
            }
        } catch (RuntimeException e) {
            LOG.error("partition=" + partition + " could not be notified by its links", e);
        }
    }

    void onRaftMessage(Frame.RaftMessage raft, ByteBuffer records, LinkSession session) {
        HeldBytes bytes = new HeldBytes(held, session, Frame.RaftMessage.heldBytes(raft.recordsBytes()));
        held.add(bytes);
        notifyMember(() -> member.received(raft.message(), records, session.number(), bytes));
        if (left) {
            bytes.run(); // the replica may have left before these bytes were in the set
        }
    }

    /** The bytes of a received message that the replica has not processed yet. */
    private static final class HeldBytes extends AtomicBoolean implements Runnable {
        private static final long serialVersionUID = 1;

        private final transient Set<HeldBytes> owner;
        private final transient LinkSession session;
        private final int bytes;

        HeldBytes(Set<HeldBytes> owner, LinkSession session, int bytes) {
            this.owner = owner;
            this.session = session;
            this.bytes = bytes;
        }

        @Override
        public void run() {
            if (compareAndSet(false, true)) {
                owner.remove(this);
                session.release(bytes);
            }
        }
    }

    /** The links at one moment, see {@link RaftLink#at}. */
    private final class LinksSnapshot implements Links {
        private final long nowMs;
        private final Map<BrokerId, Peer.Snapshot> seen = new HashMap<>();

        LinksSnapshot(long nowMs) {
            this.nowMs = nowMs;
        }

        private Peer.Snapshot of(BrokerId broker) {
            return seen.computeIfAbsent(broker, unseen -> snapshot(unseen, nowMs));
        }

        @Override
        public boolean isAlive(BrokerId broker) {
            return of(broker).alive();
        }

        @Override
        public long session(BrokerId broker) {
            return of(broker).session();
        }

        @Override
        public long echoedMs(BrokerId broker) {
            return of(broker).echoedMs();
        }

        @Override
        public int announcedEpoch(BrokerId broker) {
            return of(broker).announcedEpoch();
        }

        @Override
        public int ownAnnouncedEpoch() {
            return announcedEpoch;
        }

        @Override
        public boolean diskHangs() {
            return router.diskHangs();
        }

        @Override
        public long silenceTimeoutMs() {
            return router.silenceTimeoutMs();
        }

        @Override
        public long observedSinceMs() {
            return router.observedSinceMs();
        }
    }
}
