package barnabas.cluster;

import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorRef;
import akka.actor.PoisonPill;
import akka.io.Tcp;
import akka.io.TcpMessage;
import barnabas.events.FailedLogin;
import barnabas.logging.LogThrottle;
import barnabas.model.BrokerId;
import barnabas.sockets.Accepted;
import barnabas.sockets.Channels;
import barnabas.sockets.ConnectedSockets;
import barnabas.sockets.ReceiveBuffer;
import barnabas.sockets.Unauthenticated;
import barnabas.sockets.WireChannel;
import barnabas.tls.BrokerCertificates;
import barnabas.tls.RefusedCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The actor of one connection to {@code cluster.port}. When the peer has authenticated, it connects to Akka's remoting
 * and passes the peer's frames on. Nothing flows back, because Akka responds on connections of its own.
 *
 * <pre>
 * authenticating --a broker's certificate; without TLS, the first frame--> connecting --Connected--> passing on
 * authenticating --deadline, displaced by newer connections--> stopped
 * any            --either side closes, bad frame, a message in the name of another broker--> stopped
 * </pre>
 *
 * <p>With TLS, the connection to Akka is encrypted too. Otherwise any process on this machine could use Akka's port.
 */
final class RemotingConnection extends AbstractActorWithTimers {
    private static final Logger LOG = LoggerFactory.getLogger(RemotingConnection.class);

    /**
     * Limit for a read. Without TLS, so many bytes of the first frame count as the whole frame, which can have
     * megabytes: a peer that has not authenticated must not hold those.
     */
    private static final int READ_MAX = 16 << 10;

    /**
     * What all connections of the port share.
     *
     * @param akka where Akka's remoting listens
     */
    record Shared(
            ClusterPort.Settings settings,
            InetSocketAddress akka,
            long frameBytesMax,
            RemotingSenders senders,
            HandshakeLimit handshakes,
            LogThrottle<String> warnings) {
        void warn(InetAddress peer, String reason) {
            if (warnings.tryAdmit(peer.getHostAddress(), nowMs())) {
                LOG.warn("cluster peer={} closed: {}", peer.getHostAddress(), reason);
            }
        }
    }

    static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private enum Signal {
        PEER_READY,
        AKKA_READY,
        DEADLINE
    }

    private final Shared shared;
    private final @Nullable BrokerCertificates certificates;
    private final Accepted accepted;
    private final WireChannel peer;
    private final Unauthenticated.Entry entry;
    private final RemotingFrames frames;
    private final ConnectedSockets sockets = new ConnectedSockets();
    /** The frames of one read at most, because the peer is read only while this is empty. */
    private final Queue<ByteBuffer> unsent = new ArrayDeque<>();

    private boolean authenticated;
    private @Nullable ActorRef remotingTcp;
    private @Nullable WireChannel akka;

    RemotingConnection(Shared shared, Accepted accepted) throws IOException {
        ActorRef self = getSelf();
        this.shared = shared;
        this.certificates = shared.settings().certificates();
        this.accepted = accepted;
        this.frames = new RemotingFrames(shared.frameBytesMax());
        accepted.tcp().tell(TcpMessage.register(self), self);
        this.peer = (certificates == null ? Channels.PLAIN : Channels.tls(certificates::serverEngine))
                .open(accepted.socket(), () -> self.tell(Signal.PEER_READY, self));
        this.entry = accepted.unauthenticated().add(accepted.from(), () -> self.tell(PoisonPill.getInstance(), self));
    }

    @Override
    public void preStart() {
        getTimers()
                .startSingleTimer(
                        Signal.DEADLINE, Signal.DEADLINE, shared.settings().authenticationTimeout());
        peer.awaitReadable();
    }

