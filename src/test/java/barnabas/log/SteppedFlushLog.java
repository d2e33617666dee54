package barnabas.log;

import barnabas.log.cache.WriteCache;
import barnabas.log.directory.DataDirectory;
import barnabas.log.directory.PartitionFolder;
import barnabas.log.flush.FlushLog;
import barnabas.model.FeatureLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.Uuid;

/**
 * The {@link FlushLog} and the {@link Flusher} of one process, without threads. Their tasks wait until a test runs
 * them.
 */
final class SteppedFlushLog implements FlushLog.Listener {
    static final WriteCache.Limits CACHE = new WriteCache.Limits(256, 4 << 10, 3 << 10, 8 << 10);
    static final FlushLog.Limits LIMITS = new FlushLog.Limits(64 << 10, 8 << 10, CACHE);
    static final LogOptions OPTIONS =
            LogOptions.DEFAULT.withSegmentBytes(24 << 10).withRetention(-1, -1);

    final Tasks frames = new Tasks();
    final Tasks ownFlushes = new Tasks();
    final Tasks lateFlushes = new Tasks();
    /** The tasks of the write cache that are due at once. */
    final Tasks writeOuts = new Tasks();
    /** The next tick of the write cache. */
    final Tasks ticks = new Tasks();

    /** The pause that each of the late flushes has asked for. */
    final List<Duration> pauses = new ArrayList<>();

    /** How many tasks were to run side by side, each time. */
    final List<Integer> rounds = new ArrayList<>();

    final List<FlushLog.Replayed> replays = new ArrayList<>();
    final List<Path> failedReplays = new ArrayList<>();
    final List<FlushLog.Conflict> conflicts = new ArrayList<>();
    final List<String> damage = new ArrayList<>();
    final List<IOException> failures = new ArrayList<>();

    final SegmentFiles files = new SegmentFiles(SegmentFiles.OPEN_MAX);
    final FlushLog flushLog;
    int featureLevel = FeatureLevel.NEWEST;
    long freeBytes = WriteCache.FREE_BYTES_MIN;

    private final Flusher flusher = new Flusher(ownFlushes);

    SteppedFlushLog(Path root, FlushLog.Limits limits, RandomGenerator random, FlushLog.Doubts doubts) {
        FlushLog.Machine machine = new FlushLog.Machine(
                frames,
                this::later,
                pause -> {},
                this::sideBySide,
                (pause, task) -> (pause.isZero() ? writeOuts : ticks).execute(task),
                () -> freeBytes,
                random,
                frames::runAll);
        this.flushLog = new FlushLog(root, () -> featureLevel, limits, machine, doubts, this);
    }

    static Path folder(Path root, int partition) {
        return root.resolve(DataDirectory.PARTITIONS)
                .resolve(new PartitionFolder("t", partition, new Uuid(1, 1)).name());
    }

    PartitionLog open(Path folder, long recordedFlushedOffset) throws IOException {
        return open(folder, recordedFlushedOffset, files);
    }

    PartitionLog open(Path folder, long recordedFlushedOffset, SegmentFiles through) throws IOException {
        return PartitionLog.open(
                folder, OPTIONS, new LogStart(0, recordedFlushedOffset), through, () -> Instant.EPOCH, flushLog);
    }

    /** Asks to make the whole log safe. */
    CompletableFuture<Long> secure(PartitionLog log) {
        return flusher.makeDurable(log, log.endOffset(), Runnable::run).toCompletableFuture();
    }

    /** Runs all that a request waits for. That is never a late flush. */
    void answer() {
        frames.runAll();
        ownFlushes.runAll();
    }

    /** Runs the ticks of the write cache. */
    void passASecond() {
        writeOuts.runAll();
        for (int i = 0; i < 4; i++) {
            ticks.runNext();
        }
    }

    private void sideBySide(List<Runnable> tasks) {
        rounds.add(tasks.size());
        tasks.forEach(Runnable::run);
    }

    private void later(Duration pause, Runnable task) {
        pauses.add(pause);
        lateFlushes.execute(task);
    }

    @Override
    public void replayed(FlushLog.Replayed replayed) {
        replays.add(replayed);
    }

    @Override
    public void replayFailed(Path folder, IOException cause) {
        failedReplays.add(folder);
    }

    @Override
    public void conflicted(FlushLog.Conflict conflict, String copiesSuffix) {
        conflicts.add(conflict);
    }

    @Override
    public void damaged(Path file, String how) {
        damage.add(file.getFileName() + ": " + how);
    }

    @Override
    public void failed(IOException cause) {
        failures.add(cause);
    }

    /** Stands for a thread. */
    static final class Tasks extends AbstractExecutorService {
        private final Queue<Runnable> waiting = new ArrayDeque<>();

        @Override
        public void execute(Runnable task) {
            waiting.add(task);
        }

        /** Returns whether there was a task. */
        boolean runNext() {
            Runnable task = waiting.poll();
            if (task != null) {
                task.run();
            }
            return task != null;
        }

        void runAll() {
            while (!waiting.isEmpty()) {
                runNext();
            }
        }

        @Override
        public void shutdown() {}

        @Override
        public List<Runnable> shutdownNow() {
            return List.of();
        }

        @Override
        public boolean isShutdown() {
            return false;
        }

        @Override
        public boolean isTerminated() {
            return false;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return true;
        }
    }
}
