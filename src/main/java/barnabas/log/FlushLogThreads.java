package barnabas.log;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The two threads of a {@link FlushLog}: one writes the frames, and one does the late flushes. They start on demand.
 */
final class FlushLogThreads {
    private final ExecutorService frames = Executors.newSingleThreadExecutor(FlushThreads.named("barnabas-flush-log"));
    private final ScheduledThreadPoolExecutor late = new ScheduledThreadPoolExecutor(
            1, FlushThreads.named("barnabas-late-flush"), new ThreadPoolExecutor.DiscardPolicy());

    FlushLogThreads() {
        late.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    Executor frames() {
        return frames;
    }

    void later(Duration pause, Runnable task) {
        var unused = late.schedule(task, pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    void stop() {
        FlushThreads.stop(frames);
        FlushThreads.stop(late);
    }
}
