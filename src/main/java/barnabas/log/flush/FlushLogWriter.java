package barnabas.log.flush;

import barnabas.log.flush.FlushCounters.OwnFlush;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the unsafe ends of all waiting logs into a frame, flushes it, and answers (rule B2). It never takes a log's
 * flush lock, so a late flush holds up nobody. A replica waits for one answer at a time, which bounds the queue.
 * {@link #add} may be called from any thread and never blocks.
 */
final class FlushLogWriter {
    private static final Logger LOG = LoggerFactory.getLogger(FlushLogWriter.class);

    private record Copy(FlushLog.Request request, UnsafeEnd end) {}

    private final FlushLogFiles files;
    private final Supplier<@Nullable FlushLogFile> usableFile;
    private final int copyBytesMax;
    private final Executor thread;
    private final FlushCounters counters;
    private final FlushLog.Listener listener;

    private List<FlushLog.Request> waiting = new ArrayList<>();
    private boolean scheduled;

    private final FlushLogFrame frame = new FlushLogFrame();
    private final List<Copy> copies = new ArrayList<>();
    /** The file of the frame that is being built. Null between two frames. */
    private @Nullable FlushLogFile target;

    FlushLogWriter(
            FlushLogFiles files,
            Supplier<@Nullable FlushLogFile> usableFile,
            int copyBytesMax,
            Executor thread,
            FlushCounters counters,
            FlushLog.Listener listener) {
        this.files = files;
        this.usableFile = usableFile;
        this.copyBytesMax = copyBytesMax;
        this.thread = thread;
        this.counters = counters;
        this.listener = listener;
    }

    /** Why this end cannot be copied (rule B3); null if it can. */
    @Nullable OwnFlush whyNotCopied(UnsafeEnd end) {
        OwnFlush reason = end.whyNotCopied();
        return reason == null && end.length() > copyBytesMax ? OwnFlush.LARGE : reason;
    }

    void add(FlushLog.Request request) {
        synchronized (this) {
            waiting.add(request);
            if (scheduled) {
                return;
            }
            scheduled = true;
        }
        runOn(request.owner(), this::start);
    }

    /** An owner that has stopped refuses tasks, and others may still wait for this one. */
    private static void runOn(Executor owner, Runnable task) {
        try {
            owner.execute(task);
        } catch (RejectedExecutionException stopped) {
            task.run();
        }
    }

    private void start() {
        try {
            thread.execute(this::writeWaiting);
        } catch (RejectedExecutionException closed) {
            for (List<FlushLog.Request> left = take(); !left.isEmpty(); left = take()) {
                left.forEach(refused -> refused.flushOwnFiles(OwnFlush.UNAVAILABLE));
            }
        }
    }

    /** If nobody waits, the next request schedules the thread again. */
    private synchronized List<FlushLog.Request> take() {
        List<FlushLog.Request> taken = waiting;
        waiting = new ArrayList<>();
        scheduled = !taken.isEmpty();
        return taken;
    }

    private void writeWaiting() {
        for (List<FlushLog.Request> taken = take(); !taken.isEmpty(); taken = take()) {
            try {
                write(taken);
            } catch (RuntimeException | OutOfMemoryError e) { // the memory outside the heap has a limit of its own
                target = null;
                copies.clear();
                taken.forEach(request -> request.flushOwnFiles(OwnFlush.UNAVAILABLE));
                failed(new IOException(e));
            }
        }
    }

    private void write(List<FlushLog.Request> requests) {
        for (FlushLog.Request request : requests) {
            OwnFlush reason = copy(request);
            if (reason != null) {
                request.flushOwnFiles(reason);
            }
        }
        writeFrame();
    }

    /** Returns why the log has to flush its own files; null if it need not. */
    private @Nullable OwnFlush copy(FlushLog.Request request) {
        UnsafeEnd end = request.log().unsafeEnd();
        if (end == null) {
            return OwnFlush.NO_TOKEN;
        }
        OwnFlush reason = whyNotCopied(end);
        if (reason != null) {
            return reason;
        }
        if (end.length() == 0) {
            request.safeUpTo(end.endOffset());
            return null;
        }
        if (!ensureFrameFits(end.length())) {
            return OwnFlush.UNAVAILABLE;
        }
        try {
            if (!frame.add(end)) {
                return OwnFlush.NO_TOKEN;
            }
        } catch (IOException e) {
            LOG.debug("log={} cannot be copied", request.log().folder(), e);
            return OwnFlush.UNAVAILABLE;
        }
        copies.add(new Copy(request, end));
        return null;
    }

    private boolean ensureFrameFits(int length) {
        if (target != null && frame.fits(length)) {
            return true;
        }
        writeFrame();
        FlushLogFile next = usableFile.get();
        if (next != null) {
            frame.begin(next.freeBytes());
        }
        target = next;
        return next != null;
    }

    private void writeFrame() {
        FlushLogFile file = target;
        target = null;
        if (file == null || copies.isEmpty()) {
            return;
        }
        boolean written = append(file);
        List<Copy> safe = new ArrayList<>(copies.size());
        for (Copy copy : copies) {
            if (written && copy.end().markSafe()) {
                safe.add(copy);
            } else {
                copy.request().flushOwnFiles(written ? OwnFlush.NO_TOKEN : OwnFlush.UNAVAILABLE);
            }
        }
        copies.clear();
        if (!safe.isEmpty()) {
            runOn(
                    safe.getFirst().request().owner(),
                    () -> safe.forEach(
                            copy -> copy.request().safeUpTo(copy.end().endOffset())));
        }
    }

    /**
     * Rule B9: a failed write or flush is not repeated. The pages of the segments are still dirty, so no log need fail.
     */
    private boolean append(FlushLogFile file) {
        Map<CopiedLog, Long> logs = new LinkedHashMap<>();
        copies.forEach(copy -> logs.put(copy.request().log(), copy.end().endOffset()));
        try {
            counters.recordFrame(file.append(frame.buffer(), logs));
            files.written(file, file.freeBytes() < FlushLogFrame.bytesFor(copyBytesMax));
            return true;
        } catch (IOException e) {
            failed(e);
            return false;
        }
    }

    private void failed(IOException cause) {
        files.retireBoth();
        listener.failed(cause);
    }
}
