package barnabas.gateway;

import akka.actor.ActorRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory that the requests of all connections use together. A connection reads from its socket only while
 * less than three quarters of the limit are used. Otherwise it waits until other connections release some bytes. What it
 * has read always counts. (The array of an incomplete request can be twice as large, see {@link FrameDecoder}.) While
 * memory is plentiful, a large request may take all its bytes before they arrive. A second budget counts the responses
 * that clients have not read yet.
 *
 * <p>A request releases its bytes when it is answered. If incomplete requests have used up the three quarters, all
 * connections would wait for each other. In this case one connection at a time may read on, until its request is
 * complete. The next one follows only while complete requests use less than a quarter of the limit. So all requests
 * together exceed the limit by one request at most, and by what each connection was reading when the budget ran out.
 *
 * <p>The connection that may read on can keep all others waiting, if its client stalls. {@link #overdueWaiter} finds
 * it, and the caller closes it. Thread-safe.
 */
final class ByteBudget {
    /** A connection that waits for bytes. After {@link #wake} it calls {@link #admitReader} again. */
    interface Waiter {
        void wake();

        /** The actor that serves the connection. When it stops, the connection is closed. */
        ActorRef getSelf();
    }

    /** This part of the limit is for completing requests. It is the last quarter. */
    private static final int RESERVED_SHARE = 4;

    private final long limit;
    private final long reserved;
    private final AtomicLong used = new AtomicLong();
    /** The part of {@link #used} that belongs to complete requests. It is released when they are answered. */
    private final AtomicLong requests = new AtomicLong();
    /** The waiting connections in order, each with whether a frame of it has begun. Guarded by this. */
    private final Map<Waiter, Boolean> waiters = new LinkedHashMap<>();

    private volatile boolean hasWaiters;
    /** The connection that may read on until its request is complete. */
    private volatile @Nullable Waiter completing;
    /** Since when others wait for {@link #completing}, as {@link #overdueWaiter} has noticed. Guarded by this. */
    private @Nullable Long delayingSince;

    ByteBudget(long limit) {
        this.limit = limit;
        this.reserved = limit / RESERVED_SHARE;
    }

    void acquire(long bytes) {
        used.addAndGet(bytes);
    }

    /** Takes bytes that have not arrived yet, unless that would make the budget scarce. */
    boolean tryAcquireAhead(long bytes) {
        for (long before = used.get(); !isScarce(before + bytes); before = used.get()) {
            if (used.compareAndSet(before, before + bytes)) {
                return true;
            }
        }
        return false;
    }

    /**
     * A frame of {@code waiter} is complete. The request holds these {@code bytes}, which are already taken, and
     * {@code more}.
     */
    void requestBegan(Waiter waiter, long bytes, long more) {
        used.addAndGet(more);
        requests.addAndGet(bytes + more);
        onRequestComplete(waiter);
    }

    void requestEnded(long bytes) {
        requests.addAndGet(-bytes);
        release(bytes);
        if (hasWaiters && completing == null) {
            allowNextToComplete();
        }
    }

    void release(long bytes) {
        used.addAndGet(-bytes);
        if (hasWaiters && hasCapacity()) {
            wakeAll();
        }
    }

    long used() {
        return used.get();
    }

    /** Whether more than half of the budget is used. */
    boolean isScarce() {
        return isScarce(used.get());
    }

    private boolean isScarce(long usedBytes) {
        return usedBytes > limit / 2;
    }

    /** The bytes that are still available, at least 0. */
    long available() {
        return Math.max(0, limit - used.get());
    }

    /** Whether {@code waiter} may read now. If not, it is woken later. */
    boolean admitReader(Waiter waiter, boolean midFrame) {
        return hasCapacity() || waiter.equals(completing) || admitOrEnqueue(waiter, midFrame);
    }

    private boolean hasCapacity() {
        return used.get() < limit - reserved;
    }

    /** Adds {@code waiter} to those that wait, unless it may read although there seemed to be no room. */
    private synchronized boolean admitOrEnqueue(Waiter waiter, boolean midFrame) {
        waiters.put(waiter, midFrame);
        hasWaiters = true; // BEFORE the checks, so that a thread that releases bytes meanwhile wakes the waiter
        if (hasCapacity()) {
            waiters.remove(waiter);
            return true;
        }
        if (midFrame && mayCompleteAnother()) {
            allowToComplete(waiter);
            return true;
        }
        return false;
    }

    /** {@code waiter} has closed, or its request is complete. */
    void onRequestComplete(Waiter waiter) {
        if (hasWaiters || completing != null) {
            removeWaiter(waiter);
        }
    }

    private synchronized void removeWaiter(Waiter waiter) {
        waiters.remove(waiter);
        if (waiter.equals(completing)) {
            completing = null;
            allowNextToComplete();
        }
    }

    private boolean mayCompleteAnother() {
        return completing == null && requests.get() < reserved;
    }

    private synchronized void allowNextToComplete() {
        if (!mayCompleteAnother()) {
            return;
        }
        for (Map.Entry<Waiter, Boolean> waiting : waiters.entrySet()) {
            if (waiting.getValue()) {
                Waiter next = waiting.getKey();
                allowToComplete(next);
                next.wake();
                return;
            }
        }
    }

    private void allowToComplete(Waiter waiter) {
        waiters.remove(waiter);
        completing = waiter;
        delayingSince = null;
    }

    /**
     * The connection that has kept others waiting for at least {@code timeout}, because its request is still
     * incomplete. Null if there is none. Called regularly.
     *
     * @param nowNanos the value of {@link System#nanoTime}
     */
    synchronized @Nullable Waiter overdueWaiter(long nowNanos, Duration timeout) {
        if (completing == null || waiters.isEmpty()) {
            delayingSince = null;
        } else if (delayingSince == null) {
            delayingSince = nowNanos;
        }
        return delayingSince != null && nowNanos - delayingSince >= timeout.toNanos() ? completing : null;
    }

    private void wakeAll() {
        List<Waiter> woken;
        synchronized (this) {
            woken = new ArrayList<>(waiters.keySet());
            waiters.clear();
            hasWaiters = false;
        }
        woken.forEach(Waiter::wake);
    }
}
