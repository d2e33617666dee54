package barnabas.tier;

import barnabas.model.LeaderEpochs;
import barnabas.store.StoreException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** What a leader knows of its partition's segments in the store (rule U3). Thread-safe. */
final class RemoteList {
    private static final Duration LISTED_EVERY = Duration.ofDays(1);

    /** @param hasStart whether the folder has an object {@code start-OFFSET} */
    private record Known(RemoteLog log, boolean hasStart, long listedNanos) {}

    private final RemoteReader reader;
    private final LeaderEpochs epochs;
    private final AtomicReference<@Nullable Known> known = new AtomicReference<>();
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

    /** Lists the store if that has not been done today. Blocks. */
    RemoteLog current() throws StoreException {
        Known now = known.get();
        return now == null || System.nanoTime() - now.listedNanos() >= LISTED_EVERY.toNanos() ? load() : now.log();
    }

    /** Lists the store. Blocks. */
    RemoteLog load() throws StoreException {
        Known before = known.get();
        LogOffsets log = offsets; // BEFORE the listing, so that this has all segments below the local start
        PartitionListing listing = listFolder();
        Known listed = new Known(
                RemoteLog.ofLeader(listing.segments(), epochs, log),
                !listing.starts().isEmpty(),
                System.nanoTime());
        // If an upload has ended meanwhile, the listing may lack its segment.
        known.compareAndSet(before, listed);
        return Objects.requireNonNull(known.get()).log();
    }

    PartitionListing listFolder() throws StoreException {
        return PartitionListing.of(reader.store().list(reader.keys().folder(reader.partition())));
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
