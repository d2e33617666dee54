package barnabas.log.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the space of large files in small steps, BEFORE they are deleted. A file system that discards freed blocks holds
 * up all flushes meanwhile, and producers with them (decision 50).
 */
public final class GradualDeletion {
    /** A multiple of all page sizes. A cut within a page would zero bytes that a socket may still have to send. */
    static final long STEP_BYTES = 2 << 20;

    private static final long PAUSE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(100);

    private static final Logger LOG = LoggerFactory.getLogger(GradualDeletion.class);

    private CompletionStage<Void> last = CompletableFuture.completedFuture(null);

    /** Shortens the files of a folder to one step at most. Blocks while it lists them. */
    public CompletionStage<Void> shrinkFiles(Path folder, Executor blocking) {
        CompletionStage<Void> shrunk = CompletableFuture.completedFuture(null);
        try {
            for (String name : LogFolder.names(folder)) {
                Path file = folder.resolve(name);
                if (Files.size(file) > STEP_BYTES && hasNoOtherName(file)) {
                    shrunk = shrinkInTurn(file, blocking);
                }
            }
        } catch (IOException | UnsupportedOperationException e) {
            LOG.debug("folder={} is deleted at once", folder, e);
        }
        return shrunk;
    }

    /** One file at a time. Otherwise a large topic would take all threads, and no replica could open. */
    private synchronized CompletionStage<Void> shrinkInTurn(Path file, Executor blocking) {
        last = last.exceptionally(ofAnotherFile -> null).thenRunAsync(() -> shrink(file), blocking);
        return last;
    }

    /** A link may belong to a backup. */
    private static boolean hasNoOtherName(Path file) throws IOException {
        return !Files.isSymbolicLink(file.getParent())
                && Files.isRegularFile(file, NOFOLLOW_LINKS)
                && Files.getAttribute(file, "unix:nlink").equals(1);
    }

    private static void shrink(Path file) {
        try (FileChannel channel = DurableFiles.open(file, Set.of(StandardOpenOption.WRITE))) {
            for (long steps = (channel.size() - 1) / STEP_BYTES; steps > 0; steps--) {
                long beganNanos = System.nanoTime();
                channel.truncate(steps * STEP_BYTES);
                LockSupport.parkNanos(pauseAfter(System.nanoTime() - beganNanos));
            }
        } catch (IOException | UnsupportedOperationException e) {
            LOG.debug("file={} is deleted at once", file, e);
        }
    }

    /** Leaves half of the disk's time to others. But a step lasts minutes if the machine or its disk stands still. */
    static long pauseAfter(long stepNanos) {
        return Math.min(stepNanos, PAUSE_NANOS_MAX);
    }
}
