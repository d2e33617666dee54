package barnabas.log.directory;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * A {@code state.log} on a disk that a test can fill or let fail. After a failure, it is written again a hundred times
 * sooner than usual.
 */
public final class FlakyStateLog {
    private static final long FASTER = 100;

    private final FlakyChannel.Disk disk = new FlakyChannel.Disk();
    private final StateLog log;

    public FlakyStateLog(DataDirectory directory) {
        ExecutorService thread = Executors.newSingleThreadExecutor(FlakyStateLog::daemon);
        log = StateLog.open(
                directory.root(),
                thread,
                disk,
                (pause, step) -> CompletableFuture.delayedExecutor(
                                pause.toMillis() / FASTER, TimeUnit.MILLISECONDS, thread)
                        .execute(step));
    }

    private static Thread daemon(Runnable work) {
        Thread thread = new Thread(work, "flaky-state-log");
        thread.setDaemon(true);
        return thread;
    }

    public StateLog log() {
        return log;
    }

    /** From now on, each flush fails. */
    public void fail() {
        disk.failForces();
    }

    /** From now on, the disk has no room for further changes. */
    public void fill() {
        disk.fillBut(0);
    }

    /** The disk works again, and has room. */
    public void heal() {
        disk.heal();
    }

    /** How many writes have failed because the disk was full. */
    public int refusedWrites() {
        return disk.refusedWrites();
    }
}
