package barnabas.log.flush;

import barnabas.log.directory.PartitionFolder;
import barnabas.log.file.DamageFile;
import barnabas.log.file.DurableFiles;
import barnabas.log.file.LogFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows the closed logs that have a token file, and writes their entries in the {@link FlushLog} back into their
 * segments (rules B6, B8, B10). Such a log was open at a crash, or has failed. Thread-safe.
 */
final class FlushLogReplay {
    private static final Logger LOG = LoggerFactory.getLogger(FlushLogReplay.class);

    private final List<FlushLogFile> files;
    private final FlushLog.Machine machine;
    private final BooleanSupplier hasWriteCache;
    private final FlushLog.Doubts doubts;
    private final FlushLog.Listener listener;
    private final Set<Path> closedLogs = new ConcurrentSkipListSet<>();
    /** The closed logs that have failed in this process. */
    private final Set<Path> failedLogs = new ConcurrentSkipListSet<>();
    /** A replay is repeated while one of its logs fails, but reports each damage and failure once. */
    private final Set<String> reported = new HashSet<>();
    /** Set when the files were copied because of a conflict. A repeated replay does not copy them again. */
    private @Nullable String copiesSuffix;

    FlushLogReplay(
            List<FlushLogFile> files,
            FlushLog.Machine machine,
            BooleanSupplier hasWriteCache,
            FlushLog.Doubts doubts,
            FlushLog.Listener listener) {
        this.files = files;
        this.machine = machine;
        this.hasWriteCache = hasWriteCache;
        this.doubts = doubts;
        this.listener = listener;
    }

    /** Like {@link #run}, for the logs in this folder that an earlier process has not closed. No log may be open. */
    Map<Path, IOException> runAtStart(Path partitions, ClosedLog.Factory factory) throws IOException {
        for (String name : LogFolder.names(partitions)) {
            if (PartitionFolder.parse(name).isPresent()) {
                closedLogs.add(partitions.resolve(name));
            }
        }
        return replayAll(factory, FlushLogReader.forStart(), machine.sideBySide());
    }

    /** A log has failed, and was closed with its token file. Never blocks. */
    void expect(Path folder) {
        failedLogs.add(folder);
        closedLogs.add(folder);
    }

    /** Whether a closed log may have a token file. Never blocks. */
    boolean isDue() {
        return !closedLogs.isEmpty();
    }

    boolean isDue(Path folder) {
        return closedLogs.contains(folder);
    }

    /** Like {@link #isDue()}, but looks at the disk, because a log may have been deleted or set aside since. */
    synchronized boolean recheckClosedLogs() throws IOException {
        for (Path folder : closedLogs) {
            if (tokenFiles(folder).isEmpty()) {
                done(folder);
            }
        }
        return isDue();
    }

    /** None if the log is damaged, because then all its files are void. */
    private static List<TokenFile> tokenFiles(Path folder) throws IOException {
        List<TokenFile> found = TokenFile.in(folder);
        return found.isEmpty() || DurableFiles.exists(folder.resolve(DamageFile.NAME)) ? List.of() : found;
    }

    private void done(Path folder) {
        failedLogs.remove(folder);
        closedLogs.remove(folder);
    }

    /**
     * Replays all closed logs.
     *
     * @return the failures, by the folder of their log. These logs keep their token files
     */
    Map<Path, IOException> run(ClosedLog.Factory factory) {
        // Late flushes can occupy all other threads, and wait for the file that the replay reads.
        return replayAll(factory, FlushLogReader.forRunningBroker(), tasks -> tasks.forEach(Runnable::run));
    }

    private synchronized Map<Path, IOException> replayAll(
            ClosedLog.Factory factory, FlushLogReader reader, Consumer<List<Runnable>> executor) {
        Map<Path, IOException> failures = new HashMap<>();
        List<ClosedLog> logs = list(factory, failures);
        if (!logs.isEmpty()) {
            replay(logs, reader, new EntryRouter(logs, executor), failures);
        }
        failures.forEach((folder, failure) -> {
            if (reported.add(folder + failure.toString())) {
                listener.replayFailed(folder, failure);
            }
        });
        return failures;
    }

