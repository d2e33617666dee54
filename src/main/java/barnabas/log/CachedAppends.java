package barnabas.log;

import barnabas.log.cache.CachedSegment;
import barnabas.log.cache.WriteCache;
import barnabas.log.flush.FlushLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One log's use of the write cache. Only its active segment has cached bytes, and only while the log has a token (rule
 * V1). One thread appends, and any thread may call the other methods.
 */
final class CachedAppends {
    private record Active(Segment segment, CachedSegment cached) {}

    private final @Nullable FlushLog flushLog;
    private final LogToken token;
    private final UnaryOperator<IOException> failLog;
    private final CompletableFuture<IOException> failure = new CompletableFuture<>();
    private volatile boolean allowed = true;
    /** Null until the first append is cached. */
    private volatile @Nullable Active active;

    /** @param failLog lets the log fail, and returns the exception to throw */
    CachedAppends(@Nullable FlushLog flushLog, LogToken token, UnaryOperator<IOException> failLog) {
        this.flushLog = flushLog;
        this.token = token;
        this.failLog = failLog;
    }

    void allow(boolean nowAllowed) {
        allowed = nowAllowed;
    }

    /** Whether an append of this size would be cached now. */
    boolean accepts(long bytes) {
        return allowed && flushLog != null && token.safe() != null && flushLog.caches(bytes);
    }

    /** Returns false if the caller has to write the batches, AFTER {@link #writeOut}. */
    boolean append(Segment segment, ByteBuffer[] batches, int bytes, long position) {
        return accepts(bytes) && cached(segment).append(batches, bytes, position);
    }

    private CachedSegment cached(Segment segment) {
        Active now = active;
        if (now == null || now.segment() != segment) {
            WriteCache cache = Objects.requireNonNull(flushLog).writeCache();
            now = new Active(segment, segment.cacheIn(cache, (bytes, position) -> write(segment, bytes, position)));
            active = now;
        }
        return now.cached();
    }

    /** Rule V6: also a full disk lets the log fail, because these bytes may be acknowledged. */
    private void write(Segment segment, ByteBuffer[] bytes, long position) throws IOException {
        try {
            segment.write(bytes, position);
        } catch (IOException e) {
            IOException failed = failLog.apply(e);
            failure.complete(failed);
            throw failed;
        }
    }

    CompletionStage<IOException> failure() {
        return failure;
    }

    boolean isEmpty() {
        Active now = active;
        return now == null || now.cached().cachedBytes() == 0;
    }

    /** Returns when the segments have all that was appended before the call (rule V3). */
    void writeOut() throws IOException {
        Active now = active;
        if (now != null) {
            now.cached().writeOut();
        }
    }

    /** Nothing is written afterwards. */
    void close() {
        Active now = active;
        if (now != null) {
            now.cached().close();
        }
    }
}
