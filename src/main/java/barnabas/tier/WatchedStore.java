package barnabas.tier;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.events.Events;
import barnabas.store.MissingObjectException;
import barnabas.store.ObjectStore;
import barnabas.store.ProgressStream;
import barnabas.store.StoreException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A store whose outages are reported as events, and decide how long the pauses between attempts are (rules U22, U23).
 */
final class WatchedStore implements ObjectStore {
    private static final Duration PAUSE_MIN = Duration.ofMillis(100);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(30);

    /** So an outage stays among the recent events. */
    private static final Duration REPORTED_EVERY = Duration.ofMinutes(10);

    private static final Duration UNPROBED_EVERY = Duration.ofMinutes(2);

    private static final Logger LOG = LoggerFactory.getLogger(WatchedStore.class);

    private final ObjectStore store;
    private final Events events;
    private final InstantSource clock;
    private final Duration hangsAfter;

    // A store that is full or read-only can still be read, and a bucket has a permission for each of these.
    private final Outage listings = new Outage("listed");
    private final Outage reads = new Outage("read");
    private final Outage writes = new Outage("written");
    private final Outage deletions = new Outage("deleted from");
    private final List<Outage> outages = List.of(listings, writes, reads, deletions);

    /**
     * @param hangsAfter a request without progress for longer is reported. It cannot be ended, because a file system may ignore
     *     that
     */
    WatchedStore(ObjectStore store, Events events, InstantSource clock, Duration hangsAfter) {
        this.hangsAfter = hangsAfter;
        this.store = store;
        this.events = events;
        this.clock = clock;
    }

    private interface Request<T, E extends IOException> {
        T run() throws E;
    }

    private record Failure(String cause, long atNanos) {}

    /** Reports a request that makes no progress. */
    private final class Hang {
        private final Outage outage;
        private volatile long progressNanos = System.nanoTime();
        private volatile boolean hasEnded;
        private volatile CompletableFuture<Boolean> timer = CompletableFuture.completedFuture(false);

        Hang(Outage outage) {
            this.outage = outage;
        }

        void onProgress() {
            progressNanos = System.nanoTime();
        }

        void checkAfter(long nanos) {
            timer = new CompletableFuture<Boolean>().completeOnTimeout(true, nanos, TimeUnit.NANOSECONDS);
            timer.thenRun(this::check);
        }

        private void check() {
            long leftNanos = hangsAfter.toNanos() - (System.nanoTime() - progressNanos);
            if (!hasEnded && leftNanos > 0) {
                checkAfter(leftNanos);
            } else if (!hasEnded) {
                outage.failed(new StoreException(
                        "the store " + store + " cannot be " + outage.action + ": it has not answered for "
                                + hangsAfter.toSeconds() + " s",
                        null));
            }
        }

        void end() {
            hasEnded = true;
            timer.complete(false); // which cancels it
        }
    }

    /** The failures of one kind of request since its last success. */
    private final class Outage {
        /** Completes "the store cannot be". */
        private final String action;

        /** Null while such requests succeed. */
        private volatile @Nullable Failure latest;

        private long sinceNanos;
        private long reportedNanos;
        private long unprobedNanos = System.nanoTime();

        Outage(String action) {
            this.action = action;
        }

        <T, E extends IOException> T watch(Request<T, E> request) throws E {
            return watch(new Hang(this), request);
        }

        <T, E extends IOException> T watch(Hang hang, Request<T, E> request) throws E {
            hang.checkAfter(hangsAfter.toNanos());
            try {
                T result = request.run();
                succeeded();
                return result;
            } catch (IOException failure) {
                if (failure instanceof StoreException ofStore) {
                    failed(ofStore);
                } else if (failure instanceof MissingObjectException) {
                    succeeded();
                }
                throw failure;
            } finally {
                hang.end();
            }
        }

        private synchronized void failed(StoreException failure) {
            long now = System.nanoTime();
            boolean lasts = latest != null;
            latest = new Failure(String.valueOf(failure.getMessage()), now);
            if (!lasts || now - reportedNanos >= REPORTED_EVERY.toNanos()) {
                sinceNanos = lasts ? sinceNanos : now;
                reportedNanos = now;
                LOG.error("{}", failure.getMessage());
                events.emit(
                        Event.of(EventKind.STORE_UNAVAILABLE, clock.millis(), String.valueOf(failure.getMessage())));
            }
        }

