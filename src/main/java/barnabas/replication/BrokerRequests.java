package barnabas.replication;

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
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to other brokers, and lets others answer theirs. Each request is a frame of its own, and all frames
 * that wait for the connection leave in one write. So each request gets its response as soon as there is one.
 *
 * <p>A request to a broker without a link goes to one that has a link to it, which forwards the request, and then the
 * response. Nothing is forwarded twice. Thread-safe.
 */
final class BrokerRequests {
    /** Brokers of a lower feature level close the link when a request arrives. */
    private static final int LEVEL = 2;

    /** The kind of requests that are meant for another broker. Kinds from 1 on belong to those who ask. */
    static final byte FORWARD = -1;

    private static final int FORWARD_HEAD_BYTES = 13;

    private static final int REASON_MAX = 1000;

    private final LinkSettings settings;
    private final Function<BrokerId, @Nullable Peer> peers;
    private final Function<BrokerId, @Nullable Peer> between;
    private final LongSupplier clock;
    private final Map<Byte, Function<ByteBuffer, CompletionStage<ByteBuffer>>> answering = new ConcurrentHashMap<>();
    /** The requests to this broker itself. */
    private final PendingRequests local = new PendingRequests();

    private final ThrottledWarnings warnings = new ThrottledWarnings("link");

    /**
     * @param between returns a broker that has links to this one and to another one, null if there is none
     * @param clock the links' clock, in milliseconds
     */
    BrokerRequests(
            LinkSettings settings,
            Function<BrokerId, @Nullable Peer> peers,
            Function<BrokerId, @Nullable Peer> between,
            LongSupplier clock) {
        this.settings = settings;
        this.peers = peers;
        this.between = between;
        this.clock = clock;
        answer(FORWARD, this::forward);
    }

    void answer(byte kind, Function<ByteBuffer, CompletionStage<ByteBuffer>> by) {
        answering.put(kind, by);
    }

    CompletionStage<ByteBuffer> ask(BrokerId to, byte kind, ByteBuffer body, Duration within) {
        int bytes = body.remaining();
        long untilMs = clock.getAsLong() + within.toMillis();
        if (bytes > ReplicationLinks.REQUEST_MAX) {
            return PendingRequests.failed("the request is too long: bytes=" + bytes);
        }
        if (to.equals(settings.self())) {
            return local.ask(bytes, untilMs, number -> {
                respond(number, kind, body).thenAccept(local::responded);
                return true;
            });
        }
        LinkSession direct = session(peers.apply(to));
        LinkSession detour = direct == null ? session(between.apply(to)) : null;
        return detour == null
                ? send(direct, kind, body, untilMs)
                : send(detour, FORWARD, forwarded(to, within, kind, body), untilMs);
    }

    /** Null if there is no session, or if it is about to end because the broker is silent. */
    private @Nullable LinkSession session(@Nullable Peer with) {
        return with != null && with.isConnected(clock.getAsLong()) ? with.current() : null;
    }

    private CompletionStage<ByteBuffer> send(@Nullable LinkSession wire, byte kind, ByteBuffer body, long untilMs) {
        if (settings.featureLevel().getAsInt() < LEVEL) {
            return PendingRequests.failed("the cluster has not reached feature level " + LEVEL);
        }
        if (wire == null) {
            return PendingRequests.failed("there is no link to the broker");
        }
        return wire.requests()
                .ask(body.remaining(), untilMs, number -> wire.exchange(new Frame.Request(number, kind, body.slice())));
    }

    private static ByteBuffer forwarded(BrokerId to, Duration within, byte kind, ByteBuffer body) {
        return ByteBuffer.allocate(FORWARD_HEAD_BYTES + body.remaining())
                .putInt(to.value())
                .putLong(within.toMillis())
                .put(kind)
                .put(body.duplicate())
                .flip();
    }

    /** Sends another broker's request to the one for which it is meant, and returns the response. */
    private CompletionStage<ByteBuffer> forward(ByteBuffer request) {
        LinkSession wire = session(peers.apply(new BrokerId(request.getInt())));
        long untilMs = clock.getAsLong() + request.getLong();
        return send(wire, request.get(), request, untilMs);
    }

    /** Another broker has sent a request. */
    void received(Frame.Request request, Peer from, LinkSession wire, long nowMs) {
        int bytes = request.body().remaining();
        if (!from.requests().take(bytes)) {
            String why = "too many requests of this broker wait for a response";
            warnings.refused(from.id(), why, nowMs);
            wire.exchange(refusal(request.number(), why));
            return;
        }
        respond(request.number(), request.kind(), request.body()).thenAccept(response -> {
            from.requests().release(bytes);
            if (response.kind() == Frame.Response.REFUSED) {
                warnings.refused(
                        from.id(),
                        StandardCharsets.UTF_8
                                .decode(response.body().duplicate())
                                .toString(),
                        nowMs);
            }
            if (!wire.exchange(response)) {
                from.dropped();
            }
        });
    }

    /** Never fails. */
    private CompletionStage<Frame.Response> respond(long number, byte kind, ByteBuffer body) {
        Function<ByteBuffer, CompletionStage<ByteBuffer>> by = answering.get(kind);
        CompletionStage<ByteBuffer> result;
        try {
            result =
                    by == null ? PendingRequests.failed("requests of kind=" + kind + " are not known") : by.apply(body);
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

    private static Frame.Response refusal(long number, String why) {
        return new Frame.Response(
                number, Frame.Response.REFUSED, ByteBuffer.wrap(why.getBytes(StandardCharsets.UTF_8)));
    }

    /** Fails the requests whose time is over. */
    void expire(Collection<Peer> among, long nowMs) {
        local.expire(nowMs);
        for (Peer peer : among) {
            LinkSession wire = peer.current();
            if (wire != null) {
                wire.requests().expire(nowMs);
            }
        }
    }

    /** The links have closed, so nothing limits the time of requests any more. */
    void close() {
        local.end();
    }
}
