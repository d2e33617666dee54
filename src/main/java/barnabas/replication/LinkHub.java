package barnabas.replication;

import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorRef;
import akka.actor.Props;
import akka.actor.SupervisorStrategy;
import akka.actor.Terminated;
import akka.io.Inet;
import akka.io.Tcp;
import akka.io.TcpMessage;
import akka.io.TcpSO;
import barnabas.logging.LogThrottle;
import barnabas.sockets.Accepted;
import barnabas.sockets.ConnectedSockets;
import barnabas.sockets.Unauthenticated;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The actor that keeps this broker connected to all others: it listens, dials the brokers without a session, and
 * triggers the pings.
 *
 * <pre>
 * binding --Bound--> linking --CLOSE--> closing --last connection closed, or time out--> stopped
 * binding --CommandFailed--> stopped
 * </pre>
 */
final class LinkHub extends AbstractActorWithTimers {
    private static final Logger LOG = LoggerFactory.getLogger(LinkHub.class);
    private static final int BACKLOG = 1024;
    /** Limit for all connections at a time, including those of unknown senders. */
    private static final int CONNECTIONS_MAX = 1024;

    private static final Duration CLOSE_MAX = Duration.ofMillis(500);
    private static final Duration TICK_WITHOUT_PEERS = Duration.ofSeconds(1);
    private static final long DROP_LOG_INTERVAL_MS = 1000;

    enum Command {
        /** Dial the brokers that are due. */
        DIAL,
        FIRST_PEER,
        TICK,
        PING,
        CLOSE,
        GIVE_UP_CLOSING
    }

    private final LinkRouter router;
    private final CompletableFuture<InetSocketAddress> bound;
    private final CompletableFuture<Void> closed;
    private final LogThrottle<String> warnings = LogThrottle.ofPeers();
    private final ConnectedSockets sockets = new ConnectedSockets();
    private final Unauthenticated unauthenticated =
            new Unauthenticated("replication", Unauthenticated.INTERNAL_PORT_MAX);
    private final Set<ActorRef> connections = new HashSet<>();
    private @Nullable ActorRef socket;
    private boolean closing;

    private long dropsLoggedMs = Long.MIN_VALUE / 2;

    LinkHub(LinkRouter router, CompletableFuture<InetSocketAddress> bound, CompletableFuture<Void> closed) {
        this.router = router;
        this.bound = bound;
        this.closed = closed;
    }

    @Override
    public void preStart() {
        List<Inet.SocketOption> options = List.of(TcpSO.tcpNoDelay(true), sockets);
        LinkSettings settings = router.settings();
        InetSocketAddress address = new InetSocketAddress(settings.host(), settings.port());
        Tcp.get(getContext().getSystem())
                .manager()
                .tell(TcpMessage.bind(getSelf(), address, BACKLOG, options, true), getSelf());
    }

    @Override
    public void postStop() {
        bound.completeExceptionally(new IllegalStateException("the listener for other brokers has stopped"));
        closed.complete(null);
    }

