package barnabas.partition;

import barnabas.consensus.Links;
import barnabas.consensus.Message;
import barnabas.consensus.ReplicaId;
import barnabas.consensus.Settings;
import barnabas.model.BrokerId;
import barnabas.model.TopicIdPartition;
import barnabas.replication.NoReplicationLinks;
import barnabas.replication.RaftLink;
import barnabas.replication.RaftMember;
import barnabas.replication.ReplicationLinks;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Replication links between several brokers in one process, for one partition. Messages arrive at once, unless a broker
 * is cut off.
 */
final class MemoryLinks {
    private final Map<BrokerId, End> ends = new HashMap<>();
    private final Set<BrokerId> cutOff = new HashSet<>();
    private volatile boolean echoes = true;
    private volatile Consumer<Message> whenSent = message -> {};
    private long sessions = 1;

    synchronized ReplicationLinks of(BrokerId broker) {
        return new Endpoint(broker);
    }

    /** Cuts a broker off in both directions, and notifies all replicas. */
    synchronized void cutOff(BrokerId broker) {
        cutOff.add(broker);
        tellAll();
    }

    synchronized void heal() {
        cutOff.clear();
        sessions++;
        tellAll();
        for (End end : ends.values()) {
            if (end.leads != Links.NO_EPOCH) {
                end.say(end.leads);
            }
        }
    }

    /** Replaces all sessions without notifying the replicas. */
    synchronized void changeUntold() {
        sessions++;
    }

    /** Sets a callback for each message. It runs on the sender's thread, before the message arrives. */
    void whenSent(Consumer<Message> watcher) {
        whenSent = watcher;
    }

    /** Sets whether pings are echoed. The replicas are not notified. */
    void echo(boolean comesBack) {
        echoes = comesBack;
    }

    private void tellAll() {
        ends.values().forEach(end -> end.member.linkChanged());
    }

    /** The brokers that announce that they lead. */
    synchronized List<BrokerId> leaders() {
        return ends.values().stream()
                .filter(end -> end.leads != Links.NO_EPOCH)
                .map(end -> end.self)
                .toList();
    }

    private static long clock() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private synchronized boolean reaches(BrokerId one, BrokerId other) {
        return ends.containsKey(one) && ends.containsKey(other) && !cutOff.contains(one) && !cutOff.contains(other);
    }

    private final class Endpoint extends NoReplicationLinks {
        private final BrokerId self;

        Endpoint(BrokerId self) {
            this.self = self;
        }

        @Override
        public long nowMs() {
            return clock();
        }

        @Override
        public RaftLink join(TopicIdPartition partition, RaftMember member) {
            synchronized (MemoryLinks.this) {
                End end = new End(self, member);
                ends.put(self, end);
                tellAll();
                return end;
            }
        }

        @Override
        public Optional<AnnouncedLeader> leader(TopicIdPartition partition) {
            synchronized (MemoryLinks.this) {
                return ends.values().stream()
                        .filter(end ->
                                end.leads != Links.NO_EPOCH && !cutOff.contains(self) && !cutOff.contains(end.self))
                        .max(Comparator.comparingInt(end -> end.leads))
                        .map(end -> new AnnouncedLeader(end.self, end.leads, inSync));
            }
        }
    }

    private final class End implements RaftLink {
        private final BrokerId self;
        private final RaftMember member;
        private volatile int leads = Links.NO_EPOCH;
        private volatile boolean hangs;

        End(BrokerId self, RaftMember member) {
            this.self = self;
            this.member = member;
        }

        @Override
        public Links at(long nowMs) {
            return this;
        }

        @Override
        public void watchBrokers(Set<BrokerId> brokers) {}

        @Override
        public void announceLeader(int epoch) {
            synchronized (MemoryLinks.this) {
                leads = epoch;
                say(epoch);
            }
        }

        private void say(int epoch) {
            for (End other : ends.values()) {
                if (other != this && reaches(self, other.self)) {
                    other.member.announced(new ReplicaId(self, ids.get(self)), epoch);
                }
            }
        }

        @Override
        public void announceInSync(int epoch, Set<BrokerId> brokers) {
            inSync = Set.copyOf(brokers);
        }

        @Override
        public void withdraw(int epoch) {
            synchronized (MemoryLinks.this) {
                if (leads <= epoch) {
                    leads = Links.NO_EPOCH;
                    tellAll();
                }
            }
        }

        @Override
        public boolean send(Message message, ByteBuffer records) {
            whenSent.accept(message);
            synchronized (MemoryLinks.this) {
                End to = ends.get(message.to().broker());
                if (to != null && reaches(self, to.self)) {
                    ByteBuffer copy = ByteBuffer.allocate(records.remaining());
                    copy.put(records.duplicate()).flip();
                    to.member.received(message, copy, sessions, () -> {});
                }
            }
            return true;
        }

        @Override
        public void leave() {
            synchronized (MemoryLinks.this) {
                ends.remove(self, this);
                leads = Links.NO_EPOCH;
                tellAll();
            }
        }

        @Override
        public boolean isAlive(BrokerId broker) {
            return reaches(self, broker);
        }

        @Override
        public long session(BrokerId broker) {
            synchronized (MemoryLinks.this) {
                return sessions;
            }
        }

        @Override
        public long echoedMs(BrokerId broker) {
            return echoes && reaches(self, broker) ? clock() : Links.NEVER;
        }

        @Override
        public int announcedEpoch(BrokerId broker) {
            synchronized (MemoryLinks.this) {
                End other = ends.get(broker);
                return other == null || !reaches(self, broker) ? Links.NO_EPOCH : other.leads;
            }
        }

        @Override
        public int ownAnnouncedEpoch() {
            return leads;
        }

        @Override
        public boolean diskHangs() {
            return hangs;
        }

        @Override
        public void reportDisk(boolean nowHangs) {
            hangs = nowHangs;
        }

        @Override
        public long silenceTimeoutMs() {
            return Settings.DEFAULT.electionTimeoutMs();
        }

        @Override
        public long observedSinceMs() {
            return Links.NEVER;
        }
    }

    private final Map<BrokerId, UUID> ids = new HashMap<>();
    private volatile Set<BrokerId> inSync = Set.of();

    synchronized void knows(ReplicaId replica) {
        ids.put(replica.broker(), replica.directory());
    }

    /** The in-sync replicas that a leader has announced last. */
    Set<BrokerId> inSync() {
        return inSync;
    }
}
