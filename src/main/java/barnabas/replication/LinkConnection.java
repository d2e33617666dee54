package barnabas.replication;

import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorRef;
import akka.io.Tcp;
import akka.io.TcpMessage;
import akka.io.TcpSO;
import barnabas.consensus.ReplicaId;
import barnabas.events.FailedLogin;
import barnabas.logging.LogThrottle;
import barnabas.sockets.Accepted;
import barnabas.sockets.ConnectedSockets;
import barnabas.sockets.ReceiveBuffer;
import barnabas.sockets.Unauthenticated;
import barnabas.sockets.WireChannel;
import barnabas.tls.RefusedCertificate;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The actor of one TCP connection to another broker.
 *
 * <pre>
 * connecting --Connected--> greeting (sends hello)   if this broker has dialed
 * greeting   --hello received--> listing (sends hello, unless it has, and the list of all that this broker leads)
 * listing    --last part of the other's list received--> open: a session of the {@link Peer}
 * greeting   --hello of a fenced process received--> stopped, after saying so
 * any        --reset, bad frame, unwanted, replaced, not open in time, silent--> stopped
 * </pre>
 *
 * <p>Akka only connects, accepts and closes the socket.
 */
final class LinkConnection extends AbstractActorWithTimers {
    /** Limit for the time until the other machine accepts the connection. */
    private static final Duration CONNECT_MAX = Duration.ofSeconds(1);
    /**
     * {@link #CONNECT_MAX} has to end first, because Akka reports its own timeout with the same kind of exception as a
     * refused connection.
     */
    private static final Duration AKKA_CONNECT_MAX = CONNECT_MAX.multipliedBy(10);
    /** Limit for the time from there to the session. An overloaded broker needs longer than a second. */
    private static final Duration OPEN_MAX = Duration.ofSeconds(3);

    private static final Logger LOG = LoggerFactory.getLogger(LinkConnection.class);

    /** The socket can be read or written. */
    private enum Ready {
        READY
    }

    private enum Deadline {
        NOT_OPEN_IN_TIME
    }

    private final LinkRouter router;
    private final LogThrottle<String> warnings;
    /** The broker that is dialed, and its address; null if the other side has dialed. */
    private final @Nullable Peer dialed;

    private final @Nullable InetSocketAddress address;
    private final LinkSession session;
    private final FrameReader frames;
    private final List<Frame.InSync> leaderList = new ArrayList<>();
    /** Provides the socket of the connection that is dialed. */
    private final ConnectedSockets sockets = new ConnectedSockets();

    private final @Nullable Accepted accepted;
    /** Counts an accepted connection until a broker has introduced itself. */
    private final Optional<Unauthenticated.Entry> entry;
    /** Null until there is a connection. So are the next two. */
    private @Nullable ActorRef tcp;

    private @Nullable WireChannel channel;
    private @Nullable LinkWriter writer;

    private Frame.@Nullable Hello hello;
    /** The broker at the other end, once it has introduced itself. */
    private @Nullable Peer peer;

    private String peerName;
    private boolean open;
    private boolean refused;
    private boolean closing;
    private boolean stopping;
    /** The writer waits until the socket takes more. */
    private boolean socketFull;

    private LinkConnection(
            LinkRouter router,
            LogThrottle<String> warnings,
            @Nullable Peer dialed,
            @Nullable InetSocketAddress address,
            @Nullable Accepted accepted,
            String peerName) {
        this.router = router;
        this.warnings = warnings;
        this.dialed = dialed;
        this.address = address;
        this.accepted = accepted;
        this.peerName = peerName;
        LinkSettings settings = router.settings();
        ActorRef self = getSelf();
        this.session = new LinkSession(
                command -> self.tell(command, ActorRef.noSender()), dialed != null, router.outgoingBudget());
        this.frames = new FrameReader(settings.recordsBytes());
        this.entry =
                Optional.ofNullable(accepted).map(it -> it.unauthenticated().add(it.from(), session::abort));
    }

    static LinkConnection dialing(
            LinkRouter router, LogThrottle<String> warnings, Peer peer, InetSocketAddress address) {
        return new LinkConnection(router, warnings, peer, address, null, "broker-id=" + peer.id());
    }

