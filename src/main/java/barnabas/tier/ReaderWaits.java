package barnabas.tier;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The readers of a partition that wait for a load (rule U36). A reader is known by the offset for which it asks again
 * and again. Thread-safe.
 */
final class ReaderWaits {
    private static final Duration LONG = Duration.ofSeconds(5);

    /** A fetch waits for 30 s at most, so a reader that has not asked for longer has left. */
    private static final long LEFT_AFTER_NANOS = TimeUnit.SECONDS.toNanos(35);

    private static final int READERS_MAX = 64;

    private record Waiting(long firstNanos, long lastNanos, ReaderWait.Cause cause) {}

    private final LongSupplier nanoTime;
    private final Map<Long, Waiting> byOffset = new HashMap<>();

    ReaderWaits(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    synchronized void onNotLoaded(long offset, ReaderWait.Cause cause) {
        long now = nanoTime.getAsLong();
        forgetThoseThatLeft(now);
        Waiting before = byOffset.get(offset);
        if (before != null || byOffset.size() < READERS_MAX) {
            byOffset.put(offset, new Waiting(before == null ? now : before.firstNanos(), now, cause));
        }
    }

    synchronized void onAnswered(long offset) {
        byOffset.remove(offset);
    }

    /** Null unless a reader waits long. The time since its last question does not count, because it may have left. */
    synchronized @Nullable ReaderWait longest() {
        forgetThoseThatLeft(nanoTime.getAsLong());
        return byOffset.values().stream()
                .map(each -> new ReaderWait(Duration.ofNanos(each.lastNanos() - each.firstNanos()), each.cause()))
                .filter(wait -> wait.length().compareTo(LONG) >= 0)
                .max(Comparator.comparing(ReaderWait::length))
                .orElse(null);
    }

    private void forgetThoseThatLeft(long now) {
        byOffset.values().removeIf(each -> now - each.lastNanos() > LEFT_AFTER_NANOS);
    }
}
