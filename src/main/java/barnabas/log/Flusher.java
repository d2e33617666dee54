package barnabas.log;

import barnabas.log.flush.CopiedLog;
import barnabas.log.flush.FlushCounters;
import barnabas.log.flush.FlushCounters.OwnFlush;
import barnabas.log.flush.FlushLog;
import barnabas.log.flush.FlushThreads;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Flushes logs on its own threads, so that actors do not wait for the disk. Only one thread flushes a log at a time,
 * and all callers that ask meanwhile share the next flush. Each log has at most one place in the queue, which bounds
 * it. {@link #flush} and {@link #makeDurable} may be called from any thread and never block.
 */
public final class Flusher implements AutoCloseable {

    private final ExecutorService pool;
    /** The logs that are being flushed or wait for it. The value is the flush that has not begun yet, or null. */
    private final Map<PartitionLog, @Nullable CompletableFuture<Long>> waiting = new HashMap<>();

    /** Starts threads on demand, named {@code barnabas-flusher-1} and so on. */
    public Flusher(int threads) {
        this(FlushThreads.pool("barnabas-flusher", threads));
    }

    Flusher(ExecutorService pool) {
        this.pool = pool;
    }

    /**
     * Makes what has been appended to a log safe (rule B1): through its flush log if possible, and otherwise like
     * {@link #flush}.
     *
     * @param owner see {@link FlushLog.Request#owner}
     * @return the offset up to which the log is safe, at least {@code upTo}
     */
    public CompletionStage<Long> makeDurable(PartitionLog log, long upTo, Executor owner) {
        FlushLog flushLog = log.flushes().flushLog();
        if (flushLog == null) {
            return flush(log, upTo);
        }
        long safe = log.safeOffset();
        if (safe >= upTo) {
            return CompletableFuture.completedFuture(safe);
        }
        Securing request = new Securing(this, log, upTo, owner, flushLog.counters(), new CompletableFuture<>());
        flushLog.makeDurable(request);
        return request.done();
    }

    private record Securing(
            Flusher flusher,
            PartitionLog waiting,
            long upTo,
            Executor owner,
            FlushCounters counters,
            CompletableFuture<Long> done)
            implements FlushLog.Request {
        @Override
        public CopiedLog log() {
            return waiting.flushes();
        }

        @Override
        public void safeUpTo(long offset) {
            done.complete(offset);
        }

        @Override
        public void flushOwnFiles(OwnFlush reason) {
            counters.recordOwnFlush(reason);
            flusher.flush(waiting, upTo).whenComplete((offset, failure) -> {
                if (failure == null) {
                    done.complete(offset);
                } else {
                    done.completeExceptionally(failure);
                }
            });
        }
    }

    /**
     * Flushes what has been appended to a log, in its own files.
     *
     * @param upTo an end offset that an append has returned
     * @return the offset up to which the log is flushed, at least {@code upTo}. Fails with {@link LogFailedException},
     *     after which nothing is repeated (rule L7). Completes on a thread of this pool
     */
    public CompletionStage<Long> flush(PartitionLog log, long upTo) {
        long flushed = log.flushedOffset();
        if (flushed >= upTo) {
            return CompletableFuture.completedFuture(flushed);
        }
        CompletableFuture<Long> next;
        synchronized (waiting) {
            boolean busy = waiting.containsKey(log);
            CompletableFuture<Long> shared = waiting.get(log);
            if (shared != null) {
                return shared;
            }
            next = new CompletableFuture<>();
            waiting.put(log, next);
            if (busy) {
                return next;
            }
        }
        submit(log);
        return next;
    }

    private void submit(PartitionLog log) {
        try {
            pool.execute(() -> flushNext(log));
        } catch (RejectedExecutionException e) {
            CompletableFuture<Long> refused;
            synchronized (waiting) {
                refused = waiting.remove(log);
            }
            if (refused != null) {
                refused.completeExceptionally(new LogFailedException("flusher is closed", e));
            }
        }
    }

    private void flushNext(PartitionLog log) {
        CompletableFuture<Long> current;
        synchronized (waiting) {
            current = waiting.put(log, null);
        }
        if (current != null) {
            try {
                log.flushes().flushAndJoin();
                current.complete(log.flushedOffset());
            } catch (IOException | RuntimeException e) {
                current.completeExceptionally(e);
            }
        }
        boolean more;
        synchronized (waiting) {
            more = waiting.get(log) != null;
            if (!more) {
                waiting.remove(log);
            }
        }
        if (more) {
            // Queue behind the other logs that wait, for fairness.
            submit(log);
        }
    }

    /** Completes the flushes that were requested. Later requests fail. Blocks for ten seconds at most. */
    @Override
    public void close() {
        FlushThreads.stop(pool);
    }
}
