package barnabas.tier;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.events.Events;
import barnabas.store.ObjectStore;
import barnabas.store.StoreException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A store whose outages are reported as events, and decide how long the pauses between attempts are (rules U22, U23). */
final class WatchedStore implements ObjectStore {
    private static final Duration PAUSE_MIN = Duration.ofMillis(100);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(30);

    /** So an outage stays among the recent events. */
    private static final Duration REPORTED_EVERY = Duration.ofMinutes(10);

    private static final Logger LOG = LoggerFactory.getLogger(WatchedStore.class);

    private final ObjectStore store;
    private final Events events;
    private final InstantSource clock;

    // A store that is full or read-only can still be read, and may still delete.
    private final Outage reads = new Outage("read");
    private final Outage writes = new Outage("written");
    private final Outage deletions = new Outage("deleted from");

    WatchedStore(ObjectStore store, Events events, InstantSource clock) {
        this.store = store;
        this.events = events;
        this.clock = clock;
    }

    /** The failures of one kind of request since its last success. */
    private final class Outage {
        private final String done;
        private boolean lasts;
        private long sinceNanos;
        private long reportedNanos;

        Outage(String done) {
            this.done = done;
        }

        synchronized StoreException failed(StoreException failure) {
            long now = System.nanoTime();
            if (!lasts || now - reportedNanos >= REPORTED_EVERY.toNanos()) {
                sinceNanos = lasts ? sinceNanos : now;
                lasts = true;
                reportedNanos = now;
                LOG.error("{}", failure.getMessage());
                events.emit(
                        Event.of(EventKind.STORE_UNAVAILABLE, clock.millis(), String.valueOf(failure.getMessage())));
            }
            return failure;
        }

        synchronized void succeeded() {
            if (lasts) {
                events.emit(Event.of(
                                EventKind.STORE_AVAILABLE,
                                clock.millis(),
                                "the store " + store + " can be " + done + " again")
                        .took(lastedMs()));
                lasts = false;
            }
        }

        synchronized long lastedMs() {
            return lasts ? TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNanos) : 0;
        }

        /** Grows with the outage, however many partitions have failed in it. The jitter keeps them apart. */
        Duration pause() {
            long most = Math.min(PAUSE_MAX.toMillis(), Math.max(2 * PAUSE_MIN.toMillis(), lastedMs()));
            return Duration.ofMillis(ThreadLocalRandom.current().nextLong(most / 2, most + 1));
        }
    }

    /** How long to wait after a read has failed. */
    Duration readPause() {
        return reads.pause();
    }

    /** How long to wait after work has failed that reads, writes and deletes. */
    Duration upkeepPause() {
        return Collections.max(List.of(reads.pause(), writes.pause(), deletions.pause()));
    }

    @Override
    public void put(String key, Content content) throws IOException {
        try {
            store.put(key, content);
            writes.succeeded();
        } catch (StoreException failure) {
            throw writes.failed(failure);
        }
    }

    @Override
    public ByteBuffer get(String key, long position, int length) throws IOException {
        try {
            ByteBuffer bytes = store.get(key, position, length);
            reads.succeeded();
            return bytes;
        } catch (StoreException failure) {
            throw reads.failed(failure);
        }
    }

    @Override
    public List<Listed> list(String folder, String after) throws StoreException {
        try {
            List<Listed> objects = store.list(folder, after);
            reads.succeeded();
            return objects;
        } catch (StoreException failure) {
            throw reads.failed(failure);
        }
    }

    @Override
    public void delete(String key) throws StoreException {
        try {
            store.delete(key);
            deletions.succeeded();
        } catch (StoreException failure) {
            throw deletions.failed(failure);
        }
    }

    @Override
    public String toString() {
        return store.toString();
    }
}
