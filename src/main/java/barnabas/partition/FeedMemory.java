package barnabas.partition;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory in which the leaders of a broker keep batches for their followers, all together. Thread-safe.
 */
public final class FeedMemory {
    private final long limit;
    private final AtomicLong used = new AtomicLong();

    public FeedMemory(long limit) {
        this.limit = limit;
    }

    /** Returns false if that would exceed the limit. */
    boolean tryReserve(long bytes) {
        if (used.addAndGet(bytes) <= limit) {
            return true;
        }
        release(bytes);
        return false;
    }

    void release(long bytes) {
        used.addAndGet(-bytes);
    }

    long used() {
        return used.get();
    }
}
