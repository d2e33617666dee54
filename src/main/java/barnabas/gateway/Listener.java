package barnabas.gateway;

import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorRef;
import akka.actor.Props;
import akka.actor.SupervisorStrategy;
import akka.actor.Terminated;
import akka.io.Inet;
import akka.io.Tcp;
import akka.io.TcpMessage;
import akka.io.TcpSO;
import barnabas.sockets.ConnectedSockets;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Accepts the connections to one port, limits their number, and checks their deadlines.
 *
 * <p>binding --Bound--> accepting --Drain--> draining --last connection closed--> stopped; binding --CommandFailed-->
 * stopped.
 */
final class Listener extends AbstractActorWithTimers {
    private static final int BACKLOG = 1024;
    private static final int ACCEPT_BATCH = 16;
    private static final Duration TICK = Duration.ofMillis(250);
    /** While others wait for memory, a request must arrive within this part of the usual time. */
    private static final int TIMEOUT_SHARE = 10;

    private static final Duration CLOSE_DELAY = Duration.ofSeconds(1);
    private static final int DELAYED_CLOSES_MAX = 1_000;

    /** Accept no more connections, and let the open ones finish. */
    enum Drain {
        DRAIN
    }

    /** Changes how many connections may be open. If more are open already, they stay open. */
    record LimitConnections(int most, int perIp, Map<InetAddress, Integer> overrides) {
        int of(InetAddress address) {
            return overrides.getOrDefault(address, perIp);
        }
    }

    private enum Tick {
        TICK
    }

    /** Closes a connection that was held. */
    private record Release(ActorRef tcp) {}

    private record Open(InetSocketAddress peer, AtomicLong deadline) {}

    private final GatewayConfig config;
    private final ListenerContext shared;
    private final CompletableFuture<InetSocketAddress> bound;
    private final CompletableFuture<Void> drained;
    private final ConnectedSockets sockets = new ConnectedSockets();
    private final Map<ActorRef, Open> connections = new HashMap<>();
    private final Map<InetAddress, Integer> perIp = new HashMap<>();
    private @Nullable ActorRef socket;
    private LimitConnections limit;
    private boolean draining;
    /** Connections that wait to be closed, because their addresses have opened too many. */
    private int delayedCloses;

    Listener(
            GatewayConfig config,
            ListenerContext shared,
            CompletableFuture<InetSocketAddress> bound,
            CompletableFuture<Void> drained) {
        this.config = config;
        this.shared = shared;
        this.bound = bound;
        this.drained = drained;
        this.limit = new LimitConnections(
                config.limits().connections(), config.limits().connectionsPerIp(), Map.of());
    }

    @Override
    public void preStart() {
        List<Inet.SocketOption> options = List.of(TcpSO.tcpNoDelay(true), TcpSO.keepAlive(true), sockets);
        Tcp.get(getContext().getSystem())
                .manager()
                .tell(
                        TcpMessage.bind(
                                getSelf(), new InetSocketAddress(config.host(), config.port()), BACKLOG, options, true),
                        getSelf());
        getTimers().startTimerWithFixedDelay(Tick.TICK, Tick.TICK, TICK);
    }

    @Override
    public void postStop() {
        drained.complete(null);
    }

