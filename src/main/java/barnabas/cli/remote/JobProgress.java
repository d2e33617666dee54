package barnabas.cli.remote;

import barnabas.cli.common.Durations;
import barnabas.cli.common.Sizes;
import java.io.PrintStream;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Says how far a restore or a verification is. It writes whole lines, because such a job often runs for hours with its
 * output in a file.
 */
final class JobProgress {
    private static final Duration FIRST_AFTER = Duration.ofSeconds(2);
    private static final Duration EVERY = Duration.ofSeconds(10);

    private final PrintStream err;
    private final String done;
    private final long totalBytes;
    private final LongSupplier nanoTime;
    private final long beganNanos;
    private long dueNanos;
    private long doneBytes;

    /** @param done what happens to the bytes, such as {@code restored} */
    JobProgress(PrintStream err, String done, long totalBytes, LongSupplier nanoTime) {
        this.err = err;
        this.done = done;
        this.totalBytes = totalBytes;
        this.nanoTime = nanoTime;
        this.beganNanos = nanoTime.getAsLong();
        this.dueNanos = beganNanos + FIRST_AFTER.toNanos();
    }

    void add(long bytes) {
        doneBytes += bytes;
        long now = nanoTime.getAsLong();
        if (now - dueNanos >= 0 && doneBytes > 0 && doneBytes < totalBytes) {
            dueNanos = now + EVERY.toNanos();
            double bytesPerSecond = doneBytes * 1e9 / (now - beganNanos);
            long secondsLeft = (long) Math.ceil((totalBytes - doneBytes) / bytesPerSecond);
            err.println("barnabas: " + Sizes.rounded(doneBytes) + " of " + Sizes.rounded(totalBytes) + " " + done + ", "
                    + Sizes.rounded((long) bytesPerSecond) + "/s, about " + Durations.rounded(secondsLeft) + " left");
        }
    }
}
