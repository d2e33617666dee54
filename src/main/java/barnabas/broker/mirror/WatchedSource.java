package barnabas.broker.mirror;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Keeps the source of one mirror current, so that a password changes without a restart (rule Y22). Thread-safe. */
final class WatchedSource {
    private static final Duration READ_EVERY = Duration.ofSeconds(10);

    private final String mirror;
    private final SourceFiles files;
    private final Executor blocking;
    private final AtomicBoolean isReading = new AtomicBoolean();
    private volatile @Nullable Source source;
    private volatile long readAtNanos;
    private volatile boolean hasFailed;

    WatchedSource(String mirror, SourceFiles files, Executor blocking) {
        this.mirror = mirror;
        this.files = files;
        this.blocking = blocking;
    }

    /** The same object until the file changes, and null before it was read. Never blocks. */
    @Nullable Source current() {
        boolean isDue = source == null || System.nanoTime() - readAtNanos >= READ_EVERY.toNanos();
        if (isDue && isReading.compareAndSet(false, true)) {
            blocking.execute(this::read);
        }
        return source;
    }

    /** The next reading also loads the certificates again, which may have been renewed in their own files. */
    void markFailed() {
        hasFailed = true;
    }

    private void read() {
        try {
            Source known = hasFailed ? null : source;
            hasFailed = false;
            source = files.read(mirror, known);
        } finally {
            readAtNanos = System.nanoTime();
            isReading.set(false);
        }
    }
}
