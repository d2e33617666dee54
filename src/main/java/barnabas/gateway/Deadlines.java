package barnabas.gateway;

import barnabas.sockets.Unauthenticated;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a connection has waited too long for its client. It publishes the next deadline for the
 * {@link Listener}, which regularly checks the deadlines of all connections, so that no connection needs a timer. Times
 * are values of {@link System#nanoTime}.
 */
final class Deadlines {
    private enum Waiting {
        FOR_A_READER,
        FOR_THE_REST_OF_A_REQUEST,
        FOR_A_REQUEST,
        FOR_A_HANDLER,
        FOR_THE_END
    }

    private static final Duration LINGER_TIMEOUT = Duration.ofSeconds(1);

    private final Limits limits;
    private final BooleanSupplier authenticated;
    private final Unauthenticated.Entry entry;
    private final AtomicLong published;
    private Waiting waiting = Waiting.FOR_THE_REST_OF_A_REQUEST;
    private boolean anyRequest;
    private boolean midFrame = true;
    private long lastProgress;
    private long lastRequest;
    private boolean authenticating = true;
    /** When the client began to authenticate, for the first time or again (KIP-368). */
    private long authenticationBegan;
    /** When the incomplete frame began. For the first request, when the connection was opened. */
    private long frameBegan;

    /**
     * @param authenticated whether the client has authenticated
     * @param entry counts the connection until it has authenticated and sent a request. So silent connections also count
     *     on a listener without authentication
     */
    Deadlines(Limits limits, BooleanSupplier authenticated, Unauthenticated.Entry entry, AtomicLong published) {
        this.entry = entry;
        this.limits = limits;
        this.authenticated = authenticated;
        this.published = published;
        long now = System.nanoTime();
        lastProgress = now;
        lastRequest = now;
        frameBegan = now;
        authenticationBegan = now;
    }

    /** Bytes have arrived. */
    void onReceived() {
        entry.onReceived();
    }

    /** The connection is closed. */
    void close() {
        entry.remove();
    }

    /** A complete request has arrived. */
    void onRequest() {
        anyRequest = true;
        midFrame = false;
        lastRequest = System.nanoTime();
        if (authenticated.getAsBoolean()) {
            entry.remove(); // BEFORE the response, so that a client that was served is never displaced
        }
    }

    /** The client has read a part of its responses. */
    void onWriteProgress() {
        lastProgress = System.nanoTime();
    }

    /** The client was refused, and gets a moment to read why. */
    void onRefused() {
        waiting = Waiting.FOR_THE_END;
        publish(System.nanoTime() + LINGER_TIMEOUT.toNanos());
    }

    void onClosing() {
        onWriteProgress();
        update(true, true, false, false);
    }

    /**
     * Sets what the connection waits for from now on.
     *
     * @param incomplete whether a frame has begun and its rest is missing
     * @param inFlight whether a handler is working on a request
     */
    void update(boolean writing, boolean finishing, boolean incomplete, boolean inFlight) {
        boolean wasAuthenticating = authenticating;
        authenticating = !authenticated.getAsBoolean();
        if (authenticating && !wasAuthenticating) {
            authenticationBegan = System.nanoTime();
        }
        if (!authenticating && anyRequest) {
            entry.remove();
        }
        if (incomplete && !midFrame) {
            frameBegan = System.nanoTime();
        }
        midFrame = incomplete || !anyRequest;
        if (writing || finishing) {
            waiting = Waiting.FOR_A_READER;
            publish(lastProgress + limits.writeTimeout().toNanos());
        } else if (incomplete || !anyRequest) {
            waiting = Waiting.FOR_THE_REST_OF_A_REQUEST;
            publish(frameBegan + limits.frameTimeout().toNanos());
        } else if (inFlight) {
            waiting = Waiting.FOR_A_HANDLER;
            publish(System.nanoTime() + limits.idleTimeout().toNanos());
        } else {
            waiting = Waiting.FOR_A_REQUEST;
            publish(Math.max(lastRequest, lastProgress) + limits.idleTimeout().toNanos());
        }
    }

    /**
     * The reason to close the connection, or null if there is time left or the connection waits for a handler.
     *
     * @param memoryIsScarce whether other connections need the memory of the unsent responses
     */
    @Nullable String timeoutReason(boolean memoryIsScarce) {
        long now = System.nanoTime();
        if (now - published.getPlain() < 0) {
            return null;
        }
        if (mustAuthenticateBefore(now)) {
            return "not authenticated after " + limits.authenticationTimeout();
        }
        return switch (waiting) {
            case FOR_A_READER -> {
                // A consumer that works for a long time between two polls reads nothing meanwhile. As in Kafka, it may
                // take as long as an idle client.
                boolean patient = !memoryIsScarce
                        && now - lastProgress < limits.idleTimeout().toNanos();
                if (patient) {
                    publish(now + limits.writeTimeout().toNanos());
                }
                yield patient
                        ? null
                        : "client has read no response for "
                                + Duration.ofNanos(now - lastProgress).toSeconds() + " s";
            }
            case FOR_THE_REST_OF_A_REQUEST ->
                (anyRequest ? "request" : "first request") + " incomplete after " + limits.frameTimeout();
            case FOR_A_REQUEST -> "idle for " + limits.idleTimeout();
            case FOR_A_HANDLER -> null;
            case FOR_THE_END -> "client has not closed the connection after " + LINGER_TIMEOUT;
        };
    }

    private boolean mustAuthenticateBefore(long nanos) {
        return authenticating
                && waiting != Waiting.FOR_THE_END
                && nanos - authenticationBegan >= limits.authenticationTimeout().toNanos();
    }

    private void publish(long nanos) {
        published.setOpaque(
                mustAuthenticateBefore(nanos)
                        ? authenticationBegan + limits.authenticationTimeout().toNanos()
                        : nanos);
    }
}
