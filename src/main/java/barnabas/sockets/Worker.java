package barnabas.sockets;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** One thread of a {@link WorkerPool}, with its queue and its selector. */
final class Worker implements Runnable {
    /** The worker looks at its sockets after so many tasks, even if more are waiting. */
    static final int TASKS_PER_SELECT = 64;

    /** It also does after this time, because {@link StallWatch} notices only single tasks that take so long. */
    static final long NANOS_PER_SELECT = 10_000_000;

    /** One task in four comes from the common queue if there is any, so that neither queue can starve the other. */
    private static final int COMMON_SHARE = 4;

    /** So many tasks in a row may pass the queue. A batch needs five. */
    private static final int PASSING_MAX = 8;

    private static final ThreadLocal<@Nullable Worker> CURRENT = new ThreadLocal<>();

    private final WorkerPool pool;
    private final Selector selector;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    /** The task that passes the queue, see {@link RunsNextMailbox}. */
    private final AtomicReference<@Nullable Runnable> passing = new AtomicReference<>();

    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicLong taskCount = new AtomicLong();
    private final AtomicBoolean asleep = new AtomicBoolean();
    /** Held while a thread uses the selector, which would make another one wait. */
    private final ReentrantLock selectorLock = new ReentrantLock();
    /** Counts on after a select, or else long tasks of the common queue would always be first. */
    private int turns;

    private int passed;

    Worker(WorkerPool pool) {
        this.pool = pool;
        try {
            this.selector = Selector.open();
        } catch (IOException noFiles) {
            throw new UncheckedIOException(noFiles);
        }
    }

    static @Nullable Worker current() {
        return CURRENT.get();
    }

    WorkerPool pool() {
        return pool;
    }

    SocketWatch watch(SelectableChannel socket, Runnable whenReady) throws ClosedChannelException {
        return new SocketWatch(this, socket.register(selector, 0, whenReady));
    }

    // tasks

    /** Adds a task, and returns how many are waiting now. Called by this worker's own thread. */
    int add(Runnable task) {
        tasks.add(task);
        return waiting.incrementAndGet();
    }

    /** Lets a task run directly after the current one, unless another one does. Called by this worker's own thread. */
    boolean tryToPass(Runnable task) {
        if (passed == PASSING_MAX || passing.get() != null) {
            return false;
        }
        passing.setRelease(task);
        return true;
    }

    private @Nullable Runnable takePassing() {
        return passing.get() == null ? null : passing.getAndSet(null);
    }

    /** Moves the task that would run next to another queue. Thread-safe. */
    boolean moveOldestTask(Queue<Runnable> to) {
        Runnable first = takePassing();
        Runnable task = first == null ? take() : first;
        return task != null && to.add(task);
    }

    int waiting() {
        return waiting.get();
    }

    /** The oldest task; null if there is none. Thread-safe. */
    @Nullable Runnable take() {
        Runnable task = tasks.poll();
        if (task != null) {
            waiting.decrementAndGet();
        }
        return task;
    }

    @Override
    public void run() {
        CURRENT.set(this);
        try {
            while (!pool.isStopped() || !tasks.isEmpty() || !pool.common().isEmpty()) {
                selectOrSleep(runTasks());
            }
        } finally {
            CURRENT.remove();
            pool.workerEnded();
            close();
        }
    }

    /** Runs some tasks. Returns whether none is left. */
    private boolean runTasks() {
        long began = System.nanoTime();
        for (int i = 0; i < TASKS_PER_SELECT; i++) {
            Runnable task = next(turns++ % COMMON_SHARE == 0);
            if (task == null) {
                return true;
            }
            runWithPassing(task);
            if (System.nanoTime() - began >= NANOS_PER_SELECT) {
                break;
            }
        }
        return false;
    }

    private @Nullable Runnable next(boolean commonFirst) {
        Runnable task = commonFirst ? pool.common().poll() : take();
        if (task == null) {
            task = commonFirst ? take() : pool.common().poll();
        }
        return task == null ? pool.steal() : task;
    }

    private void runWithPassing(Runnable first) {
        for (Runnable task = first; task != null; task = takePassing()) {
            run(task);
            passed++;
        }
        passed = 0;
    }

    /** A task that fails must not end the worker, because its queue and its sockets would end with it. */
    private void run(Runnable task) {
        taskCount.lazySet(taskCount.getPlain() + 1);
        try {
            task.run();
        } catch (Throwable failure) {
            report(failure);
        }
    }

    private static void report(Throwable failure) {
        Thread thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
    }

    /** How many tasks have begun. Any thread may ask. */
    long taskCount() {
        return taskCount.get();
    }

    // sockets

    /** Handles sockets that are ready. If the worker has nothing to do, it sleeps until there is something. */
    private void selectOrSleep(boolean idle) {
        try {
            if (idle) {
                sleep();
            } else {
                selectNow();
            }
        } catch (IOException | RuntimeException failure) {
            report(failure);
        }
    }

    private void sleep() throws IOException {
        selectorLock.lock();
        asleep.set(true);
        pool.asleep().incrementAndGet();
        try {
            // Whoever adds a task after this check sees that the worker sleeps, and wakes it.
            if (tasks.isEmpty() && pool.common().isEmpty() && !pool.isStopped()) {
                selector.select(this::onReady);
            } else {
                selector.selectNow(this::onReady);
            }
        } finally {
            markAwake();
            selectorLock.unlock();
        }
    }

    private boolean markAwake() {
        boolean slept = asleep.compareAndSet(true, false);
        if (slept) {
            pool.asleep().decrementAndGet();
        }
        return slept;
    }

    boolean isAsleep() {
        return asleep.get();
    }

    /** Returns false if the worker is awake already. */
    boolean wake() {
        boolean slept = markAwake();
        if (slept) {
            selector.wakeup();
        }
        return slept;
    }

    /**
     * Handles sockets that are ready, without waiting. {@link StallWatch} does this for a worker that is busy with
     * another task.
     */
    void selectNow() throws IOException {
        if (selectorLock.tryLock()) {
            try {
                selector.selectNow(this::onReady);
            } finally {
                selectorLock.unlock();
            }
        }
    }

    private void onReady(SelectionKey key) {
        try {
            key.interestOpsAnd(~key.readyOps());
        } catch (CancelledKeyException closed) {
            // The socket was closed meanwhile. Its owner finds that out when it reads.
        }
        // StallWatch also gets here, and must leave this worker's tasks alone.
        if (CURRENT.get() == this) {
            runWithPassing((Runnable) key.attachment());
        } else {
            run((Runnable) key.attachment());
        }
    }

    /** Makes the selector notice a changed interest in a socket. */
    void interestChanged() {
        if (CURRENT.get() != this) {
            selector.wakeup();
        }
    }

    private void close() {
        try {
            selector.close();
        } catch (IOException ignored) {
            // Nothing is watched any more.
        }
    }
}
