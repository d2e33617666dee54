package barnabas.access.oauth;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last valid keys of an OAuth provider, and when to read them again. While there are keys, a failed read is
 * not repeated: the next one takes place at its usual time, or when a token needs it. Thread-safe.
 */
final class JwksCache {
    /** Reads the keys. May block for some seconds. */
    interface Source {
        Jwks read() throws IOException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(JwksCache.class);

    static final Duration READ_EVERY = Duration.ofHours(1);
    /** Limits the requests that clients with unknown keys can cause. */
    static final Duration PAUSE = Duration.ofSeconds(30);
    /** Without keys, no client can authenticate. */
    static final Duration PAUSE_WITHOUT_KEYS = Duration.ofSeconds(1);

    /** If the provider does not respond, its last keys remain in use for this time. */
    static final Duration KEY_AGE_MAX = Duration.ofHours(24);
    /** A client with an unknown key waits no longer than this. */
    private static final Duration WAIT_MAX = JwksSource.TIME_MAX.plusSeconds(1);

    private final Source source;
    private final Executor threads;
    private final LongSupplier nanoTime;
    private Jwks keys = Jwks.NONE;
    private long keysNanos;
    /** Completes when the keys have been read or cannot be read; null before the first time. */
    private @Nullable CompletableFuture<Void> reading;

    private long beganNanos;
    private String lastFailure = "";

    JwksCache(Source source, Executor threads, LongSupplier nanoTime) {
        this.source = source;
        this.threads = threads;
        this.nanoTime = nanoTime;
    }

    /** Empty if there are none, or only keys that are too old. */
    synchronized Jwks current() {
        return nanoTime.getAsLong() - keysNanos < KEY_AGE_MAX.toNanos() ? keys : Jwks.NONE;
    }

    /** Begins to read the keys if it is time to. Call this regularly. */
    void refresh() {
        readUnlessSince(READ_EVERY);
    }

    /**
     * For a token whose key is unknown. Completes when the keys have been read again, or cannot be read now. The caller
     * finds out by trying again.
     */
    CompletionStage<Void> awaitNewerKeys() {
        return readUnlessSince(PAUSE).copy().completeOnTimeout(null, WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS);
    }

    private synchronized CompletableFuture<Void> readUnlessSince(Duration usual) {
        Duration pause = current().isEmpty() ? PAUSE_WITHOUT_KEYS : usual;
        long now = nanoTime.getAsLong();
        CompletableFuture<Void> running = reading;
        if (running == null || (running.isDone() && now - beganNanos >= pause.toNanos())) {
            running = CompletableFuture.runAsync(this::read, threads);
            reading = running;
            beganNanos = now;
        }
        return running;
    }

    private void read() {
        try {
            accept(source.read());
        } catch (IOException | RuntimeException failure) {
            if (isNewFailure(failure.toString())) {
                LOG.warn(
                        "cannot read the keys of the OAuth provider at {}: {}. The broker uses its last keys={}",
                        source,
                        failure.toString(),
                        current());
            }
        }
    }

    /** Without keys there is an attempt every second, and the log needs each reason once. */
    private synchronized boolean isNewFailure(String failure) {
        boolean isNewFailure = !failure.equals(lastFailure) || !current().isEmpty();
        lastFailure = failure;
        return isNewFailure;
    }

    private synchronized void accept(Jwks read) {
        lastFailure = "";
        if (!read.toString().equals(keys.toString())) {
            LOG.info("the OAuth provider at {} has the keys={}", source, read);
        }
        keys = read;
        keysNanos = nanoTime.getAsLong();
    }
}
