package barnabas.tier;

import barnabas.model.PartitionId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Parts of objects in memory, with the loads that bring them there (rule U13). A part stays until another one needs its
 * room. It gives way if its reader is done with it, has left, has not asked for it yet, or has had its turn. Plain LRU
 * would evict parts before their first use when many partitions catch up. No method blocks. Thread-safe.
 */
final class LoadCache<V> {
    /** How long a part is kept for a reader that does not come back, and how long damage is remembered. */
    private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** A load that nobody has asked for in this time is not begun any more (rule U22). */
    private static final long WANTED_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** After this time in the cache, a part gives way to one that a reader waits for. */
    private static final long TURN_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Time alone can make room, so the queue is looked at this often while its first load cannot begin. */
    private static final Duration RECHECK_PAUSE = Duration.ofMillis(250);

    private static final int WAITING_MAX = 10_000;

    /** The memory of an entry with its key. */
    private static final int ENTRY_BYTES = 512;

    /** A range of an object. */
    record Key(PartitionId partition, RemoteSegment segment, int position) {
        static Key ofFooter(PartitionId partition, RemoteSegment segment) {
            return new Key(partition, segment, segment.batchBytes());
        }
    }

    /** Runs the loads. */
    interface Loads {
        <T> CompletionStage<T> call(Callable<T> load);

        /** Runs something after the pause that follows a failure. */
        void afterPause(Runnable next);

        void after(Duration delay, Runnable next);
    }

    private final class Entry {
        final Key key;
        long bytes;
        long askedNanos;
        long loadedNanos;

        /** Both are dropped when the load ends. They would keep a former leader's list of objects in memory. */
        @Nullable Callable<V> load;

        Runnable wake;

        /** No reader has asked for it yet. */
        boolean isAhead;

        @Nullable V value;

        @Nullable RemoteDamageException damage;

        Entry(Key key, long bytes, Callable<V> load, Runnable wake) {
            this.key = key;
            this.bytes = bytes + ENTRY_BYTES;
            this.load = load;
            this.wake = wake;
        }
    }

    private final long capacity;
    private final Loads loads;
    private final LongSupplier nanoTime;

    /** The loaded entries that readers still need, in the order in which they were last asked for. */
    private final Map<Key, Entry> held = new LinkedHashMap<>();

    /** The loaded entries that give way to others, the oldest first. */
    private final Map<Key, Entry> spare = new LinkedHashMap<>();

    private final Map<Key, Entry> loading = new HashMap<>();
    private final LoadQueue<Entry> waiting = new LoadQueue<>();
    private final LoadWindow window = new LoadWindow();

    /** Why the first load in the queue could not begin. */
    private ReaderWait.Cause obstacle = ReaderWait.Cause.STORE;

    private boolean isRecheckDue;
    private long used;
    private long spareBytes;

    LoadCache(long capacity, Loads loads, LongSupplier nanoTime) {
        this.capacity = capacity;
        this.loads = loads;
        this.nanoTime = nanoTime;
    }

    /**
     * Returns a part, and keeps it until {@link #release}.
     *
     * @param wake runs when the load has ended, on any thread
     * @throws RemoteDamageException if a recent load has found damage
     */
    V get(Key key, long bytes, Callable<V> load, Runnable wake) throws NotLoadedException, RemoteDamageException {
        synchronized (this) {
            long now = nanoTime.getAsLong();
            releaseAbandoned(now);
            Entry known = held.get(key);
            if (known != null && known.damage != null) {
                throw known.damage;
            }
            V value = hold(key, now);
            if (value != null) {
                return value;
            }
            Entry asked = loading.getOrDefault(key, waiting.get(key));
            if (asked == null && waiting.size() < WAITING_MAX) {
                asked = new Entry(key, bytes, load, wake);
                waiting.add(key, asked);
            }
            if (asked != null) {
                asked.askedNanos = now;
                asked.wake = wake;
                asked.isAhead = false;
            }
        }
        beginLoads();
        throw new NotLoadedException(obstacleOf(key));
    }

    private synchronized ReaderWait.Cause obstacleOf(Key key) {
        return waiting.get(key) == null ? ReaderWait.Cause.STORE : obstacle;
    }

    /** Whether a part is in memory, or its load is under way. */
    synchronized boolean has(Key key) {
        return held.containsKey(key) || spare.containsKey(key) || loading.containsKey(key);
    }

    /** Null unless the part is loaded. Forgets its damage. */
    private @Nullable V hold(Key key, long now) {
        makeSpare(key);
        Entry known = spare.remove(key);
        if (known == null) {
            return null;
        }
        spareBytes -= known.bytes;
        if (known.value == null) {
            used -= known.bytes;
        } else {
            known.askedNanos = now;
            known.isAhead = false;
            held.put(key, known);
        }
        return known.value;
    }

