package barnabas.tier;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.events.Events;
import barnabas.store.MissingObjectException;
import barnabas.store.ObjectStore;
import barnabas.store.StoreException;
import java.io.IOException;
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
     * @param hangsAfter a request that takes longer is reported. It cannot be ended, because a file system may ignore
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

    /** The failures of one kind of request since its last success. */
    private final class Outage {
        private final String done;

        /** Null while such requests succeed. */
        private volatile @Nullable Failure latest;

        private long sinceNanos;
        private long reportedNanos;

        Outage(String done) {
            this.done = done;
        }

        <T, E extends IOException> T watch(Request<T, E> request) throws E {
            CompletableFuture<Boolean> ended = new CompletableFuture<>();
            ended.completeOnTimeout(false, hangsAfter.toMillis(), TimeUnit.MILLISECONDS)
                    .thenAccept(inTime -> {
                        if (!inTime) {
                            failed(new StoreException(
                                    "the store " + store + " cannot be " + done + ": it has not answered for "
                                            + hangsAfter.toSeconds() + " s",
                                    null));
                        }
                    });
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
                ended.complete(true);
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
                                "the store " + store + " can be " + done + " again")
                        .took(lastedMs()));
                latest = null;
            }
        }

        synchronized long lastedMs() {
            return latest != null ? TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNanos) : 0;
        }

        /** Grows with the outage, however many partitions have failed in it. The jitter keeps them apart. */
        Duration pause() {
            long most = Math.min(PAUSE_MAX.toMillis(), Math.max(2 * PAUSE_MIN.toMillis(), lastedMs()));
            return Duration.ofMillis(ThreadLocalRandom.current().nextLong(most / 2, most + 1));
        }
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
        writes.watch(() -> {
            store.put(key, content);
            return key;
        });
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
