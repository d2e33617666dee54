package barnabas.log.cache;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The memory that all {@link CachedSegment}s of a broker share, and the thread that writes them out (rules V3 to V5).
 * A segment has one task at most, which bounds the thread's queue. Thread-safe, and no method waits for the disk.
 */
public final class WriteCache {
    /** With less free space on the disk, nothing is cached (rule V5). */
    public static final long FREE_BYTES_MIN = 1L << 30;

    private static final Duration TICK = Duration.ofMillis(250);
    /** A segment without an append is written out at this tick, so within a second (rule V3). */
    private static final int QUIET_TICKS = 4;

    /** While the cache is nearly full, a segment is written out at {@code writeBytes} divided by this (rule V3). */
    private static final int EARLY_WRITE_DIVISOR = 8;

    private static final Logger LOG = LoggerFactory.getLogger(WriteCache.class);

    /**
     * Sizes.
     *
     * @param appendBytes of the largest append that is cached (rule V1)
     * @param writeBytes a segment is written out when it has this much (rule V3)
     * @param totalBytes of all chunks (rule V4)
     */
    public record Limits(int chunkBytes, int appendBytes, int writeBytes, long totalBytes) {
        public static Limits forHeap(long heapBytes) {
            return new Limits(8 << 10, 128 << 10, 512 << 10, Math.min(heapBytes / 8, 128 << 20));
        }
    }

    private final Limits limits;
    private final ChunkPool pool;
    private final BiConsumer<Duration, Runnable> thread;
    private final LongSupplier freeBytes;
    /** Those that have cached bytes. Call none of them under this object's monitor. */
    private final Set<CachedSegment> segments = new LinkedHashSet<>();

    /** Whether the last tick has found enough free space. False while there are no ticks. */
    private volatile boolean diskHasRoom;
    /** Whether an append has asked since the last tick. */
    private volatile boolean wanted;

    private boolean ticking;

    /**
     * Takes no memory and starts no task before the first append.
     *
     * @param thread runs a task after a pause
     * @param freeBytes of the disk; may block
     */
    public WriteCache(Limits limits, BiConsumer<Duration, Runnable> thread, LongSupplier freeBytes) {
        this.limits = limits;
        this.pool = new ChunkPool(limits.chunkBytes(), limits.totalBytes());
        this.thread = thread;
        this.freeBytes = freeBytes;
    }

    /** Whether an append of this size is to be cached now. The first one after a quiet time is not. */
    public boolean accepts(long bytes) {
        if (bytes > limits.appendBytes()) {
            return false;
        }
        if (!wanted) {
            keepTicking();
        }
        // Its first and its last chunk may be used only in part.
        return diskHasRoom && pool.has((int) (bytes / limits.chunkBytes()) + 2);
    }

    /** The bytes that are not written to their segments yet. */
    public long bytes() {
        return segments().stream().mapToLong(CachedSegment::cachedBytes).sum();
    }

    ChunkPool pool() {
        return pool;
    }

    synchronized void add(CachedSegment segment) {
        segments.add(segment);
        keepTicking();
    }

    synchronized void remove(CachedSegment segment) {
        segments.remove(segment);
    }

    private synchronized List<CachedSegment> segments() {
        return List.copyOf(segments);
    }

    boolean shouldWriteOut(long cachedBytes) {
        return cachedBytes >= limits.writeBytes()
                || (cachedBytes >= limits.writeBytes() / EARLY_WRITE_DIVISOR && pool.isThreeQuartersFull());
    }

    void queue(CachedSegment segment) {
        thread.accept(Duration.ZERO, () -> {
            try {
                segment.writeOutFullChunks();
            } catch (IOException e) {
                notWritten(segment, e);
            }
        });
    }

    private synchronized void keepTicking() {
        wanted = true;
        if (!ticking) {
            ticking = true;
            thread.accept(Duration.ZERO, this::tick);
        }
    }

    private void tick() {
        try {
            diskHasRoom = freeBytes.getAsLong() >= FREE_BYTES_MIN;
            segments().forEach(this::writeOutIfQuiet);
        } finally {
            planNextTick();
        }
    }

    private void writeOutIfQuiet(CachedSegment segment) {
        try {
            if (segment.tick() >= QUIET_TICKS || !diskHasRoom) {
                segment.writeOut();
            }
        } catch (IOException e) {
            notWritten(segment, e);
        }
    }

    private synchronized void planNextTick() {
        ticking = wanted || !segments.isEmpty();
        wanted = false;
        if (ticking) {
            thread.accept(TICK, this::tick);
        } else {
            diskHasRoom = false;
        }
    }

    /** The log has failed, and its replica reports that. */
    private static void notWritten(CachedSegment segment, IOException cause) {
        LOG.debug("segment={} cannot be written out", segment.path(), cause);
    }
}
