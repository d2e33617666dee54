package barnabas.broker;

import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Holds back produce requests while this broker hands over their partitions (rule C6).
 *
 * <p>Each request is handled completely before the partitions move, or completely afterwards. A producer has several
 * requests under way, each for several partitions. If the broker refused them one by one, as the partitions move, the
 * producer would send new batches to the new leader before it knows that the older ones were refused. To keep their
 * order, it would then have to wait for its {@code retry.backoff.ms}.
 *
 * <p>The sockets already count the bytes of the waiting requests, and limit them. Thread-safe.
 */
public final class ProduceGate {
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private volatile boolean closed;

    /**
     * Runs the request now. If the gate is closed, the request runs when the gate opens: in order, and on the thread
     * that opens it.
     */
    public void runOrQueue(Runnable request) {
        if (!closed) {
            request.run();
            return;
        }
        synchronized (this) {
            if (closed) {
                waiting.add(request);
                return;
            }
        }
        request.run();
    }

    public synchronized void close() {
        closed = true;
    }

    /** Runs the waiting requests, then opens the gate. Requests that arrive meanwhile queue behind them. */
    public void open() {
        Runnable next;
        while ((next = pollOrOpen()) != null) {
            next.run();
        }
    }

    /** The next waiting request. If there is none, the gate is open from now on. */
    private synchronized @Nullable Runnable pollOrOpen() {
        Runnable next = waiting.poll();
        closed = next != null;
        return next;
    }
}
