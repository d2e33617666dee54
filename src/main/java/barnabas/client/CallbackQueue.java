package barnabas.client;

import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the application's code that the client calls outside of a stream, one task after the other. The tasks may block,
 * because a queue has a thread of its own while it is busy. No dispatcher would do: the application can block all its
 * threads with code that waits for one of these tasks. Thread-safe.
 */
final class CallbackQueue implements Executor {
    private static final Logger LOG = LoggerFactory.getLogger("barnabas.client");

    private static final Executor THREADS =
            new ThreadPoolExecutor(0, Integer.MAX_VALUE, 5, TimeUnit.SECONDS, new SynchronousQueue<>(), task -> {
                Thread thread = new Thread(task, "barnabas-client-callback");
                thread.setDaemon(true);
                return thread;
            });

    private static final Executor CHECK_EXECUTOR =
            CompletableFuture.delayedExecutor(5, TimeUnit.MILLISECONDS, Runnable::run);

    /** A thread that reads from a socket counts as runnable, like one that only lacks processor time. */
    private static final int CHECKS_OF_A_RUNNABLE_THREAD = 100;

    private final boolean allowsOvertaking;
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private @Nullable Runner runner;
    private long startedTasks;
    private boolean watching;

    private CallbackQueue(boolean allowsOvertaking) {
        this.allowsOvertaking = allowsOvertaking;
    }

    /** A queue in which each task waits until the one before it has returned. */
    static CallbackQueue inOrder() {
        return new CallbackQueue(false);
    }

    /**
     * A queue that completes futures. If a task blocks, the later ones continue in another thread, because the task may
     * be waiting for one of them.
     */
    static CallbackQueue forResults() {
        return new CallbackQueue(true);
    }

    /** A future with the same result, which is completed in this queue. */
    <T> CompletableFuture<T> relay(CompletionStage<T> result) {
        CompletableFuture<T> relayed = new CompletableFuture<>();
        result.whenComplete((value, failure) -> execute(() -> {
            if (failure == null) {
                relayed.complete(value);
            } else {
                relayed.completeExceptionally(ClientException.unwrapped(failure));
            }
        }));
        return relayed;
    }

    @Override
    public synchronized void execute(Runnable task) {
        tasks.add(task);
        if (runner == null) {
            startRunner();
        }
        if (allowsOvertaking && !watching) {
            scheduleCheck(0);
        }
    }

    private void startRunner() {
        runner = new Runner();
        THREADS.execute(runner);
    }

    private void scheduleCheck(int checks) {
        watching = true;
        long before = startedTasks;
        CHECK_EXECUTOR.execute(() -> check(before, checks));
    }

    private synchronized void check(long begunBefore, int checks) {
        watching = false;
        if (runner == null || tasks.isEmpty()) {
            return;
        }
        Thread thread = runner.thread;
        if (startedTasks != begunBefore || thread == null) {
            scheduleCheck(0);
        } else if (isBlocked(thread) || checks >= CHECKS_OF_A_RUNNABLE_THREAD) {
            startRunner();
            scheduleCheck(0);
        } else {
            scheduleCheck(checks + 1);
        }
    }

    private static boolean isBlocked(Thread thread) {
        Thread.State state = thread.getState();
        return state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING;
    }

    private synchronized @Nullable Runnable next(Runner caller) {
        if (runner != caller) {
            return null; // overtaken
        }
        caller.thread = Thread.currentThread();
        startedTasks++;
        if (tasks.isEmpty()) {
            runner = null;
        }
        return tasks.poll();
    }

    private final class Runner implements Runnable {
        private @Nullable Thread thread;

        @Override
        public void run() {
            for (Runnable task = next(this); task != null; task = next(this)) {
                try {
                    task.run();
                } catch (RuntimeException | Error failure) {
                    LOG.error("a callback has failed", failure);
                }
            }
        }
    }
}
