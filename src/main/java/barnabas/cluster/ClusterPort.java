package barnabas.cluster;

import akka.Done;
import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.CoordinatedShutdown;
import akka.actor.ExtendedActorSystem;
import akka.actor.Props;
import akka.actor.SupervisorStrategy;
import akka.actor.Terminated;
import akka.io.Inet;
import akka.io.Tcp;
import akka.io.TcpMessage;
import akka.io.TcpSO;
import akka.remote.BoundAddressesExtension;
import barnabas.events.Events;
import barnabas.logging.LogThrottle;
import barnabas.sockets.Accepted;
import barnabas.sockets.ConnectedSockets;
import barnabas.sockets.Unauthenticated;
import barnabas.tls.BrokerCertificates;
import com.typesafe.config.Config;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Accepts the connections to {@code cluster.port}, and starts a {@link RemotingConnection} for each. Akka's remoting has
 * neither a limit nor a deadline for connections, so it listens on a loopback address behind this port (decision 38).
 *
 * <p>binding --Bound--> accepting --Unbind--> serving the open connections; binding --CommandFailed--> stopped.
 */
public final class ClusterPort extends AbstractActor {
    private static final int BACKLOG = 1024;
    /** Limit for all connections, including those that have not authenticated. Each other broker needs three. */
    private static final int CONNECTIONS_MAX = 1024;

    /**
     * Where the port listens, and what it requires of a connection.
     *
     * @param certificates null if the connections are not encrypted
     * @param events gets an event for each connection that is refused for its certificate
     */
    public record Settings(
            String host,
            int port,
            Duration authenticationTimeout,
            @Nullable BrokerCertificates certificates,
            Events events) {}

    private final Settings settings;
    private final RemotingConnection.Shared shared;
    private final CompletableFuture<Done> bound;
    private final CompletableFuture<Done> unbound;
    private final ConnectedSockets sockets = new ConnectedSockets();
    private final Unauthenticated unauthenticated = new Unauthenticated("cluster", Unauthenticated.INTERNAL_PORT_MAX);
    private @Nullable ActorRef socket;
    private int connections;

    private ClusterPort(
            RemotingConnection.Shared shared, CompletableFuture<Done> bound, CompletableFuture<Done> unbound) {
        this.settings = shared.settings();
        this.shared = shared;
        this.bound = bound;
        this.unbound = unbound;
    }

    /**
     * Binds the port until the actor system ends. Fails with a {@link BindException} if that is not possible. Call it
     * once for each actor system.
     */
    public static CompletionStage<Done> start(ActorSystem system, Settings settings) {
        Address remotingAddress =
                BoundAddressesExtension.get(system).boundAddresses().head()._2().head();
        Config artery = system.settings().config().getConfig("akka.remote.artery.advanced");
        RemotingConnection.Shared shared = new RemotingConnection.Shared(
                settings,
                new InetSocketAddress(
                        remotingAddress.getHost().orElseThrow(),
                        remotingAddress.getPort().orElseThrow()),
                Math.max(artery.getBytes("maximum-frame-size"), artery.getBytes("maximum-large-frame-size")),
                new RemotingSenders(system),
                new HandshakeLimit(),
                LogThrottle.ofPeers());
        CompletableFuture<Done> bound = new CompletableFuture<>();
        CompletableFuture<Done> unbound = new CompletableFuture<>();
        // A system actor, because brokers still exchange messages when the user's actors have stopped.
        ActorRef port = ((ExtendedActorSystem) system)
                .systemActorOf(
                        Props.create(ClusterPort.class, () -> new ClusterPort(shared, bound, unbound)), "cluster-port");
        // The port must be free BEFORE the system has ended, because the broker may start again at once.
        CoordinatedShutdown.get(system)
                .addTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate(), "unbind-cluster-port", () -> {
                    bound.thenRun(() -> port.tell(TcpMessage.unbind(), ActorRef.noSender()));
                    return unbound;
                });
        return bound;
    }

    @Override
    public void preStart() {
        // Nothing is sent on these connections, so only keep-alive notices that the other machine is gone.
        List<Inet.SocketOption> options = List.of(TcpSO.keepAlive(true), sockets);
        InetSocketAddress address = new InetSocketAddress(settings.host(), settings.port());
        Tcp.get(getContext().getSystem())
                .manager()
                .tell(TcpMessage.bind(getSelf(), address, BACKLOG, options, true), getSelf());
    }

    @Override
    public void postStop() {
        unbound.complete(Done.getInstance());
    }

    @Override
    public SupervisorStrategy supervisorStrategy() {
        return SupervisorStrategy.stoppingStrategy();
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Tcp.Connected.class, this::onConnected)
                .match(Terminated.class, closed -> connections--)
                .match(Tcp.Bound.class, event -> onBound())
                .match(Tcp.CommandFailed.class, this::onFailed)
                .match(Tcp.Unbind$.class, this::tellSocket)
                .match(Tcp.Unbound$.class, event -> unbound.complete(Done.getInstance()))
                .build();
    }

    private void onBound() {
        socket = getSender();
        tellSocket(TcpMessage.resumeAccepting(1));
        bound.complete(Done.getInstance());
    }

    private void onFailed(Tcp.CommandFailed failed) {
        bound.completeExceptionally(new BindException("cannot listen on " + settings.host() + ":" + settings.port()
                + ": " + failed.cause().map(Throwable::getMessage).getOrElse(() -> "unknown cause")));
        getContext().stop(getSelf());
    }

    private void onConnected(Tcp.Connected connected) {
        InetSocketAddress from = connected.remoteAddress();
        SocketChannel channel = sockets.take(from);
        if (channel == null) {
            getSender().tell(TcpMessage.abort(), getSelf());
        } else if (connections >= CONNECTIONS_MAX) {
            shared.warn(from.getAddress(), "connections=" + connections + " limit reached");
            getSender().tell(TcpMessage.abort(), getSelf());
        } else if (!shared.handshakes().allows(from.getAddress(), RemotingConnection.nowMs())) {
            shared.warn(from.getAddress(), "it has connected too often in the last seconds");
            getSender().tell(TcpMessage.abort(), getSelf());
        } else {
            Accepted accepted = new Accepted(getSender(), channel, from.getAddress(), unauthenticated);
            Props props = Props.create(RemotingConnection.class, () -> new RemotingConnection(shared, accepted));
            getContext().watch(getContext().actorOf(props));
            connections++;
        }
        tellSocket(TcpMessage.resumeAccepting(1));
    }

    private void tellSocket(Tcp.Command command) {
        if (socket != null) {
            socket.tell(command, getSelf());
        }
    }
}
