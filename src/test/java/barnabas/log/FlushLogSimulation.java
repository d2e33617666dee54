package barnabas.log;

import barnabas.log.DiskFaults.Fault;
import barnabas.log.PageCacheDisk.Call;
import barnabas.log.PageCacheDisk.Kind;
import barnabas.log.cache.WriteCache;
import barnabas.log.directory.DataDirectory;
import barnabas.log.file.DurableFiles;
import barnabas.log.flush.FlushLog;
import barnabas.model.FeatureLevel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Logs that share a flush log on a {@link PageCacheDisk}, in a history that a seed chooses. One thread plays all
 * threads. While one of them is in a call of the disk, it may play another. {@link FlushLogInvariants} are checked
 * after each step.
 */
final class FlushLogSimulation {
    /**
     * What a history has covered.
     *
     * @param calls those of the disk that can go wrong
     * @param lateFlushes of the files of logs, while calls could go wrong
     * @param killedBytes what the write cache had when the process was killed
     */
    record Result(int calls, long frames, int lateFlushes, long restoredBytes, long killedBytes) {}

    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }

    /** The thread that is being played. */
    private enum Playing {
        FRAMES,
        OWN_FLUSH,
        LATE_FLUSH,
        WRITE_OUT,
        OTHER
    }

    private static final int STEPS_AFTER_SINGLE_FAULT = 25;
    private static final int STORY_LINES = 60;

    private final PageCacheDisk disk = new PageCacheDisk();
    private final FlushLogInvariants invariants = new FlushLogInvariants(disk);
    private final List<SimulatedLog> logs = new ArrayList<>();
    private final List<String> story = new ArrayList<>();
    private final Random random;
    private final DiskFaults faults;
    private final int featureLevel;
    /** The logs that a damaged flush log has put in doubt, although the machine has not restarted. */
    private final Map<Path, Boolean> doubted = new HashMap<>();

    private SteppedFlushLog process;
    private Playing playing = Playing.OTHER;
    private long frames;
    private int lateFlushes;
    private long restoredBytes;
    private long killedBytes;

    FlushLogSimulation(long seed, int logCount, DiskFaults faults) {
        this.random = new Random(seed * 0x9e3779b97f4a7c15L);
        this.faults = faults;
        this.featureLevel = hasWriteCache(seed) ? FeatureLevel.WRITE_CACHE : FeatureLevel.FLUSH_LOG;
        for (int i = 0; i < logCount; i++) {
            logs.add(new SimulatedLog(disk, i, random));
        }
    }

    static boolean hasWriteCache(long seed) {
        return seed % 4 != 0;
    }

    /** A history with 20 logs and faults of all kinds. */
    static Result withRandomFaults(long seed) {
        return new FlushLogSimulation(seed, 20, DiskFaults.random(seed)).run(600);
    }

    /** Throws an {@link AssertionError} with the last steps if an invariant is broken. */
    Result run(int steps) {
        try {
            play(steps);
            return new Result(faults.calls(), frames, lateFlushes, restoredBytes, killedBytes);
        } catch (AssertionError | IOException | RuntimeException failure) {
            List<String> last = story.subList(Math.max(0, story.size() - STORY_LINES), story.size());
            throw new AssertionError(
                    failure.getMessage() + "\nafter these steps:\n" + String.join("\n", last), failure);
        }
    }

    private void play(int steps) throws IOException {
        DurableFiles.createFolders(disk.root().resolve(DataDirectory.PARTITIONS));
        disk.dropsFailedPages = random.nextBoolean();
        disk.before = call -> {
            faults.before(call, story::add);
            interleave(call);
        };
        disk.after = call -> {
            boolean ofSegment = call.kind() == Kind.FLUSH && !call.name().startsWith("flush-");
            lateFlushes += playing == Playing.LATE_FLUSH && ofSegment ? 1 : 0;
            interleave(call);
        };
        startProcess();
        int afterFault = 0;
        for (int i = 0; i < steps && afterFault < STEPS_AFTER_SINGLE_FAULT; i++) {
            step(this::anyStep);
            afterFault += faults.isSingle() && !faults.isWaiting() ? 1 : 0;
        }
        faults.end();
        requireThatFramesAreWrittenAgain();
        step(() -> crash(Fault.POWER_CUT));
        step(this::openAll);
        if (!faults.isSingle()) {
            requireDoubtAfterALoss();
        }
    }

    private void step(Step step) throws IOException {
        try {
            attempt(step);
        } catch (DiskFaults.Crash crash) {
            restart();
        }
        if (!process.conflicts.isEmpty()) {
            throw new AssertionError("a replay has skipped entries: " + process.conflicts);
        }
        if (!process.damage.isEmpty()) {
            throw new AssertionError("the flush log is taken for damaged: " + process.damage);
        }
        for (IOException failure : process.failures) {
            if (failure.getCause() instanceof RuntimeException bug) { // the flush thread survives it
                throw bug;
            }
        }
        logs.forEach(SimulatedLog::observe);
        if (!faults.isWaiting()) {
            invariants.check(logs.stream()
                    .filter(log -> !log.isBeingDeleted())
                    .map(SimulatedLog::expected)
                    .toList());
        }
    }

    /** A step may fail only because a call of the disk has failed meanwhile, and never with damage. */
    private void attempt(Step step) {
        int failedBefore = faults.failedCalls();
        try {
            step.run();
        } catch (IOException e) {
            if (e instanceof DamagedLogException || faults.failedCalls() == failedBefore) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void anyStep() throws IOException {
        if (random.nextInt(3) == 0) {
            stepOfWriteCache();
        }
        int choice = random.nextInt(200);
        if (choice < 140) {
            // Some logs are much busier than the others.
            stepOf(logs.get(random.nextInt(1 + random.nextInt(1 + random.nextInt(logs.size())))));
        } else if (choice < 160) {
            run("frames", Playing.FRAMES, process.frames::runAll);
        } else if (choice < 172) {
            run("own flushes", Playing.OWN_FLUSH, process.ownFlushes::runAll);
        } else if (choice < 190) {
            run("late flush", Playing.LATE_FLUSH, process.lateFlushes::runNext);
        } else if (choice < 199) {
            openAll();
        } else if (random.nextInt(5) > 0) {
            crash(random.nextBoolean() ? Fault.POWER_CUT : Fault.KILL);
        } else {
            stopCleanly();
        }
    }

    private void stepOfWriteCache() throws IOException {
        run("write out", Playing.WRITE_OUT, process.writeOuts::runAll);
        int choice = random.nextInt(100);
        if (choice < 8) {
            process.freeBytes = choice == 0 ? 0 : WriteCache.FREE_BYTES_MIN;
            run("tick with free bytes=" + process.freeBytes, Playing.WRITE_OUT, process.ticks::runNext);
        } else if (choice == 8) {
            run("a quiet second", Playing.OTHER, process::passASecond);
            for (SimulatedLog log : logs) {
                if (log.isHealthy()) {
                    log.requireWholeFiles();
                }
            }
        }
    }

    private void stepOf(SimulatedLog log) throws IOException {
        if (!log.isOpen()) {
            tell(log, "open", log::open);
        } else if (!log.isHealthy()) {
            close(log);
        } else if (random.nextInt(10) > 0) {
            append(log);
            if (random.nextBoolean()) {
                run("frames", Playing.FRAMES, process.frames::runAll);
                run("own flushes", Playing.OWN_FLUSH, process.ownFlushes::runAll);
            }
        } else {
            change(log);
        }
    }

    private void append(SimulatedLog log) throws IOException {
        int bytes = random.nextInt(25) == 0 ? 7_000 + random.nextInt(3_000) : random.nextInt(1_500);
        tell(log, "append bytes=" + bytes, () -> log.append(bytes));
        log.read();
        if (random.nextInt(6) > 0) {
            tell(log, "secure", log::secure);
        }
    }

    private void change(SimulatedLog log) throws IOException {
        switch (random.nextInt(16)) {
            case 0, 1, 2 -> tell(log, "truncate", log::truncate);
            case 3 -> tell(log, "reset", log::reset);
            case 4 -> tell(log, "roll", log::roll);
            case 5, 6, 7 -> {
                mayRoll(log);
                tell(log, "delete the oldest", log::deleteOldest);
            }
            case 8, 9 -> {
                mayRoll(log);
                tell(log, "compact", log::compact);
            }
            case 10 -> tell(log, "rest", log::rest);
            case 11, 12 -> tell(log, "flush", log::flush);
            case 13 -> failFlush(log);
            case 14 -> close(log);
            default -> {
                close(log);
                tell(log, "delete", log::delete);
            }
        }
    }

    /** Only right after a roll does a closed segment have bytes that are safe but not flushed. */
    private void mayRoll(SimulatedLog log) throws IOException {
        if (random.nextInt(3) > 0) {
            tell(log, "roll", log::roll);
        }
    }

    private void failFlush(SimulatedLog log) throws IOException {
        faults.failNextFlush();
        tell(log, "flush", log::flush);
    }

    private void close(SimulatedLog log) throws IOException {
        int failedBefore = faults.failedCalls();
        boolean healthy = log.isHealthy();
        tell(log, "close", log::close);
        if (healthy && faults.failedCalls() == failedBefore) {
            log.requireNoTokenFile("was closed");
        }
    }

    private void tell(SimulatedLog log, String what, Step step) throws IOException {
        story.add("log=" + logs.indexOf(log) + " " + what);
        step.run();
    }

    private void run(String what, Playing thread, Runnable tasks) {
        story.add(what);
        playing = thread;
        try {
            tasks.run();
        } finally {
            playing = Playing.OTHER;
        }
    }

    /** Lets other threads work during a call of the disk, as far as the locks of the caller allow it. */
    private void interleave(Call call) {
        Playing interrupted = playing;
        if (interrupted == Playing.OTHER || random.nextInt(interrupted == Playing.FRAMES ? 12 : 24) > 0) {
            return;
        }
        SimulatedLog log = logs.stream()
                .filter(owner -> call.path().startsWith(owner.expected().folder()))
                .findAny()
                .orElse(logs.get(random.nextInt(1 + random.nextInt(Math.min(3, logs.size())))));
        story.add("meanwhile, at " + call);
        playing = Playing.OTHER;
        try {
            attempt(() -> meanwhile(interrupted, call, log));
        } finally {
            playing = interrupted;
        }
        story.add("and back");
    }

    private void meanwhile(Playing interrupted, Call call, SimulatedLog log) throws IOException {
        if (interrupted != Playing.FRAMES && call.kind() != Kind.FLUSH) {
            // The cache may be writing out, and any other append would wait for that.
            if (log.isHealthy() && log.wouldCache(1_000)) {
                tell(log, "append to the cache", () -> log.append(random.nextInt(900)));
                log.read();
                log.secure();
            }
            process.frames.runAll();
        } else if (interrupted != Playing.FRAMES) {
            if (log.isHealthy()) {
                append(log);
            }
            process.frames.runAll();
        } else if (log.isHealthy() && call.kind() == Kind.READ && random.nextInt(4) == 0) {
            failFlush(log);
        } else if (log.isHealthy()) {
            change(log);
            // Enough to overwrite what was cut, and to get a new token.
            for (int i = random.nextInt(4); i > 0 && log.isHealthy(); i--) {
                append(log);
                process.ownFlushes.runAll();
            }
        }
    }

    private void crash(Fault fault) {
        story.add(fault.toString());
        faults.crashNow(fault);
    }

    private void stopCleanly() throws IOException {
        for (SimulatedLog log : logs) {
            if (log.isOpen()) {
                close(log);
            }
        }
        story.add("stop");
        process.flushLog.close();
        crash(Fault.KILL);
    }

    private void restart() throws IOException {
        if (faults.crash() == Fault.POWER_CUT) {
            // Rule L8 takes a missing segment between two others for damage, so their names change in order.
            disk.powerCut(new PageCacheDisk.Luck(random, name -> name.endsWith(Segment.LOG), true));
        }
        killedBytes +=
                faults.crash() == Fault.KILL ? process.flushLog.writeCache().bytes() : 0;
        faults.restarted();
        frames += process.flushLog.counters().frames();
        restoredBytes += process.replays.stream()
                .mapToLong(FlushLog.Replayed::restoredBytes)
                .sum();
        startProcess();
    }

    private void startProcess() throws IOException {
        process = new SteppedFlushLog(disk.root(), SteppedFlushLog.LIMITS, random, doubted::putAll);
        process.featureLevel = featureLevel;
        for (SimulatedLog log : logs) {
            log.belongTo(process);
        }
    }

    private void openAll() throws IOException {
        for (SimulatedLog log : logs) {
            if (log.isOpen() && !log.isHealthy()) {
                close(log);
            }
            if (!log.isOpen()) {
                tell(log, "open", log::open);
            }
        }
    }

    /** When the faults have ended, each request gets its answer, and the flush log comes back (rules B9, B10). */
    private void requireThatFramesAreWrittenAgain() throws IOException {
        step(this::openAll);
        SimulatedLog busy = logs.get(0);
        long before = process.flushLog.counters().frames();
        for (int i = 0; i < 10; i++) {
            step(() -> {
                tell(busy, "append", () -> busy.append(10));
                busy.secure();
                process.answer();
                process.writeOuts.runAll();
                process.lateFlushes.runNext();
            });
        }
        busy.expected().require(process.flushLog.counters().frames() > before, "never gets a frame again");
        logs.forEach(log -> log.expected().require(log.unanswered() == 0, "waits for an answer"));
    }

    /** Rule V7: the flush log is lost after a kill. No log may lack safe batches unless it is in doubt. */
    private void requireDoubtAfterALoss() throws IOException {
        requireThatFramesAreWrittenAgain();
        step(() -> crash(Fault.KILL));
        story.add("the flush log is deleted");
        Files.delete(disk.root().resolve("flush-0.log"));
        Files.delete(disk.root().resolve("flush-1.log"));
        for (SimulatedLog log : logs) {
            ExpectedLog expected = log.expected();
            expected.require(
                    !log.opensShorter() || doubted.getOrDefault(expected.folder(), false),
                    "has lost safe batches, but is not in doubt");
        }
    }
}
