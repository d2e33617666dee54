package barnabas.log.flush;

import barnabas.log.flush.FlushPace.Progress;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does the flushes that nobody waits for, background and late ones, one at a time and with pauses (rule V8). A log has
 * one place at most, which bounds the queue. Thread-safe.
 */
final class FlushQueue {
    /** A late flush that is ahead looks at the other file this often. */
    private static final Duration WAIT = Duration.ofMillis(10);
    /** Then it takes its next round anyway, so that it also ends on a broker that has become idle. */
    private static final int WAITS_MAX = 20;

    private static final Logger LOG = LoggerFactory.getLogger(FlushQueue.class);

    private final FlushLog.Machine machine;
    private final Set<CopiedLog> background = new LinkedHashSet<>();
    private boolean scheduled;

    FlushQueue(FlushLog.Machine machine) {
        this.machine = machine;
    }

    /** Plans a background flush if the log has grown enough. Never blocks. */
    void addIfDue(CopiedLog log) {
        if (log.bytesSinceFlush() >= FlushPace.BACKGROUND_BYTES) {
            add(log);
        }
    }

    private synchronized void add(CopiedLog log) {
        background.add(log);
        if (!scheduled) {
            scheduleNext();
        }
    }

    /** Each flush is a task of its own, so that a late flush gets its turn on the thread. */
    private synchronized void scheduleNext() {
        scheduled = !background.isEmpty();
        if (scheduled) {
            machine.lateFlushes().accept(Duration.ZERO, () -> {
                try {
                    flushNextInBackground();
                } finally {
                    scheduleNext();
                }
            });
        }
    }

    /** Leaves out the logs that were flushed meanwhile. */
    private synchronized @Nullable CopiedLog takeNext() {
        for (Iterator<CopiedLog> logs = background.iterator(); logs.hasNext(); ) {
            CopiedLog log = logs.next();
            logs.remove();
            if (log.bytesSinceFlush() >= FlushPace.BACKGROUND_BYTES) {
                return log;
            }
        }
        return null;
    }

    /** Returns whether a log was waiting. */
    private boolean flushNextInBackground() {
        CopiedLog log = takeNext();
        if (log == null) {
            return false;
        }
        boolean overdue = FlushPace.isOverdue(log.bytesSinceFlush());
        long began = System.nanoTime();
        try {
            log.flush();
        } catch (IOException closedOrFailed) {
            LOG.debug("log={} gets no background flush", log.folder(), closedOrFailed);
        }
        if (!overdue) {
            pauseAfterFlush(began);
        }
        return true;
    }

    /**
     * Spreads a late flush over the time in which the other file fills, and does the background flushes in between.
     * Blocks the thread of the late flushes.
     *
     * @param othersFill how full that file is, from 0 to 1
     */
    void flushLate(List<Runnable> flushes, DoubleSupplier othersFill) {
        IntFunction<Progress> progress = done -> new Progress(flushes.size(), done, othersFill.getAsDouble());
        int done = 0;
        while (done < flushes.size()) {
            for (int waits = 0; waits < WAITS_MAX && progress.apply(done).isAhead(); waits++) {
                if (!flushNextInBackground()) {
                    machine.pause().accept(WAIT);
                }
            }
            int next = progress.apply(done).endOfRound();
            long began = System.nanoTime();
            machine.sideBySide().accept(flushes.subList(done, next));
            done = next;
            if (!progress.apply(done).isBehind()) {
                pauseAfterFlush(began);
            }
        }
    }

    private void pauseAfterFlush(long beganNanos) {
        machine.pause().accept(FlushPace.pauseAfter(Duration.ofNanos(System.nanoTime() - beganNanos)));
    }
}
