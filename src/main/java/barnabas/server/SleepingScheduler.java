package barnabas.server;

import akka.actor.AbstractScheduler;
import akka.actor.Cancellable;
import akka.actor.Scheduler;
import akka.actor.SchedulerException;
import akka.event.LoggingAdapter;
import com.typesafe.config.Config;
import java.io.Closeable;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/**
 * Akka's timers on a thread that sleeps until the next one is due. Akka's own scheduler wakes a hundred times a second, which is a
 * quarter of an idle broker's processor time. {@link TimerGrid} lets timers share their wake-ups.
 */
public final class SleepingScheduler extends AbstractScheduler implements Closeable {
    private enum State {
        WAITS,
        HAS_RUN,
        CANCELLED
    }

    private final ScheduledThreadPoolExecutor thread;
    private final LoggingAdapter log;
    private final long originNanos = System.nanoTime();

    /** Such as the timeouts of asks, for which somebody may wait. */
    private final Set<Timer> dueAtClose = ConcurrentHashMap.newKeySet();

    /** Called by Akka. */
    public SleepingScheduler(Config config, LoggingAdapter log, ThreadFactory threads) {
        this.log = log;
        thread = new ScheduledThreadPoolExecutor(1, threads);
        thread.setRemoveOnCancelPolicy(true);
    }

    @Override
    public Cancellable scheduleOnce(FiniteDuration delay, Runnable task, ExecutionContext executor) {
        Timer timer = new Timer(task, executor, 0);
        if (task instanceof Scheduler.TaskRunOnClose) {
            dueAtClose.add(timer);
        }
        return timer.start(delay);
    }

    @Override
    @SuppressWarnings("deprecation") // only for callers: Akka's timers with a fixed rate still end here
    public Cancellable schedule(FiniteDuration first, FiniteDuration period, Runnable task, ExecutionContext executor) {
        return new Timer(task, executor, Math.max(1, period.toNanos())).start(first);
    }

    /**
     * The same as a fixed rate, because a late timer does not catch up. Unlike in Akka, the delay with which a timer gets onto its
     * grid can be shorter than asked for, by up to a half.
     */
    @Override
    public Cancellable scheduleWithFixedDelay(
            FiniteDuration first, FiniteDuration period, Runnable task, ExecutionContext executor) {
        return schedule(first, period, task, executor);
    }

    @Override
    public double maxFrequency() {
        return 1e9 / TimerGrid.FINE_NANOS;
    }

    @Override
    public void close() {
        thread.shutdownNow();
        for (Timer timer : dueAtClose) {
            try {
                if (timer.claim()) {
                    timer.task.run();
                }
            } catch (RuntimeException failure) {
                log.error(failure, "a timer has failed while the actor system ends");
            }
        }
    }

    private long nowNanos() {
        return System.nanoTime() - originNanos;
    }

    private final class Timer implements Cancellable {
        private final AtomicReference<State> state = new AtomicReference<>(State.WAITS);
        private final Runnable task;
        private final ExecutionContext executor;

        /** Zero for a single timer. */
        private final long periodNanos;

        private volatile @Nullable Future<?> next;

        Timer(Runnable task, ExecutionContext executor, long periodNanos) {
            this.task = task;
            this.executor = executor;
            this.periodNanos = periodNanos;
        }

        Timer start(FiniteDuration delay) {
            if (delay.toNanos() <= 0 && !thread.isShutdown()) {
                fire();
            } else if (!waitUntil(TimerGrid.single(nowNanos(), delay.toNanos())) && claim()) {
                throw new IllegalStateException("cannot enqueue after timer shutdown"); // as Akka's own scheduler does
            }
            return this;
        }

        private boolean waitUntil(long atNanos) {
            try {
                next = thread.schedule(this::fire, atNanos - nowNanos(), TimeUnit.NANOSECONDS);
                return true;
            } catch (RejectedExecutionException closed) {
                return false;
            }
        }

        private void fire() {
            try {
                if (periodNanos > 0) {
                    executor.execute(this::runAndRepeat);
                } else if (claim()) {
                    executor.execute(task);
                }
            } catch (RuntimeException refused) {
                executor.reportFailure(refused);
            }
        }

        private void runAndRepeat() {
            if (state.get() != State.WAITS) {
                return;
            }
            try {
                task.run();
            } catch (SchedulerException receiverHasStopped) {
                return;
            }
            waitUntil(TimerGrid.repeated(nowNanos(), periodNanos));
        }

        boolean claim() {
            return end(State.HAS_RUN);
        }

        private boolean end(State how) {
            if (task instanceof Scheduler.TaskRunOnClose) {
                dueAtClose.remove(this);
            }
            return state.compareAndSet(State.WAITS, how);
        }

        @Override
        public boolean cancel() {
            Future<?> waiting = next;
            boolean isFirst = end(State.CANCELLED);
            if (waiting != null) {
                waiting.cancel(false);
            }
            return isFirst;
        }

        @Override
        public boolean isCancelled() {
            return state.get() == State.CANCELLED;
        }
    }
}
