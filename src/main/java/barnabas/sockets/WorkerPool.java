package barnabas.sockets;

import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectableChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Threads that run tasks and watch sockets. What a task gives rise to runs on the same thread, so a request can be read,
 * carried out and answered without waking another one. Tasks must not block.
 *
 * <p>Each worker has a queue of its own. Tasks from other threads come into a common queue. A worker with a long queue
 * wakes an idle one, which takes tasks from it. If a task takes long, {@link StallWatch} lets the other workers have the
 * tasks behind it.
 */
public final class WorkerPool extends AbstractExecutorService {
    /** With more tasks than this in its queue, a worker wakes an idle one, and others take from it. */
    private static final int QUEUE_LONG = 8;

    private final Queue<Runnable> common = new ConcurrentLinkedQueue<>();
    private final AtomicInteger asleep = new AtomicInteger();
    private final AtomicInteger registered = new AtomicInteger();
    private final List<Worker> workers = new ArrayList<>();
    private final CountDownLatch ended;
    private volatile boolean stopped;

    /** Starts the threads. */
    public WorkerPool(int threads, ThreadFactory factory) {
        ended = new CountDownLatch(threads);
        for (int i = 0; i < threads; i++) {
            workers.add(new Worker(this));
        }
        workers.forEach(worker -> factory.newThread(worker).start());
        factory.newThread(new StallWatch(this, workers)).start();
    }

    /** The pool of the current thread. Only a task of such a pool may call this. */
    public static WorkerPool current() {
        Worker worker = Worker.current();
        if (worker == null) {
            throw new IllegalStateException(Thread.currentThread() + " is not a worker");
        }
        return worker.pool();
    }

    /**
     * Watches a socket, which must not block. {@code whenReady} runs on a worker, once for each call of the watch.
     *
     * @throws ClosedChannelException if the socket is already closed
     */
    public SocketWatch watch(SelectableChannel socket, Runnable whenReady) throws ClosedChannelException {
        int next = Math.floorMod(registered.getAndIncrement(), workers.size());
        return workers.get(next).watch(socket, whenReady);
    }

    @Override
    public void execute(Runnable task) {
        if (stopped) {
            throw new RejectedExecutionException("the workers have been stopped");
        }
        Worker here = Worker.current();
        if (here != null && here.pool() == this) {
            boolean passes = RunsNextMailbox.isMailboxOf(task) && here.tryToPass(task);
            if (!passes && here.add(task) > QUEUE_LONG) {
                wakeOne();
            }
        } else {
            common.add(task);
            wakeOne();
        }
    }

    /** A task of a worker that has many; null if there is none. */
    @Nullable Runnable steal() {
        for (Worker worker : workers) {
            Runnable task = worker.waiting() > QUEUE_LONG ? worker.take() : null;
            if (task != null) {
                return task;
            }
        }
        return null;
    }

    void wakeOne() {
        if (asleep.get() > 0) {
            for (Worker worker : workers) {
                if (worker.wake()) {
                    return;
                }
            }
        }
    }

    Queue<Runnable> common() {
        return common;
    }

    AtomicInteger asleep() {
        return asleep;
    }

    boolean isStopped() {
        return stopped;
    }

    void workerEnded() {
        ended.countDown();
    }

    /** Accepts no more tasks. Those that were accepted still run. */
    @Override
    public void shutdown() {
        stopped = true;
        workers.forEach(Worker::wake);
    }

    /** Does the same as {@link #shutdown}, because the tasks are short. */
    @Override
    public List<Runnable> shutdownNow() {
        shutdown();
        return List.of();
    }

    @Override
    public boolean isShutdown() {
        return stopped;
    }

    @Override
    public boolean isTerminated() {
        return ended.getCount() == 0;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return ended.await(timeout, unit);
    }
}
