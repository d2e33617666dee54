package barnabas.replication;

import akka.actor.ActorRef;
import akka.actor.ExtendedActorSystem;
import akka.actor.Props;
import akka.actor.typed.ActorSystem;
import barnabas.model.BrokerId;
import barnabas.model.TopicIdPartition;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;

/** Implements {@link ReplicationLinks} with Akka's TCP. Close it after the replicas have stopped. */
public final class TcpReplicationLinks implements ReplicationLinks {
    private static final AtomicInteger HUBS = new AtomicInteger();

    /** An echo serves all callers of {@link #ping} for so long. That limits the pings which clients can cause. */
    private static final long FRESH_ECHO_MS = 10;

    private final LinkRouter router;
    private final ActorRef hub;
    private final InetSocketAddress address;
    private final CompletableFuture<Void> closed;

    private TcpReplicationLinks(
            LinkRouter router, ActorRef hub, InetSocketAddress address, CompletableFuture<Void> closed) {
        this.router = router;
        this.hub = hub;
        this.address = address;
        this.closed = closed;
    }

    /** Begins to listen. Fails with a {@link java.net.BindException} if the port is not available. */
    public static CompletionStage<TcpReplicationLinks> start(ActorSystem<?> system, LinkSettings settings) {
        SuspendAwareClock clock = SuspendAwareClock.ofThisMachine();
        LinkRouter router = new LinkRouter(settings, clock);
        SilenceTimer timer = new SilenceTimer(router, clock::detectSuspend);
        CompletableFuture<InetSocketAddress> bound = new CompletableFuture<>();
        CompletableFuture<Void> closed = new CompletableFuture<>();
        closed.whenComplete((done, failed) -> {
            timer.close();
            router.requests().close();
        });
        // A system actor, because the user guardian of a typed actor system accepts no children from outside.
        ActorRef hub = ((ExtendedActorSystem) system.classicSystem())
                .systemActorOf(
                        Props.create(LinkHub.class, () -> new LinkHub(router, bound, closed))
                                .withDispatcher(settings.dispatcher()),
                        "replication-links-" + HUBS.incrementAndGet());
        return bound.thenApply(address -> new TcpReplicationLinks(router, hub, address, closed));
    }

    /** The address at which it listens, with the port that it got. */
    public InetSocketAddress address() {
        return address;
    }

    /**
     * Sends what is queued, then closes all links and the listener, within a second. The other brokers will treat this
     * one as dead at once. So its replicas must have stopped or handed over BEFORE.
     */
    public CompletionStage<Void> close() {
        hub.tell(LinkHub.Command.CLOSE, ActorRef.noSender());
        return closed.minimalCompletionStage();
    }

    @Override
    public long nowMs() {
        return router.nowMs();
    }

    @Override
    public RaftLink join(TopicIdPartition partition, RaftMember member) {
        return router.join(partition, member);
    }

    @Override
    public void setPeerAddress(BrokerId broker, InetSocketAddress to) {
        if (!broker.equals(router.settings().self())) {
            router.peer(broker).setAddress(to);
            hub.tell(LinkHub.Command.DIAL, ActorRef.noSender());
        }
    }

    @Override
    public void forget(BrokerId broker) {
        Peer peer = router.find(broker);
        if (peer != null) {
            peer.forget(router.nowAfterPauseCheckMs());
        }
    }

    @Override
    public void fence(BrokerId broker, long incarnation) {
        router.fence(broker, incarnation);
    }

    /** Completes with the first broker that says that it has fenced this process (rule F9). */
    public CompletionStage<BrokerId> fencedBy() {
        return router.fencedBy().minimalCompletionStage();
    }

    @Override
    public Optional<Liveness> liveness(BrokerId broker) {
        Peer peer = router.find(broker);
        return peer == null ? Optional.empty() : peer.liveness(router.nowAfterPauseCheckMs());
    }

    @Override
    public void suspect(BrokerId broker) {
        Peer peer = router.find(broker);
        if (peer != null) {
            peer.probe();
            hub.tell(LinkHub.Command.DIAL, ActorRef.noSender());
        }
    }

    @Override
    public CompletionStage<Void> ping(BrokerId broker) {
        Peer peer = router.find(broker);
        long now = router.nowMs();
        LinkSession session = peer == null || peer.echoedMs() > now - FRESH_ECHO_MS ? null : peer.current();
        return session == null
                ? CompletableFuture.completedFuture(null)
                : session.pendingEcho().request(now);
    }

    @Override
    public Optional<AnnouncedLeader> leader(TopicIdPartition partition) {
        return router.leader(partition, router.nowAfterPauseCheckMs());
    }

    @Override
    public Optional<AnnouncedLeader> lastLeader(TopicIdPartition partition) {
        return router.lastLeader(partition);
    }

    @Override
    public void topicDeleted(Uuid topic) {
        router.forget(topic);
    }

    @Override
    public boolean isReachable(BrokerId broker) {
        return router.isReachable(broker, router.nowAfterPauseCheckMs());
    }

    @Override
    public Set<BrokerId> relaysFor(BrokerId broker) {
        return router.relaysFor(broker, router.nowAfterPauseCheckMs());
    }

    @Override
    public Map<BrokerId, Contact> contacts() {
        long now = router.nowAfterPauseCheckMs();
        Map<BrokerId, Contact> contacts = new HashMap<>();
        router.peers().forEach(peer -> peer.contact(now).ifPresent(contact -> contacts.put(peer.id(), contact)));
        return contacts;
    }

    @Override
    public Map<BrokerId, UUID> directories() {
        Map<BrokerId, UUID> directories = new HashMap<>();
        router.peers().forEach(peer -> peer.directory().ifPresent(id -> directories.put(peer.id(), id)));
        return directories;
    }

    @Override
    public CompletionStage<ByteBuffer> ask(BrokerId to, byte kind, ByteBuffer body, Duration within) {
        return router.requests().ask(to, kind, body, within);
    }

    @Override
    public void registerHandler(byte kind, Function<ByteBuffer, CompletionStage<ByteBuffer>> by) {
        router.requests().registerHandler(kind, by);
    }

    @Override
    public void addLeaderListener(Consumer<TopicIdPartition> listener) {
        router.addLeaderListener(listener);
    }

    @Override
    public void addSilenceListener(BiConsumer<BrokerId, List<TopicIdPartition>> listener) {
        router.addSilenceListener(listener);
    }
}
