package barnabas.log;

import barnabas.model.Position;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Tells the readers of an older {@link LogView} what has changed since: whether the log was truncated, which view is
 * the newest, and which batches are probably still in the page cache. One thread changes the log, and readers call this
 * from any thread.
 */
final class LogChanges {
    /**
     * At least this many of the bytes that were written last are assumed to be in the page cache, and at most twice as
     * many.
     */
    static final long HOT_BYTES = 8L * 1024 * 1024;

    /** After this time, other files may have displaced the bytes from the page cache. */
    static final long HOT_NANOS = 60_000_000_000L;

    /**
     * The end of the log that was written recently, and is probably still in the page cache. It consists of two
     * periods, the previous one and the current one. When the current one is over, the previous one no longer counts.
     *
     * @param fromOffset where the previous period began
     * @param nextFromOffset where the current period began
     * @param sinceNanos when the current period began
     */
    private record Hot(long fromOffset, long nextFromOffset, long sinceNanos) {
        boolean isOver(long nowNanos) {
            return nowNanos - sinceNanos >= HOT_NANOS;
        }

        boolean isCold(long nowNanos) {
            return nowNanos - sinceNanos >= 2 * HOT_NANOS;
        }
    }

    private final CleanerState cleaner;
    private final AtomicInteger cuts = new AtomicInteger();
    private volatile @Nullable LogView newest;
    private volatile Hot hot;
    private volatile boolean distrusted;
    private long bytesOfHot;

    LogChanges(CleanerState cleaner, Position end) {
        this.cleaner = cleaner;
        this.hot = new Hot(end.endOffset(), end.endOffset(), System.nanoTime());
    }

    /** Must be called BEFORE bytes change, because readers check AFTER each read whether the log was truncated. */
    void cut(long endOffset) {
        cuts.incrementAndGet();
        Hot now = hot;
        hot = new Hot(
                Math.min(now.fromOffset(), endOffset), Math.min(now.nextFromOffset(), endOffset), now.sinceNanos());
    }

    int cuts() {
        return cuts.get();
    }

    void published(LogView view) {
        newest = view;
    }

    /** The newest view, or {@code before} if no other has been published. */
    LogView newest(LogView before) {
        LogView now = newest;
        return now == null ? before : now;
    }

    /** Offsets may be missing before a batch that begins at or below this offset (rule M7). */
    long gapsBelow() {
        return cleaner.checkpoint().gapsBelow();
    }

    void appended(long fromOffset, int bytes) {
        long nowNanos = System.nanoTime();
        Hot now = hot;
        if (bytesOfHot >= HOT_BYTES || now.isOver(nowNanos)) {
            hot = new Hot(now.isCold(nowNanos) ? fromOffset : now.nextFromOffset(), fromOffset, nowNanos);
            bytesOfHot = 0;
        }
        bytesOfHot += bytes;
    }

    /** Whether the batch at an offset was written recently, and by this process. */
    boolean isHot(long offset) {
        Hot now = hot;
        return offset >= now.fromOffset() && !distrusted && !now.isCold(System.nanoTime());
    }

    /** The kernel may drop pages whose flush has failed, so every read compares CRCs from now on (rule B10). */
    void distrustPages() {
        distrusted = true;
    }

    boolean trustsPages() {
        return !distrusted;
    }
}
