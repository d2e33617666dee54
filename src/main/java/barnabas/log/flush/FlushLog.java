package barnabas.log.flush;

import barnabas.log.cache.WriteCache;
import barnabas.log.directory.BootId;
import barnabas.log.directory.DataDirectory;
import barnabas.log.directory.StateLog;
import barnabas.log.file.DurableFiles;
import barnabas.log.flush.FlushCounters.OwnFlush;
import barnabas.model.FeatureLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the appends to all logs of a broker safe with one flush (rules B1 to B13). One thread copies the unflushed ends
 * of the waiting logs into a file, and flushes that. The segments are flushed much later. After a crash, the copies are
 * written back before the logs open. It knows bytes of segments, but no batches, and no reader uses it (rule B13).
 * Thread-safe.
 */
public final class FlushLog implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FlushLog.class);

    /** Learns what an operator should know. It must not block. */
    public interface Listener {
        void replayed(Replayed replayed);

        /** This log stays closed until a replay succeeds (rule B6). */
        void replayFailed(Path folder, IOException cause);

        /**
         * Acknowledged records were lost earlier, and others have taken their place (rule B6).
         *
         * @param copiesSuffix ends the names of the copies of both files, which have the lost records
         */
        void conflicted(Conflict conflict, String copiesSuffix);

        /** Acknowledged records may be lost (rule B8). */
        void damaged(Path file, String how);

        /** The logs flush their own files for now (rule B9). */
        void failed(IOException cause);
    }

    /**
     * What a replay has written back (rule B6).
     *
     * @param restoredBytes by how much the segments have grown
     */
    public record Replayed(int logs, long entries, long bytes, long restoredBytes, Duration took) {}

    /** The offsets of a log that a replay has skipped, because the log has other batches there (rule B6). */
    public record Conflict(Path folder, long firstOffset, long lastOffset) {}

    /** Records that logs may have lost acknowledged records, because the flush log is damaged (rule B8). */
    @FunctionalInterface
    public interface Doubts {
        /**
         * Returns when that is on disk.
         *
         * @param logs for the folder of each log, whether the page cache may lack its end
         */
        void record(Map<Path, Boolean> logs) throws IOException;
    }

    /** A log that waits to become safe. The first answer counts, and may come on any thread. */
    public interface Request {
        CopiedLog log();

        /**
         * The threads of the log's owner. A frame begins behind the tasks that wait there, because these may bring further
         * requests. All its answers are one such task, so they wake one thread.
         */
        Executor owner();

        void safeUpTo(long offset);

        void flushOwnFiles(OwnFlush reason);
    }

    /**
     * Sizes.
     *
     * @param fileBytes of each file (rule B7); a multiple of a block
     * @param copyBytes of the largest unsafe end that is copied (rule B3)
     */
    public record Limits(long fileBytes, int copyBytes, WriteCache.Limits cache) {
        public static final Limits DEFAULT = new Limits(
                128 << 20,
                128 << 10,
                WriteCache.Limits.forHeap(Runtime.getRuntime().maxMemory()));
    }

    /**
     * What the flush log runs on. Tests replace it.
     *
     * @param frames one thread that writes the frames
     * @param lateFlushes runs a task after a pause, on one other thread
     * @param pause lets that thread wait
     * @param sideBySide runs tasks that wait for the disk, many at a time, and returns when all have ended
     * @param writeOuts runs a task of the write cache after a pause, on one further thread
     * @param freeBytes of the disk
     * @param random draws tokens and salts, which clients must not be able to guess
     * @param stop ends all threads, and waits for them
     */
    public record Machine(
            Executor frames,
            BiConsumer<Duration, Runnable> lateFlushes,
            Consumer<Duration> pause,
            Consumer<List<Runnable>> sideBySide,
            BiConsumer<Duration, Runnable> writeOuts,
            LongSupplier freeBytes,
            RandomGenerator random,
            Runnable stop) {
        public static Machine withThreads(LongSupplier freeBytes, RandomGenerator random) {
            FlushLogThreads threads = new FlushLogThreads();
            return new Machine(
                    threads.frames(),
                    threads::later,
                    threads::pause,
                    threads::runInParallel,
                    threads::writeOut,
                    freeBytes,
                    random,
                    threads::stop);
        }
    }

    private final Path partitions;
    private final IntSupplier featureLevel;
    private final Machine machine;
    private final FlushCounters counters;
    private final WriteCache writeCache;
    private final FlushLogReplay replay;
    private final FlushQueue queue;
    private final FlushLogFiles files;
    private final FlushLogWriter writer;

    private boolean started;
    /** Whether the files may still have frames of an earlier process. */
    private boolean oldFrames;

    /** @param featureLevel never falls, also after a restart */
    public FlushLog(
            Path root, IntSupplier featureLevel, Limits limits, Machine machine, Doubts doubts, Listener listener) {
        this.partitions = root.resolve(DataDirectory.PARTITIONS);
        this.featureLevel = featureLevel;
        this.machine = machine;
        this.writeCache = new WriteCache(limits.cache(), machine.writeOuts(), machine.freeBytes());
        this.counters = new FlushCounters(writeCache::bytes);
        List<FlushLogFile> both =
                List.of(new FlushLogFile(root, 0, limits.fileBytes()), new FlushLogFile(root, 1, limits.fileBytes()));
        this.replay = new FlushLogReplay(both, machine, () -> has(FeatureLevel.WRITE_CACHE), doubts, listener);
        this.queue = new FlushQueue(machine);
        this.files = new FlushLogFiles(both, replay, queue, machine, listener);
        this.writer =
                new FlushLogWriter(files, this::usableFile, limits.copyBytes(), machine.frames(), counters, listener);
    }

    /** The flush log of a data directory. It touches no file before a log is opened with it. */
    public static FlushLog of(DataDirectory directory, StateLog stateLog, Listener listener) {

        return new FlushLog(
                directory.root(),
                () -> directory.meta().formatVersion(),
                Limits.DEFAULT,
                Machine.withThreads(directory.root().toFile()::getUsableSpace, new SecureRandom()),
                new RecordedDoubts(stateLog, BootId.current()),
                listener);
    }

    public FlushCounters counters() {
        return counters;
    }

    public WriteCache writeCache() {
        return writeCache;
    }

    /** Whether the write cache takes an append of this size from a log that has a token (rules V1, V7). */
    public boolean caches(long bytes) {
        return has(FeatureLevel.WRITE_CACHE) && writeCache.accepts(bytes);
    }

    private boolean has(int level) {
        return featureLevel.getAsInt() >= level;
    }

    /** Rule B6: replays all closed logs if this one needs it, or if it is the first one. Blocks. */
    public synchronized void beforeOpening(Path folder, ClosedLog.Factory closedLogs) throws IOException {
        if (!partitions.equals(folder.getParent())) {
            // Logs are known by their paths. Under another name, a log would miss the failure of its replay.
            throw new IllegalArgumentException("log=" + folder + " is not named by its path in folder=" + partitions);
        }
        Map<Path, IOException> failures = Map.of();
        if (!started && has(FeatureLevel.FLUSH_LOG)) {
            failures = replay.runAtStart(partitions, closedLogs);
            oldFrames = !files.emptyRetired();
        } else if (replay.isDue(folder)) {
            failures = replay.run(closedLogs);
        }
        started = true;
        IOException failure = failures.get(folder);
        if (failure != null) {
            throw failure;
        }
        if (oldFrames && DurableFiles.exists(folder)) {
            // The earlier process may have ended between the deletion of a token file and the flush of its folder.
            DurableFiles.syncFolder(folder);
        }
    }

    /** Rule B10: a log has failed, and was closed with its token file. */
    public void closedWithToken(Path folder) {
        replay.expect(folder);
        try {
            machine.frames().execute(files::retireBoth);
        } catch (RejectedExecutionException closed) {
            LOG.debug("log={} is replayed at the next start", folder, closed);
        }
    }

    /** Makes what was appended to a log safe, or tells it to flush its own files (rule B3). Never blocks. */
    public void makeDurable(Request request) {
        OwnFlush reason = whyNotCopied(request.log());
        if (reason == null) {
            writer.add(request);
            queue.addIfDue(request.log());
        } else {
            request.flushOwnFiles(reason);
        }
    }

    private @Nullable OwnFlush whyNotCopied(CopiedLog log) {
        UnsafeEnd end = log.unsafeEnd();
        if (end != null) {
            return writer.whyNotCopied(end);
        }
        if (!has(FeatureLevel.FLUSH_LOG)) {
            return OwnFlush.FEATURE_LEVEL;
        }
        if (usableFile() == null) {
            return OwnFlush.UNAVAILABLE;
        }
        log.requestToken();
        return OwnFlush.NO_TOKEN;
    }

    /** Null if no frame can be written now. */
    private @Nullable FlushLogFile usableFile() {
        FlushLogFile current = files.current();
        return replay.isDue() || !files.haveHeaders() ? null : current;
    }

    public long drawToken() {
        return machine.random().nextLong();
    }

    /** Answers the waiting logs, and empties the files unless a log needs them. Close the logs BEFORE. Blocks. */
    @Override
    public void close() {
        machine.stop().run();
        try {
            files.close();
        } catch (IOException e) {
            LOG.warn("the flush log could not be emptied; nothing is lost: {}", e.toString());
        }
    }
}
