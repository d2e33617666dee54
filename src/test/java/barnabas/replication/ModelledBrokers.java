package barnabas.replication;

import akka.actor.typed.ActorSystem;
import barnabas.broker.balance.IdleUsage;
import barnabas.consensus.Message;
import barnabas.consensus.ReplicaId;
import barnabas.model.BrokerId;
import barnabas.model.Position;
import barnabas.model.Starts;
import barnabas.model.TopicIdPartition;
import barnabas.records.RecordBatches;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.Uuid;

/**
 * Other brokers for one real broker, on the loopback address. Their links are the real ones. Their replicas store
 * nothing: they vote for the real broker and acknowledge all that it sends, or announce that they lead.
 */
public final class ModelledBrokers implements AutoCloseable {

    private final ActorSystem<?> system = LinkedBroker.system();
    private final Map<BrokerId, TcpReplicationLinks> brokers = new HashMap<>();
    private final Map<BrokerId, Set<TopicIdPartition>> led = new HashMap<>();
    private final PingPace pings;

    /** The brokers have no links to each other, but they ping as if each had this many. */
    public ModelledBrokers(int links) {
        this.pings = new PingPace(PingPace.DEFAULT.intervalMs(), PingPace.DEFAULT.linksAtFullPace() - (links - 1));
    }

    /** The id of a broker's data directory. */
    public static Uuid directory(BrokerId broker) {
        return new Uuid(7, broker.value());
    }

    /** Starts a broker, which is not connected yet. */
    public void add(BrokerId broker) {
        LinkSettings settings = LinkedBroker.settings(broker, 0, Optional.empty());
        brokers.put(broker, LinkedBroker.started(system, LinkedBroker.patient(settings, pings)));
        Set<TopicIdPartition> partitions = ConcurrentHashMap.newKeySet();
        led.put(broker, partitions);
        brokers.get(broker)
                .registerHandler(
                        RequestKind.USAGE.number(),
                        request -> CompletableFuture.completedFuture(IdleUsage.page(partitions)));
    }

    /** The real broker does not get the address, because only Akka's membership could tell it. */
    public void connect(BrokerId broker, BrokerId real, InetSocketAddress address) {
        brokers.get(broker).setPeerAddress(real, address);
    }

    public InetSocketAddress address(BrokerId broker) {
        return brokers.get(broker).address();
    }

    public void leads(BrokerId broker, TopicIdPartition partition, int epoch, Collection<BrokerId> inSync) {
        RaftLink link = brokers.get(broker).join(partition, new Member());
        link.announceLeader(epoch);
        link.announceInSync(epoch, Set.copyOf(inSync));
        led.get(broker).add(partition);
    }

    /** Tells a replica of the real broker that this one leads in a newer epoch. */
    public void takesOver(BrokerId broker, TopicIdPartition partition, int epoch, BrokerId real) {
        TcpReplicationLinks links = brokers.get(broker);
        RaftLink link = links.join(partition, new Member());
        link.announceLeader(epoch);
        link.send(
                new Message.NewerEpoch(
                        ReplicaId.of(broker, directory(broker)),
                        new ReplicaId(real, links.directories().get(real)),
                        epoch),
                LinkedBroker.NOTHING);
    }

    public void follows(BrokerId broker, TopicIdPartition partition) {
        Follower follower = new Follower();
        follower.link = brokers.get(broker).join(partition, follower);
    }

    @Override
    public void close() {
        brokers.values().forEach(TcpReplicationLinks::close);
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }

    private static class Member implements RaftMember {
        @Override
        public void received(Message message, ByteBuffer records, long session, Runnable done) {
            done.run();
        }

        @Override
        public void announced(ReplicaId leader, int epoch) {
            // the test chooses the leaders
        }

        @Override
        public void linkChanged() {
            // these replicas make no decisions
        }
    }

    private static final class Follower extends Member {
        private volatile RaftLink link;

        @Override
        public void received(Message message, ByteBuffer records, long session, Runnable done) {
            if (link != null && message instanceof Message.VoteRequest vote) {
                int term = vote.preVote() ? vote.term() - 1 : vote.term();
                link.send(
                        new Message.VoteReply(
                                vote.to(), vote.from(), term, vote.term(), vote.preVote(), true, true, Starts.ZERO),
                        LinkedBroker.NOTHING);
            } else if (link != null && message instanceof Message.Append append) {
                link.send(acknowledge(append, records), LinkedBroker.NOTHING);
            } else if (link != null && message instanceof Message.Reset reset) {
                link.send(acknowledge(reset), LinkedBroker.NOTHING);
            }
            done.run();
        }

        /** Without this reply, the leader would repeat the reset for ever, and would not be idle. */
        private static Message acknowledge(Message.Reset reset) {
            long start = reset.start().endOffset();
            return new Message.AppendReply(
                    reset.to(),
                    reset.from(),
                    reset.term(),
                    start,
                    false,
                    start,
                    reset.start(),
                    true,
                    start,
                    Starts.at(start));
        }

        private static Message acknowledge(Message.Append append, ByteBuffer records) {
            long previous = append.previous().endOffset();
            AtomicLong end = new AtomicLong(previous);
            RecordBatches.forEachHeader(
                    records, (header, at) -> end.set(header.baseOffset() + header.lastOffsetDelta() + 1));
            return new Message.AppendReply(
                    append.to(),
                    append.from(),
                    append.term(),
                    previous,
                    true,
                    end.get(),
                    Position.START,
                    true,
                    Math.min(append.commit(), end.get()),
                    append.starts());
        }
    }
}
