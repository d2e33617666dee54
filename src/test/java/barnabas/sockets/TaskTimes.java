package barnabas.sockets;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Finds the task that has taken the most processor time on the threads of a {@link WorkerPool}. It samples them each
 * millisecond, and counts the samples in which a task begins and ends in full. So the result is never too small.
 */
public final class TaskTimes implements AutoCloseable {

    private static final long SAMPLE_NANOS = 1_000_000;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final List<Sampled> workers = new ArrayList<>();
    private final AtomicLong longestNanos = new AtomicLong();
    private volatile boolean closed;

    /** @param threads include those of the pool and of no other one, in the order of their creation */
    public TaskTimes(WorkerPool pool, List<Thread> threads) throws Exception {
        List<?> all =
                (List<?>) ReflectionSupport.tryToReadFieldValue(WorkerPool.class.getDeclaredField("workers"), pool)
                        .get();
        List<Thread> own = threads.stream()
                .filter(thread -> Arrays.stream(thread.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(Worker.class.getName())))
                .toList();
        for (int i = 0; i < all.size(); i++) {
            workers.add(new Sampled((Worker) all.get(i), own.get(i)));
        }
        Thread sampler = new Thread(this::sample, "task-times");
        sampler.setDaemon(true);
        sampler.start();
    }

    /** The longest task since the last call, in milliseconds of processor time. */
    public double takeLongestMs() {
        return longestNanos.getAndSet(0) / 1e6;
    }

    private void sample() {
        while (!closed) {
            workers.forEach(worker -> longestNanos.accumulateAndGet(worker.sample(), Math::max));
            LockSupport.parkNanos(SAMPLE_NANOS);
        }
    }

    @Override
    public void close() {
        closed = true;
    }

    private static final class Sampled {
        private final Worker worker;
        private final Thread thread;
        private long task;
        private long sampledNanos;
        private long beforeTaskNanos;

        Sampled(Worker worker, Thread thread) {
            this.worker = worker;
            this.thread = thread;
            this.sampledNanos = THREADS.getThreadCpuTime(thread.threadId());
            this.beforeTaskNanos = sampledNanos;
        }

        /** The most that the task of the previous sample can have taken so far. */
        long sample() {
            long nowTask = worker.taskCount();
            long nanos = THREADS.getThreadCpuTime(thread.threadId());
            long taken = nanos - beforeTaskNanos;
            if (nowTask != task) {
                task = nowTask;
                beforeTaskNanos = sampledNanos;
            }
            sampledNanos = nanos;
            return taken;
        }
    }
}