    static LinkConnection accepted(LinkRouter router, LogThrottle<String> warnings, Accepted accepted) {
        return new LinkConnection(
                router, warnings, null, null, accepted, accepted.from().getHostAddress());
    }

    @Override
    public void preStart() throws IOException {
        setOpenDeadline(CONNECT_MAX);
        if (accepted != null) {
            begin(accepted.tcp(), accepted.socket());
        } else if (dialed != null && address != null && dialed.tryBeginDial(session)) {
            Tcp.get(getContext().getSystem())
                    .manager()
                    .tell(
                            TcpMessage.connect(
                                    address, null, List.of(TcpSO.tcpNoDelay(true), sockets), AKKA_CONNECT_MAX, true),
                            getSelf());
        } else {
            stop();
        }
    }

    @Override
    public void postStop() throws IOException {
        entry.ifPresent(Unauthenticated.Entry::remove);
        if (channel != null) {
            channel.close();
        }
        router.announcements().removeSession(session);
        router.relay().removeSession(session);
        session.close();
        Peer remote = dialed != null ? dialed : peer;
        if (remote != null && remote.onConnectionEnded(session, refused, router.nowAfterPauseCheckMs())) {
            LOG.info(
                    "link {} counts as dead: the broker {}",
                    peerName,
                    refused ? "refuses connections" : "does not answer");
            router.notifyLinkChanged(remote.id());
            if (!refused) {
                router.notifySilenceListeners(remote);
            }
        }
        // AFTER the peer knows of the end, so that those who have waited see the broker as lost.
        session.pendingEcho().onSessionEnded();
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Ready.class, ready -> onReady())
                .match(LinkSession.Command.class, this::onCommand)
                .match(Deadline.class, passed -> onNotOpenInTime())
                .match(Tcp.Connected.class, this::onConnected)
                .match(Tcp.CommandFailed.class, this::onFailed)
                .match(Tcp.ConnectionClosed.class, closed -> onClosed("closed"))
                .build();
    }

    private void onConnected(Tcp.Connected connected) throws IOException {
        SocketChannel socket = sockets.take(connected.remoteAddress());
        if (socket == null) {
            stop(); // closed already
        } else {
            begin(getSender(), socket);
        }
    }

    private void setOpenDeadline(Duration time) {
        getTimers().startSingleTimer(Deadline.NOT_OPEN_IN_TIME, Deadline.NOT_OPEN_IN_TIME, time);
    }

    private void begin(ActorRef tcpActor, SocketChannel socket) throws IOException {
        setOpenDeadline(OPEN_MAX);
        ActorRef self = getSelf();
        tcp = tcpActor;
        WireChannel encrypted = router.settings()
                .channels(dialed == null)
                .open(socket, () -> self.tell(Ready.READY, ActorRef.noSender()));
        channel = encrypted;
        writer = new LinkWriter(session.outbox(), encrypted);
        tcpActor.tell(TcpMessage.register(self), self);
        if (dialed != null) {
            sendHello(dialed);
        }
        encrypted.awaitReadable();
        flush();
    }

    private void sendHello(Peer to) {
        long window = router.windowBytes();
        session.setWindow(new ReceiveWindow(to.incoming(), window));
        session.sendControl(router.hello(window));
    }

    private void onFailed(Tcp.CommandFailed failed) {
        Throwable cause = failed.cause().getOrElse(() -> null);
        // Within this time limit, only a refused connection causes an exception of exactly this class.
        refused = writer == null && cause != null && cause.getClass().equals(ConnectException.class);
        stop();
    }

    private void onClosed(String reason) {
        if (open) {
            LOG.info("link {} session={} ended: {}", peerName, session.number(), reason);
        } else if (hello == null && frames.isMidFrame()) {
            warn("the connection ended before the other side had introduced itself");
        }
        stop();
    }

    private void onNotOpenInTime() {
        if (hello == null && frames.isMidFrame()) {
            warnAndStop("the other side did not introduce itself in time");
        } else {
            stop();
        }
    }

    private void onCommand(LinkSession.Command command) {
        if (command == LinkSession.Command.ABORT) {
            stop();
            return;
        }
        closing |= command == LinkSession.Command.CLOSE;
        flush();
    }

    private void flush() {
        if (writer != null && tcp != null) {
            try {
                LinkWriter.Progress progress = writer.write(router.nowMs());
                socketFull = progress == LinkWriter.Progress.SOCKET_FULL;
                if (progress == LinkWriter.Progress.YIELDED) {
                    getSelf().tell(LinkSession.Command.FLUSH, getSelf());
                } else if (progress == LinkWriter.Progress.DONE && closing) {
                    tcp.tell(TcpMessage.close(), getSelf());
                }
            } catch (IOException reset) {
                onClosed(String.valueOf(reset.getMessage()));
            }
        } else if (closing) {
            stop();
        }
    }

    private void onReady() {
        WireChannel from = channel;
        if (from == null || stopping) {
            return;
        }
        entry.ifPresent(Unauthenticated.Entry::onReceived);
        try {
            byte[] received = ReceiveBuffer.read(from);
            if (received.length > 0) {
                onReceived(received);
            }
        } catch (SSLException refused) {
            reportFailedLogin(RefusedCertificate.reason(refused));
            warnAndStop("TLS: " + refused.getMessage());
        } catch (IOException ended) {
            onClosed(String.valueOf(ended.getMessage()));
        }
        if (!stopping) {
            from.awaitReadable();
            if (socketFull) {
                flush();
            }
        }
    }

    private void onReceived(byte[] received) {
        long now = router.nowAfterPauseCheckMs();
        if (open && peer != null && !peer.onReceived(session, now)) {
            stop(); // it was silent for too long, or a newer session has replaced it: ignore what has arrived
            return;
        }
        frames.add(ByteBuffer.wrap(received));
        try {
            Frame frame = frames.next();
            while (frame != null && !stopping) {
                onFrame(frame, now);
                frame = frames.next();
            }
        } catch (BadFrameException e) {
            warnAndStop(e.getMessage());
        }
    }

    private void onFrame(Frame frame, long now) throws BadFrameException {
        if (hello == null && dialed != null && frame instanceof Frame.Fenced fenced) {
            onFenced(dialed, fenced);
        } else if (peer == null || hello == null) {
            onHello(frame, now);
        } else if (open) {
            onSessionFrame(peer, hello, frame, now);
        } else {
            onLeaderList(peer, hello, frame, now);
        }
    }

    private void onHello(Frame frame, long now) throws BadFrameException {
        if (!(frame instanceof Frame.Hello remoteHello)) {
            throw new BadFrameException("the first frame is not a hello: " + frame);
        }
        // First of all, because an unproven introduction says nothing.
        Refusal refusal = channel == null || router.settings().isAuthenticatedAs(remoteHello.broker(), channel)
                ? router.validateHello(remoteHello)
                : refuseCertificate(remoteHello);
        if (refusal == null && dialed != null && !dialed.id().equals(remoteHello.broker())) {
            refusal = new Refusal("broker-id=" + remoteHello.broker() + " answers at " + address, true);
        }
        if (refusal == null
                && dialed == null
                && router.peer(remoteHello.broker()).isFenced(remoteHello.incarnation())) {
            tellFenced(remoteHello.incarnation());
        } else if (refusal == null) {
            refusal = acceptHello(remoteHello, dialed != null ? dialed : router.peer(remoteHello.broker()), now);
        }
        if (refusal != null) {
            if (refusal.warn()) {
                warn(refusal.reason());
            }
            stop();
        }
    }

    /** Akka does not tell a member that it was removed while it was out of reach, so the link does (rule F3). */
    private void tellFenced(long incarnation) {
        session.sendControl(new Frame.Fenced(incarnation));
        onCommand(LinkSession.Command.CLOSE);
    }

    private void onFenced(Peer by, Frame.Fenced fenced) {
        LinkSettings settings = router.settings();
        if (channel != null
                && settings.isAuthenticatedAs(by.id(), channel)
                && fenced.incarnation() == settings.incarnation()) {
            router.fencedBy().complete(by.id());
        }
        stop();
    }

    private Refusal refuseCertificate(Frame.Hello remoteHello) {
        String reason = "its certificate is not that of broker-id=" + remoteHello.broker();
        reportFailedLogin(reason);
        return new Refusal(reason, true);
    }

    /** Tells the operators that somebody wanted to connect who may not. */
    private void reportFailedLogin(@Nullable String reason) {
        if (accepted != null && reason != null) {
            router.settings().events().emit(FailedLogin.event("replication", accepted.from(), reason));
        }
    }

    private @Nullable Refusal acceptHello(Frame.Hello remoteHello, Peer remote, long now) {
        session.onHello(remoteHello);
        Refusal refusal = remote.onHello(session, remoteHello, now);
        if (refusal == null) {
            entry.ifPresent(Unauthenticated.Entry::remove);
            hello = remoteHello;
            peer = remote;
            peerName = "broker-id=" + remote.id();
            if (dialed == null) {
                sendHello(remote);
            }
            router.announcements().addSession(session);
            router.relay().addSession(remote.id(), session);
        }
        return refusal;
    }

    private void onLeaderList(Peer remote, Frame.Hello remoteHello, Frame frame, long now) throws BadFrameException {
        if (!(frame instanceof Frame.LeaderList part)) {
            throw new BadFrameException("expected the list of partitions that the broker leads, got: " + frame);
        }
        leaderList.addAll(part.partitions());
        if (!part.last()) {
            return;
        }
        if (!remote.open(session, remoteHello, leaderList, now)) {
            stop();
            return;
        }
        open = true;
        getTimers().cancel(Deadline.NOT_OPEN_IN_TIME);
        LOG.info(
                "link {} session={} begins: incarnation={} leads={}",
                peerName,
                session.number(),
                remoteHello.incarnation(),
                leaderList.size());
        remote.ping();
        router.onSessionOpened(remote, remoteHello.directory(), leaderList);
        leaderList.clear();
    }

    private void onSessionFrame(Peer remote, Frame.Hello remoteHello, Frame frame, long now) throws BadFrameException {
        if (frame instanceof Frame.RaftMessage raft) {
            if (!raft.message().from().broker().equals(remote.id())) {
                throw new BadFrameException(
                        "a message with a wrong sender: " + raft.message().from());
            }
            router.onRaftMessage(raft, frames.takeRecords(), session);
        } else if (frame instanceof Frame.Ping ping) {
            session.echo(ping.sentMs(), router.settings().pings(), router.linkCount(), now);
        } else if (frame instanceof Frame.Echo echo) {
            if (remote.onEcho(session, echo.sentMs(), now)) {
                router.notifyLeaders(remote.id());
            }
            session.pendingEcho().onEcho(echo.sentMs());
        } else if (frame instanceof Frame.Credit credit) {
            session.onCredit(credit.doneBytes());
        } else if (frame instanceof Frame.Unreachable unreachable) {
            router.relay().onUnreachable(session, unreachable.brokers());
        } else if (frame instanceof Frame.Relayed relayed) {
            remote.onRelayed(session, relayed);
        } else if (frame instanceof Frame.RelayEnded ended) {
            remote.onRelayEnded(session, ended.origin());
        } else if (frame instanceof Frame.Request request) {
            router.requests().onRequest(request, remote, session, now);
        } else if (frame instanceof Frame.Response response) {
            session.requests().onResponse(response);
        } else if (!onAnnouncement(remote, remoteHello, frame)) {
            throw new BadFrameException("unexpected frame in a session: " + frame);
        }
    }

    private boolean onAnnouncement(Peer remote, Frame.Hello remoteHello, Frame frame) {
        switch (frame) {
            case Frame.Lead lead -> {
                remote.onAnnounced(session, lead.partition(), lead.epoch());
                router.onAnnounced(new ReplicaId(remote.id(), remoteHello.directory()), lead.partition(), lead.epoch());
            }
            case Frame.Withdraw withdraw -> {
                remote.onWithdrawn(session, withdraw.partition(), withdraw.epoch());
                router.onWithdrawn(withdraw.partition());
            }
            case Frame.InSync inSync -> remote.onInSync(session, inSync);
            default -> {
                return false;
            }
        }
        router.relay().relay(remote.id(), frame);
        return true;
    }

    private void warnAndStop(@Nullable String what) {
        warn(what);
        stop();
    }

    private void warn(@Nullable String what) {
        if (warnings.tryAdmit(peerName, router.nowMs())) {
            LOG.warn("link peer={} closed: {}", peerName, what);
        }
    }

    private void stop() {
        stopping = true;
        getContext().stop(getSelf());
    }
}
