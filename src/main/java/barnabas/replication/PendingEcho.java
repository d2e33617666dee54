package barnabas.replication;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Lets callers wait until the other end of a session has echoed a new ping. They share one ping at a time. Thread-safe.
 * The callers' actions never run under this object's lock, because they ask the links for leaders.
 */
final class PendingEcho {
    private final Runnable ping;
    private CompletableFuture<Void> echoed = CompletableFuture.completedFuture(null);
    private long pingedMs;
    private boolean ended;

    PendingEcho(Runnable ping) {
        this.ping = ping;
    }

    /** The result completes with the echo, or at the end of the session. */
    synchronized CompletionStage<Void> request(long nowMs) {
        if (echoed.isDone() && !ended) {
            echoed = new CompletableFuture<>();
            pingedMs = nowMs;
            ping.run();
        }
        return echoed;
    }

    /** Ignores the echoes of earlier pings, which may have waited in the socket while their sender died. */
    void onEcho(long sentMs) {
        CompletableFuture<Void> waiting;
        synchronized (this) {
            if (sentMs < pingedMs) {
                return;
            }
            waiting = echoed;
        }
        waiting.complete(null);
    }

    void onSessionEnded() {
        CompletableFuture<Void> waiting;
        synchronized (this) {
            ended = true;
            waiting = echoed;
        }
        waiting.complete(null);
    }
}
