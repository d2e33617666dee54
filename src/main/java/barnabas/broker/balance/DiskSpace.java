package barnabas.broker.balance;

import java.io.File;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Asks a file system for its size, one call at a time, so a disk that hangs holds one thread. Thread-safe. */
public final class DiskSpace {
    /**
     * The size of the disk.
     *
     * @param sizeBytes what is used and what is usable. As in {@code df}, blocks reserved for root count as neither
     */
    public record Space(long sizeBytes, long freeBytes) {}

    private final File folder;
    private final Executor blocking;
    private final Duration timeout;
    private @Nullable CompletableFuture<Optional<Space>> underWay;

    public DiskSpace(File folder, Executor blocking, Duration timeout) {
        this.folder = folder;
        this.blocking = blocking;
        this.timeout = timeout;
    }

    /** Empty if the file system fails, or does not answer in time. Then it is empty at once until the call returns. */
    public synchronized CompletionStage<Optional<Space>> read() {
        if (underWay != null) {
            return underWay;
        }
        CompletableFuture<Optional<Space>> result = new CompletableFuture<>();
        blocking.execute(() -> {
            Optional<Space> space = measure();
            ended();
            result.complete(space);
        });
        underWay = result;
        return result.completeOnTimeout(Optional.empty(), timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private synchronized void ended() {
        underWay = null;
    }

    /** Each of these calls returns 0 if it fails. */
    private Optional<Space> measure() {
        long total = folder.getTotalSpace();
        long used = total - folder.getFreeSpace();
        long usable = folder.getUsableSpace();
        return total == 0 ? Optional.empty() : Optional.of(new Space(used + usable, usable));
    }
}