    /** Closes without a reset, which would discard the last frames for Akka, or the alert of TLS for the peer. */
    @Override
    public void postStop() throws IOException {
        entry.remove();
        peer.close();
        accepted.tcp().tell(TcpMessage.close(), getSelf());
        if (akka != null && remotingTcp != null) {
            akka.close();
            remotingTcp.tell(TcpMessage.close(), getSelf());
        }
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Signal.class, this::onSignal)
                .match(Tcp.Connected.class, this::onConnected)
                .match(Tcp.CommandFailed.class, failed -> close("Akka's remoting is not at " + shared.akka()))
                .match(Tcp.ConnectionClosed.class, closed -> getContext().stop(getSelf()))
                .build();
    }

    private void onSignal(Signal signal) {
        try {
            switch (signal) {
                case PEER_READY -> onPeerReady();
                case AKKA_READY -> onAkkaReady();
                case DEADLINE ->
                    close("not authenticated after " + shared.settings().authenticationTimeout());
            }
        } catch (ProtocolException refused) {
            close(String.valueOf(refused.getMessage()));
        } catch (SSLException refused) {
            String reason = RefusedCertificate.reason(refused);
            if (signal == Signal.PEER_READY && reason != null) {
                reportFailedLogin(reason);
            }
            close((signal == Signal.PEER_READY ? "TLS: " : "TLS to this broker's own remoting: ")
                    + refused.getMessage());
        } catch (IOException ended) {
            getContext().stop(getSelf());
        }
    }

    private void onPeerReady() throws IOException {
        entry.onReceived();
        if (unsent.isEmpty()) {
            frames.add(ReceiveBuffer.read(peer, READ_MAX));
            if (!authenticated && certificates != null && peer.isEstablished()) {
                requireBroker(certificates);
                connect();
            }
            for (RemotingFrames.Frame frame = frames.next(); frame != null; frame = frames.next()) {
                requireOwnId(frame.envelope());
                unsent.add(frame.bytes());
            }
            if (!authenticated && (!unsent.isEmpty() || frames.heldBytes() >= READ_MAX)) {
                connect();
            }
            forwardFrames();
        }
    }

    private void requireBroker(BrokerCertificates brokers) throws ProtocolException {
        if (!brokers.isBrokerCertificate(peer.certificate())) {
            throw reportRefusal("its certificate does not contain the DNS name " + brokers.name()
                    + ", so it is not that of a broker");
        }
    }

    private void requireOwnId(ByteBuffer envelope) throws ProtocolException {
        if (certificates != null) {
            for (BrokerId claimed : shared.senders().claimedBy(envelope)) {
                if (!certificates.isCertificateOf(claimed.value(), peer.certificate())) {
                    throw reportRefusal("its certificate is not that of broker-id=" + claimed);
                }
            }
        }
    }

    private void connect() {
        authenticated = true;
        if (certificates != null) {
            shared.handshakes().count(accepted.from(), nowMs());
        }
        entry.remove();
        getTimers().cancel(Signal.DEADLINE);
        Tcp.get(getContext().getSystem())
                .manager()
                .tell(
                        TcpMessage.connect(
                                shared.akka(),
                                null,
                                List.of(sockets),
                                shared.settings().authenticationTimeout(),
                                true),
                        getSelf());
    }

    private void onConnected(Tcp.Connected connected) throws IOException {
        ActorRef self = getSelf();
        SocketChannel socket = sockets.take(connected.remoteAddress());
        if (socket == null) {
            getContext().stop(self); // closed already
            return;
        }
        remotingTcp = getSender();
        remotingTcp.tell(TcpMessage.register(self), self);
        BrokerCertificates own = certificates;
        akka = (own == null ? Channels.PLAIN : Channels.tls(() -> own.files().loopback(true)))
                .open(socket, () -> self.tell(Signal.AKKA_READY, self));
        onSignal(Signal.AKKA_READY);
    }

    /** Akka sends no data, but reading carries out the handshake of TLS and notices the end of the connection. */
    private void onAkkaReady() throws IOException {
        if (akka != null) {
            ReceiveBuffer.read(akka, READ_MAX);
            akka.awaitReadable();
            forwardFrames();
        }
    }

    private void forwardFrames() throws IOException {
        while (akka != null && !unsent.isEmpty()) {
            akka.write(unsent.element());
            if (unsent.element().hasRemaining()) {
                akka.awaitWritable();
                return;
            }
            unsent.remove();
        }
        if (unsent.isEmpty()) {
            peer.awaitReadable();
        }
    }

    private ProtocolException reportRefusal(String reason) {
        reportFailedLogin(reason);
        return new ProtocolException(reason);
    }

    private void reportFailedLogin(String reason) {
        shared.settings().events().emit(FailedLogin.event("cluster", accepted.from(), reason));
    }

    private void close(String reason) {
        shared.warn(accepted.from(), reason);
        getContext().stop(getSelf());
    }
}