    @Override
    public SupervisorStrategy supervisorStrategy() {
        return SupervisorStrategy.stoppingStrategy();
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Tcp.Bound.class, this::onBound)
                .match(Tcp.CommandFailed.class, this::onFailed)
                .match(Tcp.Connected.class, this::onConnected)
                .match(Terminated.class, this::onTerminated)
                .match(Release.class, this::onRelease)
                .match(Tick.class, tick -> onTick())
                .match(LimitConnections.class, newer -> limit = newer)
                .match(Drain.class, drain -> onDrain())
                .match(Tcp.Unbound$.class, unbound -> stopWhenDrained())
                .build();
    }

    private void onBound(Tcp.Bound event) {
        socket = getSender();
        socket.tell(TcpMessage.resumeAccepting(ACCEPT_BATCH), getSelf());
        bound.complete(event.localAddress());
    }

    private void onFailed(Tcp.CommandFailed failed) {
        if (!bound.isDone()) {
            bound.completeExceptionally(new BindException("cannot listen on " + config.host() + ":"
                    + config.port() + ": "
                    + failed.cause().map(Throwable::getMessage).getOrElse(() -> "unknown cause")));
            getContext().stop(getSelf());
        }
    }

    private void onConnected(Tcp.Connected connected) {
        ActorRef tcp = getSender();
        InetSocketAddress peer = connected.remoteAddress();
        SocketChannel accepted = sockets.take(peer);
        String refusal = evictOrRefuse(peer.getAddress());
        if (refusal != null || accepted == null) {
            shared.meters().connectionRefused();
            shared.log().warn(peer, "refused: " + (refusal == null ? "its socket is closed already" : refusal));
            tcp.tell(TcpMessage.abort(), getSelf());
        } else {
            double tooMany = shared.security()
                    .usage()
                    .tryAdmitConnection(peer.getAddress().getHostAddress(), System.nanoTime());
            if (tooMany > 0) {
                delayThrottled(tcp, peer);
            } else {
                open(tcp, accepted, peer);
            }
        }
        if (socket != null && !draining) {
            socket.tell(TcpMessage.resumeAccepting(1), getSelf());
        }
    }

    /**
     * The address opens connections faster than its quota allows. Closing this one at once would only make the client
     * try again.
     */
    private void delayThrottled(ActorRef tcp, InetSocketAddress peer) {
        shared.meters().connectionRefused();
        shared.log().warn(peer, "refused: its address has exceeded the quota for new connections");
        if (delayedCloses < DELAYED_CLOSES_MAX) {
            delayedCloses++;
            getTimers().startSingleTimer(tcp, new Release(tcp), CLOSE_DELAY);
        } else {
            tcp.tell(TcpMessage.abort(), getSelf());
        }
    }

    private void onRelease(Release release) {
        delayedCloses--;
        release.tcp().tell(TcpMessage.abort(), getSelf());
    }

    /** At a limit, a connection that has not authenticated is closed for the new one, if there is any. */
    private @Nullable String evictOrRefuse(InetAddress from) {
        if (draining) {
            return "shutting down";
        }
        if (limit.of(from) == 0) {
            return "max.connections.per.ip.overrides blocks its address";
        }
        int same = perIp.getOrDefault(from, 0);
        boolean full = connections.size() >= limit.most();
        boolean hasCapacity = same >= limit.of(from)
                ? shared.unauthenticated().closeOneOf(from)
                : !full || shared.unauthenticated().closeOne();
        if (hasCapacity) {
            return null;
        }
        return (full ? "connections=" + connections.size() : "connections-per-ip=" + same) + " limit reached";
    }

    private void open(ActorRef tcp, SocketChannel socket, InetSocketAddress peer) {
        AtomicLong deadline = new AtomicLong(
                System.nanoTime() + shared.limits().frameTimeout().toNanos());
        ActorRef connection = getContext()
                .actorOf(Props.create(Connection.class, () -> new Connection(tcp, socket, peer, shared, deadline))
                        .withDispatcher(config.dispatcher()));
        getContext().watch(connection);
        connections.put(connection, new Open(peer, deadline));
        perIp.merge(peer.getAddress(), 1, Integer::sum);
        shared.meters().connectionOpened();
    }

    private void onTerminated(Terminated terminated) {
        Open open = connections.remove(terminated.actor());
        if (open != null) {
            shared.meters().connectionClosed();
            perIp.computeIfPresent(open.peer().getAddress(), (from, count) -> count == 1 ? null : count - 1);
        }
        stopWhenDrained();
    }

    private void onTick() {
        long now = System.nanoTime();
        connections.forEach((connection, open) -> {
            if (now - open.deadline().getOpaque() >= 0) {
                connection.tell(Connection.Command.CHECK_DEADLINE, getSelf());
            }
        });
        if (!draining) {
            closeOverdue(now);
        }
    }

    /** Closes the connection whose incomplete request has kept others waiting for memory. */
    private void closeOverdue(long now) {
        Duration timeout = shared.limits().frameTimeout().dividedBy(TIMEOUT_SHARE);
        ByteBudget.Waiter overdue = shared.requests().overdueWaiter(now, timeout);
        Open open = overdue == null ? null : connections.get(overdue.getSelf());
        if (overdue != null && open != null) { // Otherwise it belongs to another listener with the same budget.
            shared.log()
                    .warn(
                            open.peer(),
                            "closed: request incomplete after " + timeout + " while others waited for memory");
            getContext().stop(overdue.getSelf());
        }
    }

    private void onDrain() {
        draining = true;
        if (socket != null) {
            socket.tell(TcpMessage.unbind(), getSelf());
        }
        connections.keySet().forEach(connection -> connection.tell(Connection.Command.DRAIN, getSelf()));
        stopWhenDrained();
    }

    private void stopWhenDrained() {
        if (draining && connections.isEmpty()) {
            getContext().stop(getSelf());
        }
    }
}
