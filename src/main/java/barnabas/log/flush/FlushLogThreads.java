package barnabas.log.flush;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The threads of a {@link FlushLog}, which start on demand: one writes the frames, one writes out the write cache, and
 * the others do the late flushes.
 */
final class FlushLogThreads {
    /**
     * Flushes of small files that are under way together share the disk's interrupts and the flushes of its cache. With
     * 16 of them, they take half the processor time (decision 43).
     */
    private static final int SIDE_BY_SIDE = 16;

    private final ExecutorService flushes = FlushThreads.pool("barnabas-late-flush", SIDE_BY_SIDE);
    private final ExecutorService frames = FlushThreads.single("barnabas-flush-log");
    private final ScheduledExecutorService late = timer("barnabas-flush-log-files");
    private final ScheduledExecutorService writeOuts = timer("barnabas-write-cache");

    private final CountDownLatch stopped = new CountDownLatch(1);

    private static ScheduledExecutorService timer(String name) {
        var timer =
                new ScheduledThreadPoolExecutor(1, FlushThreads.named(name), new ThreadPoolExecutor.DiscardPolicy());
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        return timer;
    }

    Executor frames() {
        return frames;
    }

    void later(Duration pause, Runnable task) {
        var _ = late.schedule(task, pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    void writeOut(Duration pause, Runnable task) {
        var _ = writeOuts.schedule(task, pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Ends at once when the threads are stopped. */
    void pause(Duration pause) {
        try {
            var _ = stopped.await(pause.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Throws if a task does, or if the threads were stopped. */
    void runInParallel(List<Runnable> tasks) {
        CompletableFuture.allOf(tasks.stream()
                        .map(task -> CompletableFuture.runAsync(task, flushes))
                        .toArray(CompletableFuture[]::new))
                .join();
    }

    void stop() {
        stopped.countDown();
        FlushThreads.stop(frames);
        FlushThreads.stop(writeOuts);
        FlushThreads.stop(late);
        FlushThreads.stop(flushes);
    }
}
