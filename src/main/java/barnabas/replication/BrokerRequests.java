package barnabas.replication;

import barnabas.logging.LogThrottle;
import barnabas.model.BrokerId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests to other brokers, and lets others answer theirs. Each request is a frame of its own, and all frames
 * that wait for the connection leave in one write. So each request gets its response as soon as there is one.
 *
 * <p>A request to a broker without a link goes to one that has a link to it, which forwards the request, and then the
 * response. Nothing is forwarded twice. Thread-safe.
 */
final class BrokerRequests {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerRequests.class);

    /** Brokers of a lower feature level close the link when a request arrives. */
    private static final int LEVEL = 2;

    /** The kind of requests that are meant for another broker. Kinds from 1 on belong to those who ask. */
    static final byte FORWARD = RequestKind.FORWARD.number();

    private static final int FORWARD_HEAD_BYTES = 13;

    private static final int REASON_MAX = 1000;

    private final LinkSettings settings;
    private final Function<BrokerId, @Nullable Peer> peers;
    private final Function<BrokerId, @Nullable Peer> relayFinder;
    private final LongSupplier clock;
    private final Map<Byte, Function<ByteBuffer, CompletionStage<ByteBuffer>>> handlers = new ConcurrentHashMap<>();
    /** The requests to this broker itself. */
    private final PendingRequests local = new PendingRequests();

    /** Saves an idle broker from looking at each of its links in each tick. */
    private final AtomicInteger waitingOnLinks = new AtomicInteger();

    private final LogThrottle<String> warnings = LogThrottle.ofPeers();

    /**
     * @param relayFinder returns a broker that has links to this one and to another one, null if there is none
     * @param clock the links' clock, in milliseconds
     */
    BrokerRequests(
            LinkSettings settings,
            Function<BrokerId, @Nullable Peer> peers,
            Function<BrokerId, @Nullable Peer> relayFinder,
            LongSupplier clock) {
        this.settings = settings;
        this.peers = peers;
        this.relayFinder = relayFinder;
        this.clock = clock;
        registerHandler(FORWARD, this::forward);
    }

    void registerHandler(byte kind, Function<ByteBuffer, CompletionStage<ByteBuffer>> handler) {
        handlers.put(kind, handler);
    }

    CompletionStage<ByteBuffer> ask(BrokerId to, byte kind, ByteBuffer body, Duration timeout) {
        int bytes = body.remaining();
        long deadlineMs = clock.getAsLong() + timeout.toMillis();
        if (bytes > ReplicationLinks.REQUEST_MAX) {
            return PendingRequests.failed("the request is too long: bytes=" + bytes);
        }
        if (to.equals(settings.self())) {
            return local.ask(bytes, deadlineMs, number -> {
                respond(number, kind, body).thenAccept(local::onResponse);
                return true;
            });
        }
        LinkSession direct = sessionWith(peers.apply(to));
        LinkSession viaRelay = direct == null ? sessionWith(relayFinder.apply(to)) : null;
        return viaRelay == null
                ? send(direct, kind, body, deadlineMs)
                : send(viaRelay, FORWARD, forwardRequestBody(to, timeout, kind, body), deadlineMs);
    }

    /** Null if there is no session, or if it is about to end because the broker is silent. */
    private @Nullable LinkSession sessionWith(@Nullable Peer peer) {
        return peer != null && peer.isConnected(clock.getAsLong()) ? peer.current() : null;
    }

    private CompletionStage<ByteBuffer> send(
            @Nullable LinkSession session, byte kind, ByteBuffer body, long deadlineMs) {
        if (settings.featureLevel().getAsInt() < LEVEL) {
            return PendingRequests.failed("the cluster has not reached feature level " + LEVEL);
        }
        if (session == null) {
            return PendingRequests.failed("there is no link to the broker");
        }
        waitingOnLinks.incrementAndGet();
        CompletionStage<ByteBuffer> response = session.requests()
                .ask(
                        body.remaining(),
                        deadlineMs,
                        number -> session.sendRequestOrResponse(new Frame.Request(number, kind, body.slice())));
        response.whenComplete((answer, failure) -> waitingOnLinks.decrementAndGet());
        return response;
    }

    private static ByteBuffer forwardRequestBody(BrokerId to, Duration timeout, byte kind, ByteBuffer body) {
        return ByteBuffer.allocate(FORWARD_HEAD_BYTES + body.remaining())
                .putInt(to.value())
                .putLong(timeout.toMillis())
                .put(kind)
                .put(body.duplicate())
                .flip();
    }

    /** Sends another broker's request to the one for which it is meant, and returns the response. */
    private CompletionStage<ByteBuffer> forward(ByteBuffer request) {
        LinkSession session = sessionWith(peers.apply(new BrokerId(request.getInt())));
        long deadlineMs = clock.getAsLong() + request.getLong();
        return send(session, request.get(), request, deadlineMs);
    }

    /** Another broker has sent a request. */
    void onRequest(Frame.Request request, Peer from, LinkSession session, long nowMs) {
        int bytes = request.body().remaining();
        if (!from.requests().tryAcquire(bytes)) {
            String reason = "too many requests of this broker wait for a response";
            warnRefused(from, reason, nowMs);
            session.sendRequestOrResponse(refusal(request.number(), reason));
            return;
        }
        respond(request.number(), request.kind(), request.body()).thenAccept(response -> {
            from.requests().release(bytes);
            if (response.kind() == Frame.Response.REFUSED) {
                warnRefused(from, StandardCharsets.UTF_8.decode(response.body().duplicate()), nowMs);
            }
            if (!session.sendRequestOrResponse(response)) {
                from.countDropped();
            }
        });
    }

    /** Never fails. */
    private CompletionStage<Frame.Response> respond(long number, byte kind, ByteBuffer body) {
        Function<ByteBuffer, CompletionStage<ByteBuffer>> handler = handlers.get(kind);
        CompletionStage<ByteBuffer> result;
        try {
            result = handler == null
                    ? PendingRequests.failed("requests of kind=" + kind + " are not known")
                    : handler.apply(body);
        } catch (RuntimeException e) {
            result = CompletableFuture.failedFuture(e);
        }
        return result.handle((response, failure) -> {
            if (failure != null) {
                return refusal(number, reason(failure));
            }
            return response.remaining() > ReplicationLinks.REQUEST_MAX
                    ? refusal(number, "the response is too long: bytes=" + response.remaining())
                    : new Frame.Response(number, kind, response);
        });
    }

    private static String reason(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        String reason = cause instanceof NoResponseException ? String.valueOf(cause.getMessage()) : cause.toString();
        return reason.substring(0, Math.min(reason.length(), REASON_MAX));
    }

    private static Frame.Response refusal(long number, String reason) {
        return new Frame.Response(
                number, Frame.Response.REFUSED, ByteBuffer.wrap(reason.getBytes(StandardCharsets.UTF_8)));
    }

    /** Fails the requests whose time is over. */
    void expire(Collection<Peer> among, long nowMs) {
        local.expire(nowMs);
        if (waitingOnLinks.get() == 0) {
            return;
        }
        for (Peer peer : among) {
            LinkSession session = peer.current();
            if (session != null) {
                session.requests().expire(nowMs);
            }
        }
    }

    /** The links have closed, so nothing limits the time of requests any more. */
    void close() {
        local.end();
    }

    private void warnRefused(Peer from, CharSequence reason, long nowMs) {
        if (warnings.tryAdmit(from.id().toString(), nowMs)) {
            LOG.warn("link broker-id={} request refused: {}", from.id(), reason);
        }
    }
}
