package barnabas.tier;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Decides how many bytes may be on their way from the store at once (rule U35). A far store needs many loads at once.
 * On a narrow link they would share it, and none would end for a long time. Pure, for one thread at a time.
 */
final class LoadWindow {
    private static final long BYTES_MIN = 4 << 20;
    private static final long BYTES_FIRST = 8 << 20;
    private static final long BYTES_MAX = 64 << 20;
    private static final long QUICK_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** An older load may hang, and must not hold up those of other objects. */
    private static final long COUNTED_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** A load that is under way. */
    static final class Load {
        private final long bytes;
        private final long beganNanos;

        private Load(long bytes, long beganNanos) {
            this.bytes = bytes;
            this.beganNanos = beganNanos;
        }
    }

    private final Set<Load> underWay = new HashSet<>();
    private long limit = BYTES_FIRST;

    /** Whether the last load that asked has to wait. Without that, a quick load says nothing about a larger window. */
    private boolean isFull;

    boolean admits(long bytes, long nowNanos) {
        long counted = underWay.stream()
                .filter(load -> nowNanos - load.beganNanos < COUNTED_NANOS)
                .mapToLong(load -> load.bytes)
                .sum();
        isFull = counted > 0 && counted + bytes > limit;
        return !isFull;
    }

    Load begin(long bytes, long nowNanos) {
        Load load = new Load(bytes, nowNanos);
        underWay.add(load);
        return load;
    }

    void end(Load load, boolean succeeded, long nowNanos) {
        underWay.remove(load);
        long tookNanos = nowNanos - load.beganNanos;
        if (tookNanos > SLOW_NANOS) {
            limit = Math.max(BYTES_MIN, limit - load.bytes);
        } else if (succeeded && isFull && tookNanos < QUICK_NANOS) {
            limit = Math.min(BYTES_MAX, limit + load.bytes);
        }
    }
}
