package barnabas.replication;

import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorRef;
import akka.io.Tcp;
import akka.io.TcpMessage;
import akka.io.TcpSO;
import barnabas.consensus.ReplicaId;
import barnabas.events.FailedLogin;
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
    private static final Duration AKKAS_CONNECT_MAX = CONNECT_MAX.multipliedBy(10);
    /** Limit for the time from there to the session. An overloaded broker needs longer than a second. */
    private static final Duration OPEN_MAX = Duration.ofSeconds(3);
    /** How much a broker may send even if bytes of its earlier sessions are still held. */
    private static final long WINDOW_MIN = 1 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(LinkConnection.class);

    /** The socket can be read or written. */
    private enum Ready {
        READY
    }

    private enum Deadline {
        NOT_OPEN_IN_TIME
    }

    private final LinkRouter board;
    private final ThrottledWarnings complaints;
    /** The broker that is dialed, and its address; null if the other side has dialed. */
    private final @Nullable Peer dialed;

    private final @Nullable InetSocketAddress address;
    private final LinkSession wire;
    private final FrameReader frames;
    private final List<Frame.InSync> list = new ArrayList<>();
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

    private String who;
    private boolean open;
    private boolean refused;
    private boolean closing;
    private boolean stopping;
    /** The writer waits until the socket takes more. */
    private boolean socketFull;

    private LinkConnection(
            LinkRouter board,
            ThrottledWarnings complaints,
            @Nullable Peer dialed,
            @Nullable InetSocketAddress address,
            @Nullable Accepted accepted,
            String who) {
        this.board = board;
        this.complaints = complaints;
        this.dialed = dialed;
        this.address = address;
        this.accepted = accepted;
        this.who = who;
        LinkSettings settings = board.settings();
        ActorRef self = getSelf();
        this.wire = new LinkSession(
                command -> self.tell(command, ActorRef.noSender()), dialed != null, settings.outgoingBytes());
        this.frames = new FrameReader(settings.recordsBytes());
        this.entry =
                Optional.ofNullable(accepted).map(it -> it.unauthenticated().add(it.from(), wire::abort));
    }

    static LinkConnection dialing(
            LinkRouter board, ThrottledWarnings complaints, Peer peer, InetSocketAddress address) {
        return new LinkConnection(board, complaints, peer, address, null, "broker-id=" + peer.id());
    }

    static LinkConnection accepted(LinkRouter board, ThrottledWarnings complaints, Accepted accepted) {
        return new LinkConnection(
                board, complaints, null, null, accepted, accepted.from().getHostAddress());
    }

    @Override
    public void preStart() throws IOException {
        openWithin(CONNECT_MAX);
        if (accepted != null) {
            begin(accepted.tcp(), accepted.socket());
        } else if (dialed != null && address != null && dialed.dialing(wire)) {
            Tcp.get(getContext().getSystem())
                    .manager()
                    .tell(
                            TcpMessage.connect(
                                    address, null, List.of(TcpSO.tcpNoDelay(true), sockets), AKKAS_CONNECT_MAX, true),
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
        board.announcements().end(wire);
        board.relay().end(wire);
        wire.outbox().close();
        wire.requests().end();
        Peer of = dialed != null ? dialed : peer;
        if (of != null && of.ended(wire, refused, board.awakeMs())) {
            LOG.info("link {} counts as dead: the broker {}", who, refused ? "refuses connections" : "does not answer");
            board.changed(of.id());
        }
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

    private void openWithin(Duration time) {
        getTimers().startSingleTimer(Deadline.NOT_OPEN_IN_TIME, Deadline.NOT_OPEN_IN_TIME, time);
    }

    private void begin(ActorRef akkas, SocketChannel socket) throws IOException {
        openWithin(OPEN_MAX);
        ActorRef self = getSelf();
        tcp = akkas;
        WireChannel encrypted = board.settings()
                .channels(dialed == null)
                .open(socket, () -> self.tell(Ready.READY, ActorRef.noSender()));
        channel = encrypted;
        writer = new LinkWriter(wire.outbox(), encrypted);
        akkas.tell(TcpMessage.register(self), self);
        if (dialed != null) {
            sayHello(dialed);
        }
        encrypted.awaitReadable();
        flush();
    }

    private void sayHello(Peer to) {
        long window = Math.max(
                WINDOW_MIN, board.settings().incomingBytes() - to.held().get());
        wire.window(window);
        wire.say(board.hello(window));
    }

    private void onFailed(Tcp.CommandFailed failed) {
        Throwable cause = failed.cause().getOrElse(() -> null);
        // Within this time limit, only a refused connection causes an exception of exactly this class.
        refused = writer == null && cause != null && cause.getClass().equals(ConnectException.class);
        stop();
    }

    private void onClosed(String why) {
        if (open) {
            LOG.info("link {} session={} ended: {}", who, wire.session(), why);
        } else if (hello == null && frames.midFrame()) {
            complain("the connection ended before the other side had introduced itself");
        }
        stop();
    }

    private void onNotOpenInTime() {
        if (hello == null && frames.midFrame()) {
            unwanted("the other side did not introduce itself in time");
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
                LinkWriter.Progress progress = writer.write(board.nowMs());
                socketFull = progress == LinkWriter.Progress.SOCKET_FULL;
                if (progress == LinkWriter.Progress.OTHERS_TURN) {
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
        entry.ifPresent(Unauthenticated.Entry::heard);
        try {
            byte[] received = ReceiveBuffer.read(from);
            if (received.length > 0) {
                onReceived(received);
            }
        } catch (SSLException refused) {
            report(RefusedCertificate.reason(refused));
            unwanted("TLS: " + refused.getMessage());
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
        long now = board.awakeMs();
        if (open && peer != null && !peer.heard(wire, now)) {
            stop(); // it was silent for too long, or a newer session has replaced it: ignore what has arrived
            return;
        }
        frames.add(ByteBuffer.wrap(received));
        try {
            Frame frame = frames.next();
            while (frame != null && !stopping) {
                on(frame, now);
                frame = frames.next();
            }
        } catch (BadFrameException e) {
            unwanted(e.getMessage());
        }
    }

    private void on(Frame frame, long now) throws BadFrameException {
        if (peer == null || hello == null) {
            onFirst(frame, now);
        } else if (open) {
            inSession(peer, hello, frame, now);
        } else {
            onListed(peer, hello, frame, now);
        }
    }

    private void onFirst(Frame frame, long now) throws BadFrameException {
        if (!(frame instanceof Frame.Hello introduced)) {
            throw new BadFrameException("the first frame is not a hello: " + frame);
        }
        // First of all, because an unproven introduction says nothing.
        Refusal refusal = channel == null || board.settings().provesToBe(introduced.broker(), channel)
                ? board.stranger(introduced)
                : unproven(introduced);
        if (refusal == null && dialed != null && !dialed.id().equals(introduced.broker())) {
            refusal = new Refusal("broker-id=" + introduced.broker() + " answers at " + address, true);
        }
        if (refusal == null) {
            refusal = welcome(introduced, dialed != null ? dialed : board.peer(introduced.broker()), now);
        }
        if (refusal != null) {
            if (refusal.loud()) {
                complain(refusal.reason());
            }
            stop();
        }
    }

    private Refusal unproven(Frame.Hello introduced) {
        String reason = "its certificate is not that of broker-id=" + introduced.broker();
        report(reason);
        return new Refusal(reason, true);
    }

    /** Tells the operators that somebody wanted to connect who may not. */
    private void report(@Nullable String reason) {
        if (accepted != null && reason != null) {
            board.settings().events().tell(FailedLogin.event("replication", accepted.from(), reason));
        }
    }

    private @Nullable Refusal welcome(Frame.Hello introduced, Peer as, long now) {
        wire.introduced(introduced, as.held());
        Refusal refusal = as.greeted(wire, introduced, now);
        if (refusal == null) {
            entry.ifPresent(Unauthenticated.Entry::remove);
            hello = introduced;
            peer = as;
            who = "broker-id=" + as.id();
            if (dialed == null) {
                sayHello(as);
            }
            board.announcements().begin(wire);
            board.relay().begin(wire);
        }
        return refusal;
    }

    private void onListed(Peer of, Frame.Hello introduced, Frame frame, long now) throws BadFrameException {
        if (!(frame instanceof Frame.Listed part)) {
            throw new BadFrameException("expected the list of partitions that the broker leads, got: " + frame);
        }
        list.addAll(part.groups());
        if (!part.last()) {
            return;
        }
        if (!of.open(wire, introduced, list, now)) {
            stop();
            return;
        }
        open = true;
        getTimers().cancel(Deadline.NOT_OPEN_IN_TIME);
        LOG.info(
                "link {} session={} begins: incarnation={} leads={}",
                who,
                wire.session(),
                introduced.incarnation(),
                list.size());
        of.ping();
        board.opened(of, introduced.directory(), list);
        list.clear();
    }

    private void inSession(Peer of, Frame.Hello introduced, Frame frame, long now) throws BadFrameException {
        if (frame instanceof Frame.Said said) {
            if (!said.message().from().broker().equals(of.id())) {
                throw new BadFrameException(
                        "a message with a wrong sender: " + said.message().from());
            }
            board.received(said, frames.records(), wire);
        } else if (frame instanceof Frame.Ping ping) {
            wire.echo(ping.sentMs());
        } else if (frame instanceof Frame.Echo echo) {
            if (of.echoed(wire, echo.sentMs(), now)) {
                board.leaseMayBegin(of.id());
            }
        } else if (frame instanceof Frame.Credit credit) {
            wire.credited(credit.doneBytes());
        } else if (frame instanceof Frame.Missing missing) {
            board.relay().misses(wire, missing.brokers());
        } else if (frame instanceof Frame.Relayed relayed) {
            of.passedOn(wire, relayed);
        } else if (frame instanceof Frame.Silent silent) {
            of.endsPassingOn(wire, silent.of());
        } else if (frame instanceof Frame.Request request) {
            board.requests().received(request, of, wire, now);
        } else if (frame instanceof Frame.Response response) {
            wire.requests().responded(response);
        } else if (!aboutLeaders(of, introduced, frame)) {
            throw new BadFrameException("unexpected frame in a session: " + frame);
        }
    }

    private boolean aboutLeaders(Peer of, Frame.Hello introduced, Frame frame) {
        if (frame instanceof Frame.Lead lead) {
            of.said(wire, lead.group(), lead.epoch());
            board.announced(new ReplicaId(of.id(), introduced.directory()), lead.group(), lead.epoch());
        } else if (frame instanceof Frame.TakeBack takeBack) {
            of.tookBack(wire, takeBack.group(), takeBack.epoch());
            board.tookBack(takeBack.group());
        } else if (frame instanceof Frame.InSync inSync) {
            of.toldInSync(wire, inSync);
        } else {
            return false;
        }
        board.relay().pass(of.id(), frame);
        return true;
    }

    private void unwanted(@Nullable String what) {
        complain(what);
        stop();
    }

    private void complain(@Nullable String what) {
        complaints.about(who, String.valueOf(what), board.nowMs());
    }

    private void stop() {
        stopping = true;
        getContext().stop(getSelf());
    }
}
