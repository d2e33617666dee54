package barnabas.log.flush;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/** Counts how the logs of a broker were made safe: through the {@link FlushLog}, or by own flushes. Thread-safe. */
public final class FlushCounters {
    /** Why a log flushes its own files (rule B3). */
    public enum OwnFlush {
        /** Its unsafe end is too large to be written twice. */
        LARGE,
        /** It has begun a segment since its last own flush. */
        NEW_SEGMENT,
        /** It has not joined the flush log, or has left it. */
        NO_TOKEN,
        /** The flush log is full, has failed, or is not replayed yet; or the disk was full. */
        UNAVAILABLE,
        /** The cluster's feature level has no flush log (rule B12). */
        FEATURE_LEVEL;

        /** The name outside of the code, such as {@code new-segment}. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private final LongAdder frames = new LongAdder();
    private final LongAdder bytes = new LongAdder();
    private final LongAccumulator longestAppendNanos = new LongAccumulator(Math::max, 0);
    private final Map<OwnFlush, LongAdder> ownFlushes = new ConcurrentHashMap<>();

    private final LongSupplier cachedBytes;

    public FlushCounters(LongSupplier cachedBytes) {
        this.cachedBytes = cachedBytes;
    }

    /** What the write cache has not written to the segments yet. */
    public long cachedBytes() {
        return cachedBytes.getAsLong();
    }

    void recordFrame(int written) {
        frames.increment();
        bytes.add(written);
    }

    public void recordOwnFlush(OwnFlush reason) {
        count(reason).increment();
    }

    private LongAdder count(OwnFlush reason) {
        return ownFlushes.computeIfAbsent(reason, first -> new LongAdder());
    }

    /** An append has ended, which may have waited for a thread, for other work on its log, or for a flush. */
    public void appended(long nanos) {
        longestAppendNanos.accumulate(nanos);
    }

    public Duration longestAppend() {
        return Duration.ofNanos(longestAppendNanos.get());
    }

    public long frames() {
        return frames.sum();
    }

    /** The size of all frames, with their padding. */
    public long bytes() {
        return bytes.sum();
    }

    public long ownFlushes(OwnFlush reason) {
        return count(reason).sum();
    }
}
