package barnabas.controller;

import akka.actor.typed.ActorRef;
import barnabas.events.Requester;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Requests that wait for the controller, limited in number and size. Used by one actor. */
final class RequestQueue {
    static final int REQUESTS_MAX = 1000;
    static final long BYTES_MAX = 32L * 1024 * 1024;

    /**
     * A request that waits.
     *
     * @param deadline after this time nobody waits for the answer, in nanoseconds of the controller's monotonic clock
     */
    record Waiting(
            ControllerRequest request,
            @Nullable Requester requester,
            long bytes,
            long deadline,
            ActorRef<Controller.Answer> replyTo) {
        Waiting(
                ControllerRequest request,
                @Nullable Requester requester,
                long deadline,
                ActorRef<Controller.Answer> replyTo) {
            this(request, requester, RequestBytes.of(request), deadline, replyTo);
        }
    }

    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private long bytes;

    /** Adds a request, or returns false if the queue is full. A single request may exceed the limit on bytes. */
    boolean offer(Waiting request) {
        if (waiting.size() >= REQUESTS_MAX || (!waiting.isEmpty() && bytes + request.bytes() > BYTES_MAX)) {
            return false;
        }
        waiting.add(request);
        bytes += request.bytes();
        return true;
    }

    /** Removes the next request whose deadline has not passed, and returns it; null if there is none. */
    @Nullable Waiting poll(long now) {
        Waiting next = waiting.poll();
        while (next != null) {
            bytes -= next.bytes();
            if (next.deadline() - now > 0) {
                return next;
            }
            next = waiting.poll();
        }
        return null;
    }
}
