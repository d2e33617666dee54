package barnabas.log;

import barnabas.log.producer.ProducerLimits;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts logs on its own threads (cleanup.policy=compact): of each key, only the newest record stays. Its memory and
 * its rate are limited, and it never cleans above the last stable offset. {@link #clean} may be called from any thread and
 * never blocks. To keep the queue short, callers submit a log again only after they got the last result for it.
 */
public final class LogCleaner implements AutoCloseable {
    /**
     * A log to compact.
     *
     * @param lastStableOffset batches at or above it are not touched (rule X33)
     * @param producers as in the log's {@code ProducerStates}
     * @param clock decides which records are old enough; the log is not compacted while the clock may be wrong
     */
    public record Task(
            PartitionLog log,
            long lastStableOffset,
            CompactionOptions options,
            ProducerLimits producers,
            WallClock clock) {}

    /**
     * What a compaction has done.
     *
     * @param bytesBefore size of the segments that were rewritten
     * @param bytesAfter size of the segments that replaced them
     * @param keys number of keys in the dirty part of the log
     * @param more whether there were more keys than memory for them, so that another pass has to follow
     */
    public record Result(long bytesBefore, long bytesAfter, int keys, boolean more) {
        public static final Result NOTHING = new Result(0, 0, 0, false);
    }

    /** Calls {@link PartitionLog#replace} while nothing is appended to the log. */
    @FunctionalInterface
    public interface Swapping {
        CompletionStage<Boolean> replace(Replacement replacement);
    }

    private static final Logger LOG = LoggerFactory.getLogger(LogCleaner.class);
    private static final Duration IDLE_THREAD = Duration.ofSeconds(30);
    private static final Duration CLOSING_MAX = Duration.ofSeconds(5);

    private final ThreadPoolExecutor pool;
    private volatile CleanerSettings settings;
    private volatile Pace pace;

    /** Starts threads on demand, named {@code barnabas-cleaner-1} and so on. */
    public LogCleaner(CleanerSettings settings) {
        this.settings = settings;
        this.pace = new Pace(settings.bytesPerSecond());
        AtomicInteger number = new AtomicInteger();
        pool = new ThreadPoolExecutor(
                settings.threads(),
                settings.threads(),
                IDLE_THREAD.toSeconds(),
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                work -> {
                    Thread thread = new Thread(work, "barnabas-cleaner-" + number.incrementAndGet());
                    thread.setDaemon(true);
                    return thread;
                });
        pool.allowCoreThreadTimeOut(true);
    }

    /** Applies new settings. Passes that are under way keep their buffers. */
    public synchronized void reconfigure(CleanerSettings newer) {
        if (newer.bytesPerSecond() != settings.bytesPerSecond()) {
            pace = new Pace(newer.bytesPerSecond());
        }
        settings = newer;
        // The number of core threads must never be above the maximum.
        pool.setCorePoolSize(Math.min(newer.threads(), pool.getMaximumPoolSize()));
        pool.setMaximumPoolSize(newer.threads());
        pool.setCorePoolSize(newer.threads());
    }

    /**
     * Compacts a log if that is due.
     *
     * @return the result, or {@link Result#NOTHING} if the log was closed or changed meanwhile. Fails with
     *     {@link DamagedLogException} if a batch does not match its CRC, and with another {@link IOException} if the
     *     disk is full or fails. Segments that were not replaced by then stay as they are. Completes on a thread of
     *     this pool
     */
    public CompletionStage<Result> clean(Task task, Swapping swapping) {
        CompletableFuture<Result> done = new CompletableFuture<>();
        try {
            pool.execute(() -> {
                try {
                    done.complete(clean(task, swapping, task.log().cleaner()));
                } catch (IOException | RuntimeException | Error failed) {
                    // Without a result, the caller would never submit the log again.
                    done.completeExceptionally(failed);
                }
            });
        } catch (RejectedExecutionException closed) {
            done.complete(Result.NOTHING);
        }
        return done;
    }

    private Result clean(Task task, Swapping swapping, CleanerState state) throws IOException {
        Optional<CleaningPass> pass = state.begin();
        if (pass.isEmpty()) {
            return Result.NOTHING;
        }
        try {
            Result all = Result.NOTHING;
            boolean more = true;
            OptionalLong now = task.clock().trustedMillis();
            for (boolean continues = false; more && now.isPresent(); continues = true) {
                Result next = new Cleaning(task, pass.get(), paced(), replacement -> await(swapping, replacement))
                        .run(now.getAsLong(), settings.dedupeBufferBytes(), continues);
                all = new Result(
                        all.bytesBefore() + next.bytesBefore(),
                        all.bytesAfter() + next.bytesAfter(),
                        all.keys() + next.keys(),
                        next.more());
                more = next.more();
                now = task.clock().trustedMillis();
            }
            return all;
        } catch (CleaningEndedException | NoSuchFileException | ClosedChannelException ended) {
            LOG.info("log={} compaction stopped early: {}", task.log().directory(), ended.toString());
            return Result.NOTHING;
        } finally {
            state.end(pass.get());
        }
    }

    private Cleaning.RateLimiter paced() {
        return bytes -> pause(pace.pauseNanos(bytes, System.nanoTime()));
    }

    private static void pause(long nanos) throws IOException {
        try {
            TimeUnit.NANOSECONDS.sleep(nanos);
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            throw new CleaningEndedException("the broker is stopping");
        }
    }

    private static boolean await(Swapping swapping, Replacement replacement) throws IOException {
        try {
            return swapping.replace(replacement).toCompletableFuture().get();
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            throw new CleaningEndedException("the broker is stopping");
        } catch (ExecutionException refused) {
            // The log rejects a replacement that was made before it was closed, truncated or reset.
            throw new CleaningEndedException(String.valueOf(refused.getCause()));
        }
    }

    /** Cancels the running passes. Later calls of {@link #clean} do nothing. Blocks for five seconds at most. */
    @Override
    public void close() {
        pool.shutdownNow();
        try {
            if (!pool.awaitTermination(CLOSING_MAX.toSeconds(), TimeUnit.SECONDS)) {
                LOG.warn("compaction threads did not stop in time");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