    /**
     * Begins to load a part that a reader will need soon, unless that would take room that others need now.
     *
     * @return the part, if it is loaded already
     */
    @Nullable V loadAhead(Key key, long bytes, Callable<V> load) {
        synchronized (this) {
            long now = nanoTime.getAsLong();
            releaseAbandoned(now);
            Entry known = held.getOrDefault(key, spare.get(key));
            if (known != null) {
                // Its reader is slow, and has not left.
                if (known.isAhead && known.value != null && held.remove(key) != null) {
                    known.askedNanos = now;
                    held.put(key, known);
                }
                return known.value;
            }
            if (!loading.containsKey(key) && waiting.size() == 0 && used - spareBytes + bytes <= capacity / 2) {
                Entry ahead = new Entry(key, bytes, load, () -> {});
                ahead.askedNanos = now;
                ahead.isAhead = true;
                waiting.add(key, ahead);
            }
        }
        beginLoads();
        return null;
    }

    /** The reader is done with a part, which now gives way to others. */
    void release(Key key) {
        makeSpare(key);
        beginLoads();
    }

    private synchronized void makeSpare(Key key) {
        Entry known = held.remove(key);
        if (known != null) {
            spare.put(key, known);
            spareBytes += known.bytes;
        }
    }

    private void releaseAbandoned(long now) {
        while (!held.isEmpty()) {
            Entry oldest = held.values().iterator().next();
            if (now - oldest.askedNanos < KEPT_NANOS) {
                return;
            }
            makeSpare(oldest.key);
        }
    }

    /** A load that has its room, and its share of the link. */
    private final class Begun {
        final Entry entry;
        final LoadWindow.Load share;

        Begun(Entry entry, LoadWindow.Load share) {
            this.entry = entry;
            this.share = share;
        }
    }

    private void beginLoads() {
        for (Begun next = nextLoad(); next != null; next = nextLoad()) {
            Begun begun = next;
            loads.call(Objects.requireNonNull(begun.entry.load))
                    .whenComplete((value, failure) -> onAnswered(begun, value, failure));
        }
    }

    private void onAnswered(Begun begun, @Nullable V value, @Nullable Throwable failure) {
        synchronized (this) {
            window.end(begun.share, value != null, nanoTime.getAsLong());
        }
        if (value != null || failure instanceof RemoteDamageException) {
            end(begun.entry, value, (RemoteDamageException) failure);
        } else {
            loads.afterPause(() -> end(begun.entry, null, null)); // its readers would ask again at once
        }
    }

    private synchronized @Nullable Begun nextLoad() {
        long now = nanoTime.getAsLong();
        Entry first = waiting.first();
        while (first != null && now - first.askedNanos >= WANTED_NANOS) {
            waiting.removeFirst();
            first = waiting.first();
        }
        if (first == null) {
            return null;
        }
        long loadedBytes = first.bytes - ENTRY_BYTES;
        // The link comes first, so that no part gives way to a load that cannot begin.
        boolean hasLink = window.admits(loadedBytes, now);
        if (!hasLink || !makeRoom(first.bytes, now)) {
            obstacle = hasLink ? ReaderWait.Cause.CACHE : ReaderWait.Cause.LINK;
            recheckSoon();
            return null;
        }
        waiting.removeFirst();
        used += first.bytes;
        loading.put(first.key, first);
        return new Begun(first, window.begin(loadedBytes, now));
    }

    private void recheckSoon() {
        if (!isRecheckDue) {
            isRecheckDue = true;
            loads.after(RECHECK_PAUSE, this::recheck);
        }
    }

    private void recheck() {
        synchronized (this) {
            isRecheckDue = false;
        }
        beginLoads();
    }

    /** A part that is larger than the cache gets it for itself. */
    private boolean makeRoom(long bytes, long now) {
        releaseAbandoned(now);
        for (Iterator<Entry> all = spare.values().iterator(); used + bytes > capacity && all.hasNext(); ) {
            Entry oldest = all.next();
            all.remove();
            used -= oldest.bytes;
            spareBytes -= oldest.bytes;
        }
        // The reader of a part that was loaded ahead may be the one that waits for this room.
        evictHeld(bytes, entry -> entry.isAhead);
        evictHeld(bytes, entry -> entry.value != null && now - entry.loadedNanos >= TURN_NANOS);
        return used + bytes <= capacity || used == 0;
    }

    private void evictHeld(long forBytes, Predicate<Entry> givesWay) {
        for (Iterator<Entry> all = held.values().iterator(); used + forBytes > capacity && all.hasNext(); ) {
            Entry oldest = all.next();
            if (givesWay.test(oldest)) {
                all.remove();
                used -= oldest.bytes;
            }
        }
    }

    private void end(Entry entry, @Nullable V value, @Nullable RemoteDamageException damage) {
        Runnable wake;
        synchronized (this) {
            loading.remove(entry.key);
            used -= entry.bytes;
            if (value != null || damage != null) {
                entry.value = value;
                entry.damage = damage;
                entry.bytes = value == null ? ENTRY_BYTES : entry.bytes;
                entry.loadedNanos = nanoTime.getAsLong();
                entry.askedNanos = entry.loadedNanos;
                used += entry.bytes;
                held.put(entry.key, entry);
            }
            wake = entry.wake;
            entry.wake = () -> {};
            entry.load = null;
        }
        beginLoads();
        wake.run();
    }
}
