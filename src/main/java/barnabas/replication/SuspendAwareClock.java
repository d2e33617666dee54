package barnabas.replication;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A monotonic clock in milliseconds that also counts the time in which the machine was suspended, so that a lease ends
 * in that time (rule T2). Linux leaves it out of the monotonic clock, but not out of {@code /proc/uptime}, which is too
 * slow to be read each time. It is read by {@link #detectSuspend}, and when the wall clock has moved against the
 * monotonic one, as it does when a machine wakes up. Thread-safe.
 */
final class SuspendAwareClock implements LongSupplier {
    /** The uptime if it is not available. */
    static final long UNKNOWN = -1;

    /** Smaller differences between the clocks are ignored. */
    static final long TOLERANCE_MS = 200;

    /** It stays open, because opening it costs more than all else that an idle link does. */
    private static final @Nullable RandomAccessFile UPTIME = openUptime();

    private static final double MS_PER_SECOND = 1000;

    private final LongSupplier monotonicMs;
    private final LongSupplier wallMs;
    private final LongSupplier uptimeMs;
    private volatile long suspendedMs;
    private volatile long wallAheadMs;
    private long uptimeAheadMs = Long.MAX_VALUE;

    SuspendAwareClock(LongSupplier monotonicMs, LongSupplier wallMs, LongSupplier uptimeMs) {
        this.monotonicMs = monotonicMs;
        this.wallMs = wallMs;
        this.uptimeMs = uptimeMs;
        detectSuspend();
    }

    static SuspendAwareClock ofThisMachine() {
        return new SuspendAwareClock(
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                System::currentTimeMillis,
                SuspendAwareClock::readUptimeMs);
    }

    private static @Nullable RandomAccessFile openUptime() {
        try {
            return new RandomAccessFile("/proc/uptime", "r");
        } catch (FileNotFoundException notOnLinux) {
            return null;
        }
    }

    private static synchronized long readUptimeMs() {
        if (UPTIME == null) {
            return UNKNOWN;
        }
        try {
            byte[] line = new byte[64];
            UPTIME.seek(0);
            String text = new String(line, 0, Math.max(0, UPTIME.read(line)), StandardCharsets.US_ASCII);
            return (long) (Double.parseDouble(text.substring(0, Math.max(0, text.indexOf(' ')))) * MS_PER_SECOND);
        } catch (IOException | NumberFormatException unreadable) {
            return UNKNOWN;
        }
    }

    @Override
    public long getAsLong() {
        long nowMs = monotonicMs.getAsLong();
        if (Math.abs(wallMs.getAsLong() - nowMs - wallAheadMs) > TOLERANCE_MS) {
            detectSuspend();
            nowMs = monotonicMs.getAsLong();
        }
        return nowMs + suspendedMs;
    }

    /** Checks whether the machine was suspended since the last call. */
    synchronized void detectSuspend() {
        long before = monotonicMs.getAsLong();
        long uptime = uptimeMs.getAsLong();
        long after = monotonicMs.getAsLong();
        wallAheadMs = wallMs.getAsLong() - after;
        if (uptime == UNKNOWN) {
            return;
        }
        // This thread may have been paused between two clocks, so the difference is only known within bounds.
        if (uptimeAheadMs != Long.MAX_VALUE && uptime - after - uptimeAheadMs > TOLERANCE_MS) {
            suspendedMs += uptime - after - uptimeAheadMs;
            uptimeAheadMs = uptime - after;
        }
        uptimeAheadMs = Math.min(uptimeAheadMs, uptime - before);
    }
}
