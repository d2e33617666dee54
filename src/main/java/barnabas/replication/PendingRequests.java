package barnabas.replication;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The requests of this broker that wait for a response in one session of a link. Requests never wait in the next
 * session, because the other broker may have restarted. Thread-safe.
 */
final class PendingRequests {
    private record Sent(CompletableFuture<ByteBuffer> response, int bytes, long deadlineMs) {}

    private final Map<Long, Sent> sent = new HashMap<>();
    private final RequestBudget budget = new RequestBudget();
    private long lastNumber;
    private boolean ended;

    /**
     * Sends a request.
     *
     * @param send gets the number of the request; returns false if the request could not be sent
     */
    CompletionStage<ByteBuffer> ask(int bytes, long deadlineMs, LongPredicate send) {
        CompletableFuture<ByteBuffer> response = new CompletableFuture<>();
        long number;
        synchronized (this) {
            if (ended) {
                return failed("the link's session has ended");
            }
            if (!budget.tryAcquire(bytes)) {
                return failed("too many requests wait for a response of this broker");
            }
            number = ++lastNumber;
            sent.put(number, new Sent(response, bytes, deadlineMs));
        }
        if (!send.test(number)) {
            fail(take(number), "the send queue for this broker is full");
        }
        return response;
    }

    static CompletionStage<ByteBuffer> failed(String reason) {
        return CompletableFuture.failedFuture(new NoResponseException(reason));
    }

    /** A response has arrived. It is ignored if its request has failed already, for example because it came too late. */
    void onResponse(Frame.Response response) {
        Sent request = take(response.number());
        if (response.kind() == Frame.Response.REFUSED) {
            fail(request, StandardCharsets.UTF_8.decode(response.body()).toString());
        } else if (request != null) {
            request.response().complete(response.body());
        }
    }

    /** Fails the requests whose time is over. */
    void expire(long nowMs) {
        removeExpired(nowMs).forEach(request -> fail(request, "the broker did not respond in time"));
    }

    /** Fails all requests, because the session has ended. */
    void end() {
        synchronized (this) {
            ended = true;
        }
        removeExpired(Long.MAX_VALUE).forEach(request -> fail(request, "the link's session has ended"));
    }

    private synchronized List<Sent> removeExpired(long nowMs) {
        if (sent.isEmpty()) {
            return List.of();
        }
        List<Sent> expired = new ArrayList<>();
        sent.values().removeIf(request -> request.deadlineMs() <= nowMs && expired.add(request));
        expired.forEach(request -> budget.release(request.bytes()));
        return expired;
    }

    private synchronized @Nullable Sent take(long number) {
        Sent request = sent.remove(number);
        if (request != null) {
            budget.release(request.bytes());
        }
        return request;
    }

    private static void fail(@Nullable Sent request, String reason) {
        if (request != null) {
            request.response().completeExceptionally(new NoResponseException(reason));
        }
    }
}
