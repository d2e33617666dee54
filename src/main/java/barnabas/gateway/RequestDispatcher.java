package barnabas.gateway;

import barnabas.access.Login;
import barnabas.access.Session;
import barnabas.sockets.WireChannel;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Set;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Parses the requests of one connection and passes them to their handlers, as far as the client has authenticated and
 * has the permissions. Used by the connection's thread only.
 */
final class RequestDispatcher {
    /**
     * Limit for the requests of a client that has not authenticated yet, and for what is read of them at a time. So its
     * connection holds 64 KiB at most.
     */
    private static final int UNAUTHENTICATED_REQUEST_MAX = 32 << 10;

    /** A client that authenticates needs less than this, so it can do so while others use up the memory for all. */
    private static final int UNAUTHENTICATED_EXEMPT_BYTES = 4 << 10;

    private static final Set<Short> UNAUTHENTICATED_APIS =
            Set.of(ApiKeys.API_VERSIONS.id, ApiKeys.SASL_HANDSHAKE.id, ApiKeys.SASL_AUTHENTICATE.id);

    /** The longest software name that a connection remembers. */
    private static final int SOFTWARE_MAX = 256;

    private final ListenerContext shared;
    private final InetAddress address;
    private final WireChannel channel;
    private final Session session;
    private final LossSignals signals;
    private final CheckedCodecs codecs = new CheckedCodecs();
    private String software = "";
    /** What {@link ListenerContext#unauthenticatedBytes} counts for this connection. */
    private long unauthenticatedBytes;
    /** The client's certificate fits no principal rule, and the connection is about to be closed. */
    private boolean nameless;

    RequestDispatcher(ListenerContext shared, InetAddress address, WireChannel channel) {
        ListenerSecurity security = shared.security();
        this.shared = shared;
        this.address = address;
        this.channel = channel;
        this.signals = shared.signals().get();
        this.session = new Session(
                new Login(security.authentication()),
                security.authorizer(),
                security.names(),
                address,
                channel::certificate);
    }

    Session session() {
        return session;
    }

    /** The name and version of the client's library, if it has told them. */
    String software() {
        return software;
    }

    /** Whether the client has authenticated, which includes the handshake of TLS, and is not doing it again. */
    boolean isAuthenticated() {
        return !nameless && session.login().isDone() && channel.isEstablished();
    }

    /**
     * Limit for unanswered requests. Those that follow a token wait until it is checked, because it decides whether and
     * to whom they are answered.
     */
    int requestsInFlightMax() {
        return isAuthenticated() ? shared.limits().requestsInFlight() : 1;
    }

    /** Limit for the bytes that are read at a time. */
    int readMax() {
        return isAuthenticated() ? Integer.MAX_VALUE : UNAUTHENTICATED_REQUEST_MAX;
    }

    /**
     * Counts what clients hold that have not authenticated. Returns false if all of them hold too much, and this one is
     * among the causes.
     *
     * @param received bytes of incomplete or unanswered requests
     */
    boolean chargeBudget(long received) {
        long bytes = isAuthenticated() ? 0 : received + channel.heldBytes();
        if (bytes != unauthenticatedBytes) {
            shared.unauthenticatedBytes().acquire(bytes - unauthenticatedBytes);
            unauthenticatedBytes = bytes;
        }
        return bytes <= UNAUTHENTICATED_EXEMPT_BYTES
                || shared.unauthenticatedBytes().available() > 0;
    }

    /** The connection is closed. */
    void close() {
        shared.unauthenticatedBytes().release(unauthenticatedBytes);
    }

    /** Limit for the length of the next request. */
    int requestBytesMax() {
        return session.login().isOpen() ? shared.limits().requestBytes() : UNAUTHENTICATED_REQUEST_MAX;
    }

    /** Whether a response may still be sent. A user that was deleted gets none. */
    boolean isRevoked() {
        return session.login().isRevoked();
    }

    /**
     * Throws {@link BadRequestException} if the client may not send this request. Then nothing else of it is parsed.
     */
    RequestParser.Call parse(ByteBuffer frame) {
        Login login = session.login();
        if (login.isHeaderless()) {
            return shared.parser().parseHeaderlessToken(frame);
        }
        if (!login.isOpen()
                && frame.remaining() >= Short.BYTES
                && !UNAUTHENTICATED_APIS.contains(frame.getShort(frame.position()))) {
            throw new BadRequestException(
                    login.needsReauth()
                            ? "the client has to authenticate again: its session has ended, or user='" + login.user()
                                    + "' has changed"
                            : "api-key=" + frame.getShort(frame.position())
                                    + " arrived before the client has authenticated");
        }
        return shared.parser().parse(frame);
    }

    @SuppressWarnings("unchecked")
    <Q extends ApiMessage, A extends ApiMessage> void dispatch(RequestParser.Call call, PendingRequest pending) {
        if (!identify(pending)) {
            return;
        }
        // The parser created the body for the API of this handler, and the guard is for the same API.
        ApiHandler<Q, A> handler = (ApiHandler<Q, A>) call.handler();
        Q body = (Q) call.body();
        if (body instanceof ApiVersionsRequestData hello
                && hello.clientSoftwareName().length() <= SOFTWARE_MAX) {
            software = hello.clientSoftwareName();
        }
        ApiRequest<Q> request = new ApiRequest<>(
                call.version(),
                call.clientId(),
                software,
                address,
                shared.listener(),
                session,
                shared.security().usage(),
                codecs,
                body);
        Reply<A> reply = (Reply<A>) (Reply<?>) pending;
        if ((request.permissions().areUnlimited() || admit(request, pending))
                && !signals.answersInstead(request, pending)) {
            handler.handle(request, reply);
        }
    }

    /** Whether the client may send at least a part of the request. If not, the request is answered. */
    @SuppressWarnings("unchecked")
    private <Q extends ApiMessage, A extends ApiMessage> boolean admit(ApiRequest<Q> request, PendingRequest pending) {
        Guard<Q, A> guard = (Guard<Q, A>) shared.guards().get(pending.call().api());
        Admission<A> admission =
                guard == null ? new Admission.Refused<>(Errors.CLUSTER_AUTHORIZATION_FAILED) : guard.admit(request);
        if (admission instanceof Admission.Refused<A> refused) {
            pending.refuse(refused.error());
            return false;
        }
        if (admission instanceof Admission.Closed<A> closed) {
            pending.disconnect(closed.reason());
            return false;
        }
        if (admission instanceof Admission.Amended<A> amended) {
            pending.amend(response -> amended.change().accept((A) response));
        }
        return true;
    }

    /** Whether the client has a principal. If not, its login has failed. No response has an error for that. */
    private boolean identify(PendingRequest pending) {
        try {
            session.permissions();
            return true;
        } catch (IllegalArgumentException noRule) {
            nameless = true;
            shared.log().loginFailed(address, "no principal rule fits the certificate");
            SaslAuthenticateHandler.DELAYED_EXECUTOR.execute(
                    () -> pending.disconnect(String.valueOf(noRule.getMessage())));
            return false;
        }
    }
}