        private synchronized void succeeded() {
            if (latest != null) {
                events.emit(Event.of(
                                EventKind.STORE_AVAILABLE,
                                clock.millis(),
                                "the store " + store + " can be " + action + " again")
                        .took(lastedMs()));
                latest = null;
            }
        }

        /** A store may refuse only the probe, such as one that never overwrites an object. */
        synchronized boolean isDueWithoutProbe() {
            long now = System.nanoTime();
            boolean isDue = Math.min(now - sinceNanos, now - unprobedNanos) >= UNPROBED_EVERY.toNanos();
            unprobedNanos = isDue ? now : unprobedNanos;
            return isDue;
        }

        synchronized long lastedMs() {
            return latest != null ? TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNanos) : 0;
        }

        Duration pause() {
            return pauseAfter(lastedMs());
        }
    }

    /** Grows with an outage, however many partitions have failed in it. The jitter keeps them apart. */
    static Duration pauseAfter(long outageMs) {
        long most = Math.min(PAUSE_MAX.toMillis(), Math.max(2 * PAUSE_MIN.toMillis(), outageMs));
        return Duration.ofMillis(ThreadLocalRandom.current().nextLong(most / 2, most + 1));
    }

    /** How long to wait after a read has failed. */
    Duration readPause() {
        return Collections.max(List.of(listings.pause(), reads.pause()));
    }

    /** How long to wait after work has failed that reads, writes and deletes. */
    Duration upkeepPause() {
        return Collections.max(outages.stream().map(Outage::pause).toList());
    }

    private Optional<Failure> latestFailure() {
        return outages.stream()
                .map(outage -> outage.latest)
                .filter(Objects::nonNull)
                .max(Comparator.comparingLong(Failure::atNanos));
    }

    /** Why requests fail. Null while the last one of each kind has succeeded. */
    @Nullable String failure() {
        return latestFailure().map(Failure::cause).orElse(null);
    }

    /** Whether nobody repeats what has failed, so that only a probe would find the end of the outage. */
    boolean needsProbe() {
        return latestFailure()
                .filter(last -> System.nanoTime() - last.atNanos() > 2 * PAUSE_MAX.toNanos())
                .isPresent();
    }

    @Override
    public void put(String key, Content content) throws IOException {
        Hang hang = new Hang(writes);
        writes.watch(hang, () -> {
            store.put(key, new WatchedContent(content, hang::onProgress));
            return key;
        });
    }

    private record WatchedContent(Content content, Runnable onProgress) implements Content {
        @Override
        public long sizeBytes() {
            return content.sizeBytes();
        }

        @Override
        public InputStream open() throws IOException {
            return new ProgressStream(content.open(), onProgress);
        }
    }

    /**
     * While writes fail, tries an empty object before anybody reads a segment for an upload (rule U22). Its success
     * does not end the outage, because a store that is full can still take empty objects.
     */
    void probeIfWritesFail(String emptyObject) throws IOException {
        Failure latest = writes.latest;
        if (latest == null || writes.isDueWithoutProbe()) {
            return;
        }
        if (System.nanoTime() - latest.atNanos() < PAUSE_MIN.toNanos()) {
            throw new StoreException(latest.cause(), null); // another partition has just tried
        }
        try {
            store.put(emptyObject, Content.EMPTY);
        } catch (StoreException still) {
            writes.failed(still);
            throw still;
        }
    }

    @Override
    public ByteBuffer get(String key, long position, int length) throws IOException {
        return reads.watch(() -> store.get(key, position, length));
    }

    @Override
    public List<Listed> list(String folder) throws StoreException {
        return listings.watch(() -> store.list(folder));
    }

    @Override
    public Children children(String folder) throws StoreException {
        return listings.watch(() -> store.children(folder));
    }

    @Override
    public void delete(String key) throws StoreException {
        deletions.watch(() -> {
            store.delete(key);
            return key;
        });
    }

    @Override
    public String toString() {
        return store.toString();
    }
}
