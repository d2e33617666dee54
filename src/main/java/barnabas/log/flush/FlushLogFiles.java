package barnabas.log.flush;

import barnabas.model.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lets the two files of the {@link FlushLog} take turns (rules B7, B9, B10). Thread-safe.
 *
 * <pre>
 * retired  --its logs are flushed, no closed log has a token file, new header flushed--> writable
 * writable --full, or a frame has failed, or a log was closed with its token file--> retired
 * </pre>
 *
 * Both files begin as retired.
 */
final class FlushLogFiles {
    private final List<FlushLogFile> both;
    private final FlushLogReplay replay;
    private final FlushQueue queue;
    private final FlushLog.Machine machine;
    private final FlushLog.Listener listener;
    /** Frames go to the first one. */
    private final Deque<FlushLogFile> writable = new ArrayDeque<>();

    private final Deque<FlushLogFile> retired;
    /** Whether an attempt to empty the retired files is under way or planned. */
    private boolean emptying;

    private final Backoff pause = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(16));
    private volatile boolean haveHeaders;

    FlushLogFiles(
            List<FlushLogFile> both,
            FlushLogReplay replay,
            FlushQueue queue,
            FlushLog.Machine machine,
            FlushLog.Listener listener) {
        this.both = both;
        this.replay = replay;
        this.queue = queue;
        this.machine = machine;
        this.listener = listener;
        this.retired = new ArrayDeque<>(both);
    }

    /** The file for the next frame. Null if there is none. Retired files are emptied as soon as possible. */
    synchronized @Nullable FlushLogFile current() {
        if (!retired.isEmpty()) {
            emptyAfter(Duration.ZERO);
        }
        return writable.peek();
    }

    /**
     * Whether both files exist. No token file is created before, because a missing file would then be damage (rule B8).
     */
    boolean haveHeaders() {
        return haveHeaders;
    }

    /** A frame was written. Only the thread that writes frames may call this. */
    synchronized void written(FlushLogFile file, boolean full) {
        pause.reset();
        if (full) {
            writable.remove(file);
            retired.add(file);
            emptyAfter(Duration.ZERO);
        }
    }

    /** Both files get no more frames until they were emptied. Only the thread that writes frames may call this. */
    synchronized void retireBoth() {
        retired.addAll(writable);
        writable.clear();
        emptyAfterPause();
    }

    private void emptyAfterPause() {
        if (!emptying) {
            emptyAfter(pause.next());
        }
    }

    private void emptyAfter(Duration delay) {
        if (!emptying) {
            emptying = true;
            machine.lateFlushes().accept(delay, this::attempt);
        }
    }

    private void attempt() {
        try {
            emptyRetired();
        } finally {
            attempted();
        }
    }

    private synchronized void attempted() {
        emptying = false;
        if (!retired.isEmpty()) {
            emptyAfterPause();
        }
    }

    /** Blocks. Returns whether all retired files could be emptied. */
    boolean emptyRetired() {
        try {
            for (FlushLogFile file = oldestRetired(); file != null; file = oldestRetired()) {
                queue.flushLate(file.lateFlushes(), this::writableFill);
                if (isNeeded(file)) {
                    return false;
                }
                file.empty(machine.random());
                emptied(file);
            }
            return true;
        } catch (IOException e) {
            listener.failed(e);
            return false;
        }
    }

    private synchronized double writableFill() {
        FlushLogFile current = writable.peek();
        return current == null ? 1 : current.fill();
    }

    private boolean isNeeded(FlushLogFile file) throws IOException {
        return file.isNeeded() || replay.recheckClosedLogs();
    }

    private synchronized @Nullable FlushLogFile oldestRetired() {
        return retired.peek();
    }

    private synchronized void emptied(FlushLogFile file) {
        retired.remove(file);
        writable.add(file);
        if (retired.isEmpty()) {
            haveHeaders = true;
        }
    }

    /** Empties the files that no log needs (rule B12). Call this when no more frames are written. */
    void close() throws IOException {
        for (FlushLogFile file : both) {
            try {
                if (file.hasFrames() && !isNeeded(file)) {
                    file.empty(machine.random());
                }
            } finally {
                file.close();
            }
        }
    }
}
