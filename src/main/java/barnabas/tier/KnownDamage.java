package barnabas.tier;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** What is missing or damaged of a partition in the store, until it is repaired or deleted (rule U12). Thread-safe. */
final class KnownDamage {
    private static final int OFFSETS_MAX = 16;
    private static final Duration RECHECK_PAUSE = Duration.ofSeconds(10);

    private final RemoteReader reader;
    private final ListingCache list;
    private final CopyCheck copyCheck;

    /** The offsets at which readers have failed, with the causes. */
    private final NavigableMap<Long, String> found = new ConcurrentSkipListMap<>();

    private volatile long recheckNanos = System.nanoTime();

    KnownDamage(RemoteReader reader, ListingCache list, CopyCheck copyCheck) {
        this.reader = reader;
        this.list = list;
        this.copyCheck = copyCheck;
    }

    void add(long offset, RemoteDamageException damage) {
        if (found.size() < OFFSETS_MAX) {
            found.put(offset, String.valueOf(damage.getMessage()));
        }
    }

    /** Null unless {@link #first} names a conflict. Does not block. */
    RemoteStatus.@Nullable Conflict conflict() {
        CopyCheck.Stop stop = copyCheck.stop();
        if (stop != null) {
            return stop.conflict();
        }
        return firstGap().filter(gap -> list.collidesAt(gap.from())).isPresent()
                ? RemoteStatus.Conflict.TWO_HISTORIES
                : null;
    }

    private Optional<RemoteLog.Gap> firstGap() {
        RemoteLog log = list.known();
        LogOffsets offsets = list.offsets();
        return log == null
                ? Optional.empty()
                : log.gaps(offsets.logStart(), offsets.localStart()).stream().findFirst();
    }

    /** Names what stops the uploads, a gap, or else what a reader has found. Null if all is well. Does not block. */
    @Nullable String first() {
        Optional<String> cause = Optional.ofNullable(copyCheck.stop())
                .map(CopyCheck.Stop::cause)
                .or(() -> firstGap().map(list::describe));
        if (cause.isPresent()) {
            return cause.get();
        }
        found.headMap(list.offsets().logStart()).clear();
        return found.values().stream().findFirst().orElse(null);
    }

    /** Notices that an operator has brought objects back or moved them away, also if nobody reads them. Blocks. */
    void recheck() throws IOException {
        if (System.nanoTime() - recheckNanos < 0 || first() == null) {
            return;
        }
        try {
            RemoteLog log = list.load().log();
            for (long offset : List.copyOf(found.keySet())) {
                if (!isIntact(log.at(offset), offset)) {
                    break;
                }
                found.remove(offset);
            }
        } finally {
            recheckNanos = System.nanoTime() + RECHECK_PAUSE.toNanos();
        }
    }

    private boolean isIntact(@Nullable RemoteSegment segment, long offset) throws IOException {
        if (segment == null) {
            return false;
        }
        try {
            reader.block(segment, reader.footer(segment).blockAt(offset));
            return true;
        } catch (RemoteDamageException still) {
            return false;
        }
    }
}