    private void replay(
            List<ClosedLog> logs, FlushLogReader reader, EntryRouter router, Map<Path, IOException> failures) {
        long began = System.nanoTime();
        try {
            boolean damaged = readEntries(reader, entries -> router.route(entries, ClosedLog::compare));
            logs.forEach(ClosedLog::findConflict);
            damaged |= readEntries(reader, entries -> router.route(entries, ClosedLog::write));
            if (damaged) {
                recordDoubts(logs);
            }
            reportConflicts(logs);
        } catch (IOException e) {
            logs.forEach(log -> log.fail(e));
        }
        machine.sideBySide()
                .accept(logs.stream().<Runnable>map(log -> log::finish).toList());
        for (ClosedLog log : logs) {
            log.failure().ifPresentOrElse(failure -> failures.put(log.folder(), failure), () -> done(log.folder()));
        }
        report(logs.stream().filter(log -> !failures.containsKey(log.folder())).toList(), began);
    }

    private List<ClosedLog> list(ClosedLog.Factory factory, Map<Path, IOException> failures) {

        List<ClosedLog> logs = new ArrayList<>();
        for (Path folder : closedLogs) {
            try {
                List<TokenFile> tokens = tokenFiles(folder);
                if (tokens.isEmpty()) {
                    done(folder);
                } else {
                    logs.add(factory.create(folder, tokens));
                }
            } catch (IOException e) {
                failures.put(folder, e);
            }
        }
        return logs;
    }

    /** Returns whether a file is damaged. */
    private boolean readEntries(FlushLogReader reader, Consumer<List<Entry>> consumer) throws IOException {
        boolean damaged = false;
        for (FlushLogFile file : files) {
            Optional<String> damage = file.read(reader, consumer);
            damage.ifPresent(how -> reportDamage(file.path(), how));
            damaged |= damage.isPresent();
        }
        return damaged;
    }

    /** The files may have the only copy of the skipped records, so they are kept BEFORE the token files are deleted. */
    private void reportConflicts(List<ClosedLog> logs) {
        List<ClosedLog> conflicting =
                logs.stream().filter(log -> log.conflict().isPresent()).toList();
        if (conflicting.isEmpty()) {
            return;
        }
        try {
            String suffix = copiesSuffix == null ? keepCopies() : copiesSuffix;
            copiesSuffix = suffix;
            conflicting.forEach(log -> listener.conflicted(log.conflict().orElseThrow(), suffix));
        } catch (IOException e) {
            conflicting.forEach(log -> log.fail(new IOException("the flush log cannot be copied: " + e, e)));
        }
    }

    /** Returns the suffix of the copies' names. */
    private String keepCopies() throws IOException {
        String suffix = ".skipped-" + System.currentTimeMillis();
        try {
            for (FlushLogFile file : files) {
                if (DurableFiles.exists(file.path())) {
                    DurableFiles.copy(file.path(), withSuffix(file.path(), suffix));
                }
            }
            return suffix;
        } catch (IOException e) {
            // The replay is repeated, and must not fill the disk with incomplete copies.
            for (FlushLogFile file : files) {
                Files.deleteIfExists(withSuffix(file.path(), suffix));
            }
            throw e;
        }
    }

    private static Path withSuffix(Path file, String suffix) {
        return file.resolveSibling(file.getFileName() + suffix);
    }

    private void reportDamage(Path file, String damage) {
        if (!reported.add(file + damage)) {
            return;
        }
        // A copy, because open logs may still rely on the file.
        try {
            Files.copy(file, withSuffix(file, ".damaged-" + System.currentTimeMillis()));
        } catch (IOException e) {
            LOG.warn("file={} cannot be kept for inspection: {}", file, e.toString());
        }
        listener.damaged(file, damage);
    }

    private void recordDoubts(List<ClosedLog> logs) throws IOException {
        Map<Path, Boolean> mayLackEnd = new HashMap<>();
        for (ClosedLog log : logs) {
            boolean failed = failedLogs.contains(log.folder()) || log.isMarkedAsFailed();
            mayLackEnd.put(log.folder(), failed || hasWriteCache.getAsBoolean()); // rule V7
        }
        doubts.record(mayLackEnd);
    }

    private void report(List<ClosedLog> logs, long beganNanos) {
        if (!logs.isEmpty()) {
            listener.replayed(new FlushLog.Replayed(
                    logs.size(),
                    logs.stream().mapToLong(ClosedLog::entries).sum(),
                    logs.stream().mapToLong(ClosedLog::bytes).sum(),
                    logs.stream().mapToLong(ClosedLog::restoredBytes).sum(),
                    Duration.ofNanos(System.nanoTime() - beganNanos)));
        }
    }
}
