package barnabas.broker.queue;

import barnabas.model.BrokerId;
import barnabas.replication.NoResponseException;
import barnabas.replication.ReplicationLinks;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The requests for queues that this broker sends to one other broker. They take at most half of what a link allows, so
 * that transactions get through. Further ones wait in their order (rule Q34). Thread-safe.
 */
final class RequestWindow {
    static final int COUNT_MAX = ReplicationLinks.PENDING_REQUESTS_MAX / 2;
    static final int BYTES_MAX = ReplicationLinks.PENDING_BYTES_MAX / 2;

    /** The limits for requests that wait. Beyond them, a request fails at once. */
    static final int WAITING_MAX = 4 * COUNT_MAX;

    static final int WAITING_BYTES_MAX = 16 * BYTES_MAX;

    private record Waiting(byte kind, ByteBuffer body, long deadlineMs, CompletableFuture<ByteBuffer> response) {}

    private final ReplicationLinks links;
    private final BrokerId to;
    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private int inFlight;
    private int inFlightBytes;

    /** Whether a thread sends the waiting requests. Without this, requests that fail at once would nest their calls. */
    private boolean isSending;

    RequestWindow(ReplicationLinks links, BrokerId to) {
        this.links = links;
        this.to = to;
    }

    /** Like {@link ReplicationLinks#ask}. A request whose time is over before its turn fails then, and is not sent. */
    CompletionStage<ByteBuffer> ask(byte kind, ByteBuffer body, Duration timeout) {
        int bytes = body.remaining();
        synchronized (this) {
            if (!waiting.isEmpty() || !tryAcquire(bytes)) {
                return enqueue(new Waiting(kind, body, links.nowMs() + timeout.toMillis(), new CompletableFuture<>()));
            }
        }
        return send(kind, body, timeout);
    }

    private CompletionStage<ByteBuffer> enqueue(Waiting request) {
        if (waiting.size() >= WAITING_MAX || waitingBytes + request.body().remaining() > WAITING_BYTES_MAX) {
            return CompletableFuture.failedFuture(new NoResponseException("too many requests wait for the link"));
        }
        waiting.add(request);
        waitingBytes += request.body().remaining();
        return request.response();
    }

    /** A single request always fits, so that the links refuse one that is too long. */
    private boolean tryAcquire(int bytes) {
        if (inFlight > 0 && (inFlight >= COUNT_MAX || inFlightBytes + bytes > BYTES_MAX)) {
            return false;
        }
        inFlight++;
        inFlightBytes += bytes;
        return true;
    }

    private CompletionStage<ByteBuffer> send(byte kind, ByteBuffer body, Duration timeout) {
        int bytes = body.remaining();
        CompletionStage<ByteBuffer> response = timeout.toMillis() > 0
                ? links.ask(to, kind, body, timeout)
                : CompletableFuture.failedFuture(
                        new NoResponseException("the request has waited too long for the link"));
        return response.whenComplete((ignored, failure) -> {
            if (release(bytes)) {
                sendWaiting();
            }
        });
    }

    /** Returns whether the caller has to send the waiting requests. */
    private synchronized boolean release(int bytes) {
        inFlight--;
        inFlightBytes -= bytes;
        boolean sends = !isSending && !waiting.isEmpty();
        isSending |= sends;
        return sends;
    }

    private void sendWaiting() {
        for (Waiting next = takeNext(); next != null; next = takeNext()) {
            CompletableFuture<ByteBuffer> result = next.response();
            send(next.kind(), next.body(), Duration.ofMillis(next.deadlineMs() - links.nowMs()))
                    .whenComplete((response, failure) -> {
                        if (failure == null) {
                            result.complete(response);
                        } else {
                            result.completeExceptionally(failure);
                        }
                    });
        }
    }

    private synchronized @Nullable Waiting takeNext() {
        Waiting next = waiting.peek();
        if (next == null || !tryAcquire(next.body().remaining())) {
            isSending = false;
            return null;
        }
        waitingBytes -= next.body().remaining();
        return waiting.remove();
    }
}