    @Override
    public SupervisorStrategy supervisorStrategy() {
        return SupervisorStrategy.stoppingStrategy();
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Command.class, this::onCommand)
                .match(Terminated.class, this::onTerminated)
                .match(Tcp.Connected.class, this::onConnected)
                .match(Tcp.Bound.class, this::onBound)
                .match(Tcp.CommandFailed.class, this::onFailed)
                .match(Tcp.Unbound$.class, unbound -> stopWhenClosed())
                .build();
    }

    private void onBound(Tcp.Bound event) {
        socket = getSender();
        socket.tell(TcpMessage.resumeAccepting(1), getSelf());
        getTimers().startTimerAtFixedRate(Command.TICK, Command.TICK, TICK_WITHOUT_PEERS);
        ActorRef self = getSelf();
        router.firstPeer().thenRun(() -> self.tell(Command.FIRST_PEER, ActorRef.noSender()));
        bound.complete(event.localAddress());
    }

    private void onFirstPeer() {
        getTimers().startTimerAtFixedRate(Command.TICK, Command.TICK, Duration.ofMillis(LinkRouter.TICK_MS));
        schedulePings();
    }

    private void onFailed(Tcp.CommandFailed failed) {
        LinkSettings settings = router.settings();
        bound.completeExceptionally(new BindException("cannot listen on " + settings.host() + ":" + settings.port()
                + ": " + failed.cause().map(Throwable::getMessage).getOrElse(() -> "unknown cause")));
        getContext().stop(getSelf());
    }

    private void onConnected(Tcp.Connected connected) {
        ActorRef tcp = getSender();
        InetSocketAddress from = connected.remoteAddress();
        SocketChannel accepted = sockets.take(from);
        if (closing || accepted == null || connections.size() >= CONNECTIONS_MAX) {
            tcp.tell(TcpMessage.abort(), getSelf());
        } else {
            Accepted connection = new Accepted(tcp, accepted, from.getAddress(), unauthenticated);
            spawnConnection(
                    Props.create(LinkConnection.class, () -> LinkConnection.accepted(router, warnings, connection)));
        }
        if (socket != null && !closing) {
            socket.tell(TcpMessage.resumeAccepting(1), getSelf());
        }
    }

    private void spawnConnection(Props props) {
        ActorRef connection =
                getContext().actorOf(props.withDispatcher(router.settings().dispatcher()));
        getContext().watch(connection);
        connections.add(connection);
    }

    private void onTerminated(Terminated terminated) {
        connections.remove(terminated.actor());
        if (closing) {
            stopWhenClosed();
        } else {
            dial(router.nowAfterPauseCheckMs());
        }
    }

    private void onCommand(Command command) {
        switch (command) {
            case DIAL -> dial(router.nowAfterPauseCheckMs());
            case FIRST_PEER -> onFirstPeer();
            case TICK -> onTick();
            case PING -> ping();
            case CLOSE -> close();
            case GIVE_UP_CLOSING -> getContext().stop(getSelf());
        }
    }

    private void onTick() {
        long now = router.tick();
        if (now - dropsLoggedMs >= DROP_LOG_INTERVAL_MS) {
            dropsLoggedMs = now;
            router.peers().forEach(LinkHub::logDrops);
        }
        dial(now);
    }

    private void ping() {
        long now = router.nowAfterPauseCheckMs();
        long wallClockMs = System.currentTimeMillis();
        PingPace pace = router.settings().pings();
        int links = router.linkCount();
        for (Peer peer : router.peers()) {
            LinkSession session = peer.current();
            if (session != null) {
                session.pingInRound(pace, links, wallClockMs, now);
            }
        }
        schedulePings();
    }

    /**
     * All brokers ping at the same moments of the wall clock, because waking a thread costs more than the ping itself
     * (decision 48). Only that cost depends on the wall clock: the pause is never longer than an interval.
     */
    private void schedulePings() {
        long pauseMs = router.settings().pings().untilNextRoundMs(System.currentTimeMillis());
        getTimers().startSingleTimer(Command.PING, Command.PING, Duration.ofMillis(pauseMs));
    }

    private static void logDrops(Peer peer) {
        long dropped = peer.takeDropped();
        if (dropped > 0) {
            LOG.warn("link broker-id={} messages dropped={}: the queue for this broker is full", peer.id(), dropped);
        }
    }

    /** Dials all brokers that are due. Each tick calls this, which is often enough for attempts after a pause. */
    private void dial(long now) {
        if (closing || socket == null) {
            return;
        }
        for (Peer peer : router.peers()) {
            InetSocketAddress address = peer.addressToDial(now);
            if (address != null) {
                spawnConnection(Props.create(
                        LinkConnection.class, () -> LinkConnection.dialing(router, warnings, peer, address)));
            }
        }
    }

    private void close() {
        closing = true;
        if (socket != null) {
            socket.tell(TcpMessage.unbind(), getSelf());
        }
        connections.forEach(connection -> connection.tell(LinkSession.Command.CLOSE, getSelf()));
        getTimers().startSingleTimer(Command.GIVE_UP_CLOSING, Command.GIVE_UP_CLOSING, CLOSE_MAX);
        stopWhenClosed();
    }

    private void stopWhenClosed() {
        if (closing && connections.isEmpty()) {
            getContext().stop(getSelf());
        }
    }
}
