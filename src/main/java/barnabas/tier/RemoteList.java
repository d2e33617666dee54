package barnabas.tier;

import barnabas.model.LeaderEpochs;
import barnabas.model.Position;
import barnabas.store.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** What a leader knows of its partition's segments in the store (rule U3). Thread-safe. */
final class RemoteList {
    private static final Duration LISTED_EVERY = Duration.ofDays(1);

    /** A reader that misses a segment lists again, but not more often than this. */
    private static final Duration LISTED_AGAIN_AFTER = Duration.ofSeconds(5);

    /** @param hasStart whether the folder has an object {@code start-OFFSET-EPOCH} that a restore can use */
    private record Known(RemoteLog log, boolean hasStart, long listedNanos) {}

    private final RemoteReader reader;
    private final LeaderEpochs epochs;
    private final AtomicReference<@Nullable Known> known = new AtomicReference<>();
    private final AtomicBoolean loading = new AtomicBoolean();

    /** The names of damaged objects whose records the leader still has. */
    private final Set<String> rejected = ConcurrentHashMap.newKeySet();

    private volatile LogOffsets offsets;

    RemoteList(RemoteReader reader, LeaderEpochs epochs, LogOffsets offsets) {
        this.reader = reader;
        this.epochs = epochs;
        this.offsets = offsets;
    }

    void follow(LogOffsets newer) {
        offsets = newer;
    }

    LogOffsets offsets() {
        return offsets;
    }

    /** Null before the first listing. */
    @Nullable RemoteLog known() {
        Known now = known.get();
        return now == null ? null : now.log();
    }

    /** Lists the store on another thread, unless that has just been done. {@code wake} runs when it has ended. */
    void loadSoon(LoadCache.Loads loads, Runnable wake) {
        Known now = known.get();
        boolean isDue = now == null || System.nanoTime() - now.listedNanos() >= LISTED_AGAIN_AFTER.toNanos();
        if (isDue && loading.compareAndSet(false, true)) {
            Runnable end = () -> {
                loading.set(false);
                wake.run();
            };
            loads.call(this::load).whenComplete((log, failure) -> {
                if (failure == null) {
                    end.run();
                } else {
                    loads.afterPause(end);
                }
            });
        }
    }

    /** Lists the store if that has not been done today. Blocks. */
    RemoteLog current() throws StoreException {
        Known now = known.get();
        return now == null || System.nanoTime() - now.listedNanos() >= LISTED_EVERY.toNanos() ? load() : now.log();
    }

    /** Lists the store. Blocks. */
    RemoteLog load() throws StoreException {
        Known before = known.get();
        LogOffsets log = offsets; // BEFORE the listing, so that this has all segments below the local start
        PartitionListing listing = reader.listFolder();
        List<RemoteSegment> usable = listing.segments().stream()
                .filter(each -> !rejected.contains(each.name()))
                .toList();
        Known listed = new Known(
                RemoteLog.ofLeader(usable, epochs, log),
                !listing.misleads(new Position(epochs.own(), log.logStart())),
                System.nanoTime());
        // If an upload has ended meanwhile, the listing may lack its segment.
        known.compareAndSet(before, listed);
        return Objects.requireNonNull(known.get()).log();
    }

    /** The next listings leave this object out, so that its records are uploaded again. */
    void reject(RemoteSegment damaged) {
        rejected.add(damaged.name());
    }

    /** The same leader gives the same records the same name. */
    void accept(RemoteSegment uploaded) {
        rejected.remove(uploaded.name());
    }

    boolean hasStart() {
        Known now = known.get();
        return now != null && now.hasStart();
    }

    /** Notes what upkeep has changed in the store, after it has written a start or found one. */
    void changed(RemoteLog log) {
        known.set(new Known(log, true, Objects.requireNonNull(known.get()).listedNanos()));
    }
}
