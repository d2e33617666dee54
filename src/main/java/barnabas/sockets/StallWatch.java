package barnabas.sockets;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Finds workers whose task takes long, and gives what waits behind it to the others: their queued tasks, and the sockets
 * that are ready.
 */
final class StallWatch implements Runnable {
    private static final long PERIOD_NANOS = 10_000_000;
    /** While all workers are asleep, looking often would only keep a processor awake. */
    private static final long IDLE_PERIOD_NANOS = 50_000_000;

    private final WorkerPool pool;
    private final List<Worker> workers;
    private final long[] taskCounts;

    StallWatch(WorkerPool pool, List<Worker> workers) {
        this.pool = pool;
        this.workers = workers;
        this.taskCounts = new long[workers.size()];
    }

    @Override
    public void run() {
        while (!pool.isStopped()) {
            LockSupport.parkNanos(pool.asleep().get() == workers.size() ? IDLE_PERIOD_NANOS : PERIOD_NANOS);
            for (int i = 0; i < taskCounts.length; i++) {
                Worker worker = workers.get(i);
                long now = worker.taskCount();
                if (now == taskCounts[i] && !worker.isAsleep()) {
                    redistributeTasks(worker);
                }
                taskCounts[i] = now;
            }
        }
    }

    private void redistributeTasks(Worker stalled) {
        boolean moved = stalled.moveOldestTask(pool.common());
        while (moved) {
            moved = stalled.moveOldestTask(pool.common());
        }
        pool.wakeOne();
        try {
            stalled.selectNow();
        } catch (IOException | RuntimeException closed) {
            // The worker looks at its sockets itself when it goes on.
        }
    }
}
