package barnabas.gateway;

import barnabas.records.WireBytes;
import barnabas.sockets.WireChannel;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Puts the responses of one connection into the order of its requests, and keeps them until the socket takes them. */
final class ResponseQueue {
    /** Requests whose response is not yet in {@link #unsent}, oldest first. */
    private final ArrayDeque<PendingRequest> waiting = new ArrayDeque<>();
    /** Responses that wait for the response to an older request. */
    private final Map<PendingRequest, List<WireBytes>> early = new HashMap<>();

    private final SendQueue unsent = new SendQueue();
    private long heldBytes;

    void add(PendingRequest pending) {
        waiting.addLast(pending);
    }

    /** Adds the response to {@code pending}. The frame is empty if there is no response. */
    void onAnswered(PendingRequest pending, List<WireBytes> frame) {
        heldBytes += bytes(frame);
        if (!pending.equals(waiting.peekFirst())) {
            early.put(pending, frame);
            return;
        }
        waiting.removeFirst();
        unsent.add(frame);
        List<WireBytes> next;
        while ((next = nextEarly()) != null) {
            waiting.removeFirst();
            unsent.add(next);
        }
    }

    /** Number of requests that are unanswered, or whose response waits for an older one. */
    int inFlight() {
        return waiting.size();
    }

    /** Bytes of responses that are in this queue or handed to Akka. */
    long heldBytes() {
        return heldBytes;
    }

    /** Whether nothing can be written now. */
    boolean nothingUnsent() {
        return unsent.isEmpty();
    }

    /** Whether every request is answered and every response written. */
    boolean isIdle() {
        return waiting.isEmpty() && heldBytes == 0;
    }

    /** Like {@link SendQueue#writeTo}. Written bytes are no longer held. */
    int writeTo(WireChannel socket, int max) throws IOException {
        int written = unsent.writeTo(socket, max);
        heldBytes -= written;
        return written;
    }

    /** Drops the requests whose response is not being sent, and cancels their handlers. */
    void dropWaiting() {
        early.values().forEach(frame -> heldBytes -= bytes(frame));
        early.clear();
        waiting.forEach(PendingRequest::cancel);
        waiting.clear();
    }

    private @Nullable List<WireBytes> nextEarly() {
        PendingRequest first = waiting.peekFirst();
        return first == null || early.isEmpty() ? null : early.remove(first);
    }

    private static long bytes(List<WireBytes> frame) {
        long bytes = 0;
        for (WireBytes piece : frame) {
            bytes += piece.size();
        }
        return bytes;
    }
}
